/**
 * Finds a member that stops taking part in a step that several members take for each id, such as a vote on
 * each transaction. A step is a type of log line, and a round is the rows of that step for one id. The first
 * four rounds show who the members are.
 */

import { memoize } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import type { Run } from '../../run/run.ts';
import type { IdAnomaly } from './anomaly.ts';
import { MIN_IDS, rowsAt } from './items.ts';
import { isCrowded, positionsOf, type Routine } from './routine.ts';

export function findAbsent(run: Run, { family, path }: Routine): IdAnomaly[] {
  // A name with a digit is a value, which may differ among the rows of a form.
  const loggerOf = memoize((form: number): string | undefined => {
    const { component } = run.access.reader.event(run.rowsByForm[form]?.[0] ?? 0);
    return /^\D+$/.test(component ?? '') ? component : undefined;
  });
  return path.flatMap((step) => {
    const rounds = family.items.flatMap((item) => {
      const rows = rowsAt(item, step);
      return rows.length > 0 ? { item, row: rows[0] ?? 0, rows } : [];
    });
    const first = rounds.slice(0, MIN_IDS / 2);
    if (first.some(({ rows }) => rows.length < 2)) return [];
    // The members are the nodes or, within one node, its loggers.
    const isOneNode = new Set(first[0]?.rows.map(run.nodeOf)).size === 1;
    const actorOf = (row: number): string | undefined =>
      isOneNode ? loggerOf(run.table.form[row] ?? 0) : run.nodeOf(row).name;
    const rowOf = (actor: string, rows: readonly number[] = []): number | undefined =>
      rows.find((row) => actorOf(row) === actor);
    const members = [...new Set(first[0]?.rows.flatMap((row) => actorOf(row) ?? []))].filter((actor) =>
      first.every(({ rows }) => rowOf(actor, rows) !== undefined),
    );
    // Each node may number its own tasks, so equal numbers do not show that nodes share one.
    if (members.length < 2 || (!isOneNode && first[0]?.item.field.isNumber)) return [];
    return members.flatMap((actor): IdAnomaly | [] => {
      // Nothing is known about a member whose log has ended.
      const endMs = run.nodeOf(rowOf(actor, first[0]?.rows) ?? 0).period?.endMs ?? 0;
      const watched = rounds.filter(({ row }) => run.table.timeOf(row) < endMs);
      const positions = positionsOf(watched, ({ item }) => rowOf(actor, item.rows) === undefined);
      const before = watched[(positions[0] ?? 0) - 1]?.item;
      const row = rowOf(actor, before?.rows);
      if (!before || row === undefined || !isCrowded(positions, watched.length)) return [];
      const cases = positions.flatMap((position) => watched[position] ?? []);
      // A member that came back may have been restarted on purpose.
      const isFailure = positions.at(-1) === watched.length - 1;
      const [among, lastSeen] = [rounds.length, { item: before, row }];
      return { type: 'absent', family, step, cases, among, actor: quoteLine(actor), lastSeen, isFailure };
    });
  });
}
