/**
 * Runs the two general readers, for JSON of no known format and for the printed output of tools, on the start of a
 * file without storing any series. read-metrics.ts uses the result to choose a reader, and probe.ts to tell metrics
 * from logs.
 */

import { soleTime } from './printed/line-times.ts';
import { PrintedReader } from './printed/printed-reader.ts';
import type { RowShape, RowSink } from './row-sink.ts';
import { JsonDocuments } from './shapes/documents.ts';

const JSON_START = /^\s*(?:\[\s*){0,2}\{\s*"|^\s*\[\s*\[/;
const LINES = 120;
/**
 * The preview stops once the skipped lines outnumber the rows by more than this number, which leaves room for
 * titles and banners: 21 skipped lines before the first row end it.
 */
const LINES_BEFORE_ROWS = 20;

/** The rows and the skipped lines in the start of a file. */
export class Preview implements RowSink {
  readonly rows: { table: RowShape; time: string; cells: readonly string[] }[] = [];
  readonly skipped: string[] = [];
  /** The reader that fits the file. Undefined for other text, such as CSV or a log. */
  readonly kind: 'json' | 'printed' | undefined;

  /** @param isDecisive says whether a skipped line ends the preview, as a log record may */
  constructor(head: string, isDecisive?: (skipped: string) => boolean) {
    if (JSON_START.test(head)) {
      const { reader } = new JsonDocuments(this);
      reader.push(Buffer.from(head));
      reader.end();
      this.kind = 'json';
      return;
    }
    const reader = new PrintedReader(this);
    for (const [i, text] of head.split(/\r\n?|\n/, LINES).entries()) {
      reader.push(text, i + 1);
      if (
        this.skipped.length > LINES_BEFORE_ROWS + this.rows.length ||
        isDecisive?.(this.skipped.at(-1) ?? '')
      )
        break;
    }
    const hasTabs = reader.hasTabs || (this.rows[0]?.table.isHeadless && head.includes('\t'));
    const hasBlocks = reader.timeLines > 1 && soleTime(head.split('\n', 1)[0]?.trim() ?? '') !== undefined;
    const isDelimited =
      (hasTabs && !hasBlocks) || this.rows.every(({ time, cells }) => time === '' && cells.length < 2);
    this.kind = !isDelimited && this.rows.length > this.skipped.length ? 'printed' : undefined;
  }

  row(table: RowShape, time: string, cells: readonly string[]): void {
    this.rows.push({ table, time, cells });
  }

  skip(text: string): void {
    this.skipped.push(text);
  }

  lack(): void {
    // The start of a file is expected to be incomplete.
  }
}
