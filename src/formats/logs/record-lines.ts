/**
 * The step between reading the lines of a log and parsing them. A margin is a prefix of every line that is
 * not part of the log, such as a line number. A header is here the row that names a table's columns. A pair
 * is a setting whose name and value are on separate lines, so that only the name shows whether the value is a
 * secret.
 */
import { HASH, skipSpaces } from '#common/chars';
import { isValueLine, maskAboveName, SecretPairs } from '#common/safety/secrets/secret-names';
import type { RowJoiner } from '../tables/rows.ts';
import type { FormatContext } from './parsers/format.ts';
import { closesBlock, openingIndent, opensDocument } from './parsers/records/json-block.ts';
import type { TableHeader } from './parsers/tables/columns.ts';
import { findHeader, isHeadComplete, TABLE_FILE } from './parsers/tables/header.ts';
import { maskSecretCells, tableRows } from './parsers/tables/rows.ts';
import { isW3cDirective, parseW3cHeader } from './parsers/tables/w3c.ts';

/** Receives a line or a joined table row, with the number of its first line. */
type TextReceiver = (text: string, line: number) => boolean;

interface KeptLine {
  text: string;
  line: number;
  /** The header in force at this line. */
  columns: TableHeader | undefined;
}

/** The start or end of a Markdown code block. */
const FENCE = /^```[\w-]{0,20}\s*$/;

/**
 * Prepares a file's lines for parsing. It removes the margin, finds the header of a table or a W3C log, joins the lines
 * of a row, masks secret columns and pairs, and reverses a file whose newest record comes first.
 */
export class RecordLines {
  /** The header that was found at the start of the file. */
  header: TableHeader | undefined;
  readonly #context: FormatContext;
  readonly #onText: TextReceiver;
  readonly #name: string;
  readonly #kept: KeptLine[] | undefined;
  /** The first lines of the file, held until it is known whether they include a header. */
  #head: string[] | undefined = [];
  #rows: RowJoiner | undefined;
  readonly #pairs = new SecretPairs();
  /** The value of a pair, held until the next line shows whether it is a secret. */
  #value: { text: string; line: number } | undefined;
  /** Whether the text was pasted with the code block around it. */
  #isFenced = false;

  /** @param name the file's name, for its extension */
  constructor(context: FormatContext, onText: TextReceiver, newestFirst: boolean, name = 'text') {
    this.#context = context;
    this.#onText = onText;
    this.#name = name;
    if (newestFirst) context.isReversed = true;
    this.#kept = newestFirst ? [] : undefined;
  }

  /** Takes the next line; false when no more are wanted. */
  push(written: string, line: number): boolean {
    const head = this.#head;
    if (head === undefined) return this.#pushBody(written, line);
    if (line !== head.length + 1) return this.#releaseHead() && this.#pushBody(written, line);
    head.push(written);
    return !isHeadComplete(head) || this.#releaseHead();
  }

  end(): void {
    this.#releaseHead();
    this.#rows?.end();
    this.releaseValue();
    const last = this.#context.columns;
    for (const { text, line, columns } of reverseRecords(this.#kept?.splice(0) ?? [])) {
      this.#context.columns = columns;
      if (!this.#onText(text, line)) return;
    }
    this.#context.columns = last;
  }

  /** Whether a line is held back until more have come. Those that are kept for reversing do not count. */
  get isHolding(): boolean {
    return this.#head !== undefined || this.#value !== undefined || this.#rows?.isOpen === true;
  }

  /** Whether the next line must be pushed, since it may complete a held one or be masked because of an earlier one. */
  get needsNextLine(): boolean {
    return this.isHolding || this.#pairs.isOpen;
  }

  /** A reader for a later part of the same file. `context` has the columns that are in force there. */
  resume(context: FormatContext, onText: TextReceiver): RecordLines {
    const resumed = new RecordLines(context, onText, this.#kept !== undefined, this.#name);
    const { columns } = context;
    resumed.#head = undefined;
    resumed.#isFenced = this.#isFenced;
    if (columns !== undefined && this.#rows !== undefined)
      resumed.#rows = tableRows(columns, (row, line) => resumed.#emit(row, line));
    return resumed;
  }

  #releaseHead(): boolean {
    const head = this.#head;
    if (head === undefined) return true;
    this.#head = undefined;
    this.#isFenced = FENCE.test(head[0] ?? '');
    const name = this.#name;
    const header = findHeader(
      head.map((text) => this.#withoutMargin(text)),
      name,
    );
    this.header = header;
    // Above a table that a program printed, there is its other output and no title.
    const hasTitle = header?.kind === 'export' || TABLE_FILE.test(name);
    for (const [index, text] of head.entries()) {
      const line = index + 1;
      const isSkipped = header !== undefined && (hasTitle ? line <= header.line : line === header.line);
      if (!isSkipped && !this.#pushBody(text, line)) return false;
      if (line === header?.line) this.#startTable(header, text);
    }
    return true;
  }

  #startTable(header: TableHeader, written: string): void {
    // What only the rows start with is no margin but their first column: a row number, or padding.
    if (this.#withoutMargin(written) === written) this.#context.margin = undefined;
    this.#context.columns = header;
    this.#rows = tableRows(header, (row, line) => this.#emit(row, line));
  }

  #pushBody(written: string, line: number): boolean {
    if (this.#isFenced && FENCE.test(written)) return true;
    const text = this.#withoutMargin(written);
    if (this.#rows !== undefined) return this.#rows.push(text, line);
    if (text.length === 0 || text.charCodeAt(0) !== HASH) return this.#emit(text, line);
    const context = this.#context;
    const header = parseW3cHeader(text, line);
    if (header !== undefined) context.columns = header;
    return header !== undefined || isW3cDirective(text) || this.#emit(text, line);
  }

  #withoutMargin(text: string): string {
    const { margin } = this.#context;
    return margin === undefined ? text : text.replace(margin, '');
  }

  #emit(written: string, line: number): boolean {
    const { columns } = this.#context;
    const text = columns === undefined ? this.#pairs.mask(written) : maskSecretCells(written, columns);
    if (!this.releaseValue(written)) return false;
    if (columns !== undefined || !isValueLine(text)) return this.#deliver(text, line);
    this.#value = { text, line };
    return true;
  }

  /** Passes on the line that is held, if any. */
  releaseValue(next = ''): boolean {
    const value = this.#value;
    this.#value = undefined;
    return value === undefined || this.#deliver(maskAboveName(value.text, next), value.line);
  }

  #deliver(text: string, line: number): boolean {
    if (this.#kept === undefined) return this.#onText(text, line);
    this.#kept.push({ text, line, columns: this.#context.columns });
    return true;
  }
}

/** Reverses the lines, but keeps those of a pretty-printed JSON object in order. */
function reverseRecords(lines: readonly KeptLine[]): KeptLine[] {
  if (opensDocument(lines[0]?.text ?? '', lines[1]?.text)) return [...lines];
  const records: KeptLine[][] = [];
  for (let at = 0; at < lines.length;) {
    const end = endOfBlock(lines, at) ?? at + 1;
    records.push(lines.slice(at, end));
    at = end;
  }
  return records.reverse().flat();
}

/** The index after the pretty-printed object that opens at `start`; undefined if none does. */
function endOfBlock(lines: readonly KeptLine[], start: number): number | undefined {
  const indent = openingIndent(lines[start]?.text ?? '');
  for (let at = start + 1; indent >= 0 && at < lines.length; at++) {
    const text = lines[at]?.text ?? '';
    if (skipSpaces(text, 0) <= indent) return closesBlock(text, indent) ? at + 1 : undefined;
  }
  return undefined;
}
