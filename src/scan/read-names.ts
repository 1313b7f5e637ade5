import { thrownIn } from '../facts/thrown-in.ts';
import type { LogEvent } from '../logs/event.ts';
import { type IdentityHints, readIdentityHints } from '../topology/identity-hints.ts';
import { MAX_SIGNAL_TEXT } from './excerpt-log.ts';
import { isMachineProgram } from './programs.ts';

const BANNER_LINES = 20;

/**
 * Reads a record for names of nodes; returns whether its first line names anything new. The further lines are read where
 * it tells of no trouble: a banner with the addresses of its process. Of a stack trace only the line of its error is.
 */
export function readNames(hints: IdentityHints, event: LogEvent): boolean {
  const { raw, rest } = event.own ?? event;
  const { level, timeMs } = event;
  // The port of an exporter or of sshd does not make its machine a server.
  const into = isMachineProgram(event.program) ? { ...hints, ports: new Set<number>() } : hints;
  const tellsNew = readIdentityHints(into, raw.slice(0, MAX_SIGNAL_TEXT), timeMs);
  const further =
    level === undefined || level === 'info' ? rest?.slice(0, BANNER_LINES) : [thrownIn({ rest })];
  for (const line of further ?? [])
    if (line !== undefined && line.length <= MAX_SIGNAL_TEXT) readIdentityHints(hints, line, timeMs);
  return tellsNew;
}
