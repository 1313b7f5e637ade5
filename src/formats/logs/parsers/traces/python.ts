// CPython's tracebacks (Lib/traceback.py): the frames come first and the error last.

import { skipSpaces } from '#common/chars';

export const PYTHON_TITLE = 'Traceback (most recent call last):';
export const PYTHON_GROUP_TITLE = `  + Exception Group ${PYTHON_TITLE}`;
/** The prefix of the lines in an exception group. */
const MARGIN = /^ {2,40}\| /;
const FRAME = /^ {2,6}File "/;
const ERROR = /^[A-Za-z_][\w.<>]{0,200}(?::|$)/;
const LINK = /^(?:During handling of the above exception|The above exception was the direct cause)/;

/** Build tools indent the traceback of a program that they ran. */
export function startsPythonTrace(line = ''): boolean {
  return line.startsWith(PYTHON_TITLE, skipSpaces(line, 0)) || line === PYTHON_GROUP_TITLE;
}

/** Whether a line announces a chained traceback. */
export function linksTraces(line: string): boolean {
  return LINK.test(line);
}

/** Whether a line that follows the frames names an error. */
export function isPythonError(line: string): boolean {
  return ERROR.test(line);
}

/** The index of the error line of the last traceback, whatever its class is called, or -1. */
export function pythonErrorOffset(lines: readonly string[]): number {
  let found = -1;
  let followsFrame = false;
  const indent = lines[0]?.trimStart() === PYTHON_TITLE ? skipSpaces(lines[0], 0) : 0;
  for (const [at, indented] of lines.entries()) {
    const line = indented.slice(Math.min(indent, skipSpaces(indented, 0))).replace(MARGIN, '');
    if (FRAME.test(line)) followsFrame = true;
    else if (followsFrame && ERROR.test(line)) [found, followsFrame] = [at, false];
  }
  return found;
}
