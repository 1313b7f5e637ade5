/**
 * Separates what a test printed from the source code and stack frames that runners and runtimes print around a
 * failure. A *code frame* is a numbered excerpt of source, and its *pointer* is the line that marks a column, such
 * as `^^^`.
 */

import { isFrame, POINTER } from '#formats/logs/stack-trace';

/** A line of a code frame, as Vitest, Jest, Playwright, Bun and Rust print it: `>  10 | expect(…)`. */
const NUMBERED = /^\s{0,40}(?:[>❯] {0,8})?(\d{1,7}) {0,2}[|│]/;
/** RSpec quotes the expression that failed. */
const EXPRESSION = /^\s{0,40}Failure\/Error: \S/;
/** The heading of a failed test in pytest's report, and any heading that ends its traceback. */
const PYTEST = { test: /^_{3,400} .{1,400} _{3,400}$/, other: /^[=-]{3,400} .{1,400} [=-]{3,400}$/ };

/** The lines that are neither source code nor frames of a stack. */
export function withoutSource(lines: readonly string[]): string[] {
  const numberAt = (i: number): number => Number(NUMBERED.exec(lines[i] ?? '')?.[1]);
  const isPointer = (i: number): boolean => POINTER.test(lines[i] ?? '');
  let isInPytestTraceback = false;
  /** Python indents the source below a frame more than the frame. */
  let sourceIndent = Infinity;
  return lines.filter((line, i) => {
    if (PYTEST.test.test(line)) isInPytestTraceback = true;
    else if (PYTEST.other.test(line)) isInPytestTraceback = false;
    const indent = line.length - line.trimStart().length;
    if (indent >= sourceIndent) return false;
    sourceIndent = line.startsWith('File "', indent) && indent > 0 ? indent + 1 : Infinity;
    const number = numberAt(i);
    // A row of a table also has a number and a bar, but no pointer.
    const isInCodeFrame = number > 0 && hasPointerNear(i, numberAt, isPointer);
    const isOfPytest = isInPytestTraceback && (indent >= 4 || line.startsWith('>'));
    return !(
      isFrame(line) ||
      isInCodeFrame ||
      isOfPytest ||
      isPointer(i) ||
      isPointer(i + 1) ||
      EXPRESSION.test(line)
    );
  });
}

/** A code frame has only a few lines on each side of its pointer. */
const MAX_CONTEXT_LINES = 12;

function hasPointerNear(
  at: number,
  numberAt: (i: number) => number,
  isPointer: (i: number) => boolean,
): boolean {
  return [-1, 1].some((step) => {
    let i = at;
    while (numberAt(i) > 0 && Math.abs(i - at) <= MAX_CONTEXT_LINES) i += step;
    return isPointer(i);
  });
}
