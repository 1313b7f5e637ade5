import { tokenEnd } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelInside, levelOfWord } from './text/levels.ts';

function readCorosync(text: string, pos: number, context: FormatContext): ReadResult {
  const match = /^ \[(\d{1,10})\] ([\w.-]{1,80}) ([\w-]{1,40}) +(?=\w)/.exec(text.slice(pos, pos + 160));
  if (!match) return undefined;
  const timeMs = context.time.ms;
  const message = text.slice(pos + match[0].length);
  const word = message.slice(0, tokenEnd(message, 0)).replace(/:$/, '');
  const level = levelOfWord(word) ?? levelInside(message, 3);
  return createEvent('corosync', message, {
    timeMs,
    level,
    node: match[2],
    component: match[3],
    pid: Number(match[1]),
  });
}

/** Corosync's log file. */
export const corosyncFormat: LogFormat = {
  name: 'corosync',
  after: 'named-time',
  lead: /^ \[/,
  parse: readCorosync,
  samples: [
    {
      text: 'Jan 15 10:30:45 [812] db-1 corosync warning [TOTEM ] token lost',
      time: '2024-01-15T10:30:45.000Z',
      level: 'warn',
      node: 'db-1',
      message: 'warning [TOTEM ] token lost',
    },
  ],
};
