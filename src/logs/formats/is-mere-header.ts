import type { LogEvent } from '../event.ts';
import { TRACING_PRETTY } from './tracing-pretty.ts';

/** The reports of Erlang whose body is a message; the others are lists of fields. */
const PLAIN_REPORT = /^=(?:DEBUG|INFO|NOTICE|WARNING|ERROR) /;

/** Whether the message of a record stands in its second line. */
export function isMereHeader(
  event: Pick<LogEvent, 'raw'> & Partial<Pick<LogEvent, 'format' | 'own'>>,
): boolean {
  const { format } = event;
  if (format === 'dotnet-console') return (event.own ?? event).raw.endsWith(']');
  if (format === 'erlang-report') return PLAIN_REPORT.test((event.own ?? event).raw);
  return format === TRACING_PRETTY;
}
