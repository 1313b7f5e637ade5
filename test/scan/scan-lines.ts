import type { LogEvent } from '../../src/logs/event.ts';
import { FastPathFilter, LazyEvent } from '../../src/logs/lazy-event.ts';
import { LineSplitter } from '../../src/logs/files/line-splitter.ts';
import type { FormatContext } from '../../src/logs/formats/format.ts';
import { createRecordJoiner } from '../../src/logs/formats/records/joiner.ts';
import { readLine } from '../../src/logs/formats/registry.ts';
import { TimestampParser } from '../../src/logs/times/timestamp-parser.ts';
import { LogScan } from '../../src/scan/log-scan.ts';
import { realVocabulary } from '../synthetic/diagnose-logs.ts';

export const at = (second: number): string => new Date(Date.UTC(2026, 2, 1) + second * 1000).toISOString();

/** A record as it was emitted, and whether it took the fast path. */
export type ScannedRecord = Pick<
  LogEvent,
  | 'line'
  | 'timeMs'
  | 'level'
  | 'node'
  | 'pid'
  | 'raw'
  | 'format'
  | 'message'
  | 'rest'
  | 'component'
  | 'fields'
> & { isFast: boolean };

/** The bytes per read. Chunk boundaries fall inside lines and records. */
const CHUNK = 50_000;

/** Scans lines with or without the fast path. */
export function scanLines(
  text: readonly string[],
  useFastPath: boolean,
  time = new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2026, 5, 1) }),
): { scan: LogScan; events: ScannedRecord[] } {
  const scan = new LogScan(realVocabulary());
  const events: ScannedRecord[] = [];
  const context: FormatContext = {
    time,
    writtenMs: Date.UTC(2026, 5, 1),
    depth: 0,
    continues: false,
    readLine,
  };
  const joiner = createRecordJoiner(context, (event) => {
    const { line, timeMs, level, node, pid, raw, format, message, rest, component, fields } = event;
    const isFast = event instanceof LazyEvent;
    events.push({ line, timeMs, level, node, pid, raw, format, message, rest, component, fields, isFast });
    scan.add('a.log', 'a.log', event);
  });
  const rawHandler = useFastPath
    ? new FastPathFilter(joiner, scan.fastPathFor('a.log', 'a.log'), context)
    : undefined;
  const splitter = new LineSplitter((line, number) => (joiner.push(line, number) ? undefined : false), {
    maxLineBytes: 65_536,
    line: 1,
    offset: 0,
    rawHandler,
  });
  const bytes = Buffer.from(`${text.join('\n')}\n`);
  const chunk = Buffer.alloc(CHUNK);
  for (let at = 0; at < bytes.length; at += CHUNK) {
    const length = bytes.copy(chunk, 0, at, at + CHUNK);
    splitter.push(chunk.subarray(0, length));
  }
  joiner.end();
  return { scan, events };
}

export function kept(scan: LogScan): unknown {
  return [...scan.streams.values()].map(
    ({ key, records, facts, excerpts, rates, samePidCount, previousPid }) => ({
      key,
      records,
      facts: facts.facts({ startMs: 0, endMs: Date.UTC(2026, 5, 1) }),
      excerpts: excerpts.all(),
      rates: [...rates.keys()],
      samePidCount,
      previousPid,
    }),
  );
}
