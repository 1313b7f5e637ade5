// What CPython prints of an exception (Lib/traceback.py): its frames first, and the error last.

export const PYTHON_TITLE = 'Traceback (most recent call last):';
export const PYTHON_GROUP_TITLE = `  + Exception Group ${PYTHON_TITLE}`;
/** What stands before the lines of a group and of its members. */
const MARGIN = /^ {2,40}\| /;
const FRAME = /^ {2,6}File "/;
const ERROR = /^[A-Za-z_][\w.<>]{0,200}(?::|$)/;
const LINK = /^(?:During handling of the above exception|The above exception was the direct cause)/;

/** Whether a line begins a trace of Python. */
export function startsPythonTrace(line = ''): boolean {
  return line.startsWith(PYTHON_TITLE) || line === PYTHON_GROUP_TITLE;
}

/** Whether a line says that a further trace follows, of an error that the one before brought about. */
export function linksTraces(line: string): boolean {
  return LINK.test(line);
}

/** Whether a line that follows the frames names an error. */
export function isPythonError(line: string): boolean {
  return ERROR.test(line);
}

/** In which of some lines the error of their last trace stands, whatever its class is called; -1 where none does. */
export function pythonErrorOffset(lines: readonly string[]): number {
  let found = -1;
  let isBehindFrame = false;
  for (const [at, whole] of lines.entries()) {
    const line = whole.replace(MARGIN, '');
    if (FRAME.test(line)) isBehindFrame = true;
    else if (isBehindFrame && ERROR.test(line)) [found, isBehindFrame] = [at, false];
  }
  return found;
}
