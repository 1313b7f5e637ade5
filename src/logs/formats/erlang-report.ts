import type { Level, LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const ERLANG: ReadonlyMap<string, Level> = new Map([
  ['ERROR', 'error'],
  ['CRASH', 'error'],
  ['SUPERVISOR', 'error'],
  ['WARNING', 'warn'],
  ['NOTICE', 'info'],
  ['INFO', 'info'],
  ['PROGRESS', 'info'],
  ['DEBUG', 'debug'],
  ['CRITICAL', 'fatal'],
  ['ALERT', 'fatal'],
  ['EMERGENCY', 'fatal'],
]);

function readErlangReport(text: string, context: FormatContext): ReadResult {
  const match = /^=([A-Z]+) REPORT==== /.exec(text);
  if (!match || !context.time.readAt(text, match[0].length)) return undefined;
  const kind = match[1] ?? '';
  return createEvent('erlang-report', `${kind} REPORT`, {
    timeMs: context.time.ms,
    level: ERLANG.get(kind) ?? 'info',
  });
}

/** Reports whose body is a message. The others are lists of fields. */
const PLAIN_REPORT = /^=(?:DEBUG|INFO|NOTICE|WARNING|ERROR) /;

function finishErlangReport(event: LogEvent): void {
  const { raw, rest } = event.own ?? event;
  if (PLAIN_REPORT.test(raw)) event.message = rest?.[0]?.trim() || event.message;
}

/** The reports of Erlang's logger. */
export const erlangReportFormat: LogFormat = {
  name: 'erlang-report',
  lead: /^=[A-Z]/,
  parse: readErlangReport,
  finish: finishErlangReport,
  isMessageBelow: (firstLine) => PLAIN_REPORT.test(firstLine),
  samples: [
    {
      text: '=ERROR REPORT==== 15-Jan-2024::10:30:45 ===\nnode down',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'node down',
    },
  ],
};
