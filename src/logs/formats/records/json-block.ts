import { CLOSE_BRACE, codeAt } from '../../../common/chars.ts';
import { isObject, parseJson } from '../../../common/json.ts';
import type { LogEvent } from '../../event.ts';
import type { FormatContext } from '../format.ts';
import { recordOfObject } from '../json/envelopes.ts';

export const MAX_BLOCK_LINES = 20_000;
const MAX_INDENT = 16;

/** The lines read so far of a pretty-printed JSON object. */
export interface JsonBlock {
  /** The column of its braces. */
  indent: number;
  firstLine: number;
  lines: string[];
}

/**
 * CloudWatch and CloudTrail responses start with their list of records. Elasticsearch has it further down.
 */
const FIRST_LIST = /^ {1,16}"(?:events|Records)" ?: \[$/;
const SEARCH_ANSWER = /^ {1,16}"(?:took|_scroll_id|pit_id)" ?:/;
const HITS = /^ {1,16}"hits" ?: \[$/;

/**
 * Whether a line opens the record list of a wrapper object, judged by the object's first member. Each element
 * is then its own block.
 */
export function opensList(text: string, firstMember = ''): boolean {
  return FIRST_LIST.test(firstMember) || (HITS.test(text) && SEARCH_ANSWER.test(firstMember));
}

/** The column of the brace if a line is only `{`, else -1. */
export function openingIndent(text: string): number {
  return text.length < MAX_INDENT && text.endsWith('{') && text.trim() === '{' ? text.length - 1 : -1;
}

/** Whether a line closes the object that was opened in column `indent`. */
export function closesBlock(text: string, indent: number): boolean {
  return codeAt(text, indent) === CLOSE_BRACE && text.length <= indent + 2;
}

/**
 * The records of a block, each placed at the line of its message, which is the line that gets quoted.
 * Undefined for invalid JSON, or if there is neither a time nor a level.
 */
export function recordsOfBlock(block: JsonBlock, context: FormatContext): LogEvent[] | undefined {
  const value = parseJson(block.lines.join('\n').trim().replace(/,$/, ''));
  if (!isObject(value)) return undefined;
  const compact = JSON.stringify(value);
  const found = recordOfObject(value, compact, context);
  const events = Array.isArray(found) ? found : [found];
  if (!events.some((event) => event.timeMs !== undefined || event.level !== undefined)) return undefined;
  let offset = 0;
  for (const event of events) {
    event.own ??= { raw: event.raw || compact, rest: undefined, lacksFields: false };
    offset = lineOfMessage(block.lines, event.message, offset);
    event.line = block.firstLine + offset;
    event.raw = block.lines[offset] ?? '';
  }
  return events;
}

/** Enough characters to distinguish a message from the other members. */
const MESSAGE_PREFIX_CHARS = 40;

/** The first line past `after` that contains the first plain words of a message, or else the next line. */
function lineOfMessage(lines: readonly string[], message: string, after: number): number {
  const words = /[\w .:-]{2,}/.exec(message.slice(0, MESSAGE_PREFIX_CHARS))?.[0] ?? '';
  for (let at = after + 1; at < lines.length; at++) if (lines[at]?.includes(words)) return at;
  return Math.min(after + 1, lines.length - 1);
}
