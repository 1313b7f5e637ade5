/** Large steps in series that are too short for any test, such as two scrapes of one exporter. */

import type { Series } from '#telemetry/series/series';
import type { FactBase, Observations } from '../../run/observations.ts';
import { UNPLACED } from '../../run/observations.ts';

export interface StepFact extends FactBase {
  readonly type: 'metric-step';
  readonly series: Series;
}

/** A series with no more points shows no normal. */
const MAX_POINTS = 4;
const MIN_FACTOR = 10;
const MAX_FACTS = 5;

/** Nothing if any series is long enough to be tested. */
export function findSteps(all: readonly Series[]): Observations<StepFact> {
  if (all.some(({ points }) => points > MAX_POINTS)) return { facts: [] };
  const facts = all
    .filter((series) => series.kind !== 'counter' && factorOf(series) >= MIN_FACTOR)
    .sort((a, b) => factorOf(b) - factorOf(a))
    .slice(0, MAX_FACTS)
    .map(
      (series): StepFact => ({
        ...UNPLACED,
        type: 'metric-step',
        series,
        nodes: series.node ? [series.node] : [],
      }),
    );
  return {
    facts,
    blindSpot: 'the metrics have too few points to tell a fault from noise. Export a longer time',
  };
}

/** One is added to both values, so that a step between tiny ones is small. */
function factorOf({ values }: Series): number {
  const [first = 1, last = 1] = [values[0], values.at(-1)].map((value = 0) => Math.abs(value) + 1);
  return Math.max(first / last, last / first);
}
