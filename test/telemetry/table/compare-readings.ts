import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { withTable } from '#telemetry/with-table';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { parseEveryLine } from './parse-every-line.ts';

const WRITTEN = new Date('2026-06-01T00:00:00Z');

/** The ISO time of a second of a test's log. */
export const at = (second: number): string => new Date(Date.UTC(2026, 2, 1) + second * 1000).toISOString();

/** A log of `count` entries, each of one or more lines. */
export function logOf(count: number, entryOf: (i: number) => string | string[]): string {
  return `${Array.from({ length: count }, (_, i) => entryOf(i))
    .flat()
    .join('\n')}\n`;
}

/**
 * Checks that the table of a log has the records that the parsers find in it, and returns them.
 * `scannedShare` is the share of the rows whose form can be read without the parsers.
 */
export function compareReadings(content: string | Uint8Array) {
  const baseFolder = temporaryFolder({ 'a.log': content });
  utimesSync(join(baseFolder, 'a.log'), WRITTEN, WRITTEN);
  return withTable({ from: { paths: ['a.log'] } }, { baseFolder }, async ({ table }) => {
    const [{ log, report }] = table.files;
    const records = await parseEveryLine(log);
    const rows = Array.from({ length: table.rows }, (_, row) => row);
    expect(
      rows.map(
        (row) =>
          `${table.line[row]} ${Math.round(table.fileOf(row).strays?.get(row)?.timeMs ?? table.timeOf(row))} ${table.formOf(row).level}`,
      ),
    ).toEqual(
      records.map(({ line, timeMs = Number.NaN, level }) => `${line} ${Math.round(timeMs)} ${level}`),
    );
    const scannedShare = rows.filter((row) => table.formOf(row).isScanned).length / rows.length;
    return { records, report, scannedShare };
  });
}
