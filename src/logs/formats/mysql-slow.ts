import { skipSpaces } from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import { epochTextToMs } from '../times/epoch.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const isSlowHead = (text: string): boolean => text.startsWith('# Time: ') || text.startsWith('# User@Host: ');

function readMysqlSlow(text: string, context: FormatContext): ReadResult {
  if (!isSlowHead(text)) return undefined;
  const timed = text.startsWith('# Time: ') && context.time.readAt(text, skipSpaces(text, 7));
  return createEvent('mysql-slow', '', { timeMs: timed ? context.time.ms : undefined });
}

/** An entry ends at the next one, or at a timestamped record of the error log. */
function continuesMysqlSlow(event: LogEvent, text: string): boolean {
  if (text.startsWith('# Time: ') || text.startsWith('2')) return false;
  return (
    !text.startsWith('# User@Host: ') ||
    event.rest === undefined ||
    !event.rest.some((line) => line.startsWith('# Query_time'))
  );
}

/** The message is the statistics and the statement. Without `# Time`, the time is that of `SET timestamp`. */
function finishMysqlSlow(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const lines = [raw, ...rest];
  const stamp = lines.find((line) => line.startsWith('SET timestamp='));
  event.timeMs ??= epochTextToMs(/\d+/.exec(stamp ?? '')?.[0] ?? '');
  const content = lines.filter(
    (line) =>
      line.startsWith('# Query_time') || (!line.startsWith('#') && !/^(?:SET timestamp|use )/.test(line)),
  );
  event.message = content.map((line) => line.replace(/^# /, '').trim()).join(' ') || raw;
}

/** MySQL's slow query log. */
export const mysqlSlowFormat: LogFormat = {
  name: 'mysql-slow',
  lead: /^# /,
  parse: readMysqlSlow,
  takesLine: continuesMysqlSlow,
  finish: finishMysqlSlow,
  samples: [
    {
      text: '# Time: 2024-01-15T10:30:45.123000Z\n# User@Host: app[app] @ web-1 []\n# Query_time: 2.5\nSELECT 1;',
      time: '2024-01-15T10:30:45.123Z',
      message: 'Query_time: 2.5 SELECT 1;',
    },
  ],
};
