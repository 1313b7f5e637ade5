import { type Level } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { lettersEnd, levelBetween } from './text/levels.ts';

const MAX_SOURCE = 200;
/** A class in a package, with or without its method; or, after the half of the day, a class in none. */
const JUL_SOURCE = /^ [\w.$]+\.[\w$<>]+(?: [\w$<>]+)?$/;
const JUL_BARE_SOURCE = /^[AP]M [A-Z][\w$]* [a-z<][\w$<>]*$/;

/** Reads the head of a java.util.logging record, `Jul 30, 2020 3:00:21 PM org.example.Main run`; level and message stand on the next line. */
export function readJavaUtilLogging(text: string, context: FormatContext): ReadResult {
  const { end } = context.time;
  const rest = text.slice(end, end + MAX_SOURCE);
  if (!JUL_SOURCE.test(rest) && !JUL_BARE_SOURCE.test(text.slice(end - 2, end + MAX_SOURCE)))
    return undefined;
  return createEvent('java-util-logging', '', { timeMs: context.time.ms, component: rest.trim() });
}

/** The level that the second line of a java.util.logging record begins with, and where its message begins. */
export function julSecondLine(text: string): { level: Level; message: string } | undefined {
  const end = lettersEnd(text, 0);
  const level = codeAt(text, end) === 58 ? levelBetween(text, 0, end) : undefined;
  return level === undefined ? undefined : { level, message: text.slice(end + 2) };
}
