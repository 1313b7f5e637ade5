import { sumBy } from '../../../common/counting.ts';
import { isSecretField } from '../../../common/safety/mask-secrets.ts';
import { listFirst } from '../../../common/shorten.ts';
import { UserError } from '../../../common/user-error.ts';
import type { DecimalMark } from '../../../input/tables/numbers.ts';
import { isOwnerKey, normalKey } from '../labels.ts';
import { quote } from '../metrics-file.ts';
import { isMissing, NumberReader } from '../numbers.ts';
import type { ColumnRule } from './conventions.ts';
import type { MetricsHeader } from './header.ts';
import { findTimeColumn, type SampledColumn, type TimeColumn } from './time-column.ts';

const VALUE_NAME = /^_?(?:(?:metric|sample)_?)?(?:value|val|reading|wert)$/;
const METRIC_NAME = /^(?:__name__|_field|(?:metric|series|kpi)(?:_?name)?)$/;
/** These name the metric only next to a column of values. */
const WEAK_METRIC_NAME = /^(?:name|_?measurement|measure|variable|counter|sensor|key|stat|field|item)$/;
const MESSAGE_NAME = /^(?:@?message|msg|log|line|content|body|_raw|text_?payload)$/;
/** Columns of numbers that identify something, if several rows have the same time. */
const DIMENSION_NAME =
  /^(?:le|quantile|percentile|shard|partition|port|pid|core|gpu|rank|(?:status_?)?code|status|table|(?:\w{1,30}_)?id)$/;
/** Columns that describe the moment. As labels they would cut a series in two just when it changes. */
const STATE_NAME =
  /^(?:phase|stage|state|status|health|role|leader|version|mode|event|result|ok|success|error)$/;
const NOTE_NAME = /^(?:notes?|comments?|remarks?|annotations?)$/;
const MAX_TEXT_COLUMNS = 200;
const NAMES_SHOWN = 5;
const SAMPLE_PASSWORD = '482913';

/** What the columns of a table mean. Columns are indexes into a row. */
export interface ColumnRoles {
  readonly names: readonly string[];
  readonly time: TimeColumn | undefined;
  readonly values: readonly number[];
  readonly labels: readonly number[];
  /** In a long table: the columns with the name and the unit of each row's metric. */
  readonly metric: number | undefined;
  readonly unit: number | undefined;
  readonly decimals: readonly DecimalMark[];
  /** What was assumed or ignored. */
  readonly notes: readonly string[];
}

interface ColumnSample extends SampledColumn {
  readonly index: number;
  readonly key: string;
  readonly role: ColumnRule['role'];
  /** The number of cells that are numbers, and that are other text. */
  readonly numbers: number;
  readonly texts: number;
  /** A cell such as `1,234`, if nothing in the table says how to read it. */
  readonly ambiguous: string | undefined;
}

/** A password of digits is no measurement, and its statistics would reveal it. */
function isSecret({ name, cells }: ColumnSample): boolean {
  return isSecretField(name, SAMPLE_PASSWORD) && cells.some((cell) => isSecretField(name, cell));
}

/** Whether a column is named only for being the value. */
export function isValueName(name: string): boolean {
  return VALUE_NAME.test(normalKey(name));
}

/**
 * Assigns a role to each column from the first rows.
 * @param isNeeded whether the caller asked for the column of this name
 * @throws UserError if the table is a log or has no measurements
 */
export function classifyColumns(
  header: MetricsHeader,
  fields: readonly ColumnRule[],
  rows: readonly (readonly string[])[],
  isNeeded: (name: string) => boolean,
): ColumnRoles {
  const samples = sampleColumns(fields, header.delimiter, rows);
  const message = samples.find(({ key, cells }) => MESSAGE_NAME.test(key) && isProse(cells));
  if (message !== undefined)
    throw new UserError(
      `is a log, with messages in the column ${quote(message.name)}. Use analyze_logs for it`,
    );
  const { time, others } = findTimeColumn(samples, isNeeded);
  const times = rows.map((cells, i) =>
    time ? `${cells[time.column]} ${cells[time.clockColumn ?? -1]}` : String(i),
  );
  const timeCount = new Set(times).size;
  // A long table has its values in one column, so that an empty column is an unused label.
  const isLong =
    samples.some(({ name }) => isValueName(name)) && samples.some(({ key }) => METRIC_NAME.test(key));
  const isUnused = ({ role, name, numbers, texts }: ColumnSample): boolean =>
    role === 'ignored' || (isLong && numbers + texts === 0 && !isValueName(name) && !isOwnerKey(name));
  const rest = samples.filter(
    (column) =>
      !others.has(column.index) && !isRowIndex(column, header) && !isUnused(column) && !isSecret(column),
  );
  const isLabel = ({ name, key, role, numbers, texts, cells }: ColumnSample): boolean => {
    if (role !== undefined) return role === 'label' || role === 'instance';
    if (texts > numbers) return true;
    if (numbers === 0) return isOwnerKey(name);
    if (isNeeded(name) && !isOwnerKey(name)) return false;
    const repeats = new Set(cells).size * 2 <= cells.length;
    const isWhole = cells.every((cell) => /^\d*$/.test(cell));
    if (isOwnerKey(name))
      return (
        isWhole &&
        (time === undefined ? repeats && !isNeeded(name) : timeCount < rows.length || key.endsWith('id'))
      );
    return DIMENSION_NAME.test(key) && timeCount < rows.length && (repeats || key === 'le');
  };
  const textual = rest.filter(isLabel);
  if (textual.length > MAX_TEXT_COLUMNS)
    throw new UserError(
      `has ${textual.length} columns of text, and at most ${MAX_TEXT_COLUMNS} can be labels. Remove the others`,
    );
  const values = rest.filter((column) => !textual.includes(column));
  if (!values.some(({ numbers }) => numbers > 0) && !(time && values.length > 0 && rows.length >= 1000)) {
    const names = samples.slice(0, NAMES_SHOWN).map(({ name }) => quote(name));
    throw new UserError(
      `has no column of numbers (columns: ${names.join(', ')}). If it is a log, use analyze_logs`,
    );
  }
  const hasValueColumn = values.some(({ name }) => isValueName(name));
  const metric =
    textual.find(({ key }) => METRIC_NAME.test(key)) ??
    textual.find(({ key }) => hasValueColumn && WEAK_METRIC_NAME.test(key));
  const unit = textual.find(({ key }) => /^units?$/.test(key));
  const candidates = textual.filter(
    (column) => column !== metric && column !== unit && !NOTE_NAME.test(column.key),
  );
  const optional = candidates.filter(
    ({ name, role }) => role === undefined && !isOwnerKey(name) && !isNeeded(name),
  );
  const ids = optional.filter(({ cells }) => new Set(cells).size * 2 > rows.length && timeCount >= 3);
  const dimensions = textual.filter((column) => !ids.includes(column));
  const ignored = optional.filter(
    (column) => ids.includes(column) || describesMoment(column, dimensions, times),
  );
  return {
    names: samples.map(({ name }) => name),
    time,
    values: values.map(({ index }) => index),
    labels: candidates.filter((column) => !ignored.includes(column)).map(({ index }) => index),
    metric: metric?.index,
    unit: unit?.index,
    decimals: samples.map(({ decimal }) => decimal),
    notes: [...describeAmbiguity(values), ...describeIgnored(ignored)],
  };
}

function sampleColumns(
  fields: readonly ColumnRule[],
  delimiter: string,
  rows: readonly (readonly string[])[],
): ColumnSample[] {
  const reader = new NumberReader();
  const counted = fields.map(({ name, role }, index) => {
    const cells = rows.map((row) => row[index] ?? '');
    const marks = { '.': 0, ',': 0, either: 0 };
    let [numbers, texts] = [0, 0];
    let ambiguous: string | undefined;
    for (const cell of cells) {
      if (reader.read(cell, '.') === undefined) texts += Number(!isMissing(cell));
      else numbers++;
      if (reader.mark !== undefined) marks[reader.mark]++;
      if (reader.mark === 'either') ambiguous ??= cell;
    }
    const lean = numbers > texts ? marks[','] - marks['.'] : 0;
    return { index, name, role, key: normalKey(name), cells, numbers, texts, ambiguous, lean };
  });
  const tableLean = sumBy(counted, ({ lean }) => lean);
  return counted.map(({ lean, ambiguous, ...sample }) => {
    const evidence = lean || tableLean;
    if (evidence !== 0) return { ...sample, decimal: evidence > 0 ? ',' : '.', ambiguous: undefined };
    // Semicolons separate cells where the comma is the decimal mark. Elsewhere a point is no surprise.
    const hasComma = ambiguous?.includes(',') === true;
    const decimal = hasComma && delimiter === ';' ? ',' : '.';
    return { ...sample, decimal, ambiguous: hasComma || delimiter === ';' ? ambiguous : undefined };
  });
}

function isProse(cells: readonly string[]): boolean {
  return cells.filter((cell) => /\S\s+\S/.test(cell)).length * 2 > cells.length;
}

/** An unnamed column that is empty or counts the rows, as data frames write it. */
function isRowIndex({ name, cells }: ColumnSample, { names }: MetricsHeader): boolean {
  if (names === undefined || !/^(?:|#|index|unnamed: 0)$/i.test(name)) return false;
  return cells.every((cell, i) => cell === '' || Number(cell) === Number(cells[0]) + i);
}

/** Whether a column is a note or a state that changes within a series, and is not needed to tell rows apart. */
function describesMoment(
  column: ColumnSample,
  textual: readonly ColumnSample[],
  times: readonly string[],
): boolean {
  const isSparse = (column.texts + column.numbers) * 2 < times.length;
  if (!isSparse && !STATE_NAME.test(column.key)) return false;
  const others = textual.filter((other) => other !== column && !STATE_NAME.test(other.key));
  const series = times.map((_, row) => others.map(({ cells }) => cells[row]).join('\n'));
  const distinct = (part: readonly string[]): number =>
    new Set(series.map((key, row) => `${key}\n${part[row]}`)).size;
  return distinct(times) === times.length && distinct(column.cells) > new Set(series).size;
}

function describeAmbiguity(values: readonly ColumnSample[]): string[] {
  const { ambiguous, decimal, name } = values.find((column) => column.ambiguous !== undefined) ?? {};
  if (ambiguous === undefined || decimal === undefined) return [];
  const mark = ambiguous.includes(',') ? 'comma' : 'point';
  const [taken, other] = ambiguous.includes(decimal)
    ? ['decimal mark', 'thousands separator']
    : ['thousands separator', 'decimal mark'];
  return [
    `${quote(ambiguous)} in column ${quote(name ?? '')} is ambiguous: the ${mark} was read as a ${taken}. If it is a ${other}, save the numbers with a decimal point and no thousands separators`,
  ];
}

function describeIgnored(ignored: readonly ColumnSample[]): string[] {
  if (ignored.length === 0) return [];
  const names = listFirst(ignored, NAMES_SHOWN, ({ name }) => quote(name));
  return [`text that changes within a series was not used as a label: ${names}`];
}
