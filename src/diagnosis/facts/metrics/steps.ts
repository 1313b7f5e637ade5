/** Large steps in series that are too short for any test, such as two scrapes of one exporter. */

import type { Series } from '../../../metrics/series.ts';
import type { Observations, Statement } from '../../run/statement.ts';

/** A series with no more points shows no normal. */
const MAX_POINTS = 4;
const MIN_FACTOR = 10;
const MAX_STATEMENTS = 5;

/** Nothing if any series is long enough to be tested. */
export function tellSteps(all: readonly Series[]): Pick<Observations, 'statements' | 'blindSpot'> {
  if (all.some(({ points }) => points > MAX_POINTS)) return { statements: [] };
  const statements = all
    .filter((series) => series.kind !== 'counter' && factorOf(series) >= MIN_FACTOR)
    .sort((a, b) => factorOf(b) - factorOf(a))
    .slice(0, MAX_STATEMENTS)
    .map(stepOf);
  return { statements, blindSpot: 'the metrics have too few points to tell a fault from noise' };
}

/** One is added to both values, so that a step between tiny ones is small. */
function factorOf({ values }: Series): number {
  const [first = 1, last = 1] = [values[0], values.at(-1)].map((value = 0) => Math.abs(value) + 1);
  return Math.max(first / last, last / first);
}

function stepOf({ id, node, values }: Series): Statement {
  const [first, last] = [values[0], values.at(-1)].map((value = 0) => Number(value.toPrecision(4)));
  const text = `${id} went from ${first} at its first point to ${last} at its last`;
  return {
    topic: 'metrics',
    text,
    place: undefined,
    period: undefined,
    nodes: node === undefined ? [] : [node],
  };
}
