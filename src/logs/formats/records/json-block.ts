import { type LogEvent } from '../../event.ts';
import { codeAt } from '../../times/code-at.ts';
import { type FormatContext } from '../format.ts';
import { recordOfObject } from '../json/envelopes.ts';
import { isObject } from '../json/parse.ts';
import { CLOSE_BRACE } from '../text/chars.ts';

/** Lines that a printed object may take. */
export const MAX_BLOCK_LINES = 20_000;
/** Columns that an opening brace may be indented. */
const MAX_INDENT = 16;

/** A JSON object that is printed over several lines, as far as it has been read. */
export interface JsonBlock {
  /** Column of its braces. */
  indent: number;
  firstLine: number;
  lines: string[];
}

/** What CloudWatch and CloudTrail answer begins with its list; Elasticsearch's has it further down. */
const FIRST_LIST = /^ {1,16}"(?:events|Records)" ?: \[$/;
const SEARCH_ANSWER = /^ {1,16}"(?:took|_scroll_id|pit_id)" ?:/;
const HITS = /^ {1,16}"hits" ?: \[$/;

/** Whether a line opens a list of records that an object only carries, as its first member tells: each is printed by itself. */
export function opensList(text: string, firstMember = ''): boolean {
  return FIRST_LIST.test(firstMember) || (HITS.test(text) && SEARCH_ANSWER.test(firstMember));
}

/** The column of the brace, where a line is nothing but the beginning of a printed object; else -1. */
export function openingIndent(text: string): number {
  return text.length < MAX_INDENT && text.endsWith('{') && text.trim() === '{' ? text.length - 1 : -1;
}

/** Whether a line ends the printed object whose braces stand in a column. */
export function closesBlock(text: string, indent: number): boolean {
  return codeAt(text, indent) === CLOSE_BRACE && text.length <= indent + 2;
}

/** The records of a printed object, each at the line that holds its message: that is what is quoted. Undefined when it is broken or tells neither time nor level. */
export function recordsOfBlock(block: JsonBlock, context: FormatContext): LogEvent[] | undefined {
  let value: unknown;
  try {
    value = JSON.parse(block.lines.join('\n').trim().replace(/,$/, ''));
  } catch {
    return undefined;
  }
  if (!isObject(value)) return undefined;
  const whole = JSON.stringify(value);
  const found = recordOfObject(value, whole, context);
  const events = Array.isArray(found) ? found : [found];
  if (!events.some((event) => event.timeMs !== undefined || event.level !== undefined)) return undefined;
  let offset = 0;
  for (const event of events) {
    event.own ??= { raw: event.raw || whole, rest: undefined, lacksFields: false };
    offset = lineOfMessage(block.lines, event.message, offset);
    event.line = block.firstLine + offset;
    event.raw = block.lines[offset] ?? '';
  }
  return events;
}

/** So many characters tell a message from the other members. */
const MESSAGE_PREFIX_CHARS = 40;

/** The next line behind `after` that holds a message, by its first plain words; where none does, the next line. */
function lineOfMessage(lines: readonly string[], message: string, after: number): number {
  const words = /[\w .:-]{2,}/.exec(message.slice(0, MESSAGE_PREFIX_CHARS))?.[0] ?? '';
  for (let at = after + 1; at < lines.length; at++) if (lines[at]?.includes(words)) return at;
  return Math.min(after + 1, lines.length - 1);
}
