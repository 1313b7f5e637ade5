import type { Catalog } from '../../../catalog/patterns/catalog.ts';
import type { FindingSpec, PatternEntry } from '../../../catalog/patterns/pattern-schema.ts';
import { distinct } from '../../../common/collections.ts';
import type { Node } from '../../../system/node.ts';
import type { Fault } from '../../../system/objects/find-problems.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { Candidate, Detector } from '../detectors/detector.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';

/** A candidate with its score and its entry in the catalog. */
export interface Scored {
  readonly candidate: Candidate;
  readonly detector: Pick<Detector, 'id' | 'exclusive'>;
  readonly timeline: ClusterTimeline;
  readonly pattern: PatternEntry;
  readonly spec: FindingSpec;
  /** Its culprits and the nodes that it affects. */
  readonly nodes: readonly Node[];
  /** 0 to 1, before it is compared with other candidates. */
  readonly score: number;

  /** Most of its evidence is steady. */
  readonly isChronic: boolean;
  /** A healthy run logs its lines too. */
  readonly isInBaseline?: boolean;
  /** Set if it comes from the state, and not from a detector. */
  readonly fault?: Fault;
  /** At least one of its evidence lines has a timestamp. */
  readonly isTimed: boolean;
}

/** Whether a candidate is of one of the project's own patterns, which says that its lines mean a failure. */
export function isOfProject({ detector }: Scored): boolean {
  return detector.id === 'project';
}

/** From this score on, a candidate is more likely right than wrong. */
export const LIKELY = 0.5;
/** The share of its score that a candidate keeps if it rests on steady lines. */
const CHRONIC_DISCOUNT = 0.8;

/** Scores a candidate: the weighted sum of its features, with the weights from its pattern's YAML. */
export function scoreCandidate(
  candidate: Candidate,
  detector: Scored['detector'],
  timeline: ClusterTimeline,
): Scored {
  const { pattern, spec } = specOf(candidate, timeline.catalog);
  const { evidence, pairs = [], features, culprits, affected } = candidate;
  let sum = spec.score.base;
  for (const [feature, value] of Object.entries(features)) sum += (spec.score[feature] ?? 0) * Number(value);
  const shareOf = (test: (observation: Observation) => boolean): number =>
    evidence.filter(({ observation }) => observation && test(observation)).length / evidence.length;

  const isChronic = shareOf(({ isSteady }) => isSteady) > 0.5;
  const score = Math.min(1, Math.max(0, sum)) * (isChronic ? CHRONIC_DISCOUNT : 1);
  const isTimed = [...evidence, ...pairs.flatMap(({ lines }) => lines)].some(
    ({ timeMs }) => timeMs !== undefined,
  );
  const nodes = distinct(culprits, affected);
  return { candidate, detector, timeline, pattern, spec, nodes, score, isChronic, isTimed };
}

function specOf(
  { pattern: id, message }: Candidate,
  { patterns }: Catalog,
): Pick<Scored, 'pattern' | 'spec'> {
  const pattern = patterns.get(id);
  const spec = pattern?.findings[message.id];
  if (pattern === undefined || spec === undefined)
    throw new Error(
      `the catalog has no finding "${message.id}" for "${id}": add it under "findings" in ${id}.yaml`,
    );
  return { pattern, spec };
}
