import { CLOSE_BRACKET, codeAt, OPEN_BRACKET } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

function readCups(text: string, context: FormatContext): ReadResult {
  if (codeAt(text, 2) !== OPEN_BRACKET) return undefined;
  const level = levelOfLetter(codeAt(text, 0));
  if (
    level === undefined ||
    !context.time.readAt(text, 3) ||
    codeAt(text, context.time.end) !== CLOSE_BRACKET
  )
    return undefined;
  return createEvent('cups', text.slice(context.time.end + 2), { timeMs: context.time.ms, level });
}

/** The CUPS error log. */
export const cupsFormat: LogFormat = {
  name: 'cups',
  lead: /^[A-Z] /,
  parse: readCups,
  samples: [
    {
      text: 'E [15/Jan/2024:10:30:45 +0000] printer offline',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'printer offline',
    },
  ],
};
