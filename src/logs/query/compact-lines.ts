import { formatTime } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { maskRewritten } from '../../common/safety/mask-secrets.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import type { LogEvent } from '../event.ts';
import { eventAttributes, withoutTraceIds } from '../fields/attributes.ts';
import { exactNumber, type FieldValue, isJsonRecord, ownLine } from '../fields/record-values.ts';
import { findMembers } from '../formats/json/members.ts';
import { shapeOf } from '../templates/shape.ts';
import type { RecordRow } from './answer-schema.ts';
import type { TextSearch } from './filters.ts';
import { isMaskedByContext, type QueryRecord } from './record-fields.ts';
import { comparePositions, type Position, type RecordPage } from './record-page.ts';
import { hiddenMatches, recordRow, selectFields } from './record-row.ts';

/** A record and its repeats. */
export interface FoldedRow extends RecordRow {
  repeats?: { count: number; last: string | undefined };
}

interface Fold {
  position: Position;
  record: QueryRecord;
  count: number;
  lastMs: number;
}

/** The time in an access log line: in brackets after the empty identity columns, in ISO 8601, or as W3C columns. */
const ACCESS_LOG_TIME =
  /(?: - -)? ?\[\d[^\]]{8,40}\]| ?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z|^\d{4}-\d\d-\d\d\s[\d:.]{8,18}/;
const ACCESS_LOG_FORMATS: ReadonlySet<string> = new Set(['access-log', 'aws-alb', 'aws-elb']);
/** A member this long that the message contains is a copy of it; a shorter one may match by chance. */
const MIN_COPY_CHARS = 20;
/** Characters of the distinct records held for folding. Beyond that, a later repeat starts a new line. */
const MAX_PENDING_CHARS = 8_000_000;
const MIN_RECORD_CHARS = 200;

/**
 * Folds the repeats within each file and offers the result to a page. Records are repeats if they have the same
 * node, level and text, whether or not they are adjacent.
 */
export class RepeatFolder {
  readonly #page: RecordPage<FoldedRow>;
  readonly #fields: readonly string[] | undefined;
  readonly #search: TextSearch | undefined;
  readonly #pending = new Map<string, Fold>();
  #pendingChars = 0;
  #fileIndex = 0;

  constructor(page: RecordPage<FoldedRow>, fields: readonly string[] | undefined, search?: TextSearch) {
    this.#page = page;
    this.#fields = fields;
    this.#search = search;
  }

  add(record: QueryRecord, position: Position): void {
    if (position.fileIndex !== this.#fileIndex || this.#pendingChars > MAX_PENDING_CHARS) this.flush();
    this.#fileIndex = position.fileIndex;
    const { event, node } = record;
    const rest = (event.own ?? event).rest?.join('\n') ?? '';
    const text = this.#fields
      ? JSON.stringify(this.#fields.map((name) => record.field(name)))
      : recordBody(event);
    // Further lines may differ in their numbers, unless a search may quote one of them.
    const restKey =
      this.#search !== undefined ? rest : this.#fields === undefined && rest !== '' && shapeOf(rest);
    const key = `${node} ${event.level} ${restKey} ${text}`;
    const lastMs = event.timeMs ?? Number.NEGATIVE_INFINITY;
    const fold = this.#pending.get(key);
    if (fold === undefined) {
      this.#pending.set(key, { position: { ...position }, record: record.retain(), count: 1, lastMs });
      this.#pendingChars += Math.max(MIN_RECORD_CHARS, event.raw.length + rest.length);
      return;
    }
    fold.count += 1;
    fold.lastMs = Math.max(fold.lastMs, lastMs);
    if (comparePositions(position, fold.position) < 0)
      Object.assign(fold, { position: { ...position }, record: record.retain() });
  }

  /** Offers the pending lines to the page. Call after the last record. */
  flush(): void {
    for (const fold of this.#pending.values()) this.#page.offer(fold.position, () => () => this.#toRow(fold));
    this.#pending.clear();
    this.#pendingChars = 0;
  }

  #toRow({ record, count, lastMs }: Fold): FoldedRow {
    const { file, event, node } = record;
    const text = this.#fields
      ? selectFields(record, this.#fields).map(formatPair).join(' ')
      : compactText(event);
    const row: FoldedRow = {
      ...recordRow(file, event, node, text),
      ...hiddenMatches(event, text, this.#search),
    };
    if (this.#fields) delete row.more_lines;
    if (count > 1) row.repeats = { count, last: formatTime(lastMs) };
    return row;
  }
}

/** The text of a record without its header and trace ids, masked and shortened. */
export function compactText(event: LogEvent): string {
  const line = ownLine(event);
  // What was read as the end of the header may be the key of a secret: `INFO password: ...`.
  return quoteLine(isMaskedByContext(event.message, line) ? line : maskRewritten(recordBody(event), line));
}

/**
 * Formats rows as `file:line time node level text`. As with grep, the file is left out if only one was read.
 * The node is left out if the file name contains it, and the date if it is the returned `date`.
 */
export function formatLines(
  rows: readonly FoldedRow[],
  withFile: boolean,
): { date?: string; lines: string[] } {
  const date = rows.find((row) => row.time !== undefined)?.time?.split('T')[0];
  const clock = (time: string | undefined): string | undefined =>
    time?.startsWith(`${date}T`) ? time.slice(`${date}T`.length, -1) : time;
  const lines = rows.map((row) => {
    const notes: string[] = [];
    if (row.repeats) {
      const { count, last } = row.repeats;
      notes.push(last === undefined || last === row.time ? `x${count}` : `x${count}, last ${clock(last)}`);
    }
    if (row.more_lines !== undefined) notes.push(`+${counted(row.more_lines, 'line')}`);
    const parts = [
      withFile ? `${row.file}:${row.line}` : `${row.line}:`,
      clock(row.time),
      row.node === undefined || row.file.includes(row.node) ? undefined : row.node,
      row.level,
      row.text,
      notes.length > 0 ? `(${notes.join('; ')})` : undefined,
      ...(row.matches ?? []).map((match) => `| line ${match.line}: ${match.text}`),
      row.more_matches === undefined ? undefined : `| +${counted(row.more_matches, 'matching line')}`,
    ];
    return parts.filter((part) => part !== undefined && part !== '').join(' ');
  });
  return { ...(date !== undefined && { date }), lines };
}

function recordBody(event: LogEvent): string {
  const line = ownLine(event);
  const { message, format } = event;
  if (isJsonRecord(event) || format === 'logfmt') return structuredBody(event);
  // The message of these is the request alone; the client, upstream and status surround it.
  if (ACCESS_LOG_FORMATS.has(format)) {
    const hasSyslogHeader = event.own === undefined && event.component !== undefined;
    return line
      .slice(hasSyslogHeader ? line.indexOf(': ') + 1 : 0)
      .replace(ACCESS_LOG_TIME, '')
      .trim();
  }
  let start = line.endsWith(message) ? line.length - message.length : line.indexOf(message);
  if (start < 0) return event.own?.lacksFields === true ? message : structuredBody(event);
  // A quoted message keeps its opening marks: `["became leader"] [term=12]`.
  while (start > 0 && '["'.includes(line.charAt(start - 1))) start--;
  return withoutTraceIds(line.slice(start));
}

/** The message, then the members that are not part of the header as `key=value`. */
function structuredBody(event: LogEvent): string {
  // A record without a message member has its whole line as the message.
  const isWholeLine = event.message.startsWith('{') || event.message === ownLine(event);
  const text = isWholeLine && findMembers(event.fields ?? {}).message === undefined ? '' : event.message;
  const pairs = eventAttributes(event).flatMap(({ name, value }) => {
    if (typeof value === 'number') return formatPair([name, exactNumber(event, name, value)]);
    if (typeof value !== 'string') return `${name}=${JSON.stringify(value)}`;
    return value.length >= MIN_COPY_CHARS && text.includes(value) ? [] : formatPair([name, value]);
  });
  return [text, ...pairs].join(' ').trim();
}

/** Quotes a value that has separators in it, so that masking sees where it ends. */
function formatPair([name, value]: [string, FieldValue]): string {
  const needsQuotes = typeof value === 'string' && /[\s"'\\,;&(){}[\]<>]|^[=:]/.test(value);
  return `${name}=${needsQuotes ? JSON.stringify(value) : value}`;
}
