import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import { harmOf, instancesWith } from './instances-with.ts';
import { areOfOneMachine, asOfMachine } from './of-one-machine.ts';
import { periodTold } from './period-told.ts';
import { type Ranked, rootOf } from './rank.ts';

/** From so many times on, the same fault of the same nodes is a habit; two are told each by itself. */
const REPEATS = 3;
const LIKELY = 0.5;
/** A cause so sure is not doubted by a consequence so unsure. */
const SURE = 0.8;
const UNSURE = 0.25;
/** That all instances have one of these is not yet one fault. */
const STOPPED = new Set(['network-partition', 'node-crash', 'process-pause']);
const AWAY = new Set([...STOPPED, 'crash-loop']);

/**
 * Says each thing once, in the order given: a fault that repeats is its first time with the times of all; what one cause did
 * alike to several nodes is one consequence; a consequence that tells its cause over again, and wrongly, is left out.
 */
export function condense(ranked: readonly Ranked[], nodes: readonly Node[]): Ranked[] {
  const whole = fold(
    ranked,
    groupsOf(ranked, (one) => housedWith(one, ranked)),
    asOfMachine,
  );
  for (const one of whole) one.hypothesis = asOfMachine(one.hypothesis);
  const repeats = groupsOf(whole, faultOf).filter((group) => group.length >= REPEATS);
  const single = fold(whole, repeats, withOccurrences);
  const once = fold(
    single,
    groupsOf(single, (one) => stoppedWith(one, single)),
    together,
  );
  const shared = fold(
    once,
    groupsOf(once, (one) =>
      STOPPED.has(one.hypothesis.pattern) ? undefined : instancesWith(one, once, nodes),
    ),
    ofAllInstances,
  );
  const told = shared.filter((one) => !isRetelling(one) || shared.some(({ causedBy }) => causedBy === one));
  const alike = groupsOf(told, (one) =>
    one.causedBy ? `${told.indexOf(one.causedBy)} ${harmOf(one)}` : sharedWith(one, told),
  );
  return earlierFirst(fold(told, alike, withOthers));
}

/** The two times of one fault, and sure faults of one kind that befall fellows in turn, keep their places in the list, the earlier in the better one. */
function earlierFirst(ranked: readonly Ranked[]): Ranked[] {
  const kindOf = (one: Ranked): string | undefined =>
    faultOf(one) && one.confidence >= SURE && !ranked.some((other) => isBeside(one, other))
      ? `${one.hypothesis.pattern} ${one.hypothesis.culprits[0]?.cluster}`
      : undefined;
  return [faultOf, kindOf].reduce(byTime, [...ranked]);
}

function isBeside({ hypothesis: one }: Ranked, { hypothesis: other, confidence }: Ranked): boolean {
  return other !== one && confidence >= SURE && other.pattern === one.pattern && overlap(one, other, 0);
}

function byTime(ranked: readonly Ranked[], keyOf: (one: Ranked) => string | undefined): Ranked[] {
  const waiting = new Map(
    groupsOf(ranked, keyOf).flatMap((group) => group.map((one) => [one, group] as const)),
  );
  return ranked.map((one) => waiting.get(one)?.shift() ?? one);
}

const OF_DELIVERY = new Set(['message-loss', 'message-duplication', 'message-reordering']);
const SAME_TIME_MS = 5_000;
/** Who reaches its limit later may have been handed the work of the first. */
const AT_ONCE_MS = 1_000;

/** What befalls the messages of several instances of one consumer at one time is one fault, and so is a limit that fellows share: its key. */
function sharedWith(one: Ranked, all: readonly Ranked[]): string | undefined {
  const { pattern, culprits, background, reason } = one.hypothesis;
  if (!(OF_DELIVERY.has(pattern) || reason) || background) return undefined;
  const isAlike = (other: Ranked): boolean =>
    other.causedBy === undefined &&
    harmOf(other) === harmOf(one) &&
    other.hypothesis.culprits[0]?.cluster === culprits[0]?.cluster &&
    overlap(other.hypothesis, one.hypothesis, SAME_TIME_MS) &&
    (reason === undefined || Math.abs(other.hypothesis.startMs - one.hypothesis.startMs) <= AT_ONCE_MS);
  return `with ${all.findIndex(isAlike)}`;
}

function ofAllInstances(first: Hypothesis, all: readonly Hypothesis[]): Hypothesis {
  const joined = withOthers(first, all);
  const others = listNames(joined.culprits.slice(1));
  return {
    ...joined,
    summary: `${first.summary} The same happened to ${others} at that time. All instances were affected, so check what they share (a server, configuration, load).`,
  };
}

/** What befalls several servers of a machine alike, for no cause but each other, is one fault: its key. */
function housedWith(one: Ranked, all: readonly Ranked[]): string | undefined {
  const isAlike = ({ hypothesis }: Ranked): boolean =>
    hypothesis === one.hypothesis ||
    (hypothesis.pattern === one.hypothesis.pattern && areOfOneMachine(one.hypothesis, hypothesis));
  const isOwn = (other: Ranked): boolean => isAlike(other) && isAlike(rootOf(other));
  return isOwn(one) ? `${all.findIndex(isOwn)}` : undefined;
}

const STOPS = new Map([
  ['node-crash', 'went down'],
  ['process-pause', 'were paused'],
]);

/** Fellows that die or stand still at one moment, as a third bears out and for no cause that the logs tell, have one fault: its key. */
function stoppedWith(one: Ranked, all: readonly Ranked[]): string | undefined {
  const { pattern, startMs, culprits, nodes } = one.hypothesis;
  const isAlike = (other: Ranked): boolean =>
    faultOf(other) !== undefined &&
    other.hypothesis.pattern === pattern &&
    other.hypothesis.culprits.length === 1 &&
    other.hypothesis.occurrences === undefined &&
    other.hypothesis.culprits[0]?.cluster === culprits[0]?.cluster &&
    other.hypothesis.nodes.some(
      (node) => nodes.includes(node) && ![...culprits, ...other.hypothesis.culprits].includes(node),
    ) &&
    Math.abs(other.hypothesis.startMs - startMs) <= SAME_TIME_MS &&
    overlap(other.hypothesis, one.hypothesis, 0);
  return STOPS.has(pattern) && isAlike(one) ? `${all.findIndex(isAlike)}` : undefined;
}

function together(first: Hypothesis, all: readonly Hypothesis[]): Hypothesis {
  const joined = withOthers(first, all);
  return {
    ...joined,
    title: `${listNames(joined.culprits)} ${STOPS.get(first.pattern)} together`,
    summary: `${first.summary} The same happened to ${listNames(joined.culprits.slice(1))} at that moment; check what they share (a host, a rack, a command, a request).`,
  };
}

function faultOf({ causedBy, confidence, hypothesis }: Ranked): string | undefined {
  if (causedBy !== undefined || Math.min(confidence, hypothesis.strength) < LIKELY || hypothesis.background)
    return undefined;
  return `${hypothesis.pattern} ${hypothesis.culprits.map(({ name }) => name).sort()} ${hypothesis.route}`;
}

/**
 * Failures do not climb from another than the node that was away, and that node was not merely slow; who does not answer
 * for a reason of its own was not cut off, and who fails for a known reason has no unknown one.
 */
function isRetelling(one: Ranked): boolean {
  const { hypothesis: cause, confidence } = rootOf(one);
  if (one.confidence >= UNSURE || confidence < SURE) return false;
  const { pattern, culprits, unspecific, nodes } = one.hypothesis;
  if (pattern === 'faulty-release' && unspecific) return true;
  if (!AWAY.has(cause.pattern)) return pattern === 'network-partition';
  const isSameNode = culprits.every((node) => cause.culprits.includes(node));
  // Who is cut off misses everybody: that proves no death.
  if (pattern === 'node-crash' && cause.pattern === 'network-partition' && !isSameNode)
    return (
      nodes.length > culprits.length && nodes.every((node) => [...culprits, ...cause.culprits].includes(node))
    );
  return isSameNode ? pattern === 'latency-spike' : pattern === 'cascading-failure';
}

/** Groups of two or more with one key, each in order of time. */
function groupsOf(ranked: readonly Ranked[], keyOf: (one: Ranked) => string | undefined): Ranked[][] {
  const inTime = ranked.toSorted((a, b) => a.hypothesis.startMs - b.hypothesis.startMs);
  const groups = groupBy(inTime, keyOf);
  groups.delete(undefined);
  return [...groups.values()].filter((group) => group.length > 1);
}

type Join = (first: Hypothesis, all: readonly Hypothesis[]) => Hypothesis;

/** Each group as one, in the place of its best; what hung on any of it hangs on that. */
function fold(ranked: readonly Ranked[], groups: readonly Ranked[][], join: Join): Ranked[] {
  const standsFor = new Map(ranked.map((one) => [one, { ...one }]));
  for (const group of groups) {
    const [first] = group;
    if (first === undefined) continue;
    const all = group.map(({ hypothesis }) => hypothesis);
    const surest = group.reduce((most, one) => (one.confidence > most.confidence ? one : most));
    const hypothesis = {
      ...join(first.hypothesis, all),
      nodes: distinct(...all.map(({ nodes }) => nodes)),
      support: all.reduce((sum, { support }) => sum + support, 0),
      strength: surest.hypothesis.strength,
    };
    const whole = { ...surest, hypothesis };
    for (const one of group) standsFor.set(one, whole);
  }
  const folded = [...new Set(standsFor.values())];
  for (const one of folded) {
    const cause = one.causedBy && standsFor.get(one.causedBy);
    one.causedBy = cause === one ? undefined : cause;
  }
  return folded;
}

function withOccurrences(first: Hypothesis, all: readonly Hypothesis[]): Hypothesis {
  return {
    ...first,
    title: `${first.title} (first of ${all.length} occurrences)`,
    summary: first.summary + periodTold(all.map(({ startMs }) => startMs)),
    occurrences: all.map(({ startMs, endMs }) => ({ startMs, endMs })),
  };
}

function withOthers(first: Hypothesis, all: readonly Hypothesis[]): Hypothesis {
  const culprits = distinct(...all.map((each) => each.culprits));
  const others = culprits.filter((node) => !first.culprits.includes(node));
  const endMs = Math.max(...all.map((each) => each.endMs ?? Number.POSITIVE_INFINITY));
  return {
    ...first,
    culprits,
    endMs: Number.isFinite(endMs) ? endMs : undefined,
    endUnconfirmed: Number.isFinite(endMs) && all.some((each) => each.endUnconfirmed),
    title: `${first.title}; also ${others.length > 0 ? listNames(others) : 'later'}`,
    summary: `${first.summary} It recurred ${counted(all.length - 1, 'time')}, most recently at ${clock(all.at(-1)?.startMs ?? 0)}.`,
    proofs: all.flatMap(({ proofs }) => proofs),
  };
}
