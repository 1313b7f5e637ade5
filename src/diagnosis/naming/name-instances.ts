import { isPod, workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, type Observation, observationsOf, placeOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';

/** Records that a pod would have written at its usual rate: with callers who miss it, so few make a silence. */
const MISSING = 8;
/** A service sends requests to a pod that is gone for so long at the most. */
const LISTED_MS = 60_000;
/** A caller may give up just after the pod is back, or find it gone just before its last record is written. */
const SLACK_MS = 1_000;
const AT_WORK_MS = 10_000;
/** The longest that Kubernetes waits before it starts a container again. */
const BACK_OFF_MS = 300_000;

/** A time in which a pod wrote nothing against its habit. */
interface Gap {
  node: Node;
  fromMs: number;
  toMs: number;
}

/**
 * Callers know a workload of several pods by its service alone. Where they get no answer from it while some pods work on,
 * they mean the pod that is silent just then; if none is, the one whose log begins soon after.
 */
export function nameInstances(input: Case): Case {
  const pods = input.nodes.filter(({ name }) => isPod(name));
  const meant = new Map<string, Node>();
  for (const [workload, own] of groupBy(pods, ({ name }) => workloadOf(name))) {
    if (own.length < 2) continue;
    const gaps = gapsOf(input, own);
    for (const seen of observationsOf(input, UNREACHABLE)) {
      const pod = isAbout(seen, workload, own) ? awayAt(input, own, gaps, seen) : undefined;
      if (pod) meant.set(placeOf(seen), pod);
    }
  }
  if (meant.size === 0) return input;
  const name = (seen: Observation): Observation => {
    const pod = meant.get(placeOf(seen));
    return pod === undefined ? seen : { ...seen, subjects: [pod], named: [pod] };
  };
  return { ...input, observations: input.observations.map(name) };
}

/** In order of time. That of a pod which never writes again ends when the next pod begins: the service has dropped it by then. */
function gapsOf(input: Case, pods: readonly Node[]): Gap[] {
  const firstsMs = pods.flatMap((pod) => input.activity.get(pod)?.firstMs ?? []);
  const silences = factsOf(input, 'silence').filter(({ node }) => pods.includes(node));
  // Who lived too briefly to have a habit is silent from its last record on.
  const brief = pods.flatMap((node) => {
    const { firstMs = 0, lastMs = 0 } = input.activity.get(node) ?? {};
    const isBrief = lastMs - firstMs < AT_WORK_MS && firstsMs.some((laterMs) => laterMs > lastMs);
    return isBrief ? { node, startMs: lastMs, endMs: input.endMs, after: undefined } : [];
  });
  return [...silences.filter(({ expected }) => expected >= MISSING), ...brief]
    .map(({ node, startMs, endMs, after }) => {
      const laterMs = after === undefined ? firstsMs.filter((firstMs) => firstMs > startMs) : [];
      return { node, fromMs: startMs, toMs: Math.min(endMs, startMs + LISTED_MS, ...laterMs) };
    })
    .sort((a, b) => a.fromMs - b.fromMs);
}

/** Whether another than its own pods calls a workload by its name, and names nobody who has a log. */
function isAbout(
  { observer, subjects, text }: Observation,
  workload: string,
  pods: readonly Node[],
): boolean {
  return (
    text.includes(workload) &&
    !pods.includes(observer) &&
    subjects.every(({ streams }) => streams.length === 0) &&
    text.split(/[^\w-]+/).includes(workload)
  );
}

function awayAt(
  { activity }: Case,
  pods: readonly Node[],
  gaps: readonly Gap[],
  { timeMs, signal }: Observation,
): Node | undefined {
  const silent = gaps.filter(({ fromMs, toMs }) => timeMs >= fromMs - SLACK_MS && timeMs <= toMs + SLACK_MS);
  const worksOn = (pod: Node): boolean =>
    !silent.some(({ node }) => node === pod) &&
    (activity.get(pod)?.count(timeMs, timeMs + AT_WORK_MS) ?? 0) > 0;
  if (!pods.some(worksOn)) return undefined;
  if (silent.length > 0 || signal !== 'connection-refused') return silent.at(-1)?.node;
  const [late, ...more] = pods.filter((pod) => {
    const firstMs = activity.get(pod)?.firstMs ?? 0;
    return firstMs > timeMs && firstMs - timeMs <= BACK_OFF_MS;
  });
  return more.length === 0 ? late : undefined;
}
