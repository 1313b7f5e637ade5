/**
 * Writes the rows of the page for repeated messages between replicas. A fold is a group of such messages that
 * is shown as one row.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { describeFold, replicaTrafficOf } from '#telemetry/table/replica-traffic';
import type { Run } from '../run/run.ts';
import type { PageRow } from './page-rows.ts';
import { cite, count, RowWriter } from './row-writer.ts';

const FOLDS_SHOWN = 4;
const QUOTE_CHARS = 110;

/** What a partition stopped, the most frequent messages, and a count of the others. */
export function trafficRows(run: Run): PageRow[] {
  const writer = new RowWriter(run);
  const folds = replicaTrafficOf(run.loaded).folds.toSorted(
    (a, b) => Number(b.isPartitioned) - Number(a.isPartitioned),
  );
  const texts = folds.slice(0, FOLDS_SHOWN).map((fold) => {
    const { row = 0 } = fold.messages.find(({ fault }) => fault !== undefined) ?? fold.messages[0] ?? {};
    const quote = `"${writer.quote(row, QUOTE_CHARS)}"`;
    const text = fold.isPartitioned
      ? `${describeFold(fold)}, such as ${quote}`
      : `${quote}: ${describeFold(fold)}`;
    return cite(text, run.placeOf(row));
  });
  const rest = folds.slice(FOLDS_SHOWN);
  const others = sumBy(rest, ({ messages }) => messages.length);
  if (others > 0) texts.push(`${count(others)} more repeated messages of ${counted(rest.length, 'kind')}`);
  return texts.map((text, order) => ({ section: 'traffic', order, noun: 'fact', text: () => text }));
}
