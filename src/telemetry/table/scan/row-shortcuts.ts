/**
 * Lets the rows of a CSV or TSV log skip the parsers. The message of a row takes a shortcut like a line, and its other
 * cells are looked up. The row gets the form and the values that the parsers would have led to.
 *
 * A shortcut (shortcuts.ts) reads a line without the parsers, from what an earlier line like it showed. A form is a
 * group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 *
 * A variant is the lines with the same fixed words that also agree in the slots that decide their level or status.
 */

import { trimEnd } from '#common/chars';
import type { LogEvent } from '#formats/logs/event';
import { hasNoMessage } from '#formats/logs/fields/record-values';
import { timeInEnvelope } from '#formats/logs/parsers/envelopes/unwrap';
import type { FormatContext } from '#formats/logs/parsers/format';
import { lineWithFields } from '#formats/logs/parsers/json/envelopes';
import type { LoneRecord } from '#formats/logs/parsers/records/lone-record';
import type { TableHeader } from '#formats/logs/parsers/tables/columns';
import { rowMessage } from '#formats/logs/parsers/tables/exports';
import { cellsOfRow, maskSecretCells } from '#formats/logs/parsers/tables/rows';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import type { Cell } from '#formats/tables/cells';
import { holdsSpan } from '../../spans/readers/span-layout.ts';
import { type Hash, HashMap } from '../hashing.ts';
import type { Form, Table } from '../table.ts';
import { TOLERANCE_MS } from './line-time.ts';
import { fieldsOf, type Labels, RowLabels } from './row-labels.ts';
import { RowTimes } from './row-times.ts';
import { type LineSource, Shortcuts, type Variant } from './shortcuts.ts';

/** The file that a row is from. */
export interface RowSource extends Omit<LineSource, 'streamsByHash'> {
  /** Scans the text of a record for its values, and returns its hash. */
  scanText(text: string): Hash;
  /** The form of a parsed record. It leaves the values and the hash of the record's text in the scanner. */
  formOf(event: LogEvent): { form: Form; text: string; hash: Hash };
}

/** The forms of the rows whose messages are of one variant. */
interface RowForms {
  /** Whether the text of such a record is its message with the other columns, as JSON. */
  hasFields: boolean;
  /** By the hash of that text. */
  byHash: HashMap<Form>;
}

const MAX_CACHED = 500_000;

export class RowShortcuts implements LineSource {
  /** What `read` found. The values are in the scanner of the source. */
  form: Form | undefined;
  timeMs = Number.NaN;
  stream = 0;
  isBare = false;
  streamsByHash = new HashMap<number>();
  readonly #header: TableHeader;
  readonly #source: RowSource;
  readonly #labels: RowLabels;
  readonly #times: RowTimes;
  readonly #messages: Shortcuts;
  /** False for the variants whose rows must be parsed. */
  readonly #forms = new Map<Variant, RowForms | false>();
  readonly #message: Buffer;
  #cached = 0;
  /** Of the row that is being read. */
  #cells: readonly Cell[] = [];
  #rowMs = 0;

  /** @param maxBytes the length of the longest row that it is given */
  constructor(header: TableHeader, table: Table, source: RowSource, maxBytes: number) {
    this.#header = header;
    this.#source = source;
    this.#labels = new RowLabels(header);
    this.#times = new RowTimes(header);
    this.#messages = new Shortcuts(table, { makesForms: false });
    this.#message = Buffer.alloc(maxBytes);
  }

  get context(): FormatContext {
    return this.#source.context;
  }

  get trial(): FormatContext {
    return this.#source.trial;
  }

  streamOf(event: LogEvent): number {
    return this.#source.streamOf(event);
  }

  /** Parses the current row with another message. It has no time then, unless the message has one. */
  tryLine(message: string): LoneRecord | undefined {
    const { separator, times, message: column } = this.#header;
    const values = this.#cells.map(({ value }, i) =>
      i === column ? message : times.includes(i) ? '' : value,
    );
    const { trial } = this;
    trial.enclosingMs = this.#rowMs;
    const record = this.#source.tryLine(
      values.map((value) => `"${value.replaceAll('"', '""')}"`).join(separator),
    );
    trial.enclosingMs = undefined;
    if (record === undefined || record.isPart || hasNoMessage(record.event)) return undefined;
    if (trial.isTimedByEnvelope === true) record.event.timeMs = undefined;
    return record;
  }

  /** Reads a line that is a whole row. False if it has no shortcut. */
  read(bytes: Buffer, start: number, end: number, seed: number): boolean {
    const [header, messages, { context }] = [this.#header, this.#messages, this];
    const line = bytes.toString('utf8', start, end);
    const row = maskSecretCells(line, header);
    const plain = stripEscapes(row);
    const cells = cellsOfRow(trimEnd(plain), header);
    if (cells.length !== header.names.length || cells.at(-1)?.quoting === 'open') return false;
    const message = rowMessage(cells, header.message).trimEnd();
    const labels = message !== '' && this.#labels.of(cells, this.trial);
    const rowStart = plain === line && line.length === end - start ? start : undefined;
    const rowMs = labels ? this.#times.read(cells, bytes, rowStart, context) : undefined;
    if (!labels || rowMs === undefined) return false;
    this.#cells = cells;
    this.#rowMs = rowMs;
    this.streamsByHash = labels.streamsByHash;
    // The row supplies the date that its message may lack.
    const { sawDateless } = context.time;
    const isRead = messages.read(this.#message, 0, this.#message.write(message), seed ^ labels.seed, this);
    context.time.sawDateless = sawDateless;
    const { variant, timeMs } = messages;
    if (!isRead || variant === undefined) return false;
    this.timeMs = Number.isNaN(timeMs) ? rowMs : (timeInEnvelope(timeMs, rowMs, message) ?? Number.NaN);
    this.stream = messages.stream;
    this.isBare = messages.isBare;
    this.form = Number.isNaN(this.timeMs) ? undefined : this.#formOf(variant, row, message, labels);
    return this.form !== undefined;
  }

  #formOf(variant: Variant, row: string, message: string, labels: Labels): Form | undefined {
    const textOf = (hasFields: boolean): string => {
      const fields = hasFields ? fieldsOf(labels, this.#cells) : undefined;
      return fields === undefined ? message : lineWithFields(message, fields);
    };
    let forms = this.#forms.get(variant);
    if (forms === false) return undefined;
    const known = forms?.byHash.get(this.#source.scanText(textOf(forms.hasFields)));
    if (known !== undefined || this.#cached++ >= MAX_CACHED) return known;
    const event = this.#source.tryLine(row)?.event;
    const parsed = event && !holdsSpan(event) ? this.#source.formOf(event) : undefined;
    forms ??= { hasFields: parsed?.text !== message, byHash: new HashMap() };
    // The record may have another text than expected, for example if the cell holds a collector's wrapper.
    const isAlike = parsed?.text === textOf(forms.hasFields) && isSameTime(event?.timeMs, this.timeMs);
    this.#forms.set(variant, isAlike && forms);
    if (!isAlike) return undefined;
    return forms.byHash.get(parsed.hash) ?? forms.byHash.add(parsed.hash, parsed.form);
  }
}

function isSameTime(parsedMs: number | undefined, readMs: number): boolean {
  return parsedMs !== undefined && Math.abs(parsedMs - readMs) <= TOLERANCE_MS;
}
