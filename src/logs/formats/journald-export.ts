import type { LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { recordOfMembers } from './json/record.ts';

function readJournaldExport(text: string): ReadResult {
  return text.startsWith('__CURSOR=') ? createEvent('journald-export', '', {}) : undefined;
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

/** The output of `journalctl -o export`: one `KEY=value` line per field. */
export const journaldExportFormat: LogFormat = {
  name: 'journald-export',
  lead: /^__/,
  parse: readJournaldExport,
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
};
