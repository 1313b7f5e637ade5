import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { MemoryCache } from '../../../src/common/cache/memory-cache.ts';
import type { LogEvent, LogFile } from '../../../src/logs/event.ts';
import { findFiles } from '../../../src/logs/find-files.ts';
import type { FileIndex } from '../../../src/logs/indexing/file-index.ts';
import { type IndexOptions, indexFiles } from '../../../src/logs/indexing/index-files.ts';
import { type ReadRecordsOptions, readRecords } from '../../../src/logs/indexing/read-records.ts';
import { LazyEvent } from '../../../src/logs/lazy-event.ts';
import { shapeOfRecord } from '../../../src/logs/templates/record-shape.ts';
import { inferDateOrders } from '../../../src/logs/times/date-orders.ts';
import { standardVocabulary } from '../../../src/old-diagnosis/records/pass/shape-catalog.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';

/** The nominal end of a file's first block. */
export const BORDER = 128 * 1024;
const WRITTEN = new Date('2026-06-01T00:00:00Z');

/** The ISO time of a second of a test's log. */
export const at = (second: number): string => new Date(Date.UTC(2026, 2, 1) + second * 1000).toISOString();

/** A log of `count` entries, each of one or more lines. */
export function logOf(count: number, entryOf: (i: number) => string | string[]): string {
  return `${Array.from({ length: count }, (_, i) => entryOf(i))
    .flat()
    .join('\n')}\n`;
}

export const newCache = (): MemoryCache => new MemoryCache(2 ** 28);

async function filesIn(baseFolder: string): Promise<LogFile[]> {
  return inferDateOrders((await findFiles(['.'], { baseFolder })).files, undefined, {});
}

/** Indexes all files of a folder, however small. By default it uses one thread and an empty cache. */
export async function indexFolder(folder: string, options: Partial<IndexOptions> = {}) {
  const files = await filesIn(folder);
  const [file] = files;
  if (file === undefined) throw new Error(`no log in ${folder}`);
  const kept = () => standardVocabulary().kept;
  const indexes = await indexFiles(files, { cache: newCache(), kept, minBytes: 1, threads: 1, ...options });
  return { ...indexes, files, file, index: indexes.byName.get(file.name) };
}

/** All that a scan may ask of a record. Times are rounded, since the index sums their fractions in another order. */
function copyOf(event: LogEvent) {
  const { line, timeMs, level, node, program, origin, pid, format, raw, rest, own } = event;
  const { message, component, fields } = event;
  const shape = event instanceof LazyEvent ? event.shape : shapeOfRecord(event, standardVocabulary().kept);
  const header = {
    line,
    timeMs: timeMs && Math.round(timeMs * 100) / 100,
    level,
    node,
    program,
    origin,
    pid,
  };
  return { ...header, format, shape, raw, rest, own, message, component, fields };
}

/** Reads a file through its index, or in sequence. */
export async function read(file: LogFile, index: FileIndex | undefined, options: ReadRecordsOptions = {}) {
  const records: ReturnType<typeof copyOf>[] = [];
  const report = await readRecords(file, index, (event) => void records.push(copyOf(event)), options);
  return { records, report: { ...report, offsets: undefined } };
}

/** Checks that an index gives the records and the report of a sequential reading, and returns them. */
export async function expectSameReading(file: LogFile, index: FileIndex | undefined, timezone?: string) {
  const expected = await read(file, undefined, { timezone });
  const { records, report } = await read(file, index, { timezone });
  // Only the first difference is shown, since a diff of thousands of records takes minutes.
  const first = expected.records.findIndex((each, i) => JSON.stringify(each) !== JSON.stringify(records[i]));
  expect(records[first]).toEqual(expected.records[first]);
  expect(records.length).toBe(expected.records.length);
  expect(report).toEqual(expected.report);
  return expected;
}

/** Writes a log, and compares its reading through an index with a sequential one. */
export async function compareReadings(
  content: string | Uint8Array,
  { name = 'a.log', timezone }: { name?: string; timezone?: string } = {},
) {
  const folder = temporaryFolder({ [name]: content });
  utimesSync(join(folder, name), WRITTEN, WRITTEN);
  const { file, index, parsedLines } = await indexFolder(folder, { timezone });
  const { records, report } = await expectSameReading(file, index, timezone);
  /** The share of the lines that the first pass read without the parsers. */
  const matchedShare = index === undefined ? 0 : 1 - parsedLines / report.lines;
  return { records, report, matchedShare, blocks: index?.blocks.length ?? 0 };
}
