/**
 * Decides whether a line without a header (a time or level at its start) begins a new record, although such
 * lines usually continue the record before them. A routine record is one that is less severe than a warning.
 */

import { skipSpaces } from '#common/chars';
import { isProblem, type LogEvent } from '../../event.ts';
import { isCauseLine, isFrame } from '../../stack-trace.ts';
import { shapeOf } from '../../templates/shape.ts';
import { isRunnerLine } from '../ci.ts';
import { createEvent } from '../format.ts';
import { levelInside, levelOfMessage } from '../text/levels.ts';
import { namesException } from '../traces/grammar.ts';
import { pythonErrorOffset, startsPythonTrace } from '../traces/python.ts';

const NUMBER_FIRST = /^\s{1,16}\d[\d.:]{0,30}\s/;
const OPENS_BRACKET = /[{[(]$/;
const CLOSES_BRACKET = /^\s{0,200}[}\])]/;
/** A message that goes on in the next line: `nested exception is`, `Caused by:`. */
const ANNOUNCES = /(?::|\bis)$/;
/** What a message says of an exception that was passed to the logger with it. */
const MENTIONS_EXCEPTION =
  /(?:exception|error|fail|caught|thr[eo]w|retr[iy]|ignor|unable|cannot|n[o']t\b|trace\b|stack|problem|unexpected|invalid|interrupt|abort|cancel|reject|refus|disconnect|clos(?:ed|ing)|lost|timed? ?out)(?!\w{0,8}=)/i;

/** The level of a line without a header may follow a program's name: `srun: error: ...`. */
const LEVEL_WORDS = 2;

export function headerlessRecord(text: string, timeMs: number | undefined): LogEvent {
  const level = levelOfMessage(text.trimStart()) ?? levelInside(text, LEVEL_WORDS);
  return createEvent('unknown', text.trim(), { level, timeMs });
}

/**
 * Whether a line that would otherwise continue a record starts a new record instead.
 * @param isHeaderless whether the record's program wrote no header either
 */
export function startsRecord(record: LogEvent, text: string, isHeaderless: boolean): boolean {
  if (isRunnerLine(text)) return true;
  if (record.format === 'crash' || isFrame(text) || isCauseLine(text)) return false;
  const { raw, rest = [] } = record.own ?? record;
  if (namesException(text.trimStart())) return isNewException(record, [raw, ...rest], text, isHeaderless);
  if (startsPythonTrace(text) && isUnrelated(record, text)) return true;
  if (!isHeaderless || CLOSES_BRACKET.test(text) || OPENS_BRACKET.test(raw) || isFrame(raw)) return false;
  const indent = skipSpaces(raw, 0);
  if (indent > 0 && skipSpaces(text, 0) <= indent) return true;
  return (
    (record.level === undefined && NUMBER_FIRST.test(text)) || shapeOf(text.trim()) === shapeOf(raw.trim())
  );
}

/**
 * Whether an exception follows a routine record that does not mention it. Standard error and other threads
 * write to the same file, so an exception follows whatever was logged last.
 */
function isUnrelated(record: LogEvent, text: string): boolean {
  if (record.level === undefined || isProblem(record.level)) return false;
  const { message } = record;
  const { raw, rest = [] } = record.own ?? record;
  // The message may be that of the exception.
  if (raw.endsWith(text.slice(text.indexOf(': ') + 1))) return false;
  return (
    message !== '' &&
    ![message, ...rest].some((line) => ANNOUNCES.test(line) || MENTIONS_EXCEPTION.test(line))
  );
}

/** A record has one exception, with those that are nested in it. Python names it below its frames. */
function isNewException(record: LogEvent, lines: string[], text: string, isHeaderless: boolean): boolean {
  if (lines.some(startsPythonTrace)) {
    const error = pythonErrorOffset([...lines, text]);
    if (error < 0 || error === lines.length) return false;
  }
  const indent = skipSpaces(text, 0);
  const earlier = lines.find((line) => namesException(line.trimStart()));
  if (earlier !== undefined)
    return indent <= skipSpaces(earlier, 0) && (indent > 0 || !ANNOUNCES.test(lines.at(-1) ?? ''));
  if (isProblem(record.level)) return false;
  if (isUnrelated(record, text)) return true;
  // A logger prints the exception of a routine record directly below the record, or without indentation.
  return isHeaderless || (indent > 0 && (record.level === undefined || lines.length > 1));
}

/** Whether a record shows that more of it follows: it opens a bracket, or has begun a stack trace. */
export function isUnfinished(record: LogEvent): boolean {
  const { raw, rest = [] } = record.own ?? record;
  return OPENS_BRACKET.test(raw) || rest.some(isFrame);
}
