import { type LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { epochTextToMs } from '../times/epoch.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { skipSpaces } from './text/chars.ts';

const isSlowHead = (text: string): boolean => text.startsWith('# Time: ') || text.startsWith('# User@Host: ');

/** Reads the head of an entry of MySQL's slow query log; its figures and the statement follow. */
export function readMysqlSlow(text: string, context: FormatContext): ReadResult {
  if (!isSlowHead(text)) return undefined;
  const timed = codeAt(text, 2) === 84 && context.time.readAt(text, skipSpaces(text, 7));
  return createEvent('mysql-slow', '', { timeMs: timed ? context.time.ms : undefined });
}

/** Whether a line belongs to the entry of the slow query log that is open. */
export function continuesMysqlSlow(event: LogEvent, text: string): boolean {
  if (text.startsWith('# Time: ')) return false;
  return (
    !text.startsWith('# User@Host: ') ||
    event.rest === undefined ||
    !event.rest.some((line) => line.startsWith('# Query_time'))
  );
}

/** Gives an entry of the slow query log its figures and statement as message, and its time from `SET timestamp`. */
export function finishMysqlSlow(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const lines = [raw, ...rest];
  const stamp = lines.find((line) => line.startsWith('SET timestamp='));
  event.timeMs ??= epochTextToMs(/\d+/.exec(stamp ?? '')?.[0] ?? '');
  const telling = lines.filter(
    (line) =>
      line.startsWith('# Query_time') || (!line.startsWith('#') && !/^(?:SET timestamp|use )/.test(line)),
  );
  event.message = telling.map((line) => line.replace(/^# /, '').trim()).join(' ') || raw;
}
