import type { UsualRequest } from '../../facts/requests/request-track.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { PROBLEM } from '../../scan/unworded-excerpt.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { beginsJustBefore } from '../lives/lone-restart.ts';
import { type PodRelease, podReleases } from '../lives/pod-releases.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock, duration } from '../wording.ts';
import { explaining } from './explaining.ts';

type Sign = Pick<
  Hypothesis,
  'pattern' | 'title' | 'summary' | 'proofs' | 'support' | 'guessed' | 'structural'
>;

const STRENGTH = 0.58;
const EXPLAINS = 0.45;
/** Whatever starts has some trouble at first. */
const LASTS_MS = 30_000;
const ERRORS = 8;
/** Pods that wrote less may have had no occasion for an error. */
const AT_WORK = 30;
const SLOW = { times: 4, byMs: 100 };

/**
 * The pods of a new template beside those before it: all of them are far slower, or write a kind of error that none of
 * those did. No log shows a change then, since each holds one release alone.
 */
export function worseRelease({ input, lives }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  return podReleases(lives).flatMap((release) => {
    const sign = newErrors(input, release) ?? slowness(input, release);
    if (sign === undefined) return [];
    const culprits = release.pods.map(({ node }) => node);
    const isTakenBack = release.pods.every(({ ending }) => ending === 'orderly');
    const startMs = release.pods[0]?.startMs ?? 0;
    const one: Hypothesis = {
      ...sign,
      culprits,
      nodes: culprits,
      startMs,
      endMs: isTakenBack ? Math.max(...release.pods.map(({ endMs }) => endMs)) : undefined,
      firstMove: goBackMove(release.workload, startMs),
      tellsChange: true,
      strength: STRENGTH,
    };
    return explaining(known, one, EXPLAINS).length > 0 ? [] : one;
  });
}

function newErrors(input: Case, { workload, pods, older }: PodRelease): Sign | undefined {
  const wrote = older.reduce(
    (sum, node) => sum + (input.activity.get(node)?.count(input.startMs, input.endMs) ?? 0),
    0,
  );
  if (wrote < AT_WORK) return undefined;
  const errors = observationsOf({ observations: input.unworded?.() ?? [] }, [PROBLEM]).filter(
    ({ level }) => level === 'error' || level === 'fatal',
  );
  const kind = [...groupBy(errors, ({ templateId }) => templateId).values()].find(
    (all) =>
      all.length >= ERRORS &&
      all.every(({ observer }) => pods.some(({ node }) => node === observer)) &&
      pods.every((pod) => {
        const times = all.flatMap(({ observer, timeMs }) => (observer === pod.node ? timeMs : []));
        const [firstMs] = times;
        return (
          firstMs !== undefined && beginsJustBefore(pod, firstMs) && Math.max(...times) - firstMs >= LASTS_MS
        );
      }),
  );
  return (
    kind && {
      pattern: 'faulty-release',
      title: `the new release of ${workload} logs new errors`,
      summary: `Each of its pods logs them from startup, the first at ${clock(kind[0]?.timeMs ?? 0)}; no pod of the previous release did. No recognized line gives the cause; check the errors.`,
      proofs: firstOfEach(kind).map((seen) => proofOf(seen, 4)),
      support: kind.length,
      guessed: true,
    }
  );
}

function slowness({ usualRequests }: Case, { workload, pods, older }: PodRelease): Sign | undefined {
  const usualOf = (nodes: readonly Node[]): (UsualRequest & { node: Node })[] =>
    nodes
      .flatMap((node) => {
        const usual = usualRequests?.get(node);
        return usual ? { ...usual, node } : [];
      })
      .sort((a, b) => a.durationMs - b.durationMs);
  const [now] = usualOf(
    pods.filter(({ startMs, endMs }) => endMs - startMs >= LASTS_MS).map(({ node }) => node),
  );
  const before = usualOf(older).at(-1);
  if (
    !now ||
    !before ||
    now.durationMs < Math.max(before.durationMs * SLOW.times, before.durationMs + SLOW.byMs)
  )
    return undefined;
  return {
    pattern: 'latency-spike',
    title: `the new release of ${workload} is slower`,
    summary: `A typical request takes ${duration(now.durationMs)} or more on its pods, compared with at most ${duration(before.durationMs)} on the previous release.`,
    proofs: [
      { ...before.excerpt, node: before.node, weight: 4, note: 'typical before' },
      { ...now.excerpt, node: now.node, weight: 4, note: 'typical after' },
    ],
    support: now.count,
    structural: true,
  };
}
