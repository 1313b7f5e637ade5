import {
  AT,
  codeAt,
  DOT,
  isDigit,
  isLetter,
  MINUS,
  PIPE,
  SPACE,
  skipSpaces,
  UNDERSCORE,
} from '../../common/chars.ts';
import { isStepWordAt, unwrap } from './envelopes/unwrap.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult, WORD_LEAD } from './format.ts';

const MAX_NAME = 128;
/** A Docker Swarm task with its ID and host: `shop_web.1.k3j2h1x9w8v7@worker-1`. */
const TASK = /^(.+\.\d{1,4})\.[a-z0-9]{10,25}@[\w.-]+$/;

function readCompose(text: string, context: FormatContext): ReadResult {
  let at = 0;
  for (; at < MAX_NAME; at++) {
    const c = codeAt(text, at);
    if (!isLetter(c) && !isDigit(c) && c !== MINUS && c !== UNDERSCORE && c !== DOT && c !== AT) break;
  }
  if (at < 2 || codeAt(text, at) !== SPACE || isStepWordAt(text, 0)) return undefined;
  if (text.startsWith(EXITED, at)) return readExit(text, at);
  const bar = skipSpaces(text, at);
  if (codeAt(text, bar) !== PIPE || (codeAt(text, bar + 1) !== SPACE && bar + 1 < text.length))
    return undefined;
  const name = text.slice(0, at);
  return unwrap(text.slice(bar + 2), 'compose', { node: TASK.exec(name)?.[1] ?? name }, context);
}

const EXITED = ' exited with code ';
/** Exit codes of a process that finished or was asked to stop (128 plus SIGINT or SIGTERM). */
const GRACEFUL_EXIT = /^(?:0|130|143)\b/;

/** Reads Compose's own report on a container, whose name ends in a number. */
function readExit(text: string, nameEnd: number): ReadResult {
  const node = text.slice(0, nameEnd);
  if (!/[-_]\d{1,3}$/.test(node)) return undefined;
  const isGraceful = GRACEFUL_EXIT.test(text.slice(nameEnd + EXITED.length));
  return createEvent(isGraceful ? 'compose' : 'crash', text, { node, level: isGraceful ? 'info' : 'fatal' });
}

/** The output of `docker compose logs` and `docker service logs`. */
export const composeFormat: LogFormat = {
  name: 'compose',
  lead: WORD_LEAD,
  parse: readCompose,
  samples: [
    {
      text: 'web-1  | 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'web-1',
      message: 'boom',
    },
    {
      text: 'web-1 exited with code 137',
      level: 'fatal',
      node: 'web-1',
      message: 'web-1 exited with code 137',
    },
  ],
};
