import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { byTime, type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { describeLines } from '../describe-lines.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { countOf } from '../stated-fault.ts';
import { isLasting, type Spell, spellsOf } from './spells.ts';

type Told = (who: string, whom: string) => string;
/** What a signal most often means, its title and what to do first: of who says it, and of whom. */
type Meaning = readonly [pattern: string, title: Told, move?: Told];

const FAILS: Meaning = ['cascading-failure', (who, whom) => `calls from ${who} to ${whom} fail`];
const SILENT: Meaning = [
  'network-partition',
  (who, whom) => `calls from ${who} get no response from ${whom}`,
];

const LATE: Meaning = [
  'latency-spike',
  (who, whom) => `${whom} is running but responds too slowly for ${who}`,
];

/** The first that a record states counts. */
const MEANINGS: Readonly<Record<string, Meaning>> = {
  'read-only-rejected': [
    'stale-leader',
    (who, whom) => `${whom} is read-only and rejects writes from ${who}`,
    (who) =>
      `check whether calls from ${who} still go to the old leader after a failover (open connections, cached DNS) and reconnect; if it is the current leader, its log shows why it rejects writes`,
  ],
  overload: ['throughput-collapse', (who) => `requests from ${who} are rejected due to overload`],
  'connection-refused': ['node-crash', (who, whom) => `connections from ${who} are refused by ${whom}`],
  'connection-reset': ['node-crash', (who, whom) => `connections from ${who} are reset by ${whom}`],
  'connection-timeout': SILENT,
  'peer-unreachable': SILENT,
  'member-suspected': SILENT,
  'circuit-open': FAILS,
  'upstream-failed': FAILS,
};

const LEAST_RECORDS = 10;
const QUOTED = 4;
/** As a good guess is. It says no more than its lines: another explanation need not be that strong to be the better one. */
const STRENGTH = 0.58;
const AS_GOOD = 0.55;
const EXPLAINS = 0.35;

/**
 * Errors and warnings in known words that one node repeats for a while after a calm, and that no rule makes anything of:
 * most often the log of a client whose server's log is not at hand. Each is told as what its words most often mean.
 */
export function loneComplaints(
  { input, isExcused }: ClusterModel,
  known: readonly Hypothesis[],
): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const [signal, meaning] of Object.entries(MEANINGS)) {
    const errors = observationsOf(input, [signal]).filter((seen) => isComplaint(input, seen));
    const isAll = fillsOnlyLog(input, errors);
    const spells = spellsOf(isAll ? NO_CALM_NEEDED : input, errors, () => signal);
    for (const spell of spells) {
      if (placesOf(spell.records).size < LEAST_RECORDS || !isLasting(spell)) continue;
      const times = isAll ? [spell.toMs] : [spell.fromMs, spell.toMs];
      if (input.nodes.some((node) => times.some((timeMs) => isExcused(node, timeMs)))) continue;
      const records = withFellows(spell, spells);
      const meant = meaning === SILENT && isServing(input, records) ? LATE : meaning;
      const one = { ...complaintOf(records, meant), endMs: endOfTrouble(input, records) };
      const mayOutdo = spell.records.some(({ level }) => level !== 'warn');
      const isTold = (other: Hypothesis): boolean =>
        other.strength >= (mayOutdo && other.pattern === one.pattern ? AS_GOOD : EXPLAINS) &&
        overlap(other, one, 0);
      if (!known.some(isTold) && !found.some(isTold)) found.push(one);
    }
  }
  return found;
}

/** The records of a spell, and of those in which other instances say the same of the same meanwhile; in order of time. */
function withFellows({ first, fromMs, toMs }: Spell, all: readonly Spell[]): Observation[] {
  const isAlike = (other: Spell): boolean =>
    other.first.observer.cluster === first.observer.cluster &&
    other.first.templateId === first.templateId &&
    other.first.subjects[0] === first.subjects[0] &&
    other.fromMs <= toMs &&
    other.toMs >= fromMs;
  return all
    .filter(isAlike)
    .flatMap(({ records }) => records)
    .sort(byTime);
}

/** Whether only answers were awaited in vain, never a connection, of nodes that write a record for each and miss nobody. */
function isServing(input: Case, records: readonly Observation[]): boolean {
  const span = { fromMs: records[0]?.timeMs ?? 0, toMs: records.at(-1)?.timeMs ?? 0 };
  const awaited = placesOf(observationsOf(input, ['request-timeout'], span));
  const named = distinct(records.flatMap(({ subjects }) => subjects));
  const worksOn = (observer: Node): boolean =>
    (input.activity.get(observer)?.count(span.fromMs, span.toMs) ?? 0) >= records.length &&
    observationsOf(input, UNREACHABLE, { observer, ...span }).length === 0;
  return named.length > 0 && named.every(worksOn) && records.every((seen) => awaited.has(placeOf(seen)));
}

/** Warnings do not count against a node whose own log could bear them out, nor of callers that hang up. */
function isComplaint({ activity }: Case, { level, signal, subjects, untimed }: Observation): boolean {
  if (untimed || !isProblem(level)) return false;
  return level !== 'warn' || (signal !== 'connection-reset' && !subjects.some((node) => activity.has(node)));
}

const MUCH = 0.2;
const NO_CALM_NEEDED = { startMs: Number.NEGATIVE_INFINITY };

/** Whether some records are much of the only log: they are why it was given, though it holds no calm before them. */
function fillsOnlyLog({ activity, startMs, endMs }: Case, records: readonly Observation[]): boolean {
  const [only, ...others] = activity.values();
  return only !== undefined && others.length === 0 && countOf(records) >= only.count(startMs, endMs) * MUCH;
}

function complaintOf(records: readonly Observation[], [pattern, title, moveOf]: Meaning): Hypothesis {
  const [fromMs, toMs] = [records[0]?.timeMs ?? 0, records.at(-1)?.timeMs ?? 0];
  const streams = distinct(records.map(({ observer }) => observer));
  const who = listNames(streams);
  const named = distinct(records.flatMap(({ subjects }) => subjects));
  const { size } = placesOf(records);
  const whom = listNames(named) || 'a server';
  const move = moveOf?.(who, whom);
  return {
    pattern,
    culprits: named,
    nodes: distinct(named, streams),
    startMs: fromMs,
    endMs: toMs,
    title: title(who, whom),
    ...(move !== undefined && { firstMove: { lasting: move, over: move } }),
    summary: `${describeLines(records, size)}. These logs show no cause; add the log of the called service.`,
    proofs: distinct(firstOfEach(records), records.slice(0, QUOTED - 1), records.slice(-1)).map((seen) =>
      proofOf(seen, 4),
    ),
    support: size,
    guessed: true,
    strength: STRENGTH,
  };
}
