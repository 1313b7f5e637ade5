/**
 * Plans the schedules of a race from its serial runs, in which one of the two operations ran after the other. A step
 * is a request or call that touches data. A schedule holds one operation at a stop, before or within a step, while
 * the other operation runs. Two steps conflict if they share a key and one of them writes. The background is the work
 * of neither operation. An event that `isUnsafe`, such as a synchronous call in this thread, cannot be held.
 */

import { distinct } from '#common/collections';
import { shareKey } from '../events/keys.ts';
import { KINDS } from '../events/kinds.ts';
import { languageOf } from '../preloads/languages.ts';
import { THIS_PROCESS } from '../preloads/this-thread.ts';
import type { Pace, PairRun, Profile, Step } from './pair-run.ts';
import { AMID, type Schedule, type Stop } from './schedule.ts';

/**
 * Stops of a lower rank are tried first. A stop comes before a conflicting write that follows a read, before another
 * conflicting step, before any other request, within the write of a file (`torn`), in the background, or before a
 * reply.
 */
const RANKS = { afterRead: 0, beforeConflict: 1, request: 2, torn: 3, background: 4, reply: 5 };

interface RankedStop extends Stop {
  readonly rank: number;
}

/**
 * The usual timing of the operations, by which later runs tell that an operation is blocked. A silence is the time
 * between two events of an operation. Silences are measured only in the warm runs, because the first runs also connect
 * and load modules, which would make the usual silence seem longer than it is.
 * @param warm the last run of each serial order
 */
export function paceOf(all: readonly PairRun[], warm: readonly PairRun[]): Pace {
  const most = (runs: readonly PairRun[], name: string, key: keyof Profile): number =>
    Math.max(...runs.map(({ profiles }) => profiles.get(name)?.[key] ?? 0));
  const profileOf = (name: string): Profile => ({
    silenceMs: most(warm, name, 'silenceMs'),
    steps: most(all, name, 'steps'),
    repeats: most(all, name, 'repeats'),
  });
  const hasBackground = all.some(({ entries }) => {
    const ended = new Set<string | undefined>([undefined]);
    return entries.some(({ what, who }) => (what === 'ends' ? !ended.add(who) : ended.has(who)));
  });
  return {
    profiles: new Map(all[0]?.order.schedule.names.map((name) => [name, profileOf(name)])),
    hasBackground,
    longestRunMs: Math.max(...warm.map(({ ms }) => ms)),
  };
}

/**
 * Whether an operation has a step that can be held. Running a program does not count, since that step shows nothing
 * of the program's work.
 */
export function canBeStopped(name: string, runs: readonly PairRun[]): boolean {
  return stepsIn(runs).some(
    ({ who, event }) => who === name && !event.isUnsafe && event.kind !== KINDS.program,
  );
}

/**
 * The programs, other than Node.js and Python, that an operation ran, and during which no child process reported a
 * step.
 */
export function unseenPrograms(runs: readonly PairRun[]): string[] {
  const names = runs.flatMap((run) => {
    const steps = stepsIn([run]);
    return steps.flatMap(({ who, event, reply }) => {
      const program = event.words.split(' ', 2)[1] ?? '';
      if (who === undefined || event.kind !== KINDS.program || languageOf(program)) return [];
      const isInside = ({ event: { actor, number } }: Step): boolean =>
        actor.process !== THIS_PROCESS && number > event.number && number < (reply?.number ?? Infinity);
      return steps.some(isInside) ? [] : program;
    });
  });
  return distinct(names);
}

/**
 * The schedules to try: both operations at once, then those with one stop, then those with two if `switches` is 2.
 * @param orders the runs of each serial order
 */
export function planOf(orders: readonly (readonly PairRun[])[], switches: number): Schedule[] {
  const all = stepsIn(orders.flat());
  const sides = orders.map((runs) => {
    const { names = [] } = runs[0]?.order.schedule ?? {};
    return { names, stops: [...ownStops(runs.at(-1)?.solo ?? [], names[0], all), ...backgroundStops(runs)] };
  });
  const byRank = (a: RankedStop[], b: RankedStop[]): number =>
    sum(a, 'rank') - sum(b, 'rank') || sum(a, 'after') - sum(b, 'after');
  const one = sides.flatMap(({ names, stops }) => stops.map((stop) => ({ names, stops: [stop] })));
  // The number of pairs grows quadratically, so only the stops before an operation's own steps are paired.
  const [requests = [], others = []] = sides.map(({ stops }) =>
    stops.filter(({ rank }) => rank <= RANKS.request),
  );
  const two = (switches < 2 ? [] : sides).flatMap(({ names }, i) =>
    (i === 0 ? requests : others).flatMap((first) =>
      (i === 0 ? others : requests).flatMap((second) =>
        // A second stop at 0 would hold the second operation before its first step, so the steps would run in serial
        // order.
        second.after > 0 ? { names, stops: [first, second] } : [],
      ),
    ),
  );
  return [
    ...sides.map(({ names }) => ({ names, stops: [], isTogether: true })),
    ...[one, two].flatMap((schedules) => schedules.sort((a, b) => byRank(a.stops, b.stops))),
  ];
}

/**
 * Whether the order of two steps can matter. A step without keys, such as taking an advisory lock, may touch anything
 * of its kind.
 */
export function mayConflict({ event: a }: Step, { event: b }: Step): boolean {
  const [these, those] = [a.meaning, b.meaning];
  const isShared =
    these.keys.length === 0 || those.keys.length === 0 ? a.kind === b.kind : shareKey(these.keys, those.keys);
  return isShared && (these.access === 'write' || those.access === 'write');
}

/**
 * The stops of the operation `who`. Each of its steps gives up to three: within the write of a file, before the step,
 * and before the step's reply. A stop's `after` is the number of steps before it, plus a fraction from `AMID` if the
 * stop is within a step. A rival is a step of the other operation or of the background.
 * @param solo the steps of a serial run before the second operation started, when `who` ran alone
 * @param all the steps of all serial runs
 */
function ownStops(solo: readonly Step[], who: string | undefined, all: readonly Step[]): RankedStop[] {
  const steps = solo.filter((step) => step.who === who);
  const rivals = [
    ...new Map(
      all.filter((step) => step.who !== who).map((step) => [step.event.meaning.head, step]),
    ).values(),
  ];
  const conflicts = new Set(steps.filter((step) => rivals.some((rival) => mayConflict(step, rival))));
  return steps.flatMap((step, after) => {
    const { event, reply } = step;
    const before = steps[after - 1];
    // Programs share no memory, so a stop before a read is useless if nothing else writes that data, such as a file.
    const isInProgram = event.actor.process !== THIS_PROCESS;
    if (isInProgram && event.kind.needsConflict && event.meaning.access === 'read' && !conflicts.has(step))
      return [];
    // A synchronous step cannot be held, but the other operation can run in a gap before it, as at the `await` between
    // a `readFileSync` and a `writeFileSync`. Synchronous steps share a `burst` if nothing can run between them, so a
    // new burst after a synchronous reply marks a gap. The gap gets a stop only if the steps on both sides conflict
    // with a rival.
    const isGap =
      before?.reply?.isUnsafe && before.burst !== step.burst && conflicts.has(before) && conflicts.has(step);
    const isAfterRead = before?.event.meaning.access === 'read' && event.meaning.access === 'write';
    // A stop before the first step only swaps the serial order, so it ranks as low as a stop before a step without a
    // conflict.
    const isHarmless = after === 0 || !conflicts.has(step);
    const rank = RANKS[isHarmless ? 'request' : isAfterRead ? 'afterRead' : 'beforeConflict'];
    const isRead = (rival: Step): boolean =>
      rival.event.meaning.access === 'read' && mayConflict(step, rival);
    // `writeFile` empties a file and then fills it. A stop in between matters only if a rival reads the file. For the
    // second step, that stop is at 1.25 (`after + AMID.file`), and the stop before the reply is at 1.5.
    const isTorn = event.doFirstHalf !== undefined && !event.isUnsafe && rivals.some(isRead);
    return [
      ...(isTorn ? [{ who, after: after + AMID.file, rank: RANKS.torn }] : []),
      ...(!event.isUnsafe || isGap ? [{ who, after, rank }] : []),
      ...(reply && !reply.isUnsafe && !isInProgram
        ? [{ who, after: after + AMID.reply, rank: RANKS.reply }]
        : []),
    ];
  });
}

/**
 * The stops in the background, before the second operation starts. Only the first steps, on which all runs of the
 * serial order agree apart from keys and ids, get a stop, since a later run may not reach the others.
 */
function backgroundStops(runs: readonly PairRun[]): RankedStop[] {
  const [steps = [], ...others] = runs.map(({ solo }) => solo.filter(({ who }) => who === undefined));
  const end = steps.findIndex(({ event }, i) =>
    others.some((other) => other[i]?.event.meaning.form !== event.meaning.form),
  );
  return steps
    .slice(0, end < 0 ? undefined : end)
    .flatMap(({ event, index }) =>
      event.isUnsafe ? [] : { who: undefined, after: index, rank: RANKS.background },
    );
}

export function stepsIn(runs: readonly PairRun[]): Step[] {
  return runs.flatMap(({ entries }) => entries.flatMap(({ step }) => step ?? []));
}

function sum(stops: readonly RankedStop[], key: 'rank' | 'after'): number {
  return stops.reduce((total, stop) => total + stop[key], 0);
}
