import {
  BACKSLASH,
  CLOSE_BRACKET,
  closingBracket,
  codeAt,
  OPEN_BRACKET,
  QUOTE,
  SLASH,
  SPACE,
} from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';
import { unquote } from './text/pairs.ts';

function readTidb(text: string, timeEnd: number, context: FormatContext): ReadResult {
  if (codeAt(text, 5) !== SLASH || !text.startsWith('] [', timeEnd)) return undefined;
  const groups = bracketGroups(text, timeEnd + 2);
  const [level, source, message] = groups;
  if (level === undefined || source === undefined || message === undefined) return undefined;
  const named = levelOfWord(level);
  if (named === undefined || !/:\d+>?$|^<unknown>$/.test(source)) return undefined;
  const fields: Record<string, unknown> = {};
  for (const group of groups.slice(3)) {
    const equals = group.indexOf('=');
    if (equals > 0) fields[plain(group.slice(0, equals))] = plain(group.slice(equals + 1));
  }
  return createEvent('tidb', plain(message), {
    timeMs: context.time.ms,
    level: named,
    component: source,
    fields,
  });
}

const plain = (value: string): string => (codeAt(value, 0) === QUOTE ? unquote(value) : value);

/** The contents of consecutive bracket groups. Quoted text may contain brackets. */
function bracketGroups(text: string, pos: number): string[] {
  const groups: string[] = [];
  let at = pos;
  while (at < text.length && codeAt(text, at) === OPEN_BRACKET) {
    const end = groupEnd(text, at);
    if (end < 0) break;
    groups.push(text.slice(at + 1, end));
    at = end + 1;
    if (codeAt(text, at) === SPACE) at++;
  }
  return groups;
}

function groupEnd(text: string, pos: number): number {
  let at = pos + 1;
  let quoted = false;
  for (; at < text.length; at++) {
    const c = codeAt(text, at);
    if (quoted && c === BACKSLASH) at++;
    else if (c === QUOTE) quoted = !quoted;
    else if (c === CLOSE_BRACKET && !quoted) return at;
  }
  return closingBracket(text, pos, text.length);
}

/** The unified log format of TiDB, TiKV and PD. */
export const tidbFormat: LogFormat = {
  name: 'tidb',
  after: 'bracketed-time',
  lead: /^\] /,
  parse: readTidb,
  samples: [
    {
      text: '[2024/01/15 10:30:45.123 +00:00] [INFO] [raft.rs:985] ["became leader"] [term=7]',
      time: '2024-01-15T10:30:45.123Z',
      level: 'info',
      message: 'became leader',
    },
  ],
};
