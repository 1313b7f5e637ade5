/**
 * Detects whether the stack traces in a log are upside down. In a file whose newest record comes first,
 * either the records or all the lines were reversed, and the traces show which. A title is the line that
 * starts a trace, such as the exception.
 */

import { isFrame, isGoLocation } from '../../stack-trace.ts';
import { startsPythonTrace } from './python.ts';

const THROWN = /(?:Error|Exception|Throwable)\b/;
const GOROUTINE = /^goroutine \d{1,12} \[/;

/** Whether most stack traces have their title above or below their frames. Undefined if the lines do not show it. */
export function traceDirection(lines: readonly string[]): 'upright' | 'upside-down' | undefined {
  let upright = 0;
  for (let start = 0; start < lines.length; start++) {
    let end = start;
    while (/^[ \t]/.test(lines[end] ?? '')) end++;
    const frame = lines.slice(start, end).find(isFrame);
    if (frame !== undefined) {
      // Go names the function on a line of its own, without indentation.
      const gap = isGoLocation(frame) ? 1 : 0;
      upright += Number(isTitle(lines[start - 1 - gap], frame)) - Number(isTitle(lines[end + gap], frame));
    }
    start = end;
  }
  if (upright === 0) return undefined;
  return upright > 0 ? 'upright' : 'upside-down';
}

function isTitle(line: string | undefined, frame: string): boolean {
  if (frame.trimStart().startsWith('File "')) return startsPythonTrace(line);
  return (isGoLocation(frame) ? GOROUTINE : THROWN).test(line ?? '');
}
