/**
 * Gives queries the fields of one log record by name, and masks their values for answers. The record comes from a row
 * of the table (table.ts), and may be text, JSON or a row of a CSV file.
 */

import { isMaskedByContext, isSecretField, maskRewritten } from '#common/safety/mask-secrets';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogEvent } from '#formats/logs/event';
import { type FieldValue, jsonMember, ownLine, RecordValues } from '#formats/logs/fields/record-values';
import type { TableHeader } from '#formats/logs/parsers/tables/columns';
import { cellsOfRow } from '#formats/logs/parsers/tables/rows';
import { continueCell, opensCell } from '#formats/tables/cells';

/** The record of a row, with its text and its fields. These are parsed on first use. */
export class RowRecord {
  readonly event: LogEvent;
  /** Relative to the root of the answer. */
  readonly file: string;
  readonly node: string | undefined;
  /** Set for a row of a CSV or TSV file. */
  readonly header: TableHeader | undefined;
  readonly #mask: (text: string) => string;
  #values: RecordValues | undefined;

  constructor(
    event: LogEvent,
    file: string,
    node: string | undefined,
    header: TableHeader | undefined,
    mask: (text: string) => string,
  ) {
    this.event = event;
    this.file = file;
    this.node = node;
    this.header = header;
    this.#mask = mask;
  }

  /** A field by name, in any case, with dots for nesting (`http.status`). Not masked: see `masked` and `quote`. */
  field(name: string): FieldValue | undefined {
    const member = this.header === undefined ? jsonMember(this.event, name) : undefined;
    return member ?? this.#read().get(name);
  }

  fieldNames(): Set<string> {
    return this.#read().names();
  }

  /** See `RecordValues.written`. */
  writtenFields(): Map<string, unknown> {
    return this.#read().written();
  }

  /** See `RecordValues.measured`. */
  measuredFields(): [name: string, value: unknown][] {
    return this.#read().measured();
  }

  /**
   * A value with its secrets masked. Out of context a secret looks like any other word, so the value is also
   * masked if its field name marks a secret, or if masking its line removes it (`Cookie: sid=...`).
   */
  masked(name: string, value: FieldValue): FieldValue {
    if (typeof value === 'boolean') return value;
    if ([name, ...name.split('.')].some((part) => isSecretField(part, value))) return REDACTED;
    const [line, text] = [ownLine(this.event), String(value)];
    // In a JSON line the value may be escaped, and appear literally only in the message.
    const context = line.includes(text) ? line : this.event.message;
    if (this.#mask(context) !== context && isMaskedByContext(text, context)) return REDACTED;
    if (typeof value === 'number') return value;
    // The text of a list or an object is written anew, without what stood around it.
    return this.#mask(context === line || this.#mask(line) === line ? value : maskRewritten(value, line));
  }

  /** A value as an answer may show it: masked, on one line and shortened. */
  quote(name: string, value: FieldValue, maxChars: number = MAX_QUOTE_CHARS): FieldValue {
    const masked = this.masked(name, value);
    return typeof masked === 'string' && masked !== REDACTED ? quoteLine(masked, maxChars) : masked;
  }

  #read(): RecordValues {
    const { event, header, node, file } = this;
    this.#values ??= new RecordValues(event, { node, file }, header && namedCells(event, header));
    return this.#values;
  }
}

/** The non-empty cells of a record by column name. */
function namedCells(event: LogEvent, header: TableHeader): Record<string, string> {
  const cells = cellsOfRow(firstRow(event, header), header);
  return Object.fromEntries(
    header.names.flatMap((name, i) => (name && cells[i]?.value ? [[name, cells[i].value]] : [])),
  );
}

/** The first row of a record. Its further lines may be rows of their own, such as the frames of a stack trace. */
function firstRow({ raw, rest = [] }: LogEvent, { separator }: TableHeader): string {
  if (rest.length === 0 || !opensCell(raw, separator)) return raw;
  const last = rest.findIndex((line) => continueCell(line, separator) !== 'open');
  return [raw, ...rest.slice(0, last < 0 ? undefined : last + 1)].join('\n');
}
