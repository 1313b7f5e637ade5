import { codeAt } from '../times/code-at.ts';
import { CLOSE_BRACE, CLOSE_BRACKET, OPEN_BRACE, OPEN_BRACKET } from './text.ts';

const QUOTE = 34;
const BACKSLASH = 92;
const MAX_DEPTH = 16;

/**
 * Closes a JSON object that was cut off within a string, as collectors cut long records, or that goes on after a comma on the
 * next lines, as Elasticsearch prints a stack trace; undefined where that mends nothing.
 */
export function mendCutJson(text: string): unknown {
  if (codeAt(text, 0) !== OPEN_BRACE) return undefined;
  const open: string[] = [];
  let inString = false;
  let at = 0;
  for (; at < text.length; at++) {
    const c = codeAt(text, at);
    if (inString) {
      if (c === BACKSLASH) at++;
      else if (c === QUOTE) inString = false;
    } else if (c === QUOTE) inString = true;
    else if (c === OPEN_BRACE) open.push('}');
    else if (c === OPEN_BRACKET) open.push(']');
    else if (c === CLOSE_BRACE || c === CLOSE_BRACKET) open.pop();
    if (open.length > MAX_DEPTH) return undefined;
  }
  if (!inString && !text.endsWith(',')) return undefined;
  // A cut right after a backslash leaves half an escape.
  const whole = at > text.length || !inString ? text.slice(0, -1) : text;
  try {
    return JSON.parse(`${whole}${inString ? '"' : ''}${open.reverse().join('')}`);
  } catch {
    return undefined;
  }
}
