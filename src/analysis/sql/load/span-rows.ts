/**
 * Converts spans to rows of the SQL table `spans`, with secrets masked and copies left out. A *step* is a span of an AI
 * agent. `members` is a span's attributes, as the text of a JSON object without its braces.
 */

import { membersOf, objectsIn } from '#common/json';
import type { InstanceNamer } from '#telemetry/node-names';
import {
  normalizeId,
  type ServiceName,
  type Span,
  type SpanRecord,
  UNKNOWN_SERVICE,
} from '#telemetry/spans/span';
import { SpanStore } from '#telemetry/spans/span-store';
import { hasEnded, isLaterExport } from '#telemetry/spans/tree';
import { keysIn } from './parts.ts';
import { StepRows } from './step-rows.ts';
import type { TableWriter } from './table-writer.ts';
import type { ValueMasker } from './value-masker.ts';

/** Stands in for the `SpanStore` of the span readers, which would sample spans and drop attributes. */
export class SpanRows extends SpanStore {
  /** The number of spans that were exported more than once. */
  copies = 0;
  readonly #writer: TableWriter;
  readonly #masker: ValueMasker;
  readonly #nameNode: InstanceNamer;
  readonly #keys: readonly string[] | undefined;
  #heldRows = 0;
  readonly #steps = new StepRows();
  /** The identity and the start of each span that was written. */
  readonly #seen = new Set<string>();
  /** The spans without an end, which a later export may replace. */
  readonly #running: { span: Span; owner: ServiceName; members: string }[] = [];
  /** The spans whose service is named by an enclosing object that has not ended yet. */
  readonly #waiting: { span: Span; members: string }[] = [];

  constructor(writer: TableWriter, masker: ValueMasker, nameNode: InstanceNamer) {
    super();
    this.#nameNode = nameNode;
    this.#keys = keysIn(writer.scope.parts);
    this.#writer = writer;
    this.#masker = masker;
  }

  override add(span: Span, record?: SpanRecord): void {
    if (!this.#writer.scope.parts.includes('spans')) return;
    // A step outside the time range may name the agent of one inside it.
    if (span.step === undefined && !this.#writer.hasTime(span.startUs / 1000)) return;
    const { attributes, tags, tag, binaryAnnotations, events, resource, process } = record?.value ?? {};
    const exceptions = objectsIn(events).flatMap((event) =>
      event.name === 'exception' ? [event.attributes] : [],
    );
    const resources = [membersOf(resource).attributes, membersOf(process).tags];
    const members = this.#members([attributes, tags, tag, binaryAnnotations, ...exceptions, ...resources]);
    if (span.service === '') this.#writer.checkRoom(this.#waiting.push({ span, members }));
    else this.#accept(span, span, members);
  }

  override open(): number {
    return this.#waiting.length;
  }

  override close(
    mark: number,
    resolveService: (processKey: string | undefined) => ServiceName | undefined,
  ): void {
    const resources = new Map<unknown, string>();
    for (const waiting of this.#waiting.splice(mark)) {
      const owner = resolveService(waiting.span.processKey);
      if (owner === undefined) this.#waiting.push(waiting);
      else {
        const resource = resources.getOrInsertComputed(owner.attributes, () =>
          this.#members([owner.attributes]),
        );
        this.#accept(waiting.span, owner, [resource, waiting.members].filter(Boolean).join(','));
      }
    }
  }

  /** Writes the spans whose service was never named, and the steps of agents. */
  finish(): void {
    this.close(0, () => ({ service: UNKNOWN_SERVICE, host: undefined }));
    const steps = [...this.#steps.finish()].filter(({ span }) => this.#writer.hasTime(span.startUs / 1000));
    const held = [...steps.map((step) => ({ ...step, owner: step.span })), ...this.#running];
    for (const exports of Map.groupBy(
      held,
      ({ span }) => `${span.traceId} ${span.spanId} ${span.startUs}`,
    ).values()) {
      exports.sort((a, b) => Number(isLaterExport(b.span, a.span)) - Number(isLaterExport(a.span, b.span)));
      for (const { span, owner, members } of exports) this.#write(span, owner, members);
    }
  }

  #members(lists: readonly unknown[]): string {
    return this.#keys?.length === 0 ? '' : this.#masker.members(lists, this.#keys);
  }

  #accept(span: Span, owner: ServiceName, members: string): void {
    const owned = span.step ? { ...span, service: owner.service, host: owner.host ?? span.host } : span;
    const isInRange = this.#writer.hasTime(span.startUs / 1000);
    const isStep = this.#steps.add({ span: owned, members: isInRange ? members : '' });
    const isRunning = !isStep && !hasEnded(span) && !span.isPartial;
    if (isRunning) this.#running.push({ span, owner, members });
    if (!isStep && !isRunning) this.#write(span, owner, members);
    else if (
      isInRange &&
      this.#writer.hasNode('spans', owner.service, this.#nameNode(owner.service, owned.host))
    )
      this.#writer.checkRoom(++this.#heldRows);
  }

  /** Whether the span was written before. If not, it is remembered. */
  #isCopy({ traceId, spanId, kind, startUs, durationUs }: Span, service: string): boolean {
    const identity = [normalizeId(traceId), normalizeId(spanId), kind, service].join();
    const keyAt = (start: number): string =>
      `${identity} ${Number.isNaN(start) ? `lasting ${durationUs}` : start}`;
    // Exporters round nanoseconds in different ways.
    const isCopy = [startUs, startUs - 1, startUs + 1].some((start) => this.#seen.has(keyAt(start)));
    if (!isCopy) this.#seen.add(keyAt(startUs));
    return isCopy;
  }

  #write(span: Span, owner: ServiceName, members: string): void {
    const node = this.#nameNode(owner.service, owner.host ?? span.host);
    if (!this.#writer.hasNode('spans', owner.service, node)) return;
    if (!span.isPartial && this.#isCopy(span, owner.service)) {
      this.copies++;
      return;
    }
    const text = (value: string | undefined): string | undefined => this.#masker.text(value);
    const id = (value: string | undefined): string | undefined =>
      /^[\da-f]*$/.test(value ?? '') ? value : text(value);
    this.#writer.add('spans', span.startUs / 1000, [
      span.durationUs / 1000,
      text(owner.service),
      text(node),
      text(span.operation),
      span.kind,
      Number(span.error),
      text(span.message),
      id(span.traceId),
      id(span.spanId),
      id(span.parentId),
      `{${members}}`,
    ]);
  }
}
