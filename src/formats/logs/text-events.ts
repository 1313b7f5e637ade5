/**
 * Parses a short text in memory into log records, such as an excerpt in an argument. Files are read by
 * `telemetry/table` instead.
 */

import { isUnterminated } from '../files/line-splitter.ts';
import type { FileReport, LogEvent, LogFile } from './event.ts';
import { createContext, DEFAULT_ZONE } from './file-context.ts';
import { createRecordJoiner } from './parsers/records/joiner.ts';
import { timeWarnings } from './reading-warnings.ts';
import { RecordLines } from './record-lines.ts';

interface TextOptions extends Pick<LogFile, 'dates'> {
  /** IANA zone of times that carry none; default UTC. */
  timezone?: string;
  /** The current time, UTC ms. Timestamps without a year are not placed after it. Default `Date.now()`. */
  nowMs?: number;
}

/** @throws UserError when `timezone` is unknown. */
export function eventsOfText(
  text: string,
  options: TextOptions = {},
): { events: LogEvent[]; report: FileReport } {
  const events: LogEvent[] = [];
  const context = createContext(
    text,
    options.timezone ?? DEFAULT_ZONE,
    options.nowMs ?? Date.now(),
    options.dates,
  );
  const joiner = createRecordJoiner(context, (event) => {
    events.push(event);
  });
  const lines = text.split('\n');
  const endsMidLine = isUnterminated(lines.at(-1) ?? '');
  if (lines.at(-1) === '') lines.pop();
  const texts = new RecordLines(context, joiner.push, false);
  for (const [index, line] of lines.entries())
    texts.push(line.endsWith('\r') ? line.slice(0, -1) : line, index + 1);
  texts.end();
  joiner.end();
  const report = {
    lines: lines.length,
    bytes: Buffer.byteLength(text),
    endsMidLine,
    events: joiner.events,
    unparsed: joiner.unparsed,
    formats: joiner.formats,
    warnings: timeWarnings('text', context, options.timezone).warnings,
  };
  return { events, report };
}
