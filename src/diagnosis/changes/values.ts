import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Quantity } from '../../common/quantity.ts';
import { maskSecrets } from '../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { median } from '../../common/statistics/quantile.ts';
import { eventAttributes } from '../../logs/fields/attributes.ts';
import { isBareDuration, roleOfField } from '../../logs/fields/names.ts';
import type { Fact } from '../facts/fact.ts';
import { isPicked } from '../facts/fields/series.ts';
import { type KeptRecord, keptValues } from '../facts/fields/values.ts';
import { MIN_USUAL, numberShifts, type Point, stateShifts, type ValueShift } from '../normal/value-shifts.ts';
import type { Change, ChangeInput, KeptLog } from './change.ts';
import { parseKeptSample, parseSample, recordBody } from './record-text.ts';

type Value = Quantity | string;

/** A record with the values of its fields. */
interface Row {
  record: KeptRecord;
  values: Map<string, Value>;
}

type Input = Pick<ChangeInput, 'finalId'> & { nodes: readonly Node[] };
type Node = Pick<KeptLog, 'name' | 'records' | 'inEpisodes' | 'facts' | 'startupEndMs'>;

/** `weight`: the factor by which a number changed. */
type Candidate = Change & { weight: number };

const MAX_ROWS = 400;
/** A record has about this many fields that vary. */
const FIELDS_PER_TEMPLATE = 4;
const MAX_STATE_CHARS = 40;
const MAX_SUBJECTS = 8;
/** A new state tells as much as a number that changed by this factor. */
const STATE_WEIGHT = 10;
/** A user notices when an operation takes this much longer. */
const NOTICEABLE_MS = 500;
/** A longer duration is a setting or an age. Nobody waited for it. */
const MAX_WAIT_MS = 3_600_000;
/** A duration without a unit that is usually above this is not in milliseconds. */
const MAX_BARE_MS = 10_000;
const IDENTIFIER = /(?:\b|_)(?:id|pid|port|seq|offset|index|key|lsn|timestamp)$|[a-z]Id$|^#?\d*$/;
const CALENDAR_NAME = /(?:\b|_)(?:date|year|month|week|weekday|day|hour|minute)$/i;
const CALENDAR_VALUE = /\d{4}[-/.]\d\d[-/.]\d\d|\d\/\w{1,3}\/\d\d|^\d\d?:\d\d\b|^1\d{9}/;

/** Numbers and states that changed, with their values before, during and after. */
export function valueChanges(input: Input): Change[] {
  const isTested = (records: readonly KeptRecord[]): boolean => records.length > MIN_USUAL;
  // A value that changed between two periods has no known onset, so each is tested alone.
  const listsOf = ({ records, inEpisodes }: Node) =>
    [records, ...inEpisodes].flatMap((period) => [...period]);
  const templates = sumBy(input.nodes, (node) => listsOf(node).filter(([, all]) => isTested(all)).length);
  return input.nodes.flatMap((node) => {
    const { startupEndMs = -Infinity } = node;
    const sampled = listsOf(node).flatMap(([templateId, all]) => {
      const records = all.filter(({ event }) => (event.timeMs ?? Infinity) >= startupEndMs);
      if (!isTested(records)) return [];
      return bySubject(sample(records, MAX_ROWS).map(toRow)).flatMap((rows) =>
        changesIn(rows, templateId, node, templates * FIELDS_PER_TEMPLATE),
      );
    });
    const measured = node.facts
      .filter(({ kind, startMs, endMs }) => (kind === 'growth' ? endMs : startMs) >= startupEndMs)
      .flatMap((fact) => factToChange(fact, node, input));
    return mostTelling([...sampled, ...measured].map(maskSecretValue));
  });
}

/** One change for each template and interval. */
function mostTelling(candidates: readonly Candidate[]): Change[] {
  const isFelt = ({ severity }: Change): number => Number(severity === 'warning');
  const kept: Change[] = [];
  for (const { weight, ...change } of candidates.toSorted(
    (a, b) => isFelt(b) - isFelt(a) || b.weight - a.weight,
  )) {
    const isAlike = ({ templateId, startMs = 0, endMs = 0 }: Change): boolean =>
      templateId === change.templateId && startMs <= (change.endMs ?? 0) && endMs >= (change.startMs ?? 0);
    if (!kept.some(isAlike)) kept.push(change);
  }
  return kept;
}

function describe(
  field: string,
  unit: Quantity['unit'],
  before: number | string,
  during: number | string,
  after?: number | string,
): Pick<Candidate, 'change' | 'detail' | 'severity' | 'value' | 'weight'> {
  const format = (value: number | string): string =>
    typeof value === 'string' ? value : formatQuantity({ value, unit });
  const [from, to] = [Math.abs(Number(before)), Math.abs(Number(during))];
  const isWait = unit === 'ms' && to < MAX_WAIT_MS && !(isBareDuration(field) && from > MAX_BARE_MS);
  return {
    change: 'value',
    detail: '',
    severity: isWait && to - from >= NOTICEABLE_MS ? 'warning' : 'plain',
    value: {
      field,
      before: format(before),
      during: format(during),
      after: after === undefined ? undefined : format(after),
    },
    weight: typeof during === 'string' ? STATE_WEIGHT : (Math.max(from, to) + 1) / (Math.min(from, to) + 1),
  };
}

/** Outside its record a secret looks like any other value. Masks a value if masking the record removes it. */
function maskSecretValue(change: Candidate): Candidate {
  const { value, sample } = change;
  if (value === undefined) return change;
  const masked = maskSecrets(recordBody(sample));
  const isShown = !masked.includes(REDACTED) || masked.includes(value.during);
  if (isShown || !`${sample.message} ${sample.quote.text}`.includes(value.during)) return change;
  const after = value.after === undefined ? undefined : REDACTED;
  return { ...change, weight: 0, value: { field: value.field, before: REDACTED, during: REDACTED, after } };
}

/** The scan tracks numbers through logs of any length, but keeps only the first records in full. */
function factToChange(fact: Fact, node: Node, { finalId }: Input): Candidate[] {
  if (fact.kind !== 'latency-shift' && fact.kind !== 'value-shift' && fact.kind !== 'growth') return [];
  const line = fact.contrasts?.[0]?.[1] ?? fact.excerpts.at(fact.kind === 'growth' ? -1 : 0);
  if (line === undefined) return [];
  const [before, during] =
    fact.kind === 'latency-shift' ? [fact.usualMs, fact.shiftedMs] : [fact.from, fact.to];
  const unit = fact.kind === 'latency-shift' ? 'ms' : fact.kind === 'growth' && fact.inBytes ? 'B' : '';
  const templateId = finalId(fact.templateId);
  const described = describe(fact.field, unit, before, during);
  // What the kept records cover, they describe better: by subject, and with the value afterward.
  const isCovered = fact.endMs <= (node.records.get(templateId)?.at(-1)?.event.timeMs ?? 0);
  return [
    {
      ...described,
      weight: isCovered ? 1 - 1 / described.weight : 2 * described.weight,
      sample: parseSample(line),
      startMs: fact.startMs,
      endMs: fact.endMs,
      nodes: [node.name],
      count: fact.kind === 'latency-shift' ? fact.count : fact.excerpts.length,
      templateId,
    },
  ];
}

/** About `limit` records, and those that end a run of equal messages. */
function sample(records: readonly KeptRecord[], limit: number): KeptRecord[] {
  let run = 0;
  return records.filter(({ event }, i) => {
    const wasConstant = run >= MIN_USUAL;
    run = event.message === records[i - 1]?.event.message ? run + 1 : 0;
    return (wasConstant && run === 0) || isPicked(i, records.length / limit);
  });
}

function toRow(record: KeptRecord): Row {
  const values = new Map<string, Value>();
  const all = keptValues(record, eventAttributes(record.event));
  for (const { name, value } of all.sort(
    (a, b) => Number(a.field !== undefined) - Number(b.field !== undefined),
  )) {
    const role = roleOfField(name);
    const isNamedDuration = typeof value === 'object' && value.unit === '' && role.kind === 'duration';
    values.set(name, isNamedDuration ? { value: value.value * role.factorMs, unit: 'ms' } : value);
  }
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

function changesIn(all: readonly Row[], templateId: number, node: Node, tried: number): Candidate[] {
  return [...(all[0]?.values ?? [])].flatMap(([field, initial]) => {
    if (IDENTIFIER.test(field) || CALENDAR_NAME.test(field)) return [];
    const unit = typeof initial === 'string' ? '' : initial.unit;
    const rows = all.filter(({ values }) => values.has(field));
    const points = rows.map(({ record, values }) => {
      const value = values.get(field) ?? '';
      return { timeMs: record.event.timeMs, value: typeof value === 'string' ? value : value.value };
    });
    if (points.every(({ value }) => value === points[0]?.value)) return [];
    const numbers = points.filter((point): point is Point<number> => typeof point.value === 'number');
    const isAmount = numbers.length === points.length && (unit !== '' || roleOfField(field).kind === 'plain');
    const amounts = isAmount ? numberShifts(numbers, unit === 'ms' ? 'duration' : 'number', tried) : [];
    const shifts = amounts.length > 0 || unit !== '' ? amounts : statesIn(points, tried);
    return shifts.flatMap(({ from, to, unusual, before, during }): Candidate | [] => {
      const isTypical = ({ value }: Point<number | string>): boolean =>
        typeof during === 'string'
          ? String(value) === during
          : Math.abs(Number(value) - during) < Math.abs(Number(value) - Number(before));
      const quoted = rows[from + points.slice(from).findIndex(isTypical)];
      if (quoted === undefined) return [];
      const after =
        shifts === amounts ? median(numbers.slice(to).map(({ value }) => value)) : points[to]?.value;
      return {
        ...describe(field, unit, before, during, to < points.length ? after : undefined),
        sample: parseKeptSample(quoted.record),
        startMs: unusual[0]?.timeMs,
        endMs: unusual.at(-1)?.timeMs,
        nodes: [node.name],
        count: unusual.length,
        templateId,
        points: numbers.flatMap(({ timeMs, value }) => (timeMs === undefined ? [] : [[timeMs, value]])),
      };
    });
  });
}

function statesIn(points: readonly Point<number | string>[], tried: number): ValueShift<number | string>[] {
  const isState = (text: string): boolean => text.length <= MAX_STATE_CHARS && !CALENDAR_VALUE.test(text);
  return stateShifts(points, tried)
    .map(({ before, during, ...shift }) => ({ ...shift, before: String(before), during: String(during) }))
    .filter(({ before, during }) => isState(before) && isState(during));
}

/** Formats a number with its unit. Non-integers get four significant digits. */
function formatQuantity({ value, unit }: Quantity): string {
  return `${Number.isInteger(value) ? value : Number(value.toPrecision(4))}${unit}`;
}
