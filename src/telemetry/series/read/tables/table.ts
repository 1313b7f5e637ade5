/**
 * Reads the rows of one table whose layout is known (layout.ts). Numbers go to the series store. States, such as
 * `up`, and cells with the text of an error go to the state store. Rows that cannot be read are counted for a
 * warning. delimited.ts and table-set.ts supply the rows.
 */

import { isDigit } from '#common/chars';
import { isSummaryRow, isTotal } from '#formats/tables/rows';
import type { Series } from '../../series.ts';
import { isOwnerKey, type Labels } from '../labels.ts';
import { type MetricsFile, NameCache, quote } from '../metrics-file.ts';
import { isMissing, NumberReader, plainNumber } from '../numbers.ts';
import type { Origin } from '../origins.ts';
import type { Track } from '../series-store.ts';
import { isErrorText, reportsFailure } from '../state-words.ts';
import type { StateTrack } from '../states.ts';
import { baseUnit, convert, type Unit } from '../units.ts';
import { applyFields } from './conventions.ts';
import { rejoinLabels } from './header.ts';
import { hasExtraCells, repeatsHeader, type TableLayout } from './layout.ts';
import { SeriesNames } from './series-names.ts';
import { TimeReader } from './time-column.ts';

/**
 * The number of rows read so far, for tables without times. The count goes on across the files of an origin, which
 * continue each other.
 */
const rowsByOrigin = new WeakMap<Origin, number>();

function countRow(origin: Origin): number {
  const count = (rowsByOrigin.get(origin) ?? 0) + 1;
  rowsByOrigin.set(origin, count);
  return count;
}

/** Where the cells of one column go, for one combination of labels. */
interface CellTarget {
  readonly column: number;
  readonly track: Track;
  /** The unit of the cells that have no unit of their own. */
  readonly unit: Unit | undefined;
  /** Whether the fast `plainNumber` reads cells without a unit correctly. */
  readonly isPlain: boolean;
}

/** Where the cells of the rows with one combination of labels go. */
interface RowTarget {
  readonly values: readonly CellTarget[];
  readonly states: readonly { readonly column: number; readonly track: StateTrack }[];
  /** The columns that may hold the text of an error, besides the value columns. */
  readonly texts: readonly number[];
}

/** Turns the rows of one table into points. */
export class TableReader {
  /** The number of the last line, if that line has no line ending and so may be cut off. */
  unterminatedLine = 0;
  readonly #input: MetricsFile;
  readonly #layout: TableLayout;
  readonly #names: SeriesNames;
  readonly #times: TimeReader | undefined;
  readonly #numbers = new NumberReader();
  readonly #keyColumns: readonly number[];
  readonly #ownerColumns: readonly number[];
  /** The targets of a row, by its label, metric and unit cells. */
  readonly #targets = new NameCache<RowTarget>();
  readonly #clock: Series['clock'];
  readonly #cellUnits: ReadonlyMap<string, Unit>;

  readonly #numberOf: (cells: readonly string[]) => number;
  readonly #rewrites: boolean;

  /**
   * @param context labels of all rows
   * @param numberOf the position of a row if the table has no times; by default, rows are counted
   */
  constructor(
    input: MetricsFile,
    layout: TableLayout,
    context: Labels = new Map(),
    numberOf: (cells: readonly string[]) => number = () => countRow(input.origin),
  ) {
    const { columns, timeOptions } = layout;
    const { time, labels, metric, unit } = columns;
    const clock =
      time === undefined
        ? 'rows'
        : time.form === 'elapsed' || time.form === 'stopwatch'
          ? 'elapsed'
          : 'epoch';
    this.#clock = clock;
    this.#input = input;
    this.#layout = layout;
    this.#names = new SeriesNames(layout, context, clock, input.origin, input.repeatedColumns);
    this.#times = time && new TimeReader(time, timeOptions);
    this.#keyColumns = [...labels, metric ?? [], unit ?? []].flat();
    this.#ownerColumns = labels.filter((column) => isOwnerKey(columns.names[column] ?? ''));
    this.#cellUnits = this.#findCellUnits();
    this.#numberOf = numberOf;
    this.#rewrites = layout.fields.some(({ rewrite }) => rewrite !== undefined);
  }

  /** The time of the next row, or its number in a table without times. NaN if the row has neither. */
  timeOf(cells: readonly string[]): number {
    return this.#times === undefined ? this.#rowNumber(cells) : this.#times.read(cells);
  }

  read(parts: readonly string[], line: number): void {
    const { header } = this.#layout;
    const cells = parts.length > header.width ? rejoinLabels(parts, header.delimiter) : parts;
    const time = this.timeOf(cells);
    if (Number.isNaN(time)) this.#skip(cells, line);
    else if (this.#ownerColumns.some((column) => isTotal(cells[column] ?? '')))
      this.#input.tally('row', 'skipped as a summary', line, cells.join(header.delimiter));
    else if (hasExtraCells(cells, header))
      this.#input.tally(
        'row',
        'skipped for having more cells than the header',
        line,
        cells.join(header.delimiter),
      );
    else if (line === this.unterminatedLine && cells.length < header.width)
      this.#input.tally('row', 'skipped because the file ends in it', line, cells.join(header.delimiter));
    else {
      const { store, states } = this.#input.load;
      const row = this.#rewrites ? applyFields(this.#layout.fields, cells) : cells;
      const targets = this.#targetsOf(row);
      for (const target of targets.values) {
        const value = this.#valueOf(row, target, line);
        store.add(target.track, time, value);
        if (Number.isNaN(value)) this.#report(row, target.column, time, line);
      }
      for (const column of targets.texts) this.#report(row, column, time, line);
      for (const { column, track } of targets.states) {
        const cell = row[column]?.trim() ?? '';
        if (cell !== '') states.add(track, cell, time, this.#input, line);
      }
      store.enforceBudget();
    }
  }

  /** Ends the table, and warns of the assumptions that were made in reading it. */
  finish(): void {
    const { header, columns, timeOptions, ambiguousDate } = this.#layout;
    const { time, names } = columns;
    const name = quote(names[time?.column ?? -1] ?? '');
    const notes = [...columns.notes];
    if (header.names === undefined)
      notes.push('no header row was found, so the columns are named by position');
    if (ambiguousDate !== undefined)
      notes.push(
        `the date ${quote(ambiguousDate)} is ambiguous and was read ${timeOptions.dateOrder?.replace('-', ' ')}. If that is wrong, save the dates as YYYY-MM-DD`,
      );
    if (time?.form === 'serial') notes.push(`the numbers in column ${name} were read as spreadsheet dates`);
    if (time?.form === 'elapsed' && time.unit === undefined)
      notes.push(`column ${name} was read as elapsed seconds. For another unit, name it like elapsed_ms`);
    if (this.#times?.parser.sawDateless || this.#times?.parser.sawYearless)
      notes.push(`column ${name} has no full date; the rest was taken from the file's modification time`);
    for (const note of notes) this.#input.warn(note);
  }

  /** Keeps a cell that reports a failure. */
  #report(cells: readonly string[], column: number, time: number, line: number): void {
    const [name = '', cell = ''] = [this.#layout.columns.names[column], cells[column]?.trim()];
    if (!reportsFailure(name, cell)) return;
    const labels = new Map([...this.#names.subjectOf(cells)].filter(([, value]) => value !== cell));
    const identity = { name, labels, clock: this.#clock, input: this.#input, isLabel: false };
    this.#input.load.states.report(identity, cell, time, line);
  }

  /** The number of a row in a table without times. NaN for a row without numbers, a total or a repeated header. */
  #rowNumber(cells: readonly string[]): number {
    const { columns, header } = this.#layout;
    const hasDigits = columns.values.some((column) => /\d/.test(cells[column] ?? ''));
    return hasDigits && !isSummaryRow(cells) && !repeatsHeader(cells, header)
      ? this.#numberOf(cells)
      : Number.NaN;
  }

  #skip(cells: readonly string[], line: number): void {
    const { header } = this.#layout;
    if (cells.every((cell) => isMissing(cell.trim())) || repeatsHeader(cells, header)) return;
    if (cells[0]?.startsWith('```') || cells[0]?.startsWith('#')) return;
    const reason = isSummaryRow(cells)
      ? 'as a summary'
      : this.#times
        ? 'for lack of a valid time'
        : 'for lack of numbers';
    this.#input.tally('row', `skipped ${reason}`, line, cells.join(header.delimiter));
  }

  #targetsOf(cells: readonly string[]): RowTarget {
    let key = '';
    for (const column of this.#keyColumns) key += `${cells[column] ?? ''}\n`;
    return (
      this.#targets.get(key) ??
      this.#targets.set(key, {
        values: this.#openTargets(cells),
        states: this.#openStates(cells),
        texts: this.#textsOf(cells),
      })
    );
  }

  /**
   * The columns to search for errors: free text, and labels with an error of three words or more. A shorter label,
   * such as `timeout`, only says what a series counts.
   */
  #textsOf(cells: readonly string[]): number[] {
    const { texts, labels, states, names } = this.#layout.columns;
    const isSentence = (column: number, cell = cells[column]?.trim() ?? ''): boolean =>
      cell.split(' ', 3).length > 2 && isErrorText(names[column] ?? '', cell);
    return [...texts, ...labels.filter((column) => !states.includes(column) && isSentence(column))];
  }

  #openStates(cells: readonly string[]): RowTarget['states'] {
    const { states, details, names } = this.#layout.columns;
    if (states.length === 0) return [];
    const common = { labels: this.#names.subjectOf(cells), clock: this.#clock, input: this.#input };
    return states.map((column) => ({
      column,
      track: this.#input.load.states.open({
        ...common,
        name: names[column] ?? '',
        isLabel: details.includes(column),
      }),
    }));
  }

  #openTargets(cells: readonly string[]): CellTarget[] {
    const { values, decimals } = this.#layout.columns;
    return values.flatMap((column) => {
      const identity = this.#names.identityOf(cells, column);
      const inCells = this.#cellUnits.get(identity.header ?? '');
      const unit =
        inCells && inCells.base !== '' && inCells.base !== identity.unit?.base ? inCells : identity.unit;
      const track = this.#input.open({ ...identity, unit });
      if (track === undefined) return [];
      return { column, track, unit, isPlain: decimals[column] === '.' && unit?.name === track.unit?.name };
    });
  }

  /** For each name whose sampled cells have units: that unit, or the base unit if they have several. */
  #findCellUnits(): Map<string, Unit> {
    const units = new Map<string, Unit>();
    for (const cells of this.#layout.sample) {
      for (const column of this.#layout.columns.values) {
        const cell = cells[column] ?? '';
        if (endsInDigit(cell) || this.#numbers.read(cell, '.') === undefined) continue;
        const { unit } = this.#numbers;
        if (unit === undefined) continue;
        const name = this.#names.nameOf(cells, column);
        const known = units.get(name) ?? unit;
        const isMixed = known.base === unit.base && known.factor !== unit.factor;
        units.set(name, isMixed || /^[kKMG] /.test(known.name) ? baseUnit(known) : known);
      }
    }
    return units;
  }

  #valueOf(cells: readonly string[], target: CellTarget, line: number): number {
    const raw = cells[target.column] ?? '';
    if (target.isPlain && endsInDigit(raw)) {
      const plain = plainNumber(raw);
      if (!Number.isNaN(plain)) return plain;
    }
    const cell = raw.trim();
    if (cell === '') return Number.NaN;
    const value = this.#numbers.read(cell, this.#layout.columns.decimals[target.column] ?? '.');
    if (value === undefined || !Number.isFinite(value)) {
      if (!isMissing(cell))
        this.#input.tally('cell', 'without a finite number treated as missing', line, cell);
      return Number.NaN;
    }
    const { track } = target;
    const unit = this.#numbers.unit ?? target.unit;
    if (unit === undefined) return value;
    if (unit.base === '') return convert(value, unit, baseUnit(unit));
    track.unit ??= baseUnit(unit);
    if (unit.base === track.unit.base) return convert(value, unit, track.unit);
    this.#input.tally('cell', 'with a unit that does not fit the series treated as missing', line, cell);
    return Number.NaN;
  }
}

function endsInDigit(cell: string): boolean {
  return isDigit(cell.charCodeAt(cell.length - 1));
}
