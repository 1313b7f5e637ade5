import type { Node } from '../../nodes/node-directory.ts';
import { routesLost } from '../absences/silent-nodes.ts';
import { type Case, isKeptOnlyAfter, isTailedAfter, observationsOf, placeOf, placesOf } from '../case.ts';
import { distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { MET } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock, duration } from '../wording.ts';
import { SURELY_AWAY } from './proofs-of-loss.ts';
import type { Edge } from './reachability.ts';

/** Nodes that were out of reach. */
export interface Loss {
  edges: readonly Edge[];
  cut: readonly Node[];
  startMs: number;
  /** When they are told to be back. */
  endMs: number | undefined;
  /** They lost each other and nobody else. */
  isPair: boolean;
  /** They came back and were lost again, several times. */
  isRepeated?: boolean;
}

type Told = Pick<Hypothesis, 'title' | 'summary' | 'firstMove' | 'undecided'>;

/**
 * A loss in words. It is called a cut only where the logs show one: the lost went on writing, or no route led to them. Of
 * one that wrote nothing, or has no log here, it is only known that it did not answer.
 */
export function tellLoss(input: Case, loss: Loss): Told {
  const { edges, cut, startMs, endMs, isPair, isRepeated } = loss;
  const span = { fromMs: startMs, toMs: endMs ?? edges.at(-1)?.timeMs ?? startMs };
  const awayToMs = startMs + (span.toMs - startMs) * SURELY_AWAY;
  const who = listNames(cut);
  const until =
    endMs !== undefined && clock(endMs) !== clock(startMs) && endMs > startMs
      ? ` to ${clock(endMs)} (${duration(endMs - startMs)})`
      : ' on';
  const what = `From ${clock(startMs)}${until}, ${who} ${isRepeated ? 'repeatedly ' : ''}${isPair ? 'could not reach each other' : whoLostWhom(edges, cut)}`;
  const ends = edges.flatMap(({ observer, subject }) => [observer, subject]);
  const peers = listNames(ends.filter((node) => !cut.includes(node)));
  const title = isPair
    ? `${who} could not reach each other`
    : `${who} ${cut.length > 1 ? 'were' : 'was'} partitioned${peers && ` from ${peers}`}`;
  const isMissed = edges.some(({ subject }) => cut.includes(subject));
  const silent = isMissed || isPair ? [] : silentCallees(input, edges, startMs, awayToMs);
  if (silent.length > 0) return tellUnanswered(who, title, listNames(silent), what);
  if (!isMissed && !isPair && areOfRequests(input, edges))
    return tellTimedOut(who, listNames(distinct(edges.map(({ subject }) => subject))), startMs);
  const heard = cut.filter((node) => !isTailedAfter(input, node, startMs));
  const ran = (node: Node): boolean =>
    wroteOn(input, node, startMs, Math.min(awayToMs, inTouchMs(input, node, span) - AT_ONCE_MS));
  const [only, ...others] = distinct(edges.map(({ subject }) => subject));
  // One link that fails does not show that a node has no other.
  const isOfLink = !isMissed && others.length === 0 && edges.every(({ seen }) => seen.signal !== 'no-route');
  const ofLink = isOfLink && only ? `${who} could not reach ${only.name}` : title;
  if (!isMissed || heard.some(ran))
    return {
      title: ofLink,
      summary: `${what}; ${isRepeated ? RAN_BETWEEN : 'the processes kept running'}.`,
    };
  const hasLog = heard.some((node) => input.activity.has(node) && !isKeptOnlyAfter(input, node, awayToMs));
  const unknown = hasLog
    ? `${who} logged nothing for most of that time`
    : 'no log shows whether the process kept running';
  if (isPair || cut.some((node) => routesLost(input, node, span).length > 0))
    return { title, summary: `${what}; ${unknown}.` };
  return {
    title: `${who} did not respond`,
    summary: `${what}; ${unknown}. A partition, a paused process and a host failure look the same.`,
    undecided: true,
    firstMove: tellApartMove(who),
  };
}

/** What one writes between its absences does not show that it ran during them. */
const RAN_BETWEEN = 'a flapping link and a repeatedly paused process both look like this';

const AROUND_MS = 2_000;
/** What one that wakes finds broken it tells in the moment in which it meets the others again. */
const AT_ONCE_MS = 500;

/** When a lost node first says that it has reached another: the others may tell of its return much later. */
function inTouchMs(input: Case, observer: Node, span: Span): number {
  const since = { ...span, observer, fromMs: span.fromMs + AT_ONCE_MS };
  return observationsOf(input, MET, since).find(({ subjects }) => subjects.length > 0)?.timeMs ?? Infinity;
}

/** Whether a node wrote in a time. Nobody writes in a mere moment: just before and just after one will do. */
function wroteOn({ activity }: Case, node: Node, fromMs: number, toMs: number): boolean {
  const wrote = (sinceMs: number, untilMs: number): boolean =>
    (activity.get(node)?.count(sinceMs, untilMs) ?? 0) > 0;
  return (
    wrote(fromMs, toMs) ||
    (fromMs === toMs && wrote(fromMs - AROUND_MS, fromMs) && wrote(fromMs, fromMs + AROUND_MS))
  );
}

/** Those that a caller waited for, where each has a log with no word of that time and there was a route to each. */
function silentCallees(input: Case, edges: readonly Edge[], fromMs: number, toMs: number): Node[] {
  const callees = distinct(edges.map(({ subject }) => subject));
  const areSilent = callees.every(
    (node) => input.activity.get(node)?.count(fromMs, toMs) === 0 && !isTailedAfter(input, node, fromMs),
  );
  return areSilent && edges.every(({ seen }) => seen.signal !== 'no-route') ? callees : [];
}

function tellUnanswered(caller: string, cutOff: string, callees: string, what: string): Told {
  return {
    title: `${cutOff}, or ${callees} stalled`,
    summary: `${what}, which logged nothing meanwhile. A partition and paused servers both look like this.`,
    undecided: true,
    firstMove: whereHeldUp(caller, callees),
  };
}

function areOfRequests(input: Case, edges: readonly Edge[]): boolean {
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: edges.at(-1)?.timeMs ?? 0 };
  const waits = placesOf(observationsOf(input, ['request-timeout'], span));
  const unconnected = observationsOf(input, ['connect-unanswered', 'no-route'], span);
  return unconnected.length === 0 && edges.every(({ seen }) => waits.has(placeOf(seen)));
}

/** Requests that time out do not show where they were held up. */
function tellTimedOut(caller: string, callees: string, startMs: number): Told {
  return {
    title: `${caller} got no response from ${callees}`,
    summary: `From ${clock(startMs)} on, its requests timed out, but no connection attempt is logged as failed. A partition and slow or paused servers both look like this.`,
    undecided: true,
    firstMove: whereHeldUp(caller, callees),
  };
}

function whereHeldUp(caller: string, callees: string): Told['firstMove'] {
  return {
    lasting: `call ${callees} from a host other than ${caller}: if that works, check the caller's network; if not, check the servers' infrastructure (hypervisor, storage)`,
    over: `check the metrics of ${callees} for activity at <time>: if there was any, check the network of ${caller}; if not, the servers' infrastructure (hypervisor, storage)`,
  };
}

/** Who could not reach whom, as far as somebody says so: both sides, or the one that complains. */
function whoLostWhom(edges: readonly Edge[], cut: readonly Node[]): string {
  const lostByThem = distinct(
    edges.filter((edge) => cut.includes(edge.observer)).map((edge) => edge.subject),
  ).filter((node) => !cut.includes(node));
  const lostThem = distinct(
    edges.filter((edge) => cut.includes(edge.subject)).map((edge) => edge.observer),
  ).filter((node) => !cut.includes(node));
  const they = cut.length > 1 ? 'them' : 'it';
  if (lostThem.length === 0) return `could not reach ${listNames(lostByThem) || 'the others'}`;
  if (lostByThem.length === 0) return `could not be reached by ${listNames(lostThem)}`;
  const mutual = lostThem.length === lostByThem.length && lostThem.every((node) => lostByThem.includes(node));
  if (mutual) return `could not reach ${listNames(lostThem)}, and vice versa`;
  return `could not reach ${listNames(lostByThem)}, and ${listNames(lostThem)} could not reach ${they}`;
}
