import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { MET } from '../signal-groups.ts';
import { isNamedBeside } from './is-named-beside.ts';
import { takenToMean } from './taken-to-mean.ts';

/** Two logs of one node may have times of different precision. */
const TOGETHER_MS = 1_500;
/** Cut off, both ends give up after like times; one that gives up so much later had stood still. */
const LATE_MS = 8_000;
const LATEST_MS = 3_600_000;
const WELL_WITHIN_MS = 2_000;
/** Further timeouts of one node tell nothing new. */
const MOST_EACH = 20;

/** What the end of a connection that the other end gave up is like to who sleeps: a timeout of its own, or a closed one. */
const ENDED = ['connection-timeout', 'connection-reset'];

/** A node that finds a connection gone long after the other end gave up, silent between, and has a new one at once. */
interface LateTimeout {
  node: Node;
  timeMs: number;
  /** Its last record before. */
  silentSinceMs: number;
}

/** What a replica says of the stream of changes that it gets; it gets it from its source. */
const STREAM = ['replication-broken', 'replication-resumed'];
/** From whom a replica copies, until somebody else takes the lead. */
interface Source {
  node: Node;
  untilMs: number;
}

function sourceAt(sources: ReadonlyMap<Node, Source>, { observer, timeMs }: Observation): Node | undefined {
  const source = sources.get(observer);
  return source !== undefined && timeMs < source.untilMs ? source.node : undefined;
}

/** The sources that no record ever names: the only member of a software that never says it follows anybody. */
function sourcesOf(input: Case): Map<Node, Source> {
  const sources = new Map<Node, Source>();
  const followers = new Set(observationsOf(input, ['role-replica']).map(({ observer }) => observer));
  const chosen = observationsOf(input, ['role-primary', 'leader-elected']);
  for (const follower of followers) {
    const [node, ...others] = input.nodes.filter(
      (other) => other.cluster === follower.cluster && !followers.has(other),
    );
    const next = chosen.find(({ observer }) => observer !== node && observer.cluster === follower.cluster);
    if (node !== undefined && others.length === 0)
      sources.set(follower, { node, untilMs: next?.timeMs ?? Number.POSITIVE_INFINITY });
  }
  return sources;
}

const NAMED_WITHIN_MS = 30_000;

/** The source that a replica named when it spoke of its stream, or turned to it, just before: the next lines hardly repeat the name. */
function namedBefore(
  told: readonly Observation[],
  { observer, timeMs, position }: Observation,
): Node | undefined {
  return told.findLast(
    (seen) =>
      seen.observer === observer &&
      timeMs - seen.timeMs <= NAMED_WITHIN_MS &&
      (seen.timeMs < timeMs || (seen.timeMs === timeMs && seen.position < position)),
  )?.subjects[0];
}

/**
 * Connections that timed out, of which the record does not say with whom: with the one of whom the same node says just
 * then that it left (the database names a process, its supervisor the standby); or with the one fellow that is silent
 * from then on and gives up on its end much later. What a replica says of its stream is said of its source.
 */
export function nameTimeouts(input: Case): Case {
  const left = observationsOf(input, ['member-left']).filter(({ subjects }) => subjects.length === 1);
  const late = lateTimeouts(input);
  const sources = sourcesOf(input);
  const told = observationsOf(input, [...STREAM, 'leader-lost', 'connection-attempt']).filter(
    ({ signal, observer, subjects: [source, ...others] }) =>
      source !== undefined &&
      others.length === 0 &&
      (signal !== 'connection-attempt' || source.cluster === observer.cluster),
  );
  if (left.length + late.length + sources.size + told.length === 0) return input;
  const streams = placesOf(observationsOf(input, STREAM));
  const name = (seen: Observation): Observation => {
    if (seen.subjects.length > 0) return seen;
    const source = streams.has(placeOf(seen))
      ? (namedBefore(told, seen) ?? sourceAt(sources, seen))
      : undefined;
    const named =
      seen.signal === 'connection-timeout' ? (whoLeft(left, seen) ?? whoSlept(input, late, seen)) : undefined;
    if (named !== undefined || source === undefined) return takenToMean(seen, named);
    return { ...seen, subjects: [source], named: [seen.observer, source] };
  };
  return { ...input, observations: input.observations.map(name) };
}

function whoLeft(left: readonly Observation[], seen: Observation): Node | undefined {
  const near = left.filter(
    ({ observer, timeMs }) => observer === seen.observer && Math.abs(timeMs - seen.timeMs) <= TOGETHER_MS,
  );
  const [subject, ...others] = new Set(near.flatMap(({ subjects }) => subjects));
  return others.length === 0 ? subject : undefined;
}

function whoSlept(input: Case, late: readonly LateTimeout[], seen: Observation): Node | undefined {
  const { observer, timeMs } = seen;
  const slept = late.filter(
    (other) =>
      other.node !== observer &&
      other.node.cluster === observer.cluster &&
      other.silentSinceMs < timeMs &&
      other.timeMs >= timeMs + LATE_MS &&
      other.timeMs <= timeMs + LATEST_MS,
  );
  const [node, ...others] = new Set(slept.map((other) => other.node));
  return node === undefined || others.length > 0 || isNamedBeside(input, seen) ? undefined : node;
}

function lateTimeouts(input: Case): LateTimeout[] {
  return input.nodes.flatMap((node) =>
    observationsOf(input, ENDED, { observer: node })
      .filter(({ subjects }) => subjects.length === 0)
      .slice(0, MOST_EACH)
      .flatMap(({ timeMs }) => {
        const silentSinceMs = input.activity.get(node)?.silentSince(timeMs - TOGETHER_MS);
        const span = { observer: node, fromMs: timeMs, toMs: timeMs + WELL_WITHIN_MS };
        const isWell = observationsOf(input, MET, span).length > 0;
        const isLate = silentSinceMs !== undefined && timeMs - silentSinceMs >= LATE_MS;
        return isLate && isWell ? [{ node, timeMs, silentSinceMs }] : [];
      }),
  );
}
