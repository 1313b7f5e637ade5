import { groupBy } from '../../../common/collections.ts';
import { isGaugeName, isWorkName, roleOfField } from '../../../logs/fields/names.ts';
import type { StreamExcerpt } from '../../read/excerpt.ts';
import type { FactBase } from '../../read/fact.ts';
import { CLOCK_TOLERANCE_MS } from '../../read/time-scales.ts';
import { identifiersOf, type KeptRecord, type Value } from '../../records/stores/kept-record.ts';
import { gaplessPeriod, type Source } from '../../records/stores/sources.ts';
import { contrastOf } from '../entries.ts';

/** Two updates of one key start from the same value, so one of them is lost. */
export interface SameBeforeFact extends FactBase {
  kind: 'same-before';
  templateId: number;
  /** Empty if the records have no key. */
  keyField: string;
  beforeField: string;
  afterField: string;
  conflicts: number;
  excerpts: StreamExcerpt[];
}

/** A record that may be an update. */
interface Update {
  stream: string;
  templateId: number;
  timeMs: number;
  record: KeptRecord;
  /** Its words and integers by name, once they were needed. Most templates are rejected after a few records. */
  values: ReadonlyMap<string, Value> | undefined;
}

function valuesOf(update: Update): ReadonlyMap<string, Value> {
  update.values ??= identifiersOf(update.record);
  return update.values;
}

/** The records of one template in time order, from the time in which no stream's are incomplete. */
function updatesIn(sources: readonly Source[]): Update[] {
  const { afterMs, untilMs } = gaplessPeriod(sources);
  return sources
    .flatMap(({ stream, templateId, stats: { kept } }) =>
      kept.map(
        (record): Update => ({
          stream,
          templateId,
          timeMs: record.event.timeMs ?? 0,
          record,
          values: undefined,
        }),
      ),
    )
    .filter(({ timeMs }) => timeMs > afterMs && timeMs <= untilMs)
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** One way to read records as updates: the key, the new value, and how to derive the old value. */
interface Interpretation {
  key: string | undefined;
  after: string;
  /** The field with the old value or the delta. Undefined stands for the constant 1. */
  other: string | undefined;
  startOf: (after: number, other: number) => number;
}

const MIN_RECORDS = 10;
/** The records needed per instance if the old value is derived, since reads of a growing count also rise by one. */
const MIN_RECORDS_DERIVED = 40;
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
/** An interpretation is rejected at this many mismatches before that chain is established. */
const MAX_STRAY = 3;
/** Two conflicts suffice if the records state the old value. It takes more if that is derived. */
const MIN_CONFLICTS = { stated: 2, derived: 5 };
/**
 * The regular increments that must follow the last conflict in one log's plain count. A count of distinct items also
 * stalls, but does not resume.
 */
const MIN_RESUMED = 10;

const asStated: Interpretation['startOf'] = (_, before) => before;

/**
 * Finds lost updates (P4 in Berenson et al. 1995). Each update starts from the previous result, until two start from
 * the same value. The instances of a service are read together, since they may share the value, and then one by one.
 */
export function lostUpdates(sources: readonly Source[]): SameBeforeFact[] {
  const counting = sources.filter(({ stats }) => stats.kept.length >= MIN_RECORDS && mayCount(stats.kept));
  return [...groupBy(counting, ({ templateId }) => templateId).values()]
    .slice(0, MAX_TEMPLATES)
    .flatMap((own) => {
      const updates = updatesIn(own);
      const shared = own.length > 1 ? conflictsIn(updates, true) : [];
      if (shared.length > 0) return shared;
      return [...groupBy(updates, ({ stream }) => stream).values()].flatMap((one) => conflictsIn(one, false));
    });
}

/** Whether the first of some records has an integer that could be a counter. */
function mayCount([first]: readonly KeptRecord[]): boolean {
  const values = first === undefined ? [] : [...identifiersOf(first)];
  return values.some(([name, value]) => typeof value === 'number' && roleOfField(name).kind === 'plain');
}

function conflictsIn(updates: readonly Update[], isShared: boolean): SameBeforeFact[] {
  const probed = updates.slice(0, MAX_PROBED);
  const item = itemName(probed);
  const streams = new Set(updates.map(({ stream }) => stream)).size;
  for (const interpretation of interpretations(probed)) {
    const { key = '', after, other, startOf } = interpretation;
    const isStated = startOf === asStated && other !== undefined;
    // Without an item, one log may just report the same value twice.
    if (!isShared && !isStated && item === undefined) continue;
    // A gauge, such as a count of open connections, also falls between two lines.
    if (other === undefined && isGaugeName(after)) continue;
    if (isShared && !isStated && updates.length < streams * MIN_RECORDS_DERIVED) continue;
    const conflicts = findConflicts(updates, interpretation, isShared).filter(
      ([a, b]) => isStated || item === undefined || valuesOf(a).get(item) !== valuesOf(b).get(item),
    );
    if (conflicts.length < MIN_CONFLICTS[isStated ? 'stated' : 'derived']) continue;
    const nameOf = (name: string): string => (name.startsWith('#') ? '' : name);
    return contrastOf(conflicts).map((base) => ({
      ...base,
      kind: 'same-before',
      keyField: key.split(' ').at(-1) ?? '',
      beforeField: isStated ? nameOf(other) : nameOf(after),
      afterField: nameOf(after),
      conflicts: conflicts.length,
    }));
  }
  return [];
}

/** The name of an id that has a different value in most records. */
function itemName(updates: readonly Update[]): string | undefined {
  return [...(updates[0] ? valuesOf(updates[0]) : [])].find(
    ([name, value]) =>
      (typeof value === 'string' ? roleOfField(name).kind === 'plain' : isWorkName(name)) &&
      new Set(updates.map((update) => valuesOf(update).get(name))).size * 2 > updates.length,
  )?.[0];
}

/** Whether two names differ only in a number, as the entries of a vector clock do: `seen.node1`, `seen.node2`. */
function areSiblings(a: string, b: string | undefined): boolean {
  return /[a-z]/i.test(a) && a.replace(/\d/g, '') === b?.replace(/\d/g, '');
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
  const starts: Interpretation['startOf'][] = [asStated, (to, by) => to - by, (to, by) => to + by];
  return [undefined, ...varying.map(([name]) => name)].flatMap((key) =>
    amounts.flatMap((after) =>
      [...numbers, undefined].flatMap((other) =>
        after === key || after === other || areSiblings(after, other)
          ? []
          : starts.map((startOf) => ({ key, after, other, startOf })),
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
function findConflicts(
  updates: readonly Update[],
  interpretation: Interpretation,
  isShared: boolean,
): Conflict[] {
  const lasts = new Map<Value, Last>();
  const found: Conflict[] = [];
  const baseline = { chained: 0, across: isShared ? 0 : MIN_CHAINED_ACROSS, stray: 0 };
  let resumed = 0;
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
      resumed = last.conflicts.length > 0 ? 0 : resumed + 1;
    } else if (baseline.chained < MIN_CHAINED || baseline.across < MIN_CHAINED_ACROSS) {
      if (from === last.from || ++baseline.stray >= MAX_STRAY) return [];
    } else if (from === last.from && update.timeMs - last.update.timeMs <= CLOCK_TOLERANCE_MS)
      next.conflicts = [...last.conflicts, [last.update, update]];
  }
  return isShared || interpretation.other !== undefined || resumed >= MIN_RESUMED ? found : [];
}

function readChange(values: ReadonlyMap<string, Value>, { key, after, other, startOf }: Interpretation) {
  const to = Number(values.get(after));
  const from = startOf(to, other === undefined ? 1 : Number(values.get(other)));
  return { key: key === undefined ? undefined : values.get(key), from, to };
}
