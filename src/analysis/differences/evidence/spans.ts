/**
 * Presents spans as evidence for a comparison of one or two sides, the bad and the good input. An item is one
 * span (a `Request`), numbered by its position among the spans of all traces. A kind is all spans of one
 * operation, and its fields are the span's own time, error and attributes.
 */

import { memoize, memoizeWeakly } from '#common/collections';
import { duration } from '#common/format-numbers';
import { once } from '#common/once';
import { isSecretField } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { maskHidden } from '#common/safety/safe-output';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { FieldValue } from '#formats/logs/fields/record-values';
import type { Attribute } from '#telemetry/requests/attributes';
import { nameOf, type Operation, type Request, type Trace } from '#telemetry/requests/request';
import { Hash } from '#telemetry/table/hashing';
import type { ItemField, ItemKind, SourceFile, Store } from './evidence.ts';
import { describeField, type RawField, withoutIncidentals } from './fields.ts';
import { QUOTE_CHARS } from './line-store.ts';

const MAX_LABEL_CHARS = 120;

/**
 * @param traces those of a baseline are the second side
 * @param hashOfId gives the value that log lines have for a trace id
 */
export function spanKinds(traces: readonly Trace[], hashOfId: (id: string) => number): ItemKind[] {
  const spans = traces.flatMap(({ requests }) => requests);
  const spanOf = (item: number): Request => {
    const span = spans[item];
    if (span === undefined) throw new RangeError('there is no such span');
    return span;
  };
  const files = [0, 1].map((side) => memoize((name: string): SourceFile => ({ side, name })));
  const idOf = memoize(({ writtenId = '' }: Trace) => hashOfId(writtenId));
  // The name of a call may have the port that its server got in that run.
  const operations = new Map<string, Operation>();
  const sameInAnyRun = memoize(({ service, name }: Operation): Operation => {
    const operation = { service, name: withoutIncidentals(name) };
    if (!operations.has(nameOf(operation))) operations.set(nameOf(operation), operation);
    return operations.get(nameOf(operation)) ?? operation;
  });
  const store: Store = {
    noun: 'span',
    timeOf: (item) => spanOf(item).timeMs,
    fileOf: (item) =>
      files[Number(spanOf(item).trace.isBaseline)]?.(spanOf(item).file) ?? { side: 0, name: '' },
    lineOf: (item) => spanOf(item).line,
    quote: (item, focus) => describeSpan(spanOf(item), focus),
    requests: {
      idOf: (item) => idOf(spanOf(item).trace),
      roleOf: (item) => (spanOf(item).trace.requests[0] === spanOf(item) ? 'entry' : 'inner'),
      field: (name) => (item) => fieldOf(spanOf(item), name),
    },
  };
  return Array.from(
    Map.groupBy(spans.keys(), (item) => sameInAnyRun(spanOf(item).operation)),
    ([{ service, name }, items]) => ({
      store,
      owner: quoteLine(service),
      name: quoteLine(name),
      isProblem: false,
      items,
      fields: once(() => spanFields(spanOf, items)),
    }),
  );
}

/** `orders POST /checkout 1.2 s failed: timeout (trace 4bf92f35…)` */
function describeSpan({ operation, durationMs, outcome, error, trace }: Request, focus = ''): string {
  const ending = outcome !== 'ok' && [outcome, error].filter(Boolean).join(': ');
  const parts = [
    nameOf(operation),
    durationMs >= 0 && duration(durationMs),
    ending,
    focus.includes('=') && !focus.startsWith('error=') && focus,
  ];
  return `${quoteLine(parts.filter(Boolean).join(' '), QUOTE_CHARS)} (trace ${quoteLine(trace.writtenId ?? '', 64)})`;
}

/** Masked, so that neither a condition nor a median reveals a secret. */
const masked = memoizeWeakly((attribute: Attribute): Attribute => {
  const { name, value } = attribute;
  const lead = `${name}: `;
  const pair = maskHidden(lead + value);
  const isSecret =
    [name, name.slice(name.lastIndexOf('.') + 1)].some((key) => isSecretField(key, value)) ||
    !pair.startsWith(lead);
  return { ...attribute, value: isSecret ? REDACTED : pair.slice(lead.length) };
});

function attributeOf({ attributes, resource }: Request, name: string): string | undefined {
  const attribute =
    attributes.find((candidate) => candidate.name === name) ??
    resource.find((candidate) => candidate.name === name);
  return attribute && masked(attribute).value;
}

function instanceOf({ resource, operation }: Request): string {
  return resource.find(({ role }) => role === 'instance')?.value ?? operation.service;
}

/** The value of a field that a condition of the `where` argument names. */
function fieldOf(span: Request, name: string): FieldValue | undefined {
  const builtIn: Readonly<Record<string, () => FieldValue | undefined>> = {
    duration_ms: () => (span.durationMs >= 0 ? span.durationMs : undefined),
    status: () => span.status || (span.outcome === 'ok' ? 'ok' : 'error'),
    outcome: () => span.outcome,
    error: () => span.outcome === 'failed',
    node: () => instanceOf(span),
    service: () => span.operation.service,
    name: () => span.operation.name,
    route: () => span.operation.name,
  };
  return Object.hasOwn(builtIn, name) ? builtIn[name]?.() : attributeOf(span, name);
}

/** A span's own time is compared, since its duration also grows with that of any span below it. */
function spanFields(spanOf: (item: number) => Request, items: readonly number[]): ItemField[] {
  const isNumeric = new Map<string, boolean>();
  for (const item of items)
    for (const attribute of [...spanOf(item).resource, ...spanOf(item).attributes])
      isNumeric.set(
        attribute.name,
        isNumeric.get(attribute.name) !== false && Number.isFinite(Number(masked(attribute).value)),
      );
  const ofText = (
    name: string,
    isNumber: boolean,
    textOf: (span: Request) => string | undefined,
  ): RawField => ({
    name: quoteLine(name),
    isNumber,
    read(item) {
      const text = textOf(spanOf(item));
      return text === undefined ? Number.NaN : isNumber ? Number(text) : numberOf(text);
    },
    labelOf: (item) => quoteLine(`${name}=${textOf(spanOf(item))}`, MAX_LABEL_CHARS),
  });
  const fields: RawField[] = [
    { name: 'own time', isNumber: true, unit: 'ms', read: (item) => spanOf(item).ownMs, labelOf: String },
    ofText('error', false, ({ error = 'none', status }) =>
      error === `status ${status}` ? undefined : error,
    ),
    ...Array.from(isNumeric, ([name, isNumber]) => ofText(name, isNumber, (span) => attributeOf(span, name))),
  ];
  return fields.flatMap((field) => describeField(field, items) ?? []);
}

/** A 52-bit hash of a text, which a double holds exactly. */
function numberOf(text: string): number {
  const { low, high } = hash.start(0).addText(text);
  return (high >>> 12) * 2 ** 32 + (low >>> 0);
}

const hash = new Hash();
