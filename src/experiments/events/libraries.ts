/** Chooses the line of a library that tells a reader why an event happened. */

import { tally } from '#common/collections';
import type { Event } from './event.ts';

/** A line that more than this share of the forms of step pass through is a helper, such as one that runs any query. */
const HELPER_SHARE = 1 / 4;

/** Without the innermost package and its relatives, such as `pg` and `pg-pool`. */
export function aboveDriver(lines: readonly string[]): string[] {
  const familyOf = (line = ''): string | undefined => line.split(/[-_/]/, 1)[0];
  return lines.filter((line) => familyOf(line) !== familyOf(lines[0]));
}

/**
 * Returns a function that gives the first line above the driver that is no helper: `knex/…/table-creator.js:9`, and not
 * `pg/lib/query.js:40`. If the project calls the innermost package itself, a line of that one counts.
 * @param events those of the run
 */
export function libraryLinesIn(events: readonly Event[]): (event: Event) => string | undefined {
  const byForm = Map.groupBy(
    events.filter(({ libraries }) => libraries?.length),
    ({ meaning }) => meaning.form,
  );
  const uses = tally(
    [...byForm.values()].flatMap((same) => [...new Set(same.flatMap((one) => one.libraries ?? []))]),
  );
  const isTelling = (line: string): boolean =>
    (uses.get(line) ?? 0) <= Math.max(1, HELPER_SHARE * byForm.size);
  return ({ libraries = [] }) => {
    const above = aboveDriver(libraries);
    return above.find(isTelling) ?? above[0] ?? libraries.find(isTelling);
  };
}
