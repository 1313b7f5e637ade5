import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Quantity } from '../../common/quantity.ts';
import { maskSecrets } from '../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { median, quantile } from '../../common/statistics/quantile.ts';
import { eventAttributes } from '../../logs/fields/attributes.ts';
import { namedValues } from '../../logs/fields/record-values.ts';
import type { Fact } from '../facts/fact.ts';
import type { KeptRecord } from '../facts/fields/values.ts';
import type { Change, DigestInput, NodeLog } from './change.ts';
import { parseKeptSample, parseSample, recordBody } from './record-text.ts';

type Value = Quantity | string;

/** A record with the values of its fields. */
interface Row {
  record: KeptRecord;
  values: Map<string, Value>;
}

/** Rows `from` up to `to` of a series differ from those before them. */
interface Shift {
  from: number;
  to: number;
}

const MIN_ROWS = 6;
const MAX_ROWS = 400;
/** Bounds the work for all templates and nodes together. */
const MAX_TOTAL_ROWS = 60_000;
const MIN_BEFORE = 3;
const MIN_DURING = 2;
/** A number has changed if it is this many times above or below its usual range. */
const FACTOR = 4;
const MIN_RISE_MS = 50;
/** A field with more runs of equal values is a variable, not a state. */
const MAX_STATE_RUNS = 5;
const MAX_STATE_CHARS = 40;
const MAX_SUBJECTS = 8;
const MAX_FIELDS_PER_TEMPLATE = 2;
const IDENTIFIER = /(?:\b|_)(?:id|pid|port|seq|offset|index|key|lsn|timestamp)$|[a-z]Id$|^#?\d*$/;

/** Numbers and states that changed, with their values before, during and after. */
export function valueChanges(input: DigestInput): Change[] {
  const series = sumBy(input.nodes, ({ records }) => records.size);
  const maxRows = Math.min(MAX_ROWS, Math.max(4 * MIN_ROWS, MAX_TOTAL_ROWS / series));
  return input.nodes.flatMap((node) => {
    const measured = node.facts.flatMap((fact) => factToChange(fact, node, input));
    const sampled: Change[] = [];
    for (const [templateId, records] of node.records) {
      if (records.length < MIN_ROWS) continue;
      const subjects = bySubject(sampleEvenly(records, maxRows).map(toRow));
      sampled.push(
        ...subjects.flatMap((rows) => changesIn(rows, templateId, node)).slice(0, MAX_FIELDS_PER_TEMPLATE),
      );
    }
    return [...sampled, ...measured].map(maskSecretValue);
  });
}

/** Outside its record a secret looks like any other value. Masks a value if masking the record removes it. */
function maskSecretValue(change: Change): Change {
  const { value, sample } = change;
  if (value === undefined) return change;
  const masked = maskSecrets(recordBody(sample));
  const isShown = !masked.includes(REDACTED) || masked.includes(value.during);
  if (isShown || !`${sample.message} ${sample.quote.text}`.includes(value.during)) return change;
  const after = value.after === undefined ? undefined : REDACTED;
  return { ...change, value: { field: value.field, before: REDACTED, during: REDACTED, after } };
}

/** The scan tracks numbers through logs of any length, but keeps only the first records in full. */
function factToChange(fact: Fact, node: NodeLog, { finalId }: DigestInput): Change[] {
  if (fact.kind !== 'latency-shift' && fact.kind !== 'value-shift' && fact.kind !== 'growth') return [];
  const line = fact.contrasts?.[0]?.[1] ?? fact.excerpts.at(fact.kind === 'growth' ? -1 : 0);
  if (line === undefined) return [];
  const [before, during] =
    fact.kind === 'latency-shift' ? [fact.usualMs, fact.shiftedMs] : [fact.from, fact.to];
  const unit = fact.kind === 'latency-shift' ? 'ms' : fact.kind === 'growth' && fact.inBytes ? 'B' : '';
  return [
    {
      change: 'value',
      sample: parseSample(line),
      startMs: fact.startMs,
      endMs: fact.endMs,
      nodes: [node.name],
      count: fact.kind === 'latency-shift' ? fact.count : fact.excerpts.length,
      severity: 'plain',
      templateId: finalId(fact.templateId),
      detail: '',
      value: {
        field: fact.field,
        before: formatQuantity({ value: before, unit }),
        during: formatQuantity({ value: during, unit }),
      },
    },
  ];
}

function sampleEvenly<Item>(items: readonly Item[], limit: number): readonly Item[] {
  const step = Math.min(1, limit / items.length);
  return items.filter((_, i) => Math.floor(i * step) > Math.floor((i - 1) * step));
}

function toRow(record: KeptRecord): Row {
  const values = new Map<string, Value>();
  const all = namedValues(record.event, eventAttributes(record.event));
  for (const { name, value, field } of all.sort(
    (a, b) => Number(a.field !== undefined) - Number(b.field !== undefined),
  ))
    values.set(
      name,
      typeof field?.value === 'number' && /ms$/i.test(name) ? { value: field.value, unit: 'ms' } : value,
    );
  return { record, values };
}

/** Status lines often report on several subjects in turn (`host=pg1`, `host=pg2`): each is a series of its own. */
function bySubject(rows: readonly Row[]): (readonly Row[])[] {
  for (const [field, first] of rows[0]?.values ?? []) {
    if (typeof first !== 'string') continue;
    const subjects = groupBy(rows, ({ values }) => values.get(field));
    const early = new Set(rows.slice(0, 2 * subjects.size).map(({ values }) => values.get(field)));
    if (subjects.size > 1 && subjects.size <= MAX_SUBJECTS && early.size === subjects.size)
      return [...subjects.values()];
  }
  return [rows];
}

function changesIn(all: readonly Row[], templateId: number, node: NodeLog): Change[] {
  return [...(all[0]?.values.keys() ?? [])].flatMap((field): Change[] => {
    if (IDENTIFIER.test(field)) return [];
    const rows = all.filter(({ values }) => values.has(field));
    const values = rows.map((row) => row.values.get(field) ?? '');
    const shift = rows.length < MIN_ROWS ? undefined : (stateShift(values) ?? numberShift(values));
    const first = shift && rows[shift.from]?.record;
    if (shift === undefined || first === undefined) return [];
    const { from, to } = shift;
    const value = {
      field,
      before: typical(values.slice(0, from)),
      during: typical(values.slice(from, to)),
      after: to < values.length ? typical(values.slice(to)) : undefined,
    };
    return [
      {
        change: 'value',
        sample: parseKeptSample(first),
        startMs: first.event.timeMs,
        endMs: rows[to - 1]?.record.event.timeMs,
        nodes: [node.name],
        count: to - from,
        severity: 'plain',
        templateId,
        detail: '',
        value,
        points: rows.flatMap(({ record: { event } }, i): [number, number][] => {
          const number = values[i];
          return typeof number === 'object' && event.timeMs !== undefined
            ? [[event.timeMs, number.value]]
            : [];
        }),
      },
    ];
  });
}

/** Finds a value that was constant and then changed for a while. */
function stateShift(values: readonly Value[]): Shift | undefined {
  const stateOf = (value: Value | undefined): string | number | undefined =>
    typeof value === 'object' ? value.value : value;
  const starts = [0];
  for (let i = 1; i < values.length && starts.length <= MAX_STATE_RUNS; i++)
    if (stateOf(values[i]) !== stateOf(values[i - 1])) starts.push(i);
  const [, from, to = values.length] = starts;
  if (from === undefined || starts.length > MAX_STATE_RUNS) return undefined;
  if (
    values.some((value) => (typeof value === 'string' ? value.length > MAX_STATE_CHARS : value.unit !== ''))
  )
    return undefined;
  const isEstablished = from >= Math.max(MIN_BEFORE, values.length / 10);
  return isEstablished && to - from >= MIN_DURING ? { from, to } : undefined;
}

/** The longest run of numbers far outside the range of the first quarter. Counters have none. */
function numberShift(values: readonly Value[]): Shift | undefined {
  if (!values.every((value) => typeof value !== 'string')) return undefined;
  const numbers = values.map(({ value }) => Math.abs(value));
  const usual = numbers.slice(0, Math.max(MIN_BEFORE, Math.floor(numbers.length / 4)));
  const rises = usual.filter((value, i) => value > (usual[i - 1] ?? value)).length;
  if (rises >= 0.8 * (usual.length - 1)) return undefined;
  const [low, high] = [quantile(usual, 0.1), quantile(usual, 0.9)];
  const minRise = values.some(({ unit }) => unit === 'ms') ? MIN_RISE_MS : 2;
  const isOutside = (value: number): boolean =>
    value > Math.max(high * FACTOR, high + minRise) || (low > minRise && value < low / FACTOR);
  let best: Shift = { from: 0, to: 0 };
  let from = MIN_BEFORE;
  for (let i = MIN_BEFORE; i <= numbers.length; i++) {
    const value = numbers[i];
    if (value !== undefined && isOutside(value)) continue;
    if (i - from > best.to - best.from) best = { from, to: i };
    from = i + 1;
  }
  return best.to - best.from >= Math.max(MIN_DURING + 1, numbers.length / 40) ? best : undefined;
}

/** The median of numbers, or the last value of a state. */
function typical(values: readonly Value[]): string {
  const last = values.at(-1) ?? '';
  if (typeof last === 'string') return last;
  const numbers = values.flatMap((value) => (typeof value === 'string' ? [] : value.value));
  return formatQuantity({ value: median(numbers), unit: last.unit });
}

/** Formats a number with its unit. Non-integers get four significant digits. */
export function formatQuantity({ value, unit }: Quantity): string {
  return `${Number.isInteger(value) ? value : Number(value.toPrecision(4))}${unit}`;
}
