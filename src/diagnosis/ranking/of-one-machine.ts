import type { Node } from '../../nodes/node-directory.ts';
import { distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';

// What befalls several servers of one machine at once is one fault: the machine's.

const BEFELL = new Map([
  ['node-crash', 'went down'],
  ['process-pause', 'was paused'],
  ['network-partition', 'was partitioned'],
  ['disk-full', 'ran out of disk space'],
]);
/** One software misses a member at once, another after its session has timed out; Erlang takes a minute to notice a cut. */
const NOTICED_MS = 30_000;
const CUT_NOTICED_MS = 90_000;
/** The restart of one server may end before another is missed. */
const SLACK_MS = 2_000;

/** The machine on which all culprits run beside other servers, where the fault is of a kind that befalls whole machines. */
export function machineOf({ pattern, culprits, background, partial }: Hypothesis): Node | undefined {
  const [machine, ...others] = new Set(culprits.map(({ colocated: housed }) => housed?.machine));
  return BEFELL.has(pattern) && !background && !partial && others.length === 0 ? machine : undefined;
}

/** A quiet server has last written long before its end. */
function begunBy({ onset, startMs }: Hypothesis): number {
  return onset?.latestMs ?? startMs;
}

/** Whether two faults befall different servers of one machine at one time. */
export function areOfOneMachine(one: Hypothesis, other: Hypothesis): boolean {
  const apartMs = Math.max(one.startMs - begunBy(other), other.startMs - begunBy(one));
  const withinMs = [one, other].every(({ pattern }) => pattern === 'network-partition')
    ? CUT_NOTICED_MS
    : NOTICED_MS;
  return (
    machineOf(one) !== undefined &&
    machineOf(one) === machineOf(other) &&
    distinct(one.culprits, other.culprits).length > 1 &&
    (apartMs <= withinMs || (one.lostMachine === true && other.lostMachine === true)) &&
    overlap(one, other, SLACK_MS)
  );
}

/** Faults of one kind of the servers of a machine, told as its own, by the one that shows it first. The same where one server is at fault. */
export function asOfMachine(any: Hypothesis, all: readonly Hypothesis[] = [any]): Hypothesis {
  // The machine was well as long as any of them is known to have been.
  const wellMs = Math.max(...all.map(({ onset }) => onset?.earliestMs ?? 0));
  const [first = any] = all
    .filter(({ startMs }) => startMs >= wellMs)
    .sort((a, b) => begunBy(a) - begunBy(b));
  const machine = machineOf(first);
  const servers = distinct(...all.map(({ culprits }) => culprits));
  if (machine === undefined || servers.length < 2) return first;
  const ends = all.flatMap(({ endMs }) => endMs ?? []);
  return {
    ...first,
    culprits: [machine],
    // One that is back shows that the machine is.
    endMs: ends.length > 0 ? Math.min(...ends) : undefined,
    title: `${machine.name} ${BEFELL.get(first.pattern)}, affecting ${listNames(servers)}`,
    summary: `${first.summary} It hit ${listNames(servers)} at the same time; check their host first.`,
    proofs: all.flatMap(({ proofs }) => proofs),
    mayBeBenign: all.every(({ mayBeBenign }) => mayBeBenign),
  };
}
