import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';
import { type Excerpt, excerptOf, makeExcerpt } from './excerpt.ts';
import { thrownIn } from './thrown-in.ts';

/** A later line of a record, with the first as its `head`. */
export type FurtherLine = Excerpt & { head: string };

const MOST = 8;
const AT_MARGIN = /^\S/;

/**
 * The later lines of a record that may tell something of their own: the error in its stack trace, or else the first few that
 * are not indented. What a process prints before its logging is set up stands so, behind the last record of the one before.
 */
export function furtherLines(file: string, event: LogEvent): FurtherLine[] {
  const { rest = [], timeMs } = event;
  const thrown = thrownIn(event);
  const lines: FurtherLine[] = [];
  for (let i = hasMessageOnNextLine(event) ? 1 : 0; i < rest.length && lines.length < MOST; i++) {
    const text = rest[i] ?? '';
    if (thrown === undefined ? AT_MARGIN.test(text) : text === thrown)
      lines.push({
        head: excerptOf(file, event).text,
        ...makeExcerpt(file, lineNumberAt(event, i + 1), timeMs, text),
      });
  }
  return lines;
}
