import { cleanText } from '../../common/safety/clean-text.ts';
import { isSecretField, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { LogEvent, LogFile } from '../event.ts';
import { type FieldValue, jsonMember, ownLine, RecordValues } from '../fields/record-values.ts';
import { continueCell, opensCell } from '../formats/tables/cells.ts';
import type { TableHeader } from '../formats/tables/columns.ts';
import { cellsOfRow } from '../formats/tables/rows.ts';
import { retain } from '../lazy-event.ts';
import { readTableHeader } from '../record-lines.ts';

/** A log record during a query. Its fields are parsed on first use. A scan reuses one instance: see `retain`. */
export class QueryRecord {
  event: LogEvent;
  /** Relative to the root of the answer. */
  readonly file: string;
  node: string | undefined;
  readonly header: CsvHeader | undefined;
  #values: RecordValues | undefined;

  constructor(event: LogEvent, file: string, node: string | undefined, header?: CsvHeader) {
    this.event = event;
    this.file = file;
    this.node = node;
    this.header = header;
  }

  /** Reuses the instance for another record of the same file. */
  moveTo(event: LogEvent, node: string | undefined): void {
    this.event = event;
    this.node = node;
    this.#values = undefined;
  }

  /** A copy that stays valid when the scan moves on. */
  retain(): QueryRecord {
    return new QueryRecord(retain(this.event), this.file, this.node, this.header);
  }

  /** A field by name, in any case, with dots for nesting (`http.status`). Not masked: use `quote` to show it. */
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

  /**
   * A value as an answer may show it. Out of context a secret looks like any other word, so the value is also
   * masked if its field name marks a secret, or if masking its line removes it (`Cookie: sid=...`).
   */
  quote(name: string, value: FieldValue, maxChars: number = MAX_QUOTE_CHARS): FieldValue {
    if (typeof value === 'boolean') return value;
    if (name.split('.').some((part) => isSecretField(part, value))) return REDACTED;
    const line = ownLine(this.event);
    if (typeof value === 'number') return isMaskedByContext(String(value), line) ? REDACTED : value;
    // In a JSON line the value may be escaped, and appear literally only in the message.
    if (isMaskedByContext(value, line.includes(value) ? line : this.event.message)) return REDACTED;
    return quoteLine(value, maxChars);
  }

  #read(): RecordValues {
    const { event, header, node, file } = this;
    this.#values ??= new RecordValues(event, { node, file }, header && namedCells(event, header));
    return this.#values;
  }
}

/** Whether masking a line hides more of `part` than masking that part alone does. */
export function isMaskedByContext(part: string, line: string): boolean {
  if (!line.includes(part)) return false;
  const masked = mask(line);
  return masked !== line && !masked.includes(mask(part));
}

function mask(text: string): string {
  return maskSecrets(cleanText(text));
}

/** The header row of a CSV or TSV file. */
export type CsvHeader = TableHeader;

/** Reads the header of a table. Undefined for other files, and for W3C logs, whose records carry their own fields. */
export async function readCsvHeader(file: LogFile): Promise<CsvHeader | undefined> {
  const header = await readTableHeader(file);
  return header?.kind === 'w3c' ? undefined : header;
}

/** The non-empty cells of a record by column name. The header row and the title rows above it have none. */
function namedCells(event: LogEvent, header: CsvHeader): Record<string, string> {
  if (event.line <= header.line) return {};
  const cells = cellsOfRow(firstRow(event, header), header);
  return Object.fromEntries(
    header.names.flatMap((name, i) => (name && cells[i]?.value ? [[name, cells[i].value]] : [])),
  );
}

/** The first row of a record. Its further lines may be rows of their own, such as the frames of a stack trace. */
function firstRow({ raw, rest = [] }: LogEvent, { separator }: CsvHeader): string {
  if (rest.length === 0 || !opensCell(raw, separator)) return raw;
  const last = rest.findIndex((line) => continueCell(line, separator) !== 'open');
  return [raw, ...rest.slice(0, last < 0 ? undefined : last + 1)].join('\n');
}
