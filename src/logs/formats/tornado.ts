import { codeAt } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

const TORNADO = /^\[[DIWEC] (\d[\d :.-]{7,26}) ([A-Za-z_][^\]]{0,120})\] /;

function readTornado(text: string, context: FormatContext): ReadResult {
  const [header, time = '', component] = TORNADO.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  const level = levelOfLetter(codeAt(text, 1));
  return createEvent('tornado', text.slice(header.length), { timeMs: context.time.ms, level, component });
}

/** Tornado and Jupyter. */
export const tornadoFormat: LogFormat = {
  name: 'tornado',
  lead: /^\[[DIWEC]/,
  parse: readTornado,
  samples: [
    {
      text: '[W 2024-01-15 10:30:45.123 JupyterHub app:123] slow',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'slow',
    },
  ],
};
