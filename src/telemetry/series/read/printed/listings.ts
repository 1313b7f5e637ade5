/**
 * Reads output that lists points without a header: `promtool query` and `aws cloudwatch --output text`.
 * printed-reader.ts offers each line here before it looks for columns. Each point becomes a row of metric, value
 * and unit.
 */

import { type RowSink, shapeOf } from '../row-sink.ts';

const POINTS = shapeOf(['metric', 'value', 'unit']);
const PROMTOOL_POINT = /^(\S{1,40}) @\[([\d.]{1,24})\]$/;

/** Remembers the current series from line to line, and reports its points to a sink. */
export class Listings {
  readonly #sink: RowSink;
  #series = '';
  /** The times of a series whose values follow, and the number of values so far. */
  #times: string[] = [];
  #values = 0;

  constructor(sink: RowSink) {
    this.#sink = sink;
  }

  /**
   * Reads a trimmed line, and returns whether the line belongs to a listing.
   * @param title the line above, if that line has not been used as a header. CloudWatch prints the name of the
   *   metric there.
   */
  read(text: string, line: number, title: string | undefined): boolean {
    if (text.endsWith(']') || text.endsWith(' =>')) return this.#readPromtool(text, line);
    if (!text.includes('\t')) return false;
    const [tag = '', ...cells] = text.split('\t');
    const [first = '', second = ''] = cells;
    if (tag === 'DATAPOINTS') {
      this.#series = title ?? this.#series;
      const [time = '', unit = ''] = cells.splice(-2);
      // The output does not name its statistics.
      for (const [i, value] of cells.entries())
        this.#sink.row(POINTS, time, [this.#series + (i > 0 ? ` #${i + 1}` : ''), value, unit], line);
    } else if (tag === 'METRICDATARESULTS') [this.#series, this.#times, this.#values] = [second, [], 0];
    else if (tag === 'TIMESTAMPS') this.#times.push(first);
    else if (tag === 'VALUES' && this.#values < this.#times.length)
      this.#sink.row(POINTS, this.#times[this.#values++] ?? '', [this.#series, first, ''], line);
    else return false;
    return true;
  }

  #readPromtool(text: string, line: number): boolean {
    const arrow = text.lastIndexOf(' =>');
    const point = arrow < 0 ? text : text.slice(arrow + 4);
    const [, value, time = ''] = PROMTOOL_POINT.exec(point) ?? [];
    if (value === undefined && point !== '') return false;
    if (arrow >= 0) this.#series = text.slice(0, arrow);
    if (value !== undefined) this.#sink.row(POINTS, time, [this.#series, value, ''], line);
    return true;
  }
}
