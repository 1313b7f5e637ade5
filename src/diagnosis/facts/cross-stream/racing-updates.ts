import { roleOfField } from '../../../logs/fields/names.ts';
import { type Excerpt, excerptOf, toContrasts } from '../excerpt.ts';
import type { SameBeforeFact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import { identifiersOf, type KeptRecord, type Value } from '../fields/values.ts';
import type { TemplateStats } from '../template-stats.ts';

/** A record that may be an update. */
interface Update {
  stream: string;
  timeMs: number;
  record: KeptRecord;
  /** Its words and integers by name, once they were needed. Most templates are rejected after a few records. */
  values: ReadonlyMap<string, Value> | undefined;
}

function valuesOf(update: Update): ReadonlyMap<string, Value> {
  update.values ??= identifiersOf(update.record.event);
  return update.values;
}

const MAX_UPDATES = 10_000;

/**
 * Merges several streams' kept records of one template in time order, up to the point where any stream's are
 * incomplete.
 */
function updateTable(templates: ReadonlyMap<string, TemplateStats>): Update[] {
  const truncated = [...templates.values()].filter(({ kept, count }) => kept.length < count);
  const untilMs = Math.min(...truncated.map(({ kept }) => kept.at(-1)?.event.timeMs ?? 0));
  const updates: Update[] = [];
  for (const [stream, { kept }] of templates)
    for (const record of kept) {
      const { timeMs } = record.event;
      if (timeMs !== undefined && timeMs <= untilMs)
        updates.push({ stream, timeMs, record, values: undefined });
    }
  return updates.sort((a, b) => a.timeMs - b.timeMs).slice(0, MAX_UPDATES);
}

/** One way to read records as updates: the key, the new value, and how to derive the old value. */
interface Interpretation {
  key: string | undefined;
  after: string;
  /** The field with the old value or the delta. Undefined stands for the constant 1. */
  other: string | undefined;
  startOf: (after: number, other: number) => number;
}

const MIN_RECORDS = 40;
const MAX_NAMES = 8;
const MAX_TEMPLATES = 24;
/** This many records show which fields vary and which are amounts. */
const MAX_PROBED = 200;
/**
 * Before the first conflict, this many updates must start from the previous result, and this many from another
 * stream's.
 */
const MIN_CHAINED = 12;
const MIN_CHAINED_ACROSS = 4;
/** An interpretation is rejected after this many mismatches in that baseline. */
const MAX_STRAY = 3;
const MIN_CONFLICTS = 5;
/** Updates further apart were not concurrent. */
const CONCURRENT_MS = 2_000;

/**
 * Finds lost updates across the instances of a service (P4 in Berenson et al. 1995). Each update starts from the
 * previous result of any instance, until two start from the same value. No single log shows this.
 */
export function racingUpdates(collectors: readonly FactCollector[]): SameBeforeFact[] {
  const shared = new Map<number, Map<string, TemplateStats>>();
  for (const { stream, templates } of collectors)
    for (const [id, template] of templates)
      if (template.mayCount && template.kept.length >= MIN_RECORDS)
        shared.set(id, (shared.get(id) ?? new Map()).set(stream, template));
  const compared = [...shared].filter(([, templates]) => templates.size > 1).slice(0, MAX_TEMPLATES);
  return compared.flatMap(([templateId, templates]) => {
    const updates = updateTable(templates);
    for (const interpretation of interpretations(updates.slice(0, MAX_PROBED))) {
      const conflicts = findConflicts(updates, interpretation);
      if (conflicts.length >= MIN_CONFLICTS) return toFacts(templateId, interpretation, conflicts);
    }
    return [];
  });
}

function interpretations(updates: readonly Update[]): Interpretation[] {
  const varying = [...(updates[0] ? valuesOf(updates[0]) : [])]
    .filter(([name]) => ['plain', 'position'].includes(roleOfField(name).kind))
    .filter(([name, value]) => updates.some((update) => valuesOf(update).get(name) !== value))
    .slice(0, MAX_NAMES);
  const numbers = varying.flatMap(([name, value]) =>
    typeof value === 'number' && roleOfField(name).kind === 'plain' ? name : [],
  );
  const amounts = numbers.filter((name) => isAmount(name, updates));
  const starts: Interpretation['startOf'][] = [
    (_, before) => before,
    (to, by) => to - by,
    (to, by) => to + by,
  ];
  return [undefined, ...varying.map(([name]) => name)].flatMap((key) =>
    amounts.flatMap((after) =>
      [...numbers, undefined].flatMap((other) =>
        after === key || after === other ? [] : starts.map((startOf) => ({ key, after, other, startOf })),
      ),
    ),
  );
}

/** A number with fewer distinct values is a state or an enumeration. */
const MIN_VALUES = 10;

function isAmount(name: string, updates: readonly Update[]): boolean {
  return new Set(updates.map((update) => valuesOf(update).get(name))).size >= MIN_VALUES;
}

/** Two updates that started from the same value. */
type Conflict = readonly [Update, Update];

/**
 * A key's last update. Its conflicts count only once the value moves on, because a value at its limit also stays
 * the same.
 */
interface Last {
  update: Update;
  from: number;
  to: number;
  conflicts: Conflict[];
}

/**
 * Finds pairs of updates that started from the same value. Empty unless the earlier records form a chain under this
 * interpretation.
 */
function findConflicts(updates: readonly Update[], interpretation: Interpretation): Conflict[] {
  const lasts = new Map<Value, Last>();
  const found: Conflict[] = [];
  const baseline = { chained: 0, across: 0, stray: 0 };
  for (const update of updates) {
    const { key, from, to } = readChange(valuesOf(update), interpretation);
    if (from === to) continue;
    const last = lasts.get(key);
    const next: Last = { update, from, to, conflicts: [] };
    lasts.set(key, next);
    if (last === undefined) continue;
    if (from === last.to) {
      baseline.chained++;
      if (update.stream !== last.update.stream) baseline.across++;
      found.push(...last.conflicts);
    } else if (baseline.chained < MIN_CHAINED || baseline.across < MIN_CHAINED_ACROSS) {
      if (from === last.from || ++baseline.stray >= MAX_STRAY) return [];
    } else if (from === last.from && update.timeMs - last.update.timeMs <= CONCURRENT_MS)
      next.conflicts = [...last.conflicts, [last.update, update]];
  }
  return found;
}

function readChange(values: ReadonlyMap<string, Value>, { key, after, other, startOf }: Interpretation) {
  const to = Number(values.get(after));
  const from = startOf(to, other === undefined ? 1 : Number(values.get(other)));
  return { key: key === undefined ? undefined : values.get(key), from, to };
}

function lineOf({ stream, record }: Update): { stream: string; excerpt: Excerpt } {
  return { stream, excerpt: excerptOf(record.file, record.event) };
}

function toFacts(
  templateId: number,
  { key = '', after }: Interpretation,
  conflicts: Conflict[],
): SameBeforeFact[] {
  const all = [...new Set(conflicts.flat())].sort((a, b) => a.timeMs - b.timeMs);
  const [first] = all;
  if (first === undefined) return [];
  const field = after.startsWith('#') ? '' : after;
  return [
    {
      kind: 'same-before',
      stream: first.stream,
      templateId,
      startMs: first.timeMs,
      endMs: all.at(-1)?.timeMs ?? first.timeMs,
      excerpts: all.slice(0, 8).map((update) => lineOf(update).excerpt),
      contrasts: toContrasts(conflicts.map(([a, b]) => [lineOf(a), lineOf(b)])),
      writers: all.slice(0, 8).map(({ stream }) => stream),
      keyField: key.split(' ').at(-1) ?? '',
      beforeField: field,
      afterField: field,
      conflicts: conflicts.length,
    },
  ];
}
