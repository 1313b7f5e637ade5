import type { Contrast } from '../../read/excerpt.ts';
import { factsOf } from '../../read/fact.ts';
import type { Fall, Regression } from '../../work/versions/progress.ts';
import type { Divergence } from '../../work/versions/replica-states.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import {
  type Candidate,
  citeLine,
  type Detector,
  idList,
  type MessageData,
  ramp,
  term,
  WEIGHT,
} from './detector.ts';
import { nodesNamed, pairsOf } from './fact-candidate.ts';
import type { PairKind } from './note.ts';

/** State that the records themselves show to be wrong: replicas that differ at one version, and values that go back. */
export const sharedState: Detector = {
  id: 'shared-state',
  patterns: ['crdt-merge-conflict', 'state-divergence', 'progress-regression'],
  detect: (timeline) => [
    ...timeline.divergences.flatMap((one) => divergentReplicas(timeline, one)),
    ...timeline.regressions.flatMap((one) => fallingValue(timeline, one)),
  ],
};

const MAX_CITED_PAIRS = 50;
const MANY = 10;
/** The fewest values that replicas must share to show that they normally agree. Empty replicas always share one. */
const MIN_SHARED_VALUES = 2;

function divergentReplicas(timeline: ClusterTimeline, divergence: Divergence): Candidate[] {
  const { field, isMerged, isWholeState, mustAgree, conflicts, agreed, sharedValues, hasConverged } =
    divergence;
  const agreeElsewhere =
    sharedValues >= MIN_SHARED_VALUES || mustAgree || (isWholeState && sharedValues > 0 && agreed === 0);
  if (!agreeElsewhere && !(isWholeState && conflicts.length === 1)) return [];
  const outliers = conflicts.flatMap((conflict) => conflict.outliers);
  const replicas = outliers.map(({ replica }) => replica);
  const named = nodesNamed(timeline, replicas);
  const cited = citePairs(timeline, conflicts, 'divergence');
  const data: MessageData = {
    count: conflicts.length,
    whole: divergence.isWhole,
    total: divergence.isWhole && conflicts.length + agreed,
    agreed,
    field: { phrase: 'ids', ids: [field], otherwise: 'unnamed-field' },
    replicas: idList(replicas),
    objects: idList(conflicts.map(({ object }) => object)),
  };
  return [
    {
      ...cited,
      ...(isMerged
        ? { pattern: 'crdt-merge-conflict', message: { id: 'same-clock', data } }
        : { pattern: 'state-divergence', message: { id: 'same-version', data } }),
      culprits:
        named.length > 0
          ? named
          : nodesNamed(
              timeline,
              outliers.map(({ stream }) => stream),
            ),
      interval: hasConverged ? cited.interval : { ...cited.interval, endMs: undefined },
      features: {
        agreeElsewhere,
        wholeState: isWholeState,
        many: ramp(conflicts.length, 1, MANY),
        converged: hasConverged,
      },
    },
  ];
}

function fallingValue(
  timeline: ClusterTimeline,
  { measure, isStated, templateId, falls: all, rises }: Regression,
): Candidate[] {
  const falls = all.filter((fall) => !spansRestart(timeline, fall));
  const [first] = falls;
  // Versions that are each applied once, but late, are reordered messages.
  const isReordered = factsOf(timeline, 'out-of-order').some((fact) => fact.templateId === templateId);
  const isStaleRead =
    !isStated && factsOf(timeline, 'stale-version').some((fact) => fact.templateId === templateId);
  if (first === undefined || (measure === 'version' && (isReordered || isStaleRead))) return [];
  const cited = citePairs(timeline, falls, 'regression');
  return [
    {
      ...cited,
      pattern: 'progress-regression',
      message: {
        id: 'went-down',
        data: {
          what: term(measure === 'version' ? 'version' : 'progress'),
          count: falls.length,
          before: String(first.from),
          after: String(first.to),
          rises: rises ?? false,
          objects: idList(falls.map(({ object }) => object)),
        },
      },
      culprits: cited.affected,
      features: {
        many: ramp(falls.length, 1, MANY),
        isProgress: measure === 'progress',
        unkeyed: first.object === '',
      },
    },
  ];
}

/** Whether the node restarted between the two lines of a fall, and so may have resumed from a checkpoint. */
function spansRestart(timeline: ClusterTimeline, { lines: [before, after] }: Fall): boolean {
  return nodesNamed(timeline, [after.stream])
    .flatMap((node) => timeline.incarnations.get(node) ?? [])
    .some(({ startMs }) => startMs > (before.timeMs ?? Infinity) && startMs <= (after.timeMs ?? -Infinity));
}

/** What a candidate takes from pairs of lines in time order. */
function citePairs(
  timeline: ClusterTimeline,
  cases: readonly { readonly lines: Contrast }[],
  kind: PairKind,
): Pick<Candidate, 'affected' | 'interval' | 'evidence' | 'pairs' | 'support'> {
  const pairs = cases.map(({ lines }) => lines);
  const affected = nodesNamed(
    timeline,
    pairs.flat().map(({ stream }) => stream),
  );
  const contrasts = pairs.slice(0, MAX_CITED_PAIRS);
  return {
    affected,
    interval: {
      startMs: pairs[0]?.[1].timeMs ?? timeline.startMs,
      endMs: pairs.at(-1)?.[1].timeMs ?? timeline.endMs,
    },
    evidence: contrasts.flat().flatMap(({ stream, ...line }, i) => {
      const node = affected.find(({ name }) => name === stream);
      return node ? citeLine(line, node, i < 4 ? WEIGHT.key : WEIGHT.context) : [];
    }),
    pairs: pairsOf({ contrasts }, kind),
    support: 2 * pairs.length,
  };
}
