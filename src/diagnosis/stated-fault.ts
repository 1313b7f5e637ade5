import type { Node } from '../nodes/node-directory.ts';
import { groupBy } from '../statistics/group-by.ts';
import { type Observation, observationsOf } from './case.ts';
import { describeLines } from './describe-lines.ts';
import { endOfTrouble } from './end-of-trouble.ts';
import { neededIn } from './excerpt.ts';
import { type ClusterModel, distinct, type Hypothesis, proofOf } from './hypothesis.ts';
import { joinPaced, sayingOf } from './join-paced.ts';
import { takenToMean } from './naming/taken-to-mean.ts';
import { splitAtCalm } from './split-at-calm.ts';
import { isEcho, quotesUnnamedServer, whoseFault } from './whose-fault.ts';
import { titleWith, withReason } from './with-reason.ts';
import { withoutSecondHand } from './without-second-hand.ts';
import { duration } from './wording.ts';

/** A fault that the lines themselves name: a full disk, a refused password, a deadlock. */
export interface StatedFault {
  pattern: string;
  /** Signals that name it. */
  signals: readonly string[];
  /** Signals that say it is over. */
  over?: readonly string[];
  /** Fewer records than this say nothing. */
  atLeast: number;
  /** Strength at one record, and at many. */
  strength: readonly [number, number];
  /** `X ran out of disk space`. */
  title: (who: string, episode: readonly Observation[]) => string;
  /** What to do before the advice of its pattern, while it lasts and afterwards. */
  move?: (who: string) => string;
  /** Where the fault is, given who said it; the stream unless said otherwise. */
  place?: (seen: Observation) => Node;
  /** Records that do not count (a false guess of the software, a start). */
  unless?: (seen: Observation, model: ClusterModel) => boolean;
  /** Counts also while its stream starts or is being restarted: nothing about a start makes it harmless. */
  always?: boolean;
  /** Programs also tell as news, once or twice, how they cope with little of it: that is no fault yet. */
  weakAsNews?: boolean;
  /** It is told as it begins, and not while it lasts: calm does not show that it is over. */
  toldOnce?: boolean;
  /** A fault in its own right, whatever set it off. */
  standsAlone?: boolean;
  /** Its records may say in which of the ways of its pattern it came about. */
  hasReasons?: boolean;
  /** It is of one machine, and its words reach whoever calls that: see `withoutSecondHand`. */
  travels?: boolean;
  /** Calm that ends an episode. */
  calmMs?: number;
}

const CALM_MS = 30_000;

/** Hypotheses for a stated fault: one a node and episode. */
export function statedFaults(model: ClusterModel, fault: StatedFault): Hypothesis[] {
  const stated = observationsOf(model.input, fault.signals).filter(
    (seen) =>
      (fault.always || !model.isExcused(seen.observer, seen.timeMs)) &&
      !fault.unless?.(seen, model) &&
      !isEcho(model, seen),
  );
  const byNode = groupBy(stated, (seen) => (fault.place ? fault.place(seen) : whoseFault(model, seen)));
  const found: Hypothesis[] = [];
  const needed = neededIn(model.input, fault.atLeast);
  for (const [node, list] of byNode) {
    for (const episode of troublesOf(list, fault.calmMs ?? CALM_MS)) {
      if (countOf(episode) < needed) continue;
      const plain = hypothesisOf(model, fault, node, episode);
      const one = fault.hasReasons ? withReason(model.input, plain, episode) : plain;
      const isQuoted = episode.every((seen) => seen.observer === node && quotesUnnamedServer(model, seen));
      found.push(isQuoted ? ofUnnamedServer(one, fault, node, episode) : one);
    }
  }
  return fault.travels ? withoutSecondHand(model.input, found, fault.signals) : found;
}

/** The same fault, told as that of whichever server a client was calling. */
function ofUnnamedServer(
  found: Hypothesis,
  { title }: StatedFault,
  client: Node,
  episode: readonly Observation[],
): Hypothesis {
  const who = `a server that ${client.name} calls`;
  const move = `find which server ${client.name} calls (see its configuration), and add that server's log: the fault is there`;
  return {
    ...found,
    culprits: [],
    title: titleWith(found.reason, title(who, episode), who),
    summary: `${found.summary} The error comes from a server that the log does not name.`,
    firstMove: { lasting: move, over: move },
    undecided: true,
  };
}

/** Splits records into episodes separated by calm. */
export function episodesOf(list: readonly Observation[], calmMs: number): Observation[][] {
  return splitAtCalm(list, calmMs, (seen) => seen);
}

/** The same, where what is told again at a slow pace is one trouble. */
export function troublesOf(list: readonly Observation[], calmMs: number): Observation[][] {
  return joinPaced(episodesOf(list, calmMs), sayingOf);
}

/** Records an episode stands for. */
export function countOf(episode: readonly Observation[]): number {
  return episode.reduce((sum, seen) => sum + seen.weight, 0);
}

function hypothesisOf(
  model: ClusterModel,
  fault: StatedFault,
  node: Node,
  episode: readonly Observation[],
): Hypothesis {
  // A log without times may repeat what another tells with them.
  const first = episode.find(({ untimed }) => !untimed) ?? episode[0];
  const last = episode.at(-1);
  if (!first || !last) throw new Error('an episode has records');
  const over = observationsOf(model.input, fault.over ?? [], {
    fromMs: last.timeMs,
    toMs: last.timeMs + 120_000,
  }).find((seen) => whoseFault(model, seen) === node);
  const count = countOf(episode);
  const [weak, strong] = fault.strength;
  const endMs = over?.timeMs ?? endOfTrouble(model.input, episode);
  const streams = distinct(episode.map((seen) => seen.observer));
  const move = fault.move?.(node.name);
  const longestMs = longestOf(episode).attrs.ms ?? 0;
  const longest = longestMs > 0 ? ` The longest reported duration is ${duration(longestMs)}.` : '';
  return {
    pattern: fault.pattern,
    culprits: [node],
    nodes: distinct(
      [node],
      streams,
      episode.flatMap((seen) => seen.subjects.slice(0, 2)),
    ),
    startMs: first.timeMs,
    endMs,
    ...(endMs === undefined && !fault.toldOnce && { lastToldMs: last.timeMs }),
    ...(fault.toldOnce && over === undefined && endMs !== undefined && { endUnconfirmed: true }),
    title: fault.title(node.name, episode),
    summary: `${describeLines(episode, count)}.${count === 1 ? '' : longest}`,
    ...(move !== undefined && { firstMove: { lasting: move, over: move } }),
    proofs: pickTelling(episode).map((seen, i) => proofOf(laidAt(node, seen), 5 - i * 0.3)),
    support: count,
    ...(fault.standsAlone && { standsAlone: true }),
    strength:
      (strong - (strong - weak) / Math.sqrt(Math.max(1, count - fault.atLeast + 1))) *
      (count <= FEW && episode.every(fault.weakAsNews ? isNews : isDebugging) ? AS_NEWS : 1),
  };
}

/** A record as one of the node at which its fault is laid, where it is another's and names nobody. */
function laidAt(node: Node, seen: Observation): Observation {
  return takenToMean(seen, seen.observer !== node && seen.subjects.length === 0 ? node : undefined);
}

const FEW = 3;
const AS_NEWS = 0.55;

/** Whether a record is told as news, not as trouble. */
export function isNotice({ level }: Observation): boolean {
  return level === 'info' || level === 'debug' || level === 'trace';
}

/** A line that a runtime prints in between is not of the level of the record before it. */
export const isNews = (seen: Observation): boolean => isNotice(seen) && seen.head === undefined;

/** What is written for developers alone names many a trouble that is handled, or only looked for. */
function isDebugging({ level }: Observation): boolean {
  return level === 'debug' || level === 'trace';
}

function longestOf(episode: readonly Observation[]): Observation {
  return episode.reduce((most, seen) => ((seen.attrs.ms ?? 0) > (most.attrs.ms ?? 0) ? seen : most));
}

/** First records of each signal and stream, then the one that tells the longest time, and the last. */
function pickTelling(episode: readonly Observation[]): Observation[] {
  const seenKeys = new Set<string>();
  const telling: Observation[] = [];
  for (const seen of episode) {
    const key = `${seen.signal} ${seen.observer.name} ${seen.templateId}`;
    if (seenKeys.has(key)) continue;
    seenKeys.add(key);
    telling.push(seen);
    if (telling.length >= 6) break;
  }
  return distinct(telling, [longestOf(episode)], episode.slice(-1));
}
