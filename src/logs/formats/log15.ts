import { codeAt } from '../../common/chars.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readTimed } from './header/record.ts';
import { levelOfLetter, levelOfWord } from './text/levels.ts';

const LOG15 = /^([A-Z]{1,5}) ?\[((?:\d{4}-)?\d\d-\d\d)\|([\d:.]{8,12})\] /;

function readLog15(text: string, context: FormatContext): ReadResult {
  const [header, word = '', date, clock] = LOG15.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const event = readTimed(text, header.length - 1, false, context);
  event.level = word.length === 1 ? levelOfLetter(codeAt(word, 0)) : levelOfWord(word);
  return event;
}

/** log15 and its descendants in go-ethereum and CometBFT. */
export const log15Format: LogFormat = {
  name: 'log15',
  lead: /^[A-Z][A-Z[]/,
  parse: readLog15,
  samples: [
    {
      text: 'WARN [01-15|10:30:45.123] Dropping peer',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'Dropping peer',
    },
    {
      text: 'E[2024-01-15|10:30:45.123] Stopping peer',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'Stopping peer',
    },
  ],
};
