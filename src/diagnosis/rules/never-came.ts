import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsAbout, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { FORMED_MS, meetingsIn } from '../forming/meetings.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { clock, duration } from '../wording.ts';

const NEVER_CAME = 0.58;
const NOT_YET = 0.4;

/**
 * A member without a log that its fellows tried as they started, in the words in which they tried each other, and of which
 * nobody says that it came, as they do of each other. Much software misses it once, and goes on without it.
 */
export function neverCame(model: ClusterModel): Hypothesis[] {
  const { input, isForming } = model;
  const tries = observationsOf(input, UNREACHABLE).filter(({ observer, timeMs }) =>
    isForming(observer, timeMs),
  );
  const isOfFellow = ({ observer, subjects: [node] }: Observation): boolean =>
    node?.cluster === observer.cluster && node.streams.length > 0;
  const ofMembers = new Set(tries.filter(isOfFellow).map(({ templateId }) => templateId));
  const ofUnheard = tries.filter(
    ({ templateId, subjects }) => ofMembers.has(templateId) && subjects[0]?.streams.length === 0,
  );
  return [...groupBy(ofUnheard, ({ subjects }) => subjects[0]).values()].flatMap((missed) =>
    absent(model, missed),
  );
}

function absent({ input, outages }: ClusterModel, missed: readonly Observation[]): Hypothesis[] {
  const [first] = missed;
  const node = first?.subjects[0];
  if (!first || !node || outages.some(({ edges }) => edges.some(({ subject }) => subject === node)))
    return [];
  const [met] = meetingsIn(input, first.observer.cluster);
  if (
    met === undefined ||
    observationsAbout(input, node).some(
      ({ tone, observer }) => tone === 'good' && observer.cluster === first.observer.cluster,
    )
  )
    return [];
  const fellows = distinct(missed.map(({ observer }) => observer));
  const forMs = input.endMs - first.timeMs;
  return [
    {
      pattern: 'node-crash',
      culprits: [node],
      nodes: [node, ...fellows],
      startMs: first.timeMs,
      endMs: undefined,
      title: `${node.name} has not joined`,
      summary: `${listNames(fellows)} failed to reach ${node.name} at startup (${clock(first.timeMs)}). In the remaining ${duration(forMs)} of logs the others connect to each other, but none to it. Its own log is empty or was not provided.`,
      firstMove: { lasting: `check whether the process on ${node.name} is running, and read its log` },
      undecided: true,
      proofs: [...firstOfEach(missed).map((seen) => proofOf(seen, 4)), proofOf(met, 2)],
      support: placesOf(missed).size,
      strength: forMs >= FORMED_MS ? NEVER_CAME : NOT_YET,
    },
  ];
}
