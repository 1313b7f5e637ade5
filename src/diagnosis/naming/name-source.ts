import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf, placeOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { takenToMean } from './taken-to-mean.ts';

const REPLICAS = 2;
const TOGETHER_MS = 5_000;

/**
 * A replica names its source when it starts, and not when it loses it. Where all members but one lose theirs at one time,
 * and nobody takes the lead, that one is meant.
 */
export function nameSource(input: Case): Case {
  const unnamed = observationsOf(input, ['replication-broken', 'replication-resumed']).filter(
    ({ subjects }) => subjects.length === 0,
  );
  const sources = new Map<string, Node>();
  for (const [family, told] of groupBy(unnamed, ({ observer }) => observer.cluster)) {
    const source = sourceOf(input, family, told);
    if (source) for (const seen of told) sources.set(placeOf(seen), source);
  }
  if (sources.size === 0) return input;
  const name = (seen: Observation): Observation =>
    seen.subjects.length === 0 ? takenToMean(seen, sources.get(placeOf(seen))) : seen;
  return { ...input, observations: input.observations.map(name) };
}

function sourceOf(input: Case, family: string, told: readonly Observation[]): Node | undefined {
  if (observationsOf(input, ['role-primary']).some(({ observer }) => observer.cluster === family))
    return undefined;
  const losses = told.filter(({ signal }) => signal === 'replication-broken');
  const [first] = losses;
  // A source tells of a lost replica too, in other words.
  const together = losses.filter(
    ({ timeMs, templateId }) => templateId === first?.templateId && timeMs <= first.timeMs + TOGETHER_MS,
  );
  const [source, ...others] = input.directory.nodes.filter(
    (node) => node.cluster === family && !told.some(({ observer }) => observer === node),
  );
  const replicas = distinct(together.map(({ observer }) => observer));
  return replicas.length >= REPLICAS && others.length === 0 ? source : undefined;
}
