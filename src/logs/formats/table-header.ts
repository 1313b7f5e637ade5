import { TimestampParser } from '../times/timestamp-parser.ts';
import { readLine } from './index.ts';
import { roleOfKey } from './json-keys.ts';
import { namesSecret } from './secret-names.ts';
import { splitCells } from './table-cells.ts';

/** The columns of a table. */
export interface TableHeader {
  /** `export`: has a time and a message column. `w3c`: declared by `#Fields`. `unknown`: read as plain text. */
  kind: 'export' | 'w3c' | 'unknown';
  /** Line number of the header row. */
  line: number;
  separator: string;
  /** As written, without quotes and padding. */
  names: readonly string[];
  /** The names in the spelling of structured records: `Log Level` is `log_level`. */
  keys: readonly string[];
  /** Index of the message column, or -1. */
  message: number;
  /** Indexes of the columns that may hold the time, most reliable first. */
  times: readonly number[];
  /** Indexes of the columns whose name marks a secret. */
  secrets: readonly number[];
}

/** The header row is looked for in this many lines at the start of a file. */
const HEAD_LINES = 32;
/** The search ends at a line this long, to bound the memory it holds. */
const MAX_HEAD_LINE_CHARS = 2 ** 20;

const MAX_HEADER_CHARS = 16_384;
const SEPARATORS = ['\t', ',', ';', '|'];
/** Excel's way to declare the separator. Saving the file again may quote or pad the line. */
const DECLARED_SEPARATOR = /^"?sep=([^\w"])"?[\s,;|]*$/i;
/** A clock, a key with a value, or a JSON object: none occurs in a header row. */
const DATA = /\d:\d|=|: |^\{/;
const NAME = /^(?![\d+-])[^\n]{0,120}$/;
/** Nothing but separators and empty cells, or the rule under the header of a Markdown or SQL table. */
const EMPTY_ROW = /^[\s,;|"+:-]*$/;
const TABLE_FILE = /\.[ct]sv(?:\.|$)/i;

/** Names of the message column: first those that log stores use for the whole logged line. */
const MESSAGE_KEYS = [
  /^(?:_raw|line|content|@?message|log|body|textpayload)$/,
  /^(?:msg|text|text_payload|(?:log|short|rendered|formatted)_?message|log_line|event\.original)$/,
  /^(?:description|event)$/,
];

/** Describes the columns with the given names. */
export function createHeader(names: readonly string[], separator: string, line: number): TableHeader {
  const keys = names.map(keyOf);
  const indexes = [...keys.keys()];
  const roles = keys.map(roleOfKey);
  const times = indexes
    .filter((i) => roles[i]?.role === 'time')
    .sort((a, b) => (roles[a]?.rank ?? 0) - (roles[b]?.rank ?? 0));
  const message =
    MESSAGE_KEYS.map((pattern) => keys.findIndex((key) => pattern.test(key))).find((i) => i >= 0) ?? -1;
  const secrets = indexes.filter((i) => namesSecret(names[i] ?? ''));
  const kind = message >= 0 && times.length > 0 ? 'export' : 'unknown';
  return { kind, line, separator, names, keys, message, times, secrets };
}

/** Drops a note such as `(UTC)`, and the `@` that CloudWatch and Datadog put before any name. */
function keyOf(name: string): string {
  const key = name
    .toLowerCase()
    .replace(/ ?[([][^()[\]]{0,40}[)\]]$/, '')
    .replace(/[\s/-]+/g, '_');
  return roleOfKey(key) === undefined ? key.replace(/^@/, '') : key;
}

/** Whether a row holds no data. */
export function isEmptyRow(row: string): boolean {
  return EMPTY_ROW.test(row);
}

/** Whether the first lines of a file are enough for `findHeader`. Most logs are recognised by their first line. */
export function isHeadComplete(lines: readonly string[]): boolean {
  if (lines.length >= HEAD_LINES || (lines.at(-1) ?? '').length >= MAX_HEAD_LINE_CHARS) return true;
  return lines.length === 1 && DATA.test(lines[0] ?? '') && holdsRecords(lines);
}

/**
 * Finds the header row among the first lines of a file. Title rows may precede it, log records may not.
 * A header without a time or a message column counts only if the rows below it have the same number of cells.
 */
export function findHeader(lines: readonly string[], fileName: string): TableHeader | undefined {
  const declared = DECLARED_SEPARATOR.exec(lines[0] ?? '')?.[1];
  const separators = declared === undefined ? SEPARATORS : [declared, ...SEPARATORS];
  const candidates = lines.flatMap((text, index) => headerOf(text, separators, index + 1) ?? []);
  const isTableFile = TABLE_FILE.test(fileName);
  const header =
    candidates.find(({ kind }) => kind === 'export') ??
    candidates.find((each) => (isTableFile || hasPlainNames(each)) && fitsRows(each, lines.slice(each.line)));
  if (header !== undefined) return holdsRecords(lines.slice(0, header.line - 1)) ? undefined : header;
  return isTableFile ? candidates.find(({ line }) => line === 1) : undefined;
}

/** Reads a line as a header, with the separator that gives the most names. */
function headerOf(text: string, separators: readonly string[], line: number): TableHeader | undefined {
  if (text.length > MAX_HEADER_CHARS || DATA.test(text)) return undefined;
  let best: { names: string[]; separator: string } | undefined;
  for (const separator of separators) {
    const names = splitCells(text, separator).map(({ value }) => value.trim());
    if (names.length > (best?.names.length ?? 1)) best = { names, separator };
  }
  if (best === undefined || !best.names.every((name) => NAME.test(name))) return undefined;
  if (best.names.filter((name) => name !== '').length < 2) return undefined;
  return createHeader(best.names, best.separator, line);
}

const PLAIN_NAME = /^(?:[\p{L}@_#][\p{L}\p{N} _.@()/%-]{0,40})?$/u;

/** A log without times may have tab-separated lines too, but they do not consist of three or more short names. */
function hasPlainNames({ names }: TableHeader): boolean {
  return names.length >= 3 && names.every((name) => PLAIN_NAME.test(name));
}

const SAMPLE_ROWS = 3;

function fitsRows({ names, separator }: TableHeader, below: readonly string[]): boolean {
  const rows = below.filter((row) => !isEmptyRow(row)).slice(0, SAMPLE_ROWS);
  for (const row of rows) {
    const cells = splitCells(row, separator);
    if (cells.every(({ value }) => NAME.test(value))) return false;
    if (cells.at(-1)?.quoting === 'open') return cells.length <= names.length;
    if (cells.length !== names.length) return false;
  }
  return rows.length > 0;
}

/** Whether lines are part of a log. A title may carry the time of the export, but no level. */
function holdsRecords(lines: readonly string[]): boolean {
  if (lines.length === 0) return false;
  const writtenMs = Date.now();
  const time = new TimestampParser({ timezone: 'UTC', latestMs: writtenMs });
  const timed = lines
    .flatMap((text) => readLine(text.trimEnd(), { time, writtenMs, depth: 0, continues: false }) ?? [])
    .filter(({ timeMs }) => timeMs !== undefined);
  return timed.length > 1 || timed[0]?.level !== undefined;
}

const NAMES_SHOWN = 8;

/** The warning for a table of kind `unknown`. */
export function unknownTableWarning(fileName: string, { names, message, times, line }: TableHeader): string {
  const missing = [times.length === 0 && 'time', message < 0 && 'message'].filter(Boolean).join(' or ');
  const shown = names.slice(0, NAMES_SHOWN).map((name) => name.slice(0, 30));
  const columns = `${shown.join(', ')}${names.length > NAMES_SHOWN ? ', ...' : ''}`;
  return `${fileName}: the table header on line ${line} (${columns}) has no known ${missing} column, so its rows were read as plain text; times, nodes and levels may be missing. If it is a log, name its columns timestamp, host, level and message.`;
}
