/** Caches the spans of some files beside their table of log records, so that later calls need not read them again. */

import type { AttributeTable } from '../requests/attributes.ts';
import type { LoadedSpans } from './loaded.ts';

/** What a call asks of the spans of its files. */
export interface SpanRequest {
  /** The normalized id of a trace that is kept in full. */
  readonly requestedId: string | undefined;
  /** Beyond this many spans, whole traces are sampled. */
  readonly maxSpans: number;
  /** The attributes of the input that this one is compared with. Equal attributes of both must be the same object. */
  readonly shared: AttributeTable | undefined;
}

/**
 * The size counted for a span or an attribute. Each takes about half of this, and the rest allows for objects on the
 * heap costing more than a table's typed arrays.
 */
const ITEM_BYTES = 1_024;
/** The most spans and attributes kept. More would take the memory that the next call needs to read other files. */
const MAX_ITEMS = 500_000;

export class KeptSpans {
  #kept: { spans: LoadedSpans; shared: AttributeTable | undefined; items: number } | undefined;

  get bytes(): number {
    return (this.#kept?.items ?? 0) * ITEM_BYTES;
  }

  /** Spans that a call may add to. Undefined if it must read the files. */
  copyFor(request: SpanRequest): LoadedSpans | undefined {
    const kept = this.#kept;
    return kept && kept.shared === request.shared ? copyOf(kept.spans, request) : undefined;
  }

  /**
   * Keeps a copy of the spans, unless they are incomplete or too many. Spans built from agents' transcripts are never
   * kept, because their size is unknown.
   */
  keep(spans: LoadedSpans, request: SpanRequest): void {
    const { store, unread, assembled } = spans;
    const items = store.rows + store.requestedSpans().length + (store.attributes?.size ?? 0);
    // Spans that were read for one requested trace serve no other request, so they do not replace spans that are kept.
    if (request.requestedId !== undefined && this.#kept !== undefined) return;
    const copy = unread.length + assembled.length === 0 && items <= MAX_ITEMS && copyOf(spans, request);
    if (copy) this.#kept = { spans: copy, shared: request.shared, items };
  }

  clear(): void {
    this.#kept = undefined;
  }
}

function copyOf(spans: LoadedSpans, { requestedId, maxSpans }: SpanRequest): LoadedSpans | undefined {
  const store = spans.store.copyFor(requestedId, maxSpans);
  return (
    store && { ...spans, store, formats: new Map(spans.formats), warnings: [...spans.warnings], unread: [] }
  );
}
