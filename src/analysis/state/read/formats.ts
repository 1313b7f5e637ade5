/**
 * Detects the format of each snapshot (a file with one node's state) and parses it. `pairs` is key=value
 * text, and `reply` is the output of redis-cli or etcdctl. A file's head is the start of its text.
 */
import { liftHeader } from '../shape.ts';
import type { Value } from '../value.ts';
import { findHeaders, parseCsv, previewTable, RECORD_HEADING } from './csv.ts';
import { parseJsonDocuments } from './json.ts';
import { decodeResponse } from './key-value-stores.ts';
import { COMMENT, parsePairs, SECTION } from './pairs.ts';
import { ETCD_FIELDS, NUMBERED_REPLY, parseQuotedItems, parseReply } from './replies.ts';
import { MalformedSnapshot } from './text.ts';
import { parseYamlDocuments } from './yaml.ts';

export type Format = 'json' | 'json-lines' | 'yaml' | 'csv' | 'pairs' | 'reply';

/** The formats, for messages. */
export const FORMAT_NAMES =
  'JSON, JSON lines, YAML, CSV, key=value text, or the output of psql, mysql, redis-cli or etcdctl';

/** How a file is read. */
export interface Dialect {
  format: Format;
  /** For a table, whether its first row names the columns, and whether it has several rows of data. */
  hasHeader?: boolean;
  hasRows?: boolean;
}

/** The endings that compression adds to a file's name. */
export const COMPRESSED = /\.(?:gz|zst|bz2|xz)$/i;

const BY_EXTENSION: readonly (readonly [RegExp, Format])[] = [
  [/\.(?:jsonl|ndjson)$/i, 'json-lines'],
  [/\.json$/i, 'json'],
  [/\.ya?ml$/i, 'yaml'],
  [/\.[ct]sv$/i, 'csv'],
  [/\.(?:properties|env|ini|kv)$/i, 'pairs'],
];
const LINES_TESTED = 20;
/** A text whose file name shows no format is a table if this share of its rows are equally wide: 15 of 20. */
const MIN_EVEN_ROWS = 0.75;

const CLIENT_ERROR =
  /^(?:\(error\) |(?:ERR|WRONGTYPE|WRONGPASS|NOAUTH|NOPERM|LOADING|MOVED|CLUSTERDOWN|MASTERDOWN) |ERROR(?:,"|: | \d)|Error(?:: | from server)|Could not connect to |psql: )/;
const MAX_ERROR_LINES = 3;

/** Whether a file holds what a client prints when it fails. Two such files are not two equal states. */
export function isClientError(head: string): boolean {
  const lines = head
    .trim()
    .split('\n')
    .filter((line) => !/^(?:Warning: |\{"level":)/.test(line));
  return lines.length <= MAX_ERROR_LINES && CLIENT_ERROR.test(lines[0] ?? '');
}

/**
 * How to read each file; undefined for one that is no snapshot. Plain lines and tables without a header have no marks
 * of their own, so the files are judged together.
 */
export function detectDialects(files: readonly { name: string; head: string }[]): (Dialect | undefined)[] {
  const named = files.map(
    ({ name }) => BY_EXTENSION.find(([extension]) => extension.test(name.replace(COMPRESSED, '')))?.[1],
  );
  let formats = files.map(({ head }, i) => named[i] ?? detectFormat(head));
  const filled = files.map(({ head }) => head.trim()).filter((head) => head !== '');
  // The last item of a long line may be cut off.
  const isQuotedLine = (head: string): boolean =>
    !head.includes('\n') &&
    (parseQuotedItems(head) ?? parseQuotedItems(head.slice(0, head.lastIndexOf('","') + 1))) !== undefined;
  if (filled.length > 0 && filled.every(isQuotedLine)) return files.map(() => ({ format: 'reply' }));
  // Beside two snapshots in a known format, a file of plain text is taken for a note. A list of keys such as
  // `user:1` only looks like key=value text, and does not count as a known format.
  const known = files.filter(
    ({ head }, i) =>
      formats[i] !== undefined && formats[i] !== 'reply' && (formats[i] !== 'pairs' || /[= ]/.test(head)),
  );
  if (filled.length > 0 && formats.includes(undefined) && known.length < 2) {
    // Columns that only blanks separate are not read.
    const isPlain = files.map(
      ({ head }, i) => named[i] === undefined && formats[i] !== 'json' && !/^\s*\S+ {2,}\S/.test(head),
    );
    const plain = filled.every((head) => previewTable(head).share === 1) ? 'csv' : 'reply';
    if (isPlain.filter(Boolean).length > 1)
      formats = formats.map((format, i) => (isPlain[i] ? plain : format));
  }
  const layouts = files.map(({ head }, i) => previewTable(formats[i] === 'csv' ? head : ''));
  const headers = findHeaders(
    layouts,
    formats.some((format) => format !== undefined && format !== 'csv'),
  );
  return formats.map((format, i) => {
    if (format !== 'csv') return format && { format };
    const head = files[i]?.head ?? '';
    const hasHeader = headers[i] === true;
    const rows = RECORD_HEADING.test(head)
      ? head.split('\n').filter((line) => RECORD_HEADING.test(line)).length
      : (layouts[i]?.rows.length ?? 0) - Number(hasHeader);
    return { format, hasHeader, hasRows: rows > 1 };
  });
}

/** The format that the first lines of a file show, if they show one. */
function detectFormat(head: string): Format | undefined {
  if (NUMBERED_REPLY.test(head) || ETCD_FIELDS.test(head)) return 'reply';
  if (RECORD_HEADING.test(head)) return 'csv';
  const lines = head
    .split('\n')
    .filter((line) => !COMMENT.test(line))
    .slice(0, LINES_TESTED);
  const first = lines[0]?.trim() ?? '';
  if (SECTION.test(first)) return 'pairs';
  if (/^[{[]/.test(first)) return 'json';
  if (/^(?:---|%YAML|- )/.test(first) || /^[^\s=,;]{1,200}:(?: |$)/.test(first)) return 'yaml';
  if (/^(?:export )?[^\s=,;]{1,1000} *=/.test(first) && !/^sep=.$/.test(first)) return 'pairs';
  // Keys such as `user:1` and `user:2` are not two values of `user`.
  const names = new Set(lines.map((line) => /^[^=:]{1,200}[=:]/.exec(line)?.[0]));
  if (/^[A-Za-z_][\w.-]{0,200}:\S/.test(first) && names.size === lines.length && !names.has(undefined))
    return 'pairs';
  const { isAligned, share } = previewTable(head);
  return isAligned || (lines.length > 1 && share >= MIN_EVEN_ROWS && !/^\/[^\s,;|]*$/.test(first))
    ? 'csv'
    : undefined;
}

/**
 * Parses a snapshot. Several documents in one file are the rows of a list.
 * @throws MalformedSnapshot
 */
export function parseSnapshot(text: string, dialect: Dialect): Value {
  return decodeResponse(parseText(text, dialect));
}

function parseText(text: string, { format, hasHeader = true }: Dialect): Value {
  if (format === 'csv') return parseCsv(text, hasHeader);
  if (format === 'reply') return parseReply(text);
  if (format === 'pairs') return parsePairs(text);
  const documents = (format === 'yaml' ? parseYamlDocuments(text) : parseJsonDocuments(text)).filter(
    (document) => document !== null,
  );
  const [first] = documents;
  if (first === undefined) throw new MalformedSnapshot('it holds no data');
  if (documents.length > 1 || (format === 'json-lines' && !Array.isArray(first)))
    return liftHeader(documents);
  if (typeof first !== 'object')
    throw new MalformedSnapshot('it holds a single value; expected an object or a list');
  return first;
}
