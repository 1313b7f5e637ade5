import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

function readWeblogic(text: string, context: FormatContext): ReadResult {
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

/**
 * WebLogic's server log (`####<time> <Error> <subsystem> <machine> ... <message>`) and its shorter console
 * form.
 */
export const weblogicFormat: LogFormat = {
  name: 'weblogic',
  lead: /^(?:##|<\D)/,
  parse: readWeblogic,
  samples: [
    {
      text: '<Jan 15, 2024 10:30:45 AM UTC> <Error> <Cluster> <BEA-000110> <Multicast failed>',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'BEA-000110 Multicast failed',
    },
  ],
};
