import { type LogEvent, lineNumberAt } from '../../logs/event.ts';
import { type Excerpt, excerptOf, makeExcerpt } from './excerpt.ts';

/** An exception line: `ValueError: sheet 17 has no color`, or in Rails `[id] Shop::SoldOut (no tea):`. */
const EXCEPTION =
  /^\s{0,8}([\w.:]{0,100}(?:Error|Exception|Failure|Panic|Fault)\w{0,40}): \S|^(?:\[[\w-]{1,64}\] ){0,3}([A-Z]\w{1,60}(?:Error|(?:::\w{1,60}){1,5})) \(\S/;

/** The last line of a record's stack trace that names an exception. */
export function exceptionLine({ rest }: Pick<LogEvent, 'rest'>): string | undefined {
  return rest?.findLast((line) => EXCEPTION.test(line));
}

/** The class of that exception, without its package. */
export function exceptionClass(event: Pick<LogEvent, 'rest'>): string | undefined {
  const [, named, railsClass] = EXCEPTION.exec(exceptionLine(event) ?? '') ?? [];
  return (named ?? railsClass)?.split(/[.:]/).at(-1);
}

/** Quotes a record together with its exception line. */
export function excerptWithException(file: string, event: LogEvent): Excerpt {
  const excerpt = excerptOf(file, event);
  const at = (event.own ?? event).rest?.findLastIndex((line) => EXCEPTION.test(line)) ?? -1;
  const text = event.rest?.[at];
  if (text !== undefined)
    excerpt.errorLine = makeExcerpt(file, lineNumberAt(event, at + 1), event.timeMs, text);
  return excerpt;
}
