import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import { type Excerpt, excerptOf, makeExcerpt } from './excerpt.ts';

/** An error in a stack trace: `ValueError: sheet 17 has no colour`; as Rails tells one, `[id] Shop::SoldOut (no tea):`. */
const THROWN =
  /^\s{0,8}([\w.:]{0,100}(?:Error|Exception|Failure|Panic|Fault)\w{0,40}): \S|^(?:\[[\w-]{1,64}\] ){0,3}([A-Z]\w{1,60}(?:Error|(?:::\w{1,60}){1,5})) \(\S/;

/** The line that names the error in the stack trace of a record, if it has one. */
export function thrownIn({ rest }: Pick<LogEvent, 'rest'>): string | undefined {
  return rest?.findLast((line) => THROWN.test(line));
}

/** The class of that error, without its package. */
export function classThrownIn(event: Pick<LogEvent, 'rest'>): string | undefined {
  const [, named, ofRails] = THROWN.exec(thrownIn(event) ?? '') ?? [];
  return (named ?? ofRails)?.split(/[.:]/).at(-1);
}

/** Remembers a record by its first line, and with it the line that names its error. */
export function excerptWithThrown(file: string, event: LogEvent): Excerpt {
  const seen = excerptOf(file, event);
  const at = (event.own ?? event).rest?.findLastIndex((line) => THROWN.test(line)) ?? -1;
  const text = event.rest?.[at];
  if (text !== undefined) seen.errorLine = makeExcerpt(file, lineNumberAt(event, at + 1), event.timeMs, text);
  return seen;
}
