import type { Node } from '../../nodes/node-directory.ts';
import { CRASH_REPORT } from '../../scan/unworded-excerpt.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { isReported, type Observation, observationsOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';

const LOOP = 3;
const QUOTED = 3;

/**
 * What is printed as a process dies or cannot start, in a log that bears no times and so tells no lives: the output of a container that
 * never got as far as logging. The same report time and again is a crash loop.
 */
export function untimedDeaths({ input, outages }: ClusterModel): Hypothesis[] {
  // Where others miss a node that cannot start, their records tell when.
  const missed = new Set(outages.flatMap(({ edges }) => edges.map(({ subject }) => subject)));
  const reports = onePerRecord(observationsOf(input, [CRASH_REPORT, 'startup-failed'])).filter(
    (seen) =>
      seen.level === 'fatal' &&
      !input.activity.has(seen.observer) &&
      !isReported(seen) &&
      (seen.signal === CRASH_REPORT || !missed.has(seen.observer)),
  );
  return [...groupBy(reports, ({ observer }) => observer)].map(([node, own]) => deathsOf(node, own));
}

function deathsOf(node: Node, reports: readonly Observation[]): Hypothesis {
  const kinds = [...groupBy(reports, ({ templateId }) => templateId).values()];
  const same = kinds.reduce((most, kind) => (kind.length > most.length ? kind : most));
  const isLoop = same.length >= LOOP;
  const timeMs = same[0]?.timeMs ?? 0;
  const title = isLoop
    ? `${node.name} crashed with the same error ${same.length} times`
    : `${node.name} crashed`;
  return {
    pattern: isLoop ? 'crash-loop' : 'node-crash',
    culprits: [node],
    nodes: [node],
    startMs: timeMs,
    endMs: timeMs,
    title,
    summary: `${title}.`,
    proofs: (isLoop ? same : reports).slice(0, QUOTED).map((seen) => proofOf(seen, 5)),
    support: reports.length,
    structural: true,
    strength: isLoop ? 0.88 : 0.7,
  };
}
