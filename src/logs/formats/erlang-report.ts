import { type Level } from '../event.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';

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

/** Reads the head of an Erlang report: `=CRASH REPORT==== 30-Jul-2016::15:40:01 ===`; its body follows indented. */
export function readErlangReport(text: string, context: FormatContext): ReadResult {
  const match = /^=([A-Z]+) REPORT==== /.exec(text);
  if (!match || !context.time.readAt(text, match[0].length)) return undefined;
  const kind = match[1] ?? '';
  return createEvent('erlang-report', `${kind} REPORT`, {
    timeMs: context.time.ms,
    level: ERLANG.get(kind) ?? 'info',
  });
}

/** The reports of Erlang whose body is a message; the others are lists of fields. */
export const PLAIN_REPORT = /^=(?:DEBUG|INFO|NOTICE|WARNING|ERROR) /;
