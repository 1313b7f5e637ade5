/** Finds the series that a name in an argument refers to. */

import { nearestName } from '#common/nearest-name';
import { listAndCount, truncateText } from '#common/shorten';
import { Selection } from '#telemetry/series/read/selection';
import type { Series } from '#telemetry/series/series';

/**
 * A test for series by names, globs or selectors such as `up{job="api"}`, with the rules by which they are read.
 * @param namesOf what a series may be called
 */
export function matcherOf(
  patterns: readonly string[],
  namesOf: (series: Series) => string[] = ownNames,
): (series: Series) => boolean {
  const selection = new Selection(patterns);
  return (series) =>
    patterns.length > 0 && selection.accepts(namesOf(series), '', new Map(Object.entries(series.labels)));
}

/** A reader takes the unit out of a column's name, but a caller may copy the name as it is written. */
function ownNames({ id, metric, unit }: Series): string[] {
  const withUnit = (name: string): string[] => [
    name,
    `${name} (${unit})`,
    `${name}(${unit})`,
    `${name} [${unit}]`,
  ];
  const names = unit === undefined ? [metric, id] : [metric, id].flatMap(withUnit);
  return metric.endsWith('%') ? [...names, metric.slice(0, -1).trim()] : names;
}

const MAX_LISTED = 12;

/** The end of an error about an unknown name: the nearest known one, and the first few. */
export function suggestNames(given: string, known: readonly string[]): string {
  const names = [...new Set(known)].map((name) => truncateText(name, 80));
  const near = nearestName(given.slice(0, 80), names.slice(0, 2000));
  return `${near === undefined ? '.' : `; did you mean '${near}'?`} Found: ${listAndCount(names, MAX_LISTED)}.`;
}
