/**
 * Log formats that spread a record's time, level and message over several lines. Each format is a row
 * (`row.ts`): `pattern` matches the first line, `takesLine` claims the further lines, and `finish` reads
 * them.
 */
import type { LogEvent } from '../../event.ts';
import { epochTextToMs } from '../../times/epoch.ts';
import type { FormatContext } from '../format.ts';
import { recordOfMembers } from '../json/record.ts';
import { levelNamed } from '../text/levels.ts';
import type { FormatRow } from './row.ts';

/** The line below the header. In an export, the line feed that ends a message leaves a blank one before it. */
function secondLine(record: LogEvent): string | undefined {
  return (record.own ?? record).rest?.find((line) => line.trim() !== '');
}

function readLevelAndMessage(record: LogEvent, text: string): boolean {
  const [label = '', word] = /^([A-Za-z]{3,13}):.?/.exec(text) ?? [];
  const level = levelNamed(word);
  if (level === undefined) return false;
  record.level = level;
  record.message = text.slice(label.length);
  return true;
}

function finishJournaldExport(event: LogEvent, context: FormatContext): void {
  const fields: Record<string, unknown> = {};
  for (const line of [event.raw, ...(event.rest ?? [])]) {
    const equals = line.indexOf('=');
    if (equals > 0) fields[line.slice(0, equals)] = line.slice(equals + 1);
  }
  const record = recordOfMembers(fields, event.raw, context);
  event.timeMs = record.timeMs;
  event.level = record.level;
  event.node = record.node;
  event.program = typeof fields.SYSLOG_IDENTIFIER === 'string' ? fields.SYSLOG_IDENTIFIER : undefined;
  event.component = event.program ?? record.component;
  event.pid = record.pid;
  event.message = record.message;
  event.fields = fields;
}

const MINIO_MEMBER = /^(?: +\S|(?:Time|DeploymentID|RequestID|RemoteHost|Host|UserAgent|Error): )/;
const MINIO_TIME = /^Time: ([\d:]{8}) UTC (\d\d)\/(\d\d)\/(\d{4})$/m;

function finishMinio(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const text = rest.map((line) => line.trimEnd()).join('\n');
  const [, clock, month, day, year] = MINIO_TIME.exec(text) ?? [];
  event.timeMs = Date.parse(`${year}-${month}-${day}T${clock}Z`) || event.timeMs;
  event.message = /^Error: (.*)/m.exec(text)?.[1] ?? raw;
}

/**
 * An entry ends at the next entry, or at a record of the error log, which starts with the `2` of its year.
 */
function continuesMysqlSlow(event: LogEvent, text: string): boolean {
  if (text.startsWith('# Time: ') || text.startsWith('2')) return false;
  return (
    !text.startsWith('# User@Host: ') ||
    event.rest === undefined ||
    !event.rest.some((line) => line.startsWith('# Query_time'))
  );
}

const MYSQL_STAMP = /^SET (?:\w{1,20}=\d{1,20},){0,2}timestamp=([\d.]{1,20})/;
const MYSQL_TIME = '# Time:';

/**
 * The message is the statistics and the statement. MariaDB, and MySQL before 5.7, write `# Time` in local time and only
 * once a second. The time is then that of `SET timestamp`, which is in UTC.
 */
function finishMysqlSlow(event: LogEvent, { time }: FormatContext): void {
  const { raw, rest = [] } = event.own ?? event;
  const lines = [raw, ...rest];
  const stamp = lines.find((line) => MYSQL_STAMP.test(line));
  event.timeMs ??= epochTextToMs(MYSQL_STAMP.exec(stamp ?? '')?.[1] ?? '');
  if (
    event.timeMs === undefined &&
    raw.startsWith(MYSQL_TIME) &&
    time.readAt(raw.slice(MYSQL_TIME.length).trim(), 0)
  )
    event.timeMs = time.ms;
  const content = lines.filter(
    (line) =>
      line.startsWith('# Query_time') ||
      (!line.startsWith('#') && !line.startsWith('use ') && line !== stamp),
  );
  event.message = content.map((line) => line.replace(/^# /, '').trim()).join(' ') || raw;
}

/** The formats whose records have several lines, in the order in which they are tried. */
export const MULTILINE_ROWS: readonly FormatRow[] = [
  // java.util.logging's SimpleFormatter. After the time comes a class, with its package, its method or both.
  {
    name: 'java-util-logging',
    after: 'named-time',
    pattern:
      /(?<=[AP]M) (?<component>[\w.$]{1,200}\.[\w$<>]{1,100}(?: [\w$<>]{1,100})?|[A-Z][\w$]{0,100} [a-z<][\w$<>]{0,100})$/y,
    takesLine: (record, text) => secondLine(record) === undefined && readLevelAndMessage(record, text),
    finish(record) {
      // One cell of an export may hold both lines.
      readLevelAndMessage(record, secondLine(record) ?? '');
      record.message ||= record.component ?? '';
    },
    samples: [
      {
        text: 'Jan 15, 2024 10:30:45 AM org.example.Main run\nSEVERE: boom',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // `journalctl -o export`: one `KEY=value` line per field.
  {
    name: 'journald-export',
    pattern: /__CURSOR=/y,
    takesLine: (_record, text) => !text.startsWith('__CURSOR='),
    finish: finishJournaldExport,
    samples: [
      {
        text: '__CURSOR=s=1\n__REALTIME_TIMESTAMP=1705314645123000\nPRIORITY=3\n_HOSTNAME=db-1\nMESSAGE=boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'db-1',
        message: 'boom',
      },
    ],
  },
  // Errors on MinIO's console.
  {
    name: 'minio',
    pattern: /API: [A-Z]\w{1,60}(?:$|[(.])/y,
    defaultLevel: 'error',
    takesLine: (_record, text) => MINIO_MEMBER.test(text),
    finish: finishMinio,
    samples: [
      {
        text: 'API: SYSTEM()\nTime: 10:30:45 UTC 01/15/2024\nError: drive not found',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'drive not found',
      },
    ],
  },
  // MySQL's slow query log.
  {
    name: 'mysql-slow',
    pattern: /# (?:Time: {1,8}(?:(?<time>\d{4}-[\d:.T-]{1,30}(?:Z|[+-]\d\d:\d\d))|\d)|User@Host: )/y,
    takesLine: continuesMysqlSlow,
    finish: finishMysqlSlow,
    samples: [
      {
        text: '# Time: 2024-01-15T10:30:45.123000Z\n# User@Host: app[app] @ web-1 []\n# Query_time: 2.5\nSELECT 1;',
        time: '2024-01-15T10:30:45.123Z',
        message: 'Query_time: 2.5 SELECT 1;',
      },
    ],
  },
];
