import type { LogEvent } from '../../logs/event.ts';
import { isFrame } from '../../logs/stack-trace.ts';

/** An exception line: `ValueError: sheet 17 has no color`, or in Rails `[id] Shop::SoldOut (no tea):`. */
const EXCEPTION =
  /^\s{0,8}([\w.:]{0,100}(?:Error|Exception|Failure|Panic|Fault)\w{0,40}): \S|^(?:\[[\w-]{1,64}\] ){0,3}([A-Z]\w{1,60}(?:Error|(?:::\w{1,60}){1,5})) \(\S/;

/** The last line of a record's stack trace that names an exception. */
export function exceptionLine({ rest }: Pick<LogEvent, 'rest'>): string | undefined {
  return rest?.findLast((line) => EXCEPTION.test(line));
}

/** The class of the exception in `exceptionLine`, without its package. */
export function exceptionClass(event: Pick<LogEvent, 'rest'>): string | undefined {
  const [, named, railsClass] = EXCEPTION.exec(exceptionLine(event) ?? '') ?? [];
  return (named ?? railsClass)?.split(/[.:]/).at(-1);
}

const CONTINUATION = { lines: 12, chars: 2_000 };

/** The further lines of a record that have words and are not stack frames. */
export function continuationLines(event: LogEvent): string[] {
  return ((event.own ?? event).rest ?? [])
    .filter((line) => /[a-z]{2}/i.test(line) && !isFrame(line) && line.trim() !== event.message)
    .slice(0, CONTINUATION.lines)
    .map((line) => line.trim().slice(0, CONTINUATION.chars));
}
