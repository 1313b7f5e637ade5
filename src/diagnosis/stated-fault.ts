import type { Node } from '../nodes/node-directory.ts';
import { groupBy } from '../statistics/group-by.ts';
import { type Observation, observationsAbout, observationsOf } from './case.ts';
import { dependenciesOf } from './dependencies.ts';
import { endOfTrouble } from './end-of-trouble.ts';
import { neededIn } from './excerpt.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from './hypothesis.ts';
import { joinPaced, sayingOf } from './join-paced.ts';
import { quotesStatus } from './server-error.ts';
import { splitAtCalm } from './split-at-calm.ts';
import { clock, duration, during } from './wording.ts';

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
  /** Where the fault is, given who said it; the speaker unless said otherwise. */
  place?: (seen: Observation) => Node;
  /** Records that do not count (a false guess of the software, a start). */
  unless?: (seen: Observation, model: ClusterModel) => boolean;
  /** Counts also while its speaker starts or is being restarted: nothing about a start makes it harmless. */
  always?: boolean;
  /** Programs also tell as news, once or twice, how they cope with little of it: that is no fault yet. */
  weakAsNews?: boolean;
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
  const byNode = groupBy(stated, (seen) => (fault.place ? fault.place(seen) : placeOf(model, seen)));
  const found: Hypothesis[] = [];
  const needed = neededIn(model.input, fault.atLeast);
  for (const [node, list] of byNode) {
    for (const episode of troublesOf(list, fault.calmMs ?? CALM_MS)) {
      if (countOf(episode) >= needed) found.push(hypothesisOf(model, fault, node, episode));
    }
  }
  return found;
}

const ECHO_BEFORE_MS = 10_000;
const ECHO_AFTER_MS = 2_000;

/** A caller that quotes its callee's trouble: it names another node that states the same itself at that time. */
function isEcho(model: ClusterModel, seen: Observation): boolean {
  if (seen.subjects.length === 0) return isPassedOn(model, seen);
  const near = { fromMs: seen.timeMs - ECHO_BEFORE_MS, toMs: seen.timeMs + ECHO_AFTER_MS };
  return seen.subjects.some((subject) => {
    const same = observationsOf(model.input, [seen.signal], { ...near, observer: subject });
    if (same.length === 0 || isServerOf(seen.observer, subject)) return false;
    return (
      !same.some(({ subjects }) => subjects.includes(seen.observer)) || !saidItFirst(model, seen, subject)
    );
  });
}

/** Of two that name each other in the same trouble, the one that said it first quotes nobody. */
function saidItFirst({ input }: ClusterModel, { signal, observer }: Observation, other: Node): boolean {
  const [own] = observationsOf(input, [signal], { observer });
  const [theirs] = observationsOf(input, [signal], { observer: other });
  return own !== undefined && theirs !== undefined && own.timeMs < theirs.timeMs;
}

const PASSED_ON_MS = 30_000;

/** A client that passes on what its server told it, without the server's name: the server states it itself at that time. */
function isPassedOn(model: ClusterModel, seen: Observation): boolean {
  if (!PASSED_ON.has(seen.signal)) return false;
  const isClient = isMereClient(model, seen.observer);
  const { dependsOn } = dependenciesOf(model.input);
  const near = { fromMs: seen.timeMs - PASSED_ON_MS, toMs: seen.timeMs + PASSED_ON_MS };
  return observationsOf(model.input, [seen.signal], near).some(
    ({ observer }) =>
      observer !== seen.observer &&
      observer.family !== seen.observer.family &&
      !isServerOf(seen.observer, observer) &&
      (quotesStatus(seen) ||
        dependsOn(seen.observer, observer) ||
        isServerOf(observer, seen.observer) ||
        (isClient && !isMereClient(model, observer))),
  );
}

/** Whether one is known to serve others (a database, a broker) and the other is not: it names its client, and is no echo of it. */
function isServerOf(one: Node, other: Node): boolean {
  return one.kind !== undefined && other.kind === undefined;
}

/** Whether nothing says that a node serves anybody: no kind, no port, no other node that speaks of it. */
function isMereClient({ input }: ClusterModel, node: Node): boolean {
  if (node.kind !== undefined || node.ports.size > 0) return false;
  return !observationsAbout(input, node).some((other) => other.observer !== node);
}

/** The node a stated fact is about, as the catalogue places it. */
function placeOf(model: ClusterModel, seen: Observation): Node {
  const about = model.input.catalogue.signals.get(seen.signal)?.about ?? 'self';
  if (about === 'self' && !isToldByClient(model, seen))
    return (
      toldOfOther(model, seen) ??
      namedByAll(model, seen) ??
      namedBefore(model, seen) ??
      toldOfServer(model, seen) ??
      seen.observer
    );
  return seen.subjects[0] ?? seen.observer;
}

/** What a node suffers from for a while, and may say itself only later: its disk is full, and another knew it first. */
const LASTING = new Set(['no-space']);
const LASTING_MS = 60_000;

/** The node that a line names, where it says the same of itself about that time. */
function toldOfOther(
  { input }: ClusterModel,
  { signal, timeMs, observer, subjects }: Observation,
): Node | undefined {
  if (!LASTING.has(signal)) return undefined;
  const near = { fromMs: timeMs - LASTING_MS, toMs: timeMs + LASTING_MS };
  return subjects.find(
    (subject) =>
      (subject.family === observer.family || dependenciesOf(input).dependsOn(observer, subject)) &&
      observationsOf(input, [signal], { ...near, observer: subject }).length > 0,
  );
}

const SAME_MATTER_MS = 5_000;

/** The one node that several name in the same words at one time: they quote its answer. */
function namedByAll({ input }: ClusterModel, { signal, timeMs, templateId }: Observation): Node | undefined {
  if (!PASSED_ON.has(signal)) return undefined;
  const near = { fromMs: timeMs - SAME_MATTER_MS, toMs: timeMs + SAME_MATTER_MS };
  const alike = observationsOf(input, [signal], near).filter((seen) => seen.templateId === templateId);
  const [named, ...others] = distinct(alike.map(({ subjects }) => subjects[0]));
  return others.length === 0 && distinct(alike.map(({ observer }) => observer)).length > 1
    ? named
    : undefined;
}

/** The server that a client named with the same words shortly before or after, where it names nobody: it sums up. */
function namedBefore(
  model: ClusterModel,
  { signal, observer, subjects, timeMs }: Observation,
): Node | undefined {
  if (!PASSED_ON.has(signal) || subjects.length > 0 || !isMereClient(model, observer)) return undefined;
  const near = { observer, fromMs: timeMs - SAME_MATTER_MS, toMs: timeMs + SAME_MATTER_MS };
  const [named, ...others] = distinct(
    observationsOf(model.input, [signal], near).flatMap((seen) => seen.subjects),
  );
  return others.length === 0 ? named : undefined;
}

/** Whoever dies of it means itself. */
const OWN = ['panic', 'oom-killed'];

/**
 * The server that is meant where clients of different software say the same at one time, and name nobody: what no two of
 * them have in common but the one server that the logs know.
 */
function toldOfServer({ input }: ClusterModel, { signal, timeMs, subjects }: Observation): Node | undefined {
  if (!PASSED_ON.has(signal) || subjects.length > 0) return undefined;
  const near = { fromMs: timeMs - PASSED_ON_MS, toMs: timeMs + PASSED_ON_MS };
  const tellers = distinct(observationsOf(input, [signal], near).map(({ observer }) => observer));
  const families = new Set(tellers.map(({ family }) => family));
  if (families.size < 2 || tellers.some(({ kind }) => kind !== undefined)) return undefined;
  if (observationsOf(input, OWN, near).some(({ observer }) => tellers.includes(observer))) return undefined;
  const [server, ...others] = input.nodes.filter(({ kind }) => kind !== undefined);
  return others.length === 0 ? server : undefined;
}

/** Answers that a client only passes on: nobody ever speaks of it, others speak of the node it names. */
function isToldByClient(model: ClusterModel, seen: Observation): boolean {
  const [subject] = seen.subjects;
  return subject !== undefined && PASSED_ON.has(seen.signal) && isMereClient(model, seen.observer);
}

/** What a server tells its clients of itself. */
const PASSED_ON = new Set([
  'connections-exhausted',
  'data-corruption',
  'device-failed',
  'disk-error',
  'memory-pressure',
  'out-of-memory',
  'no-space',
  'read-only-rejected',
  'overload',
]);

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
  const first = episode[0];
  const last = episode.at(-1);
  if (!first || !last) throw new Error('an episode has records');
  const over = observationsOf(model.input, fault.over ?? [], {
    fromMs: last.timeMs,
    toMs: last.timeMs + 120_000,
  }).find((seen) => placeOf(model, seen) === node);
  const count = countOf(episode);
  const [weak, strong] = fault.strength;
  const endMs = over?.timeMs ?? endOfTrouble(model.input, episode);
  const speakers = distinct(episode.map((seen) => seen.observer));
  const longestMs = longestOf(episode).attrs.ms ?? 0;
  const longest = longestMs > 0 ? ` They tell of times up to ${duration(longestMs)}.` : '';
  return {
    pattern: fault.pattern,
    culprits: [node],
    nodes: distinct(
      [node],
      speakers,
      episode.flatMap((seen) => seen.subjects.slice(0, 2)),
    ),
    startMs: first.timeMs,
    endMs,
    title: fault.title(node.name, episode),
    summary:
      count === 1
        ? `One record of ${listNames(speakers)} says so, at ${clock(first.timeMs)}.`
        : `${count} records of ${listNames(speakers)} ${during(first.timeMs, last.timeMs)} say so.${longest}`,
    proofs: pickTelling(episode).map((seen, i) => proofOf(seen, 5 - i * 0.3)),
    support: count,
    strength:
      (strong - (strong - weak) / Math.sqrt(Math.max(1, count - fault.atLeast + 1))) *
      (count <= FEW && episode.every(fault.weakAsNews ? isNews : isDebugging) ? AS_NEWS : 1),
  };
}

const FEW = 3;
const AS_NEWS = 0.55;

/** Whether a record is told as news, not as trouble. */
export function isNotice({ level }: Observation): boolean {
  return level === 'info' || level === 'debug' || level === 'trace';
}

/** A line that a runtime prints in between is not of the level of the record before it. */
const isNews = (seen: Observation): boolean => isNotice(seen) && seen.head === undefined;

/** What is written for developers alone names many a trouble that is handled, or only looked for. */
function isDebugging({ level }: Observation): boolean {
  return level === 'debug' || level === 'trace';
}

function longestOf(episode: readonly Observation[]): Observation {
  return episode.reduce((most, seen) => ((seen.attrs.ms ?? 0) > (most.attrs.ms ?? 0) ? seen : most));
}

/** First records of each signal and speaker, then the one that tells the longest time, and the last. */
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
