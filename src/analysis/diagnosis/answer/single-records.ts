/**
 * Writes the rows that each quote a single record, so that its ids can be seen: the records with an id that
 * the user's symptom names, and the records just before the leading error of the incident.
 */

import { distinct, firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { firstRow, isError } from '../changes/change.ts';
import type { Mention } from '../changes/mentions.ts';
import { precedingRows } from '../changes/preceding.ts';
import { COMPLAINT } from '../run/error-score.ts';
import type { Run } from '../run/run.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';

/** How many records of all ids together are quoted. */
const MAX_MENTIONS = 10;
const MAX_NAME_CHARS = 80;
const QUOTE_CHARS = 240;

export function mentionRows({ run, mentions: { ids } }: Diagnosis, writer: RowWriter): PageRow[] {
  const told = new Set<number>();
  return ids
    .flatMap((mention) => {
      const rows = tellingRows(run, mention, Math.floor(MAX_MENTIONS / ids.length));
      const fresh = rows.filter((row) => !told.has(row));
      for (const row of fresh) told.add(row);
      return fresh.length === 0
        ? []
        : [
            () => describeMention(mention, rows.length),
            ...fresh.map((row) => () => writer.record(row, QUOTE_CHARS)),
          ];
    })
    .map((text, order) => ({ section: 'named', order, text }));
}

function describeMention({ name, found, isCaseIgnored }: Mention, shown: number): string {
  const records = found && found.records !== found.lines ? ` of ${counted(found.records, 'record')}` : '';
  const amount = found ? counted(found.lines, 'line') + records : 'many lines';
  const part = shown === found?.records ? '' : `, ${shown} of them shown`;
  return `"${quoteLine(name, MAX_NAME_CHARS)}" is in ${amount}${isCaseIgnored ? ' (ignoring case)' : ''}${part}`;
}

/** The complaints, the last and the first record, and then one of each other kind. In time order. */
function tellingRows(run: Run, { rows }: Mention, limit: number): number[] {
  const all = Array.from(rows);
  if (all.length <= limit) return all;
  const varied = firstOfEach(all, run.kindOf);
  const complaints = varied.filter((row) => run.kindOf(row).errorScore >= COMPLAINT).slice(0, limit - 2);
  const chosen = new Set(distinct(complaints, all.slice(-1), varied).slice(0, limit));
  return all.filter((row) => chosen.has(row));
}

/** @param quoted the other rows. If they quote all of these records, there are none. */
export function precedingLines(
  { run, incident }: Diagnosis,
  writer: RowWriter,
  quoted: readonly PageRow[],
): PageRow[] {
  const lead = incident?.episode?.lead;
  if (lead === undefined || !(isError(lead) || lead.log.isFailedWork || lead.log.isKnownProblem)) return [];
  const error = firstRow(lead);
  const rows = precedingRows(run, error);
  if (rows.every((row) => quoted.some((other) => other.quoted === row))) return [];
  return rows.map((row, order) => ({
    section: 'preceding',
    order,
    quoted: row,
    text: () => writer.record(row, QUOTE_CHARS),
  }));
}
