/** The spans of some files, kept with their table for later calls. */

import type { AttributeTable } from '../requests/attributes.ts';
import type { LoadedSpans } from './loaded.ts';

/** What a call asks of the spans of its files. */
export interface SpanRequest {
  /** The normalized id of a trace that is kept in full. */
  readonly requestedId: string | undefined;
  /** Beyond it, whole traces are sampled. */
  readonly maxSpans: number;
  /** Those of the input that it is compared with. Equal attributes of both must be the same object. */
  readonly shared: AttributeTable | undefined;
}

/** A span or an attribute takes about half of this. The rest allows for the heap being dearer than a table's arrays. */
const ITEM_BYTES = 1_024;
/** More would take the room in which the next call reads other files. */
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

  /** Keeps a copy of what the files gave, unless that is incomplete or large. The size of conversations is unknown. */
  keep(spans: LoadedSpans, request: SpanRequest): void {
    const { store, unread, assembled } = spans;
    const items = store.rows + store.requestedSpans().length + (store.attributes?.size ?? 0);
    // What was read for one trace serves no other, so it does not replace spans that do.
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
