/**
 * Reads the log lines around each line that a report quotes. They become a detail: a dialog that opens from a
 * link in the HTML report.
 */

import type { RunContext } from '#common/run-context';
import { quoteEvidence } from '#common/safety/quote-line';
import { sanitize, sanitizeLine } from '#common/safety/safe-output';
import type { LogFile } from '#formats/logs/event';
import { readLinesAround } from '#formats/logs/lines-around';
import type { Block, Detail, Inline, Line } from '#reports/document';

const AROUND = 4;
const MAX_PLACES = 400;

/** A line that the report quotes. */
export interface Quote {
  file: string;
  line: number;
  text?: string | undefined;
}

/** Collects the lines that a report links to. Their details are filled in by `read`. */
export class ContextLines {
  readonly #places = new Map<string, Quote & { id: string }>();
  readonly #pending: { quote: Quote; lines: Line[] }[] = [];
  readonly #files: ReadonlyMap<string, LogFile>;

  /** @param logs the files whose lines have context, which those of spans and metrics do not */
  constructor(logs: readonly LogFile[]) {
    this.#files = new Map(logs.map((file) => [sanitize({ file: file.name }).file, file]));
  }

  /** The id of the detail that shows a line in context. Undefined if it has none, and once there are too many. */
  idOf(quote: Quote): string | undefined {
    if (!this.#files.has(quote.file)) return undefined;
    const key = `${quote.file}:${quote.line}`;
    const known = this.#places.get(key);
    if (known !== undefined || this.#places.size >= MAX_PLACES) return known?.id;
    const id = `line-${this.#places.size + 1}`;
    this.#places.set(key, { ...quote, id });
    return id;
  }

  /** `file:line`, as a link if possible. */
  link(quote: Quote): Inline {
    const [link, opens] = [`${quote.file}:${quote.line}`, this.idOf(quote)];
    return opens === undefined ? link : { link, opens };
  }

  /** A line in context, for another detail. */
  block(quote: Quote): Block {
    if (!this.#files.has(quote.file))
      return { lines: [{ source: '', text: { code: quote.text ?? '' }, isFocus: true }] };
    const lines: Line[] = [];
    this.#pending.push({ quote, lines });
    return { lines };
  }

  /** Fills in the details, reading each file once. If time runs out or a file is gone, they have only the quote. */
  async read(context: RunContext): Promise<Detail[]> {
    const details = [...this.#places].map(([title, quote]) => ({
      id: quote.id,
      title,
      blocks: [this.block(quote)],
    }));
    for (const [name, wanted] of Map.groupBy(this.#pending, ({ quote }) => quote.file)) {
      const file = this.#files.get(name);
      const windows = wanted.map(({ quote }) => ({ first: quote.line - AROUND, last: quote.line + AROUND }));
      const isInTime = performance.now() < (context.deadlineMs ?? Infinity);
      const found =
        file && isInTime ? await readLinesAround(file, windows, context).catch(() => undefined) : undefined;
      context.signal?.throwIfAborted();
      for (const { quote, lines } of wanted) lines.push(...linesAround(quote, found?.texts ?? new Map()));
    }
    return details;
  }
}

function linesAround(quote: Quote, texts: ReadonlyMap<number, string>): Line[] {
  const rows = [...texts].filter(
    ([line, text]) => Math.abs(line - quote.line) <= AROUND && text.trim() !== '',
  );
  if (!rows.some(([line]) => line === quote.line))
    return [
      { source: String(quote.line), text: { code: quote.text ?? '' }, isFocus: true },
      { source: '', text: { faint: 'The lines around it could not be read.' } },
    ];
  return rows.map(([line, raw]) => ({
    source: String(line),
    text: { code: sanitizeLine(quoteEvidence(raw)) },
    isFocus: line === quote.line,
  }));
}
