import { codeAt } from '../times/code-at.ts';
import { unwrap } from './envelopes/unwrap.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { AT, isDigit, isLetter, PIPE, SPACE, skipSpaces } from './text/chars.ts';

const MAX_NAME = 128;
/** `shop_web.1.k3j2h1x9w8v7@worker-1`: a task of Docker Swarm with its id and its machine. */
const TASK = /^(.+\.\d{1,4})\.[a-z0-9]{10,25}@[\w.-]+$/;

/** Reads the prefix of `docker compose logs` and of `docker service logs`: `web-1  | text`. */
export function readCompose(text: string, context: FormatContext): ReadResult {
  let at = 0;
  for (; at < MAX_NAME; at++) {
    const c = codeAt(text, at);
    if (!isLetter(c) && !isDigit(c) && c !== 45 && c !== 95 && c !== 46 && c !== AT) break;
  }
  if (at < 2 || codeAt(text, at) !== SPACE) return undefined;
  if (text.startsWith(EXITED, at)) return readExit(text, at);
  const bar = skipSpaces(text, at);
  if (codeAt(text, bar) !== PIPE || (codeAt(text, bar + 1) !== SPACE && bar + 1 < text.length))
    return undefined;
  const name = text.slice(0, at);
  return unwrap(text.slice(bar + 2), 'compose', { node: TASK.exec(name)?.[1] ?? name }, context);
}

const EXITED = ' exited with code ';
/** Codes of a process that is done, or was told to stop (128 and SIGINT or SIGTERM). */
const GRACEFUL_EXIT = /^(?:0|130|143)\b/;

/** What Compose says itself of a container, whose name has a number: `web-1 exited with code 137`. */
function readExit(text: string, nameEnd: number): ReadResult {
  const node = text.slice(0, nameEnd);
  if (!/[-_]\d{1,3}$/.test(node)) return undefined;
  const isInOrder = GRACEFUL_EXIT.test(text.slice(nameEnd + EXITED.length));
  return createEvent(isInOrder ? 'compose' : 'crash', text, { node, level: isInOrder ? 'info' : 'fatal' });
}
