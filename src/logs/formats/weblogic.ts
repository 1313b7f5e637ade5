import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** Reads WebLogic: `####<time> <Error> <subsystem> <machine> <server> ... <id> <message>`, and the short form of its console. */
export function readWeblogic(text: string, context: FormatContext): ReadResult {
  const long = text.startsWith('####<');
  if (!context.time.readAt(text, long ? 5 : 1)) return undefined;
  const timeMs = context.time.ms;
  const groups = text
    .slice(context.time.end)
    .replace(/^[^>]{0,20}>\s*/, '')
    .replace(/^<|>\s*$/g, '')
    .split(/> {1,2}</);
  const [severity = '', subsystem, machine] = groups;
  const level = levelOfWord(severity);
  if (level === undefined) return undefined;
  const message = groups.slice(long ? 9 : 2).join(' ');
  return createEvent('weblogic', message, {
    timeMs,
    level,
    component: subsystem,
    node: long ? machine || undefined : undefined,
  });
}
