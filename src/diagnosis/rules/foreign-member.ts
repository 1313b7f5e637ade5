import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { LONGEST_BACK_OFF_MS } from '../lives/starts-in-vain.ts';
import { endAtFault } from '../naming/login-ends.ts';
import { countOf, troublesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';

/** A node is found out so soon after it has started. */
const FOUND_OUT_MS = 45_000;

/** A node with the id, the name or the data of another cluster. Both ends say so, and each takes the other for the stranger. */
export function foreignMember(model: ClusterModel): Hypothesis[] {
  const told = observationsOf(model.input, ['cluster-mismatch']);
  return troublesOf(told, LONGEST_BACK_OFF_MS).flatMap((episode) => {
    const [first] = episode;
    const last = episode.at(-1);
    const culprit = first && (newcomer(model, first) ?? endAtFault(model, episode));
    if (!first || !last || !culprit) return [];
    const speakers = distinct(episode.map(({ observer }) => observer));
    const kinds = groupBy(episode, ({ observer, templateId }) => `${observer.name} ${templateId}`);
    const support = countOf(episode);
    return {
      pattern: 'cluster-id-mismatch',
      culprits: [culprit],
      nodes: distinct([culprit], speakers, fellowsOf(model, culprit)),
      startMs: first.timeMs,
      endMs: endOfTrouble(model.input, episode),
      title: `${culprit.name} has the identity of another cluster`,
      summary: `${listNames(speakers)} said ${during(first.timeMs, last.timeMs)} that the id or name of the cluster does not match. No restart will help: it is in the data or the settings.`,
      proofs: [...kinds.values()].flatMap((kind) => kind.slice(0, 1)).map((seen) => proofOf(seen, 5)),
      support,
      strength: Math.min(0.95, 0.8 + 0.05 * support),
    };
  });
}

function fellowsOf({ input }: ClusterModel, node: Node): Node[] {
  return input.nodes.filter(({ family }) => family === node.family);
}

/** The one member that started just before the first such record: those that ran on have not changed. */
function newcomer(model: ClusterModel, { observer, timeMs }: Observation): Node | undefined {
  const started = fellowsOf(model, observer).filter((node) =>
    model.lives
      .get(node)
      ?.some(
        ({ startBy, startMs }, i) =>
          (i > 0 || startBy) && startMs <= timeMs + 1_000 && timeMs - startMs <= FOUND_OUT_MS,
      ),
  );
  return started.length === 1 ? started[0] : undefined;
}
