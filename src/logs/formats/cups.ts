import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

/** Reads CUPS: `E [15/Jan/2024:10:30:45 +0000] message`. */
export function readCups(text: string, context: FormatContext): ReadResult {
  const level = levelOfLetter(codeAt(text, 0));
  if (level === undefined || !context.time.readAt(text, 3) || codeAt(text, context.time.end) !== 93)
    return undefined;
  return createEvent('cups', text.slice(context.time.end + 2), { timeMs: context.time.ms, level });
}
