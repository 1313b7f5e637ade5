import { COLON, codeAt } from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { readTimed } from './header/record.ts';
import { lettersEnd, levelBetween } from './text/levels.ts';

const MAX_SOURCE = 200;
/** A class in a package, with or without a method. `JUL_BARE_SOURCE` is a class in the default package. */
const JUL_SOURCE = /^ [\w.$]+\.[\w$<>]+(?: [\w$<>]+)?$/;
const JUL_BARE_SOURCE = /^[AP]M [A-Z][\w$]* [a-z<][\w$<>]*$/;

/**
 * No other format uses `AM` or `PM` after a month name, so other such lines get the generic header at once.
 */
function readJavaUtilLogging(text: string, pos: number, context: FormatContext): ReadResult {
  if (text[pos - 1] !== 'M') return undefined;
  const source = text.slice(pos, pos + MAX_SOURCE);
  if (!JUL_SOURCE.test(source) && !JUL_BARE_SOURCE.test(text.slice(pos - 2, pos + MAX_SOURCE)))
    return readTimed(text, pos, false, context);
  return createEvent('java-util-logging', '', { timeMs: context.time.ms, component: source.trim() });
}

/** Takes the level and the message from the second line. */
function takeSecondLine(record: LogEvent, text: string): boolean {
  if (record.rest !== undefined) return false;
  const end = lettersEnd(text, 0);
  const level = codeAt(text, end) === COLON ? levelBetween(text, 0, end) : undefined;
  if (level === undefined) return false;
  record.level = level;
  record.message = text.slice(end + 2);
  return true;
}

function finishJavaUtilLogging(record: LogEvent): void {
  record.message ||= record.component ?? '';
}

/** The two-line records of java.util.logging's SimpleFormatter. */
export const javaUtilLoggingFormat: LogFormat = {
  name: 'java-util-logging',
  after: 'named-time',
  lead: /^/,
  parse: readJavaUtilLogging,
  takesLine: takeSecondLine,
  finish: finishJavaUtilLogging,
  samples: [
    {
      text: 'Jan 15, 2024 10:30:45 AM org.example.Main run\nSEVERE: boom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
