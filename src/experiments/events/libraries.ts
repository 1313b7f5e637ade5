/** Chooses the line of a library that tells a reader why an event happened. */

import { maxBy, tally } from '#common/collections';
import type { Event } from './event.ts';
import { type EventKind, KINDS } from './kinds.ts';

/** The package that makes such an event is a driver. */
const OF_DRIVERS: readonly EventKind[] = [KINDS.message, KINDS.statement];

/** `pg-pool` belongs to `pg`, and `pg-boss` does not. */
const PART_OF_DRIVER = /[-_](?:pool|protocol|cursor|query-stream|parser|binary|core)$/;

/** Without the innermost package and the other parts of its driver. */
export function aboveDriver(lines: readonly string[]): string[] {
  const familyOf = (line = ''): string => (line.split('/', 1)[0] ?? '').replace(PART_OF_DRIVER, '');
  return lines.filter((line) => familyOf(line) !== familyOf(lines[0]));
}

/**
 * Returns a function that gives the first line above the driver that the fewest forms of step share: that of
 * `knex/…/table-creator.js`, and neither that of `pg/lib/query.js` nor of the helper that runs every query. If the
 * project calls a package that is no driver, such as one that locks files, a line of that one counts unless other forms
 * have it too.
 */
export function libraryLinesIn(events: readonly Event[]): (event: Event) => string | undefined {
  const byForm = Map.groupBy(
    events.filter(({ libraries }) => libraries?.length),
    ({ meaning }) => meaning.form,
  );
  const uses = tally(
    [...byForm.values()].flatMap((same) => [...new Set(same.flatMap((one) => one.libraries ?? []))]),
  );
  return ({ kind, libraries = [] }) =>
    maxBy(aboveDriver(libraries), (line) => -(uses.get(line) ?? 0)) ??
    (OF_DRIVERS.includes(kind) ? undefined : libraries.find((line) => uses.get(line) === 1));
}
