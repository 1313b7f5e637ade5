/** Chooses the line of a library that tells a reader why an event happened. */

import { maxBy, tally } from '#common/collections';
import type { Event } from './event.ts';
import { type EventKind, KINDS } from './kinds.ts';

/** The innermost package behind an event of these kinds is a driver, such as `pg`. */
const OF_DRIVERS: readonly EventKind[] = [KINDS.message, KINDS.statement];

/** `pg-pool` belongs to `pg`, and `pg-boss` does not. */
const PART_OF_DRIVER = /[-_](?:pool|protocol|cursor|query-stream|parser|binary|core)$/;

/** Returns the source lines without those of the innermost package and of the other parts of that driver. */
export function aboveDriver(lines: readonly string[]): string[] {
  const familyOf = (line = ''): string => (line.split('/', 1)[0] ?? '').replace(PART_OF_DRIVER, '');
  return lines.filter((line) => familyOf(line) !== familyOf(lines[0]));
}

/**
 * Returns a function that picks an event's most specific library line: the line above the driver that the fewest forms
 * of event share. That is a line of `knex/…/table-creator.js`, and not of `pg/lib/query.js` or of the helper that runs
 * every query. If the project directly calls a package that is not a driver, such as a file lock, a line of that
 * package is picked, unless other forms of event have the line too.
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
