import { codeAt } from '../times/code-at.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { readTimed } from './header/record.ts';
import { levelOfLetter, levelOfWord } from './text/levels.ts';

const LOG15 = /^([A-Z]{1,5}) ?\[((?:\d{4}-)?\d\d-\d\d)\|([\d:.]{8,12})\] /;

/** Reads log15 and its kin (go-ethereum, CometBFT): `WARN [01-15|10:30:45.123] text`, `E[2024-01-15|10:30:45.123] text`. */
export function readLog15(text: string, context: FormatContext): ReadResult {
  const [header, word = '', date, clock] = LOG15.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const event = readTimed(text, header.length - 1, false, context);
  event.level = word.length === 1 ? levelOfLetter(codeAt(word, 0)) : levelOfWord(word);
  return event;
}
