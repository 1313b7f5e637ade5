/**
 * Finds large jumps in series that are too short for a statistical test, such as two scrapes of one exporter.
 * A series other than a counter is reported if its first and last values differ about tenfold or more.
 */

import type { Series } from '#telemetry/series/series';
import type { FactBase, Observations } from '../../run/observations.ts';
import { UNPLACED } from '../../run/observations.ts';

export interface StepFact extends FactBase {
  readonly type: 'metric-step';
  readonly series: Series;
}

/** A series with at most this many points does not show what is normal. */
const MAX_POINTS = 4;
const MIN_FACTOR = 10;
const MAX_FACTS = 5;

/** Finds nothing if any series is long enough to be tested. */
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
