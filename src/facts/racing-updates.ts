import type { Value } from './column.ts';
import { contrastsOf } from './excerpt.ts';
import type { SameBeforeFact } from './fact.ts';
import type { FactCollector } from './fact-collector.ts';
import { roleOfField } from './field-role.ts';
import type { Kind } from './kind.ts';
import { type Update, updateTable } from './update-table.ts';

/** How records may tell of a value that is updated: whose it is, what it is afterwards, and from what it started. */
interface Reading {
  key: string | undefined;
  after: string;
  /** The name of the value before, or of the amount by which it changed; undefined for one. */
  other: string | undefined;
  startOf: (after: number, other: number) => number;
}

const MIN_RECORDS = 40;
const MAX_NAMES = 8;
const MAX_KINDS = 24;
/** So many updates start where the one before ended until the first does not; so many of them at another stream. */
const CALM = 12;
const CALM_ACROSS = 4;
/** A reading that fails so often meanwhile is none. */
const STRAY = 3;
const MIN_CLASHES = 5;
/** Updates further apart did not run at once. */
const TOGETHER_MS = 2_000;

/**
 * Instances of one service that update the same values: each update starts where the last, of whichever instance, ended,
 * until two start from the same (the lost update, P4 of Berenson et al. 1995). No one log shows it.
 */
export function racingUpdates(collectors: readonly FactCollector[]): SameBeforeFact[] {
  const shared = new Map<number, Map<string, Kind>>();
  for (const { stream, kinds } of collectors)
    for (const [id, kind] of kinds)
      if (kind.mayCount && kind.kept.length >= MIN_RECORDS)
        shared.set(id, (shared.get(id) ?? new Map()).set(stream, kind));
  const compared = [...shared].filter(([, kinds]) => kinds.size > 1).slice(0, MAX_KINDS);
  return compared.flatMap(([templateId, kinds]) => {
    const updates = updateTable(kinds);
    for (const reading of readingsOf(updates)) {
      const clashes = clashesOf(updates, reading);
      if (clashes.length >= MIN_CLASHES) return factOf(templateId, reading, clashes);
    }
    return [];
  });
}

function readingsOf(updates: readonly Update[]): Reading[] {
  const varying = [...(updates[0]?.values ?? [])]
    .filter(([name]) => ['plain', 'position'].includes(roleOfField(name).kind))
    .filter(([name, value]) => updates.some(({ values }) => values.get(name) !== value))
    .slice(0, MAX_NAMES);
  const numbers = varying.flatMap(([name, value]) =>
    typeof value === 'number' && roleOfField(name).kind === 'plain' ? name : [],
  );
  const amounts = numbers.filter((name) => isAmount(name, updates));
  const starts: Reading['startOf'][] = [(_, before) => before, (to, by) => to - by, (to, by) => to + by];
  return [undefined, ...varying.map(([name]) => name)].flatMap((key) =>
    amounts.flatMap((after) =>
      [...numbers, undefined].flatMap((other) =>
        after === key || after === other ? [] : starts.map((startOf) => ({ key, after, other, startOf })),
      ),
    ),
  );
}

/** With fewer values a number is a state, or names one of a few. */
const MIN_VALUES = 10;

function isAmount(name: string, updates: readonly Update[]): boolean {
  return new Set(updates.map(({ values }) => values.get(name))).size >= MIN_VALUES;
}

/** Two updates that started from one value. */
type Clash = readonly [Update, Update];

/** The last update of a key, and its clashes that count once the value moves on: one at its limit stands still too. */
interface Last {
  update: Update;
  from: number;
  to: number;
  clashes: Clash[];
}

/** Pairs of updates that started from one value; none where the records before do not follow each other so. */
function clashesOf(updates: readonly Update[], reading: Reading): Clash[] {
  const lasts = new Map<Value, Last>();
  const found: Clash[] = [];
  const calm = { links: 0, across: 0, stray: 0 };
  for (const update of updates) {
    const { key, from, to } = changeOf(update, reading);
    if (from === to) continue;
    const last = lasts.get(key);
    const next: Last = { update, from, to, clashes: [] };
    lasts.set(key, next);
    if (last === undefined) continue;
    if (from === last.to) {
      calm.links++;
      if (update.stream !== last.update.stream) calm.across++;
      found.push(...last.clashes);
    } else if (calm.links < CALM || calm.across < CALM_ACROSS) {
      if (from === last.from || ++calm.stray >= STRAY) return [];
    } else if (from === last.from && update.timeMs - last.update.timeMs <= TOGETHER_MS)
      next.clashes = [...last.clashes, [last.update, update]];
  }
  return found;
}

function changeOf({ values }: Update, { key, after, other, startOf }: Reading) {
  const to = Number(values.get(after));
  const from = startOf(to, other === undefined ? 1 : Number(values.get(other)));
  return { key: key === undefined ? undefined : values.get(key), from, to };
}

function factOf(templateId: number, { key = '', after }: Reading, clashes: Clash[]): SameBeforeFact[] {
  const all = [...new Set(clashes.flat())].sort((a, b) => a.timeMs - b.timeMs);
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
      excerpts: all.slice(0, 8).map(({ seen }) => seen),
      contrasts: contrastsOf(clashes),
      writers: all.slice(0, 8).map(({ stream }) => stream),
      keyField: key.split(' ').at(-1) ?? '',
      beforeField: field,
      afterField: field,
      clashes: clashes.length,
    },
  ];
}
