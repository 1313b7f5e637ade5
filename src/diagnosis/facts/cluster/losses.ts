/** Joins the complaints about connections into losses: who was lost by whom, when, and whether it came back. */

import { append, distinct, groupBy } from '../../../common/collections.ts';
import { lengthOf, overlap, type Period, spanOf } from '../../../common/interval.ts';
import type { Run } from '../../run/run.ts';
import { countBefore, mergeRows, periodOf, type Rows } from '../../run/time-order.ts';
import { type Link, type Problem, problemOf } from './complaints.ts';
import type { Phases } from './phases.ts';
import { hasSignal } from './signal-rows.ts';

/** Complaints of one node about one peer that follow each other closely. */
interface Spell {
  readonly link: Link;
  readonly rows: Rows;
  readonly period: Period;
  /** When the node next said that the peer is reachable. */
  readonly returnMs: number | undefined;
}

export interface Loss {
  /** The node or server that was lost. */
  readonly peer: string;
  /** What the others said about it, the earliest first. */
  readonly spells: readonly Spell[];
  /** What it said about those others at that time. */
  readonly answers: readonly Spell[];
  /** The complaints of `spells`. */
  readonly rows: Rows;
  readonly period: Period;
  /** The first that occurred comes first. */
  readonly problems: readonly Problem[];

  /** When the last of the others had it back. Undefined unless all say so. */
  readonly returnMs: number | undefined;
}

/** Retries back off, so complaints this far apart can still be about one loss. */
const MAX_PAUSE_MS = 60_000;
/** Nodes notice the same loss this long after each other. */
const NOTICE_MS = 20_000;
/** A connection that is back sooner was not lost. */
const MIN_LOSS_MS = 5_000;
/** Fewer failed attempts happen on any network. */
export const MIN_COMPLAINTS = 3;
/** These say that a peer is gone. They are logged once, whereas a failed attempt is logged again and again. */
const DECLARATIONS = ['peer-unreachable', 'member-suspected'] as const;

/** The losses with the most reporters come first, then the longest. */
export function findLosses(run: Run, links: readonly Link[], phases: Phases): Loss[] {
  const spells = links.flatMap((link) => spellsOf(run, link, phases));
  const byWriter = groupBy(spells, ({ link }) => link.from.name);
  const groups = [...groupBy(spells, ({ link }) => link.to).values()].flatMap(concurrent);
  const names = new Set(run.nodes.map(({ name }) => name));
  // A server that has no log, and that is named once or twice, is as likely a client that went away.
  const isNotable = (own: readonly Spell[]): boolean =>
    names.has(own[0]?.link.to) || own.length > 1 || (own[0]?.rows.length ?? 0) >= MIN_COMPLAINTS;
  const losses = groups
    .filter(isNotable)
    .flatMap((own) => lossOf(run, own, byWriter.get(own[0]?.link.to) ?? []) ?? [])
    .sort((a, b) => reportersOf(b).length - reportersOf(a).length || lengthOf(b.period) - lengthOf(a.period));
  // A node that is cut off loses all others. That is told as part of its own loss.
  const told = new Set<Spell>();
  return losses.flatMap((loss) => {
    const untold = loss.spells.filter((spell) => !told.has(spell));
    const rest = untold.length < loss.spells.length ? lossOf(run, untold, loss.answers) : loss;
    for (const spell of rest?.answers ?? []) told.add(spell);
    return rest ?? [];
  });
}

export function reportersOf({ spells }: Pick<Loss, 'spells'>): string[] {
  return distinct(spells.flatMap(({ link }) => link.from.name ?? []));
}

/** A spell begins with a complaint that no start-up, teardown or planned restart explains. */
function spellsOf(run: Run, link: Link, { phaseOf }: Phases): Spell[] {
  const { table } = run;
  const { complaints, returns } = link;
  const spells: Spell[] = [];
  let first: number | undefined;
  for (const [at, row] of complaints.entries()) {
    if (first === undefined && phaseOf(row) !== undefined) continue;
    first ??= at;
    const timeMs = table.timeOf(row);
    const nextMs = table.timeOf(complaints[at + 1] ?? -1) || Infinity;
    if (nextMs - timeMs <= MAX_PAUSE_MS) continue;
    const returnMs = table.timeOf(returns[countBefore(table, returns, timeMs)] ?? -1);
    const period = { startMs: table.timeOf(complaints[first] ?? 0), endMs: timeMs };
    spells.push({
      link,
      rows: complaints.subarray(first, at + 1),
      period,
      returnMs: returnMs < nextMs ? returnMs : undefined,
    });
    first = undefined;
  }
  return spells;
}

function concurrent(spells: readonly Spell[]): Spell[][] {
  const groups = new Map<number, Spell[]>();
  let [group, endMs] = [0, -Infinity];
  for (const spell of spells.toSorted((a, b) => a.period.startMs - b.period.startMs)) {
    if (spell.period.startMs > endMs + NOTICE_MS) group++;
    append(groups, group, spell);
    endMs = Math.max(endMs, spell.period.endMs);
  }
  return [...groups.values()];
}

/**
 * Undefined for a brief one, and for resets alone, which any client causes that goes away.
 * @param own the complaints of the peer
 */
function lossOf(run: Run, spells: readonly Spell[], own: readonly Spell[]): Loss | undefined {
  const rows = mergeRows(
    run.table,
    spells.map((spell) => spell.rows),
  );
  const [peer, period] = [spells[0]?.link.to, periodOf(run.table, rows)];
  if (peer === undefined || period === undefined) return undefined;
  const samples = new Map<number | undefined, number>();
  for (const row of rows) samples.set(run.table.form[row], row);
  const problems = distinct([...samples.values()].flatMap((row) => problemOf(run, row) ?? []));
  const isDeclared = [...samples.values()].some((row) => hasSignal(run, row, DECLARATIONS));
  const latestMs = spells.reduce((ms, spell) => Math.max(ms, spell.returnMs ?? Infinity), -Infinity);
  const returnMs = Number.isFinite(latestMs) ? latestMs : undefined;
  const lastedMs = isDeclared ? (returnMs ?? run.period?.endMs ?? 0) - period.startMs : lengthOf(period);
  const isSlight = rows.length < MIN_COMPLAINTS || problems.every((problem) => problem === 'reset');
  if (lastedMs < MIN_LOSS_MS || (!isDeclared && isSlight)) return undefined;
  const reporters = new Set(reportersOf({ spells }));
  const whole = spanOf([period, { startMs: period.startMs, endMs: returnMs ?? period.endMs }]);
  const answers = own.filter(
    (spell) => reporters.has(spell.link.to) && overlap(spell.period, whole, NOTICE_MS),
  );
  return { peer, spells, answers, rows, period, problems, returnMs };
}
