import { type LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { recordOfMembers } from './json/record.ts';

/** Reads the first line of an entry of the systemd journal's export format; its other members follow, one a line. */
export function readJournaldExport(text: string): ReadResult {
  return text.startsWith('__CURSOR=') ? createEvent('journald-export', '', {}) : undefined;
}

/** Fills a record of the systemd journal's export format from its lines, `KEY=value` each. */
export function finishJournaldExport(event: LogEvent, context: FormatContext): void {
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
