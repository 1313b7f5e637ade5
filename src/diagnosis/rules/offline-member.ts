import type { Node } from '../../nodes/node-directory.ts';
import { FIRST_LINES } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { ANSWERED, NO_ANSWER } from '../signal-groups.ts';
import { isNotice, troublesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const LEAST_RECORDS = 3;
const LEAST_FELLOWS = 2;
const CALM_MS = 30_000;
/** Another's trouble this near is the same. */
const AROUND_MS = 10_000;
const CONNECTING_MS = 3_000;
const STRENGTH = 0.6;
/** So many other records tell that it works on: there is one thing alone that it does not reach. */
const AT_WORK = 8;

/**
 * One of several that do the same work gets no answer, from whom it does not say, while its fellows work on without such
 * a complaint: they use the same servers, so it is the one that is cut off. So is one without fellows whose own system finds
 * no route, while every other node is there. What it says during a fellow's planned restart does not count: that may be whom it calls.
 */
export function offlineMember(model: ClusterModel): Hypothesis[] {
  return model.input.nodes.flatMap((node) => {
    const fellows = model.input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
    const isCompared = fellows.length >= LEAST_FELLOWS;
    const complaints = observationsOf(model.input, isCompared ? NO_ANSWER : ['no-route'], {
      observer: node,
    }).filter(
      (seen) =>
        seen.subjects.length === 0 &&
        !isNotice(seen) &&
        !fellows.some((other) => model.isExcused(other, seen.timeMs)),
    );
    return troublesOf(complaints, CALM_MS)
      .filter((episode) => isAlone(model, node, fellows, episode))
      .flatMap((episode) => {
        if (isCompared) return cutOff(node, fellows, episode, isAtWork(model, node, episode));
        return isAnyoneGone(model, episode) ? [] : cutOff(node, [], episode, false);
      });
  });
}

function isAlone(
  { input, lives, isExcused }: ClusterModel,
  node: Node,
  fellows: readonly Node[],
  episode: readonly Observation[],
): boolean {
  const [first] = episode;
  const last = episode.at(-1);
  if (first === undefined || last === undefined) return false;
  if (placesOf(episode).size < LEAST_RECORDS) return false;
  const near = { fromMs: first.timeMs - AROUND_MS, toMs: last.timeMs + AROUND_MS };
  const isStart = (lives.get(node) ?? []).some(
    ({ startBy, startMs }) => startBy !== undefined && startMs >= near.fromMs && startMs <= last.timeMs,
  );
  // One of its programs has only just begun its log, and has not connected yet.
  const begun = observationsOf(input, [FIRST_LINES], { observer: node, fromMs: last.timeMs - CONNECTING_MS });
  const isNew = begun.some(({ file, line }) => line === 1 && episode.every((seen) => seen.file === file));
  return (
    !isStart &&
    !isNew &&
    !isExcused(node, first.timeMs) &&
    observationsOf(input, ANSWERED, { ...near, observer: node }).length === 0 &&
    fellows.every((other) => (input.activity.get(other)?.count(near.fromMs, near.toMs) ?? 0) > 0) &&
    observationsOf(input, NO_ANSWER, near).every(({ observer }) => observer === node)
  );
}

/** Whether some node was dead or stood still about that time: it may be the one that was called in vain. */
function isAnyoneGone({ crashes, pauses }: ClusterModel, episode: readonly Observation[]): boolean {
  const firstMs = episode[0]?.timeMs ?? 0;
  const lastMs = episode.at(-1)?.timeMs ?? firstMs;
  return [...crashes, ...pauses].some(
    ({ fromMs, toMs }) =>
      fromMs <= lastMs + AROUND_MS && (toMs ?? Number.POSITIVE_INFINITY) >= firstMs - AROUND_MS,
  );
}

/** Whether a node writes much else between its complaints. */
function isAtWork({ input }: ClusterModel, node: Node, episode: readonly Observation[]): boolean {
  const lines = placesOf(episode).size;
  const [first, last] = [episode[0]?.timeMs ?? 0, episode.at(-1)?.timeMs ?? 0];
  return (input.activity.get(node)?.count(first, last) ?? 0) - lines >= AT_WORK;
}

function cutOff(
  node: Node,
  fellows: readonly Node[],
  episode: readonly Observation[],
  atWork: boolean,
): Hypothesis {
  const startMs = episode[0]?.timeMs ?? 0;
  const endMs = episode.at(-1)?.timeMs ?? startMs;
  const span = `From ${clock(startMs)} to ${clock(endMs)}, ${node.name}`;
  const onlyWaited = episode.every(({ signal }) => signal === 'request-timeout');
  const others =
    fellows.length === 0
      ? 'while no log reports another node down'
      : `while ${listNames(fellows)}, with the same role, had no such errors`;
  return {
    pattern: atWork ? 'asymmetric-partition' : 'network-partition',
    culprits: [node],
    nodes: [node],
    startMs,
    endMs,
    title: atWork ? `${node.name} got no response from a dependency` : `${node.name} was partitioned`,
    summary: atWork
      ? `${span} timed out on an unnamed server but did other work, ${others}.${onlyWaited ? ' No connection failed; a slow server that only it calls looks the same as a broken link.' : ''}`
      : `${span} got no response from any node, ${others}.`,
    proofs: episode.slice(0, 6).map((seen) => proofOf(seen, 4)),
    support: episode.length,
    strength: STRENGTH,
    ...(atWork && onlyWaited && { guessed: true }),
  };
}
