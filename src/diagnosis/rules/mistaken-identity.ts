import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { isExcerpt } from '../excerpt.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { LONGEST_BACK_OFF_MS } from '../lives/starts-in-vain.ts';
import { endsAtFault } from '../naming/login-ends.ts';
import { countOf, isNotice, troublesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';

interface Mistake {
  pattern: string;
  signal: string;
  /** What the culprit has. */
  has: string;
  /** What the records say. */
  said: string;
}

const MISTAKES: readonly Mistake[] = [
  {
    pattern: 'cluster-id-mismatch',
    signal: 'cluster-mismatch',
    has: 'the identity of another cluster',
    said: 'the cluster ID or name does not match',
  },
  {
    pattern: 'duplicate-node-id',
    signal: 'id-in-use',
    has: 'the ID of another node',
    said: 'two nodes have the same ID or name',
  },
];

/** A node is found out so soon after it has started. */
const FOUND_OUT_MS = 45_000;
/** A member that is replaced or has moved meets its former self for a moment. */
const LASTING_MS = 10_000;

/** A node with the identity of another cluster, or of another node. Both ends say so, and each takes the other for the stranger. */
export function mistakenIdentity(model: ClusterModel): Hypothesis[] {
  return MISTAKES.flatMap((mistake) =>
    troublesOf(observationsOf(model.input, [mistake.signal]), LONGEST_BACK_OFF_MS).flatMap(
      (episode) => hypothesisOf(model, mistake, episode) ?? [],
    ),
  );
}

function hypothesisOf(
  model: ClusterModel,
  mistake: Mistake,
  episode: readonly Observation[],
): Hypothesis | undefined {
  const [first] = episode;
  const last = episode.at(-1);
  if (!first || !last) return undefined;
  const newcomer = newcomerAt(model, first);
  const culprit = newcomer ?? endsAtFault(model, episode)[0];
  const lasts = last.timeMs - first.timeMs >= LASTING_MS;
  // Some give up at the first refusal; in an excerpt it is all there is.
  const givesUp = episode.some(
    (seen) => !isNotice(seen) && (seen.observer === newcomer || isExcerpt(model.input)),
  );
  if (!culprit || !(lasts || givesUp)) return undefined;
  const streams = distinct(episode.map(({ observer }) => observer));
  const kinds = groupBy(episode, ({ observer, templateId }) => `${observer.name} ${templateId}`);
  return {
    pattern: mistake.pattern,
    culprits: [culprit],
    nodes: distinct([culprit], streams, fellowsOf(model, culprit)),
    startMs: first.timeMs,
    endMs: endOfTrouble(model.input, episode),
    title: `${culprit.name} has ${mistake.has}`,
    summary: `${listNames(streams)} reported ${during(first.timeMs, last.timeMs)} that ${mistake.said}. A restart will not help: the cause is in the data or configuration.`,
    proofs: [...kinds.values()].flatMap((kind) => kind.slice(0, 1)).map((seen) => proofOf(seen, 5)),
    support: countOf(episode),
    strength: lasts ? 0.95 : 0.8,
  };
}

function fellowsOf({ input }: ClusterModel, node: Node): Node[] {
  return input.nodes.filter(({ cluster: family }) => family === node.cluster);
}

/** The one member that started just before the first such record: those that ran on have not changed. */
function newcomerAt(model: ClusterModel, { observer, timeMs }: Observation): Node | undefined {
  const startsOf = (node: Node): number[] =>
    (model.lives.get(node) ?? []).flatMap(({ startBy, startMs }, i) =>
      (i > 0 || startBy) && startMs <= timeMs + CLOCKS_APART_MS && timeMs - startMs <= FOUND_OUT_MS
        ? startMs
        : [],
    );
  const [latest, before] = fellowsOf(model, observer)
    .map((node) => ({ node, startMs: Math.max(...startsOf(node)) }))
    .filter(({ startMs }) => Number.isFinite(startMs))
    .sort((a, b) => b.startMs - a.startMs);
  return latest && latest.startMs - (before?.startMs ?? 0) >= LASTING_MS ? latest.node : undefined;
}
