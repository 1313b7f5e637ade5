/**
 * Collects the lines of a pretty-printed JSON value in a log, called a block, and turns them into records.
 */
import { CLOSE_BRACE, codeAt, skipSpaces } from '#common/chars';
import { isObject, membersOf } from '#common/json';
import type { LogEvent } from '../../event.ts';
import { unescapedWords } from '../../own-text.ts';
import type { FormatContext } from '../format.ts';
import { decodeJournalMessage, entriesOfArray, entriesOfObject } from '../json/document.ts';
import { recordOfObject } from '../json/envelopes.ts';
import { findMembers } from '../json/members.ts';
import { parseJsonLine } from '../json/parse.ts';

/** A longer document is not parsed as a whole. The objects in its lists are then read one by one. */
const MAX_BLOCK_CHARS = 32 * 2 ** 20;
const MAX_INDENT = 32;

/** The lines read so far of a pretty-printed JSON object. */
export interface JsonBlock {
  /** The column of its braces, or -1 for a document that lasts to the end of the file. */
  indent: number;
  firstLine: number;
  lines: string[];
  chars: number;
}

/** The column of the brace if a line is only `{`, else -1. */
export function openingIndent(text: string): number {
  return text.length < MAX_INDENT && text.endsWith('{') && text.trim() === '{' ? text.length - 1 : -1;
}

/**
 * Whether the first lines of a file open a document that does not start with a lone brace: `[ {`, `{"logs": [`, or an
 * array of arrays. An array of objects on lines of their own needs no block, and may have any size.
 */
export function opensDocument(first: string, second = '['): boolean {
  return first === '[' ? second.trimStart().startsWith('[') : /^(?:\[ ?\{|\{ ?".{1,200}\[)$/.test(first);
}

/** Whether a line closes the object that was opened in column `indent`. */
export function closesBlock(text: string, indent: number): boolean {
  return codeAt(text, indent) === CLOSE_BRACE && text.length <= indent + 2;
}

/** Adds a line to a block. Returns whether the block is still open: the line is inside the braces, and there is room. */
export function extendBlock(block: JsonBlock, text: string, raw: string): boolean {
  block.lines.push(raw);
  block.chars += raw.length;
  if (block.indent < 0)
    return (
      block.chars < MAX_BLOCK_CHARS &&
      (block.lines.length > 2 || opensDocument(block.lines[0]?.trimEnd() ?? '', text))
    );
  const start = skipSpaces(text, 0);
  const isInside = start > block.indent || text === '' || /^["\t\]]/.test(text.slice(start, start + 1));
  return isInside && block.chars < MAX_BLOCK_CHARS;
}

/**
 * Passes on the records of a block, each placed at the line of its message, which is the line that gets quoted.
 * @returns `invalid` if the block is not JSON, and `data` if it is among text and has no records, time or level
 */
export function readBlock(
  block: JsonBlock,
  context: FormatContext,
  onRecord: (record: LogEvent) => void,
): 'records' | 'data' | 'invalid' {
  const text = block.lines.join('\n');
  const parsed = parseJsonLine(text, context);
  const value = membersOf(parsed);
  decodeJournalMessage(value);
  const members = findMembers(value);
  const listed = Array.isArray(parsed)
    ? entriesOfArray(parsed, text, context)
    : entriesOfObject(value, members, text, context);
  if (!isObject(parsed) && !listed?.length) return 'invalid';
  const readWhole = (): LogEvent => {
    const raw = JSON.stringify(value);
    const record = recordOfObject(value, raw, context, members);
    record.own ??= { raw, rest: undefined, lacksFields: false };
    return record;
  };
  let [offset, end] = [-1, 0];
  const entries = (listed ?? [{ start: 0, text, read: readWhole }]).map((entry) => {
    while (end <= entry.start) end += (block.lines[++offset]?.length ?? 0) + 1;
    return { ...entry, offset };
  });
  for (const entry of context.isReversed ? entries.reverse() : entries) {
    context.continues = context.isBare = false;
    const record = entry.read();
    const isData = listed === undefined && record.timeMs === undefined && record.level === undefined;
    if (isData && context.json === undefined) return 'data';
    const lines = entry.text.split('\n');
    const at = lineOfMessage(lines, record.message);
    record.envelope ??= {};
    record.line = block.firstLine + entry.offset + at;
    record.raw = lines[at] ?? '';
    onRecord(record);
  }
  return 'records';
}

/** The index of the line that opens the first object in a list, or 0. In an export, the lines before it are no record. */
export function firstElementLine({ lines }: JsonBlock): number {
  return Math.max(
    0,
    lines.findIndex((line, i) => openingIndent(line) > 0 && lines[i - 1]?.endsWith('[')),
  );
}

/** The index of the line that has a message, or else of the first member. */
function lineOfMessage(lines: readonly string[], message: string): number {
  const [whole, words] = [JSON.stringify(message), unescapedWords(message)];
  const exact = lines.findIndex((line) => line.includes(whole));
  const at = exact >= 0 ? exact : lines.findIndex((line) => words !== '' && line.includes(words));
  return at >= 0 ? at : Math.min(1, lines.length - 1);
}
