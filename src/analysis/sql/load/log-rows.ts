/**
 * Converts log records to rows of the SQL table `logs`, with secrets masked. Parsing is costly, so only the *parts*
 * (columns and attributes) that the query needs are filled. A *form* is the records that differ only in their variable
 * parts, and a *stream* is the records of one file with the same writer. A line is *plain* if it has no secret or
 * escape, so that its pieces can be stored as written.
 */

import { cleanText } from '#common/safety/clean-text';
import { isMaskedByContext, maskFields, maskRewritten } from '#common/safety/mask-secrets';
import { mapStrings } from '#common/safety/safe-output';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogEvent } from '#formats/logs/event';
import { isJsonRecord } from '#formats/logs/fields/record-values';
import { findTraceIds } from '#formats/logs/fields/trace-ids';
import { findMembers } from '#formats/logs/parsers/json/members';
import { templatesOf } from '#telemetry/table/kinds';
import type { RowRecord } from '#telemetry/table/row-record';
import type { TableAccess } from '#telemetry/table/table-access';
import { streamsNamed } from '../../query/filters.ts';
import { typed } from '../values.ts';
import { LineMessages } from './line-messages.ts';
import { NamedAttributes } from './named-attributes.ts';
import { keysIn, type LoadPart } from './parts.ts';
import type { TableWriter } from './table-writer.ts';
import type { ValueMasker } from './value-masker.ts';

/** A longer record may have been truncated, or be one of a batch. */
const MAX_PLAIN_CHARS = 4000;

/** Writes the rows of `logs`. A record is parsed only if a loaded column needs that. */
export class LogRows {
  readonly #access: TableAccess;
  readonly #writer: TableWriter;
  readonly #masker: ValueMasker;
  readonly #wanted: { hasText: boolean; hasComponents: boolean; hasTraceIds: boolean };
  readonly #messages: LineMessages;
  /** Undefined if all attributes are loaded. */
  readonly #keys: readonly string[] | undefined;
  readonly #named: NamedAttributes | undefined;
  /** For each stream its masked service, node and file; undefined if its rows are not loaded. */
  readonly #streams: ((string | undefined)[] | undefined)[];

  constructor(access: TableAccess, writer: TableWriter, masker: ValueMasker, parts: readonly LoadPart[]) {
    const { table, nodes } = access.loaded;
    const isWanted = writer.scope.nodes && streamsNamed(access.loaded, writer.scope.nodes);
    this.#access = access;
    this.#writer = writer;
    this.#masker = masker;
    const keys = keysIn(parts);
    this.#wanted = {
      hasText: parts.includes('log text'),
      hasComponents: parts.includes('log components'),
      hasTraceIds: parts.includes('log trace ids'),
    };
    this.#messages = new LineMessages(access);
    this.#keys = keys;
    const read = (record: RowRecord) => (isUnwrapped(record) ? attributesOf(record, keys) : undefined);
    this.#named = keys?.length ? new NamedAttributes(access, keys, read) : undefined;
    this.#streams = table.streams.map(({ resource, file: { log } }, stream) => {
      const node = nodes.byStream[stream];
      if (isWanted?.[stream] === false) return undefined;
      return [resource?.service ?? node, node, log.name].map((name) => masker.text(name));
    });
  }

  /** Whether a row is in the scope. */
  has(row: number): boolean {
    const { table } = this.#access.loaded;
    return this.#streams[table.stream[row] ?? 0] !== undefined && this.#writer.hasTime(table.timeOf(row));
  }

  add(row: number): void {
    const { table } = this.#access.loaded;
    const [service, node, file] = this.#streams[table.stream[row] ?? 0] ?? [];
    const { id, level } = table.formOf(row);
    const timeMs = table.timeOf(row);
    const { hasText, hasComponents, hasTraceIds } = this.#wanted;
    const hasAttributes = this.#keys?.length !== 0;
    let isParsed = hasComponents || hasTraceIds;
    const named = isParsed ? undefined : this.#named?.of(row, this.#isPlain);
    isParsed ||= hasAttributes && named === undefined;
    const message = hasText && !isParsed ? this.#messages.of(row, this.#isPlain) : undefined;
    isParsed ||= hasText && message === undefined;
    const record = isParsed ? this.#access.record(row) : undefined;
    const text = record && maskedText(record.event, this.#masker, this.#access.mask);
    const traceId = hasTraceIds && record ? findTraceIds(record.event)?.traceId : undefined;
    const component = hasComponents ? record?.event.component : undefined;
    const attributes =
      hasAttributes && record && text ? this.#attributes(record, text) : named && this.#measure(named);
    this.#writer.add('logs', Number.isNaN(timeMs) ? undefined : timeMs, [
      service,
      node,
      level,
      component && text?.safe(component),
      hasText ? (message ?? text?.message()) : undefined,
      id,
      traceId && text?.safe(traceId),
      file,
      table.line[row],
      attributes && JSON.stringify(attributes),
    ]);
  }

  /** The text for each id in the column `template`. The ids are those of forms. */
  templates(): Iterable<[number, string]> {
    return this.#writer.scope.parts.includes('log templates')
      ? templatesOf(this.#access.loaded).entries()
      : [];
  }

  readonly #isPlain = (lines: string): boolean => isPlainText(lines) && this.#access.mask(lines) === lines;

  #attributes(record: RowRecord, { isPlain, hasSecret }: MaskedText): Record<string, unknown> {
    const attributes = this.#measure(attributesOf(record, this.#keys));
    return isPlain && isUnwrapped(record)
      ? attributes
      : this.#mask(attributes, hasSecret ? record : undefined);
  }

  #measure(attributes: Record<string, unknown>): Record<string, unknown> {
    for (const key in attributes) this.#masker.measures.add(key, attributes[key]);
    return attributes;
  }

  /** @param record given if its lines hold a secret, which may be recognizable only there */
  #mask(attributes: Record<string, unknown>, record: RowRecord | undefined): Record<string, unknown> {
    const masked: Record<string, unknown> = Object.create(null);
    for (const [name, value] of Object.entries(attributes)) {
      const key = this.#masker.text(name);
      if (typeof value === 'object') {
        const maskText = (text: string): string => this.#masker.text(text);
        const maskedValue = maskFields({ [name]: record === undefined ? value : maskedIn(record, value) })[
          name
        ];
        masked[key] = mapStrings(maskedValue, maskText, maskText);
      } else if (record?.quote(name, String(value)) === REDACTED) masked[key] = REDACTED;
      else {
        const text = record === undefined ? String(value) : maskRewritten(String(value), record.event.raw);
        masked[key] = typed(this.#masker.attribute(name, text));
      }
    }
    return masked;
  }
}

/** A list or an object without the items that masking removes from its record, such as the parameters of a statement. */
function maskedIn(record: RowRecord, value: unknown): unknown {
  const mask = (_: string, item: unknown): unknown =>
    typeof item === 'string' || typeof item === 'number' ? record.masked('', item) : item;
  return JSON.parse(JSON.stringify(value, mask));
}

type MaskedText = ReturnType<typeof maskedText>;

/** Whether the parts of some lines without a secret are stored as they are written. */
function isPlainText(lines: string): boolean {
  return lines.length < MAX_PLAIN_CHARS && !lines.includes('\\') && cleanText(lines) === lines;
}

/**
 * Whether a record is a bare line, and not in an envelope or a table such as CSV, where a value's name is not beside
 * it.
 */
function isUnwrapped({ event, header }: RowRecord): boolean {
  return event.envelope === undefined && header === undefined;
}

/** The masked message of a record, and `safe`, which masks any other part of it. */
function maskedText(event: LogEvent, masker: ValueMasker, mask: (lines: string) => string) {
  const { raw, rest = [] } = event.own ?? event;
  const lines = rest.length === 0 ? raw : [raw, ...rest].join('\n');
  const hasSecret = mask(lines) !== lines;
  // The parts of such a record are verbatim parts of lines without a secret, so they need no masking of their own.
  const isPlain = !hasSecret && isPlainText(lines);
  const safe = (text: string): string => {
    if (isPlain && lines.includes(text)) return text;
    if (!hasSecret) return masker.text(text);
    return isMaskedByContext(text, lines) ? REDACTED : masker.text(maskRewritten(text, lines));
  };
  const isContinued = rest.length > 0 && !isJsonRecord(event);
  const message = (): string => safe(isContinued ? [event.message, ...rest].join('\n') : event.message);
  return { message, safe, isPlain, hasSecret };
}

/**
 * The named values of a record, except those that are columns.
 * @param keys the wanted keys, or undefined for all
 */
function attributesOf(record: RowRecord, keys: readonly string[] | undefined): Record<string, unknown> {
  const { fields, message, own, pid } = record.event;
  const { time, level } = fields === undefined ? {} : findMembers(fields);
  const attributes: Record<string, unknown> = Object.create(null);
  for (const [name, value] of record.writtenFields())
    if (
      keys?.includes(name) !== false &&
      value !== message &&
      value !== own?.raw &&
      name !== time?.key &&
      name !== level?.key
    )
      attributes[name] = typeof value === 'string' ? typed(value) : value;
  for (const [name, value] of record.measuredFields())
    if (keys?.includes(name) !== false) attributes[name] ??= value;
  if (pid !== undefined && keys?.includes('pid') !== false) attributes.pid ??= pid;
  return attributes;
}
