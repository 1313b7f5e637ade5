import type { LogEvent } from './event.ts';
import { unhandledErrorOffset } from './formats/crash.ts';
import { lettersEnd, levelBetween } from './formats/text/levels.ts';
import { pythonErrorOffset, startsPythonTrace } from './formats/traces/python.ts';

/** The line of a stack trace that names an exception and says something of it, or the cause of one. */
const EXCEPTION = /^\s{0,8}(?:Caused by: )?[A-Za-z_][\w.$]{0,200}(?:Exception|Error)[\w$]{0,40}(?:[:;] |$)/;
const CAUSE = /^\s{0,8}Caused by: /;

/**
 * In which line of a record (0: the first) its error is told; undefined where it tells of none. Of a stack trace that is
 * the innermost cause. What a program prints as it gives up has no header, and joins whatever was logged before it.
 */
export function errorLine(event: LogEvent): number | undefined {
  const { raw, rest = [] } = event.own ?? event;
  const lines = [raw, ...rest];
  const offset =
    unhandledErrorOffset(event) ??
    (event.level === 'error' || event.level === 'fatal'
      ? 0
      : lines.findIndex((line, i) => (i > 0 || event.level === undefined) && beginsAsError(line)));
  // Behind a warning a trace may be its own, or one that nobody handled.
  if (offset < 0 && !lines.some(startsPythonTrace)) return undefined;
  const cause = lines.findLastIndex((line) => CAUSE.test(line));
  const isException = (line: string, i: number): boolean => i > 0 && EXCEPTION.test(line);
  const thrown = lines.some(startsPythonTrace) ? pythonErrorOffset(lines) : lines.findIndex(isException);
  return Math.max(0, offset, cause, thrown);
}

function beginsAsError(line: string): boolean {
  const end = lettersEnd(line, 0);
  const level = end > 0 ? levelBetween(line, 0, end) : undefined;
  return level === 'error' || level === 'fatal';
}
