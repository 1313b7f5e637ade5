import { groupBy, memoize } from '../../../common/collections.ts';
import { once } from '../../../common/once.ts';
import { isClockName, isGaugeName, isWorkName, roleOfField } from '../../../logs/fields/names.ts';
import type { StreamExcerpt } from '../../read/excerpt.ts';
import type { FactBase } from '../../read/fact.ts';
import { CLOCK_TOLERANCE_MS } from '../../read/time-scales.ts';
import type { KeptRecord } from '../../records/statements/kept-record.ts';
import type { RecordTable, RowForm } from '../../records/table/record-table.ts';
import { completeUntilMs, type Source } from '../../records/table/sources.ts';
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

/** An integer, or a word as the text of its hash. */
type Value = number | string;

/** The positions of the words and plain numbers in the rows of a form, by their last key. Vector clocks are left out. */
const positions = new WeakMap<RowForm, ReadonlyMap<string, number>>();

function positionsIn(form: RowForm): ReadonlyMap<string, number> {
  const found =
    positions.get(form) ??
    new Map(
      form.fields.flatMap(({ role, name, key = name, unit }, at): [string, number][] =>
        role === 'value' &&
        (unit === '' || unit === 'word') &&
        !name.split('.').slice(0, -1).some(isClockName)
          ? [[key, at]]
          : [],
      ),
    );
  positions.set(form, found);
  return found;
}

/** A record that may be an update. */
class Update {
  readonly stream: string;
  readonly templateId: number;
  readonly timeMs: number;
  readonly #table: RecordTable;
  readonly #row: number;

  constructor({ stream, templateId, stats: { table } }: Source, row: number) {
    this.stream = stream;
    this.templateId = templateId;
    this.timeMs = table.timeOf(row) ?? 0;
    this.#table = table;
    this.#row = row;
  }

  get record(): KeptRecord {
    return this.#table.record(this.#row);
  }

  /** Its words and integers by name. */
  get values(): [string, Value][] {
    return [...positionsIn(this.#table.formOf(this.#row)).keys()].flatMap((name): [string, Value][] => {
      const value = this.get(name);
      return value === undefined ? [] : [[name, value]];
    });
  }

  get(name: string): Value | undefined {
    const form = this.#table.formOf(this.#row);
    const at = positionsIn(form).get(name);
    if (at === undefined) return undefined;
    const value = this.#table.valueAt(this.#row, at);
    return form.fields[at]?.unit === 'word' ? String(value) : Number.isSafeInteger(value) ? value : undefined;
  }
}

/** The first records of one template in time order, from the time in which no stream's are incomplete. */
function updatesIn(sources: readonly Source[], limit = Infinity): Update[] {
  const each = Math.max(MIN_RECORDS_DERIVED, Math.ceil(limit / sources.length));
  const untilMs = sources.reduce(
    (ms, { stats: { table, rows } }) =>
      rows[each] === undefined ? ms : Math.min(ms, table.timeOf(rows[each - 1] ?? 0) ?? 0),
    completeUntilMs(sources),
  );
  return sources
    .flatMap((source) => source.stats.rows.slice(0, each).map((row) => new Update(source, row)))
    .filter(({ timeMs }) => timeMs <= untilMs)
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
/** The chain must show among this many first records. Only then are the others read. */
const FIRST_UPDATES = 2_000;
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
  const counting = sources.filter(({ stats }) => stats.rows.length >= MIN_RECORDS && mayCount(stats));
  return [...groupBy(counting, ({ templateId }) => templateId).values()]
    .slice(0, MAX_TEMPLATES)
    .flatMap((own) => {
      const [first, all] = [updatesIn(own, FIRST_UPDATES), once(() => updatesIn(own))];
      const shared = own.length > 1 ? conflictsIn(first, all, true) : [];
      if (shared.length > 0) return shared;
      return own.flatMap((one) =>
        conflictsIn(
          updatesIn([one], FIRST_UPDATES / own.length),
          once(() => updatesIn([one])),
          false,
        ),
      );
    });
}

/** Whether the first of some records has an integer that could be a counter. */
function mayCount({ table, rows: [first = 0] }: Source['stats']): boolean {
  return table.formOf(first).fields.some(({ role, name, unit }, i) => {
    const isInteger = role === 'value' && unit === '' && Number.isSafeInteger(table.valueAt(first, i));
    return isInteger && roleOfField(name.slice(name.lastIndexOf('.') + 1)).kind === 'plain';
  });
}

function conflictsIn(
  updates: readonly Update[],
  all: () => readonly Update[],
  isShared: boolean,
): SameBeforeFact[] {
  const probed = updates.slice(0, MAX_PROBED);
  const item = itemName(probed);
  const streams = new Set(updates.map(({ stream }) => stream)).size;
  const repeats = memoize(
    (key: string) => updates.length - new Set(updates.map((update) => update.get(key))).size >= MIN_CHAINED,
  );
  for (const interpretation of interpretations(probed)) {
    const { key = '', after, other, startOf } = interpretation;
    const isStated = startOf === asStated && other !== undefined;
    // Without an item, one log may just report the same value twice.
    if (!isShared && !isStated && item === undefined) continue;
    // A gauge, such as a count of open connections, also falls between two lines.
    if (other === undefined && isGaugeName(after)) continue;
    if (isShared && !isStated && updates.length < streams * MIN_RECORDS_DERIVED) continue;
    if (!repeats(key) || findConflicts(updates, interpretation, isShared) === undefined) continue;
    const conflicts = (findConflicts(all(), interpretation, isShared) ?? []).filter(
      ([a, b]) => isStated || item === undefined || a.get(item) !== b.get(item),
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
  return (updates[0]?.values ?? []).find(
    ([name, value]) =>
      (typeof value === 'string' ? roleOfField(name).kind === 'plain' : isWorkName(name)) &&
      new Set(updates.map((update) => update.get(name))).size * 2 > updates.length,
  )?.[0];
}

/** Whether two names differ only in a number, as the entries of a vector clock do: `seen.node1`, `seen.node2`. */
function areSiblings(a: string, b: string | undefined): boolean {
  return /[a-z]/i.test(a) && a.replace(/\d/g, '') === b?.replace(/\d/g, '');
}

function interpretations(updates: readonly Update[]): Interpretation[] {
  const varying = (updates[0]?.values ?? [])
    .filter(([name]) => ['plain', 'position'].includes(roleOfField(name).kind))
    .filter(([name, value]) => updates.some((update) => update.get(name) !== value))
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
  return new Set(updates.map((update) => update.get(name))).size >= MIN_VALUES;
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
 * Finds pairs of updates that started from the same value. Undefined unless the earlier records form a chain under this
 * interpretation.
 */
function findConflicts(
  updates: readonly Update[],
  interpretation: Interpretation,
  isShared: boolean,
): Conflict[] | undefined {
  const lasts = new Map<Value | undefined, Last>();
  const found: Conflict[] = [];
  const baseline = { chained: 0, across: isShared ? 0 : MIN_CHAINED_ACROSS, stray: 0 };
  let resumed = 0;
  for (const update of updates) {
    const { key, from, to } = readChange(update, interpretation);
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
      if (from === last.from || ++baseline.stray >= MAX_STRAY) return undefined;
    } else if (from === last.from && update.timeMs - last.update.timeMs <= CLOCK_TOLERANCE_MS)
      next.conflicts = [...last.conflicts, [last.update, update]];
  }
  if (baseline.chained < MIN_CHAINED) return undefined;
  return isShared || interpretation.other !== undefined || resumed >= MIN_RESUMED ? found : [];
}

function readChange(values: Update, { key, after, other, startOf }: Interpretation) {
  const to = Number(values.get(after));
  const from = startOf(to, other === undefined ? 1 : Number(values.get(other)));
  return { key: key === undefined ? undefined : values.get(key), from, to };
}
