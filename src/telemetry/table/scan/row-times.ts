/**
 * Reads the times of the rows of a CSV or TSV file. Once a cell has shown the layout, which is the positions of the
 * digits, later times are read straight from the bytes.
 */

import type { FormatContext } from '#formats/logs/parsers/format';
import type { TableHeader } from '#formats/logs/parsers/tables/columns';
import { TIME_OF_DAY, timeOfRow } from '#formats/logs/parsers/tables/exports';
import { TimestampLayout } from '#formats/logs/times/timestamp-layout';
import type { Cell } from '#formats/tables/cells';

export class RowTimes {
  readonly #header: TableHeader;
  /** By the length of the first time column's cell. False if that is no timestamp with a date, such as `10:30:45`. */
  readonly #layouts = new Map<number, TimestampLayout | false>();

  constructor(header: TableHeader) {
    this.#header = header;
  }

  /**
   * The time of a row, as `timeOfRow` gives it.
   * @param start where the row starts in `bytes`. Undefined unless each of its characters is one of those bytes.
   */
  read(
    cells: readonly Cell[],
    bytes: Buffer,
    start: number | undefined,
    context: FormatContext,
  ): number | undefined {
    const cell = cells[this.#header.times[0] ?? -1];
    if (cell === undefined || start === undefined) return timeOfRow(cells, this.#header, context);
    const { value, padding, quoting } = cell;
    const layout = this.#layouts.get(value.length) ?? this.#learn(value, context);
    const at = start + cell.start + padding + Number(quoting !== 'none');
    const timeMs = layout ? layout.read(bytes, at, context.time) : Number.NaN;
    if (Number.isNaN(timeMs)) return timeOfRow(cells, this.#header, context);
    context.time.dateFrom(timeMs);
    return timeMs;
  }

  #learn(text: string, { time }: FormatContext): TimestampLayout | false {
    const isDated = !TIME_OF_DAY.test(text) && time.readAt(text, 0) && time.end === text.length;
    const layout = (isDated && TimestampLayout.of(text, 0, time)) || false;
    this.#layouts.set(text.length, layout);
    return layout;
  }
}
