/**
 * Decides from the first rows of a table what each column is: the time, a value, a label, a state or other text.
 * layout.ts calls this, and table.ts reads the rows by the result.
 *
 * A label, such as `host`, tells series apart. A state, such as `status`, changes within a series. A wide table has
 * a column for each metric. A long table has one column with the name of the metric and another with its value.
 */

import { tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { isSecretField } from '#common/safety/mask-secrets';
import { listFirst } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { DecimalMark } from '#formats/tables/numbers';
import { isOwnerKey, normalKey } from '../labels.ts';
import { quote } from '../metrics-file.ts';
import { isMissing, NumberReader } from '../numbers.ts';
import type { ColumnRule } from './conventions.ts';
import { type Dimension, type Use, usesOf } from './dimensions.ts';
import type { MetricsHeader } from './header.ts';
import { findTimeColumn, type SampledColumn, type TimeColumn, TimeReader } from './time-column.ts';

const VALUE_NAME = /^_?(?:(?:metric|sample)_?)?(?:value|val|reading|wert)$/;
const METRIC_NAME = /^(?:__name__|_field|(?:metric|series|kpi)(?:_?name)?)$/;
/** These name the metric only next to a column of values. */
const WEAK_METRIC_NAME = /^(?:name|_?measurement|measure|variable|counter|sensor|key|stat|field|item)$/;
const MESSAGE_NAME = /^(?:@?message|msg|log|line|content|body|_raw|text_?payload)$/;
/** Columns of numbers under these names can be labels, if several rows have the same time. */
const DIMENSION_NAME =
  /^(?:le|quantile|percentile|shard|partition|port|pid|core|gpu|(?:status_?)?code|status|table)$/;
/** Whole numbers under these names are never a measurement. */
const NUMBERING_NAME = /^(?:(?:\w{1,30}_)?(?:id|rank)|stage|step|iter|iteration)$/;
const NOTE_NAME = /^(?:notes?|comments?|remarks?|annotations?)$/;
const MAX_TEXT_COLUMNS = 200;
const NAMES_SHOWN = 5;
/** A made-up value, used to ask whether a column's name alone marks digits as a secret. */
const SAMPLE_PASSWORD = '482913';

/** What the columns of a table mean. Columns are indexes into a row. */
export interface ColumnRoles {
  readonly names: readonly string[];
  readonly time: TimeColumn | undefined;
  readonly values: readonly number[];
  readonly labels: readonly number[];
  /** The labels that are not needed to tell the sampled series apart. */
  readonly details: readonly number[];
  /** The columns of text whose changes are followed. A column may be both a state and one of the `details`. */
  readonly states: readonly number[];
  /** Text that is neither a label nor a state, such as a note. */
  readonly texts: readonly number[];
  /** In a long table: the columns with the name and the unit of each row's metric. */
  readonly metric: number | undefined;
  readonly unit: number | undefined;
  readonly decimals: readonly DecimalMark[];
  /** Warnings about what was assumed or ignored. */
  readonly notes: readonly string[];
}

interface ColumnSample extends SampledColumn {
  readonly index: number;
  readonly key: string;
  readonly role: ColumnRule['role'];
  /** The number of cells that are numbers, and the number that are other text. */
  readonly numbers: number;
  readonly texts: number;
  /** A cell such as `1,234`, if nothing in the table shows which mark is the decimal mark. */
  readonly ambiguous: string | undefined;
}

/** A password of digits is no measurement, and its statistics would reveal it. */
function isSecret({ name, cells }: ColumnSample): boolean {
  return isSecretField(name, SAMPLE_PASSWORD) && cells.some((cell) => isSecretField(name, cell));
}

/** Whether a column has a generic name such as `value` or `reading`, which does not say what was measured. */
export function isValueName(name: string): boolean {
  return VALUE_NAME.test(normalKey(name));
}

/**
 * Assigns a role to each column from the first rows.
 * @param isNeeded whether the caller asked for the column of this name
 * @param isOfNode whether the file is named like a node
 * @throws UserError if the table is a log or has no measurements
 */
export function classifyColumns(
  header: MetricsHeader,
  fields: readonly ColumnRule[],
  rows: readonly (readonly string[])[],
  isNeeded: (name: string) => boolean,
  isOfNode: boolean,
): ColumnRoles {
  const samples = sampleColumns(fields, header.delimiter, rows);
  const message = samples.find(({ key, cells }) => MESSAGE_NAME.test(key) && isProse(cells));
  if (message !== undefined)
    throw new UserError(
      `is a log, with messages in the column ${quote(message.name)}. Use analyze_logs for it`,
    );
  const { time, others } = findTimeColumn(samples, isNeeded);
  const times = time && sampledTimes(time, rows, samples[time.column]?.decimal ?? '.');
  const timeCount = times ? new Set(times).size : rows.length;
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
    if (NUMBERING_NAME.test(key) && cells.every((cell) => /^-?\d*$/.test(cell))) return true;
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
  const candidates = textual.filter(({ key }) => !NOTE_NAME.test(key));
  const dimensions = candidates.map(
    (column): Dimension => ({
      ...column,
      isNumeric: column.numbers > column.texts,
      isRequired: column === metric || column === unit || column.role !== undefined || isNeeded(column.name),
    }),
  );
  const uses = usesOf(dimensions, times);
  const having = (...wanted: Use[]): Dimension[] =>
    dimensions.filter(
      ({ index }) =>
        index !== metric?.index && index !== unit?.index && wanted.includes(uses.get(index) ?? 'label'),
    );
  const indexes = (columns: readonly { index: number }[]): number[] => columns.map(({ index }) => index);
  // In a file that is named after its node, a constant number such as a rank only identifies that node, and is no
  // label.
  const labels = having('label', 'detail', 'possible-state').filter(
    ({ index, isNumeric }) => !(isOfNode && isNumeric && uses.get(index) === 'detail'),
  );
  const restarts = times && time.form === 'elapsed' && startsOver(times, [...labels, metric ?? []].flat());
  const states = restarts ? [] : having('state', 'possible-state');
  const used = new Set(indexes([...labels, ...states, metric ?? [], unit ?? []].flat()));
  const unused = samples.filter(
    (column) => column.role === undefined && isUnused(column) && !isSecret(column),
  );
  return {
    names: samples.map(({ name }) => name),
    time: restarts ? undefined : time,
    values: indexes(values),
    labels: indexes(labels),
    details: indexes(having('detail', 'possible-state')),
    states: indexes(states),
    texts: indexes([...textual, ...unused]).filter((index) => !used.has(index)),
    metric: metric?.index,
    unit: unit?.index,
    decimals: samples.map(({ decimal }) => decimal),
    notes: [
      ...describeAmbiguity(values),
      ...describeIgnored(having('ignored').filter(({ isNumeric }) => !isNumeric)),
      ...(restarts
        ? [`column ${quote(samples[time.column]?.name ?? '')} starts over, so the rows are numbered`]
        : []),
    ],
  };
}

/** The times of the sampled rows. Only their order matters here, so they are read as UTC. */
function sampledTimes(
  time: TimeColumn,
  rows: readonly (readonly string[])[],
  decimal: DecimalMark,
): number[] {
  const reader = new TimeReader(time, { timezone: 'UTC', writtenMs: Date.now(), decimal });
  return rows.map((cells) => reader.read(cells));
}

/**
 * Whether elapsed times start over within a series, as times that count from each round of a job do. A restart is a
 * fall to less than half the previous time, and there must be 4 rises for each restart: 0, 1, 2, 3, 0, 1.
 */
function startsOver(times: readonly number[], labels: readonly Pick<SampledColumn, 'cells'>[]): boolean {
  const series = Map.groupBy([...times.keys()], (row) => labels.map(({ cells }) => cells[row]).join('\n'));
  return series.values().some((rows) => {
    const rowTimes = rows.map((row) => times[row] ?? 0);
    const falls = rowTimes.filter((time, i) => time < (rowTimes[i - 1] ?? 0) / 2).length;
    return (
      falls > 0 && rowTimes.filter((time, i) => time > (rowTimes[i - 1] ?? Infinity)).length >= 4 * falls
    );
  });
}

/**
 * Counts the numbers and texts in each column, and picks its decimal mark from its own cells, or else from the
 * whole table.
 */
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
    for (const [cell, count] of tally(cells)) {
      if (reader.read(cell, '.') !== undefined) numbers += count;
      else if (!isMissing(cell)) texts += count;
      if (reader.mark !== undefined) marks[reader.mark] += count;
      if (reader.mark === 'either') ambiguous ??= cell;
    }
    const commaVotes = numbers > texts ? marks[','] - marks['.'] : 0;
    return { index, name, role, key: normalKey(name), cells, numbers, texts, ambiguous, commaVotes };
  });
  const tableCommaVotes = sumBy(counted, ({ commaVotes }) => commaVotes);
  return counted.map(({ commaVotes, ambiguous, ...sample }) => {
    const evidence = commaVotes || tableCommaVotes;
    if (evidence !== 0) return { ...sample, decimal: evidence > 0 ? ',' : '.', ambiguous: undefined };
    // Locales with a decimal comma separate cells with semicolons. With any other delimiter, a decimal point is
    // assumed without a warning.
    const hasComma = ambiguous?.includes(',') === true;
    const decimal = hasComma && delimiter === ';' ? ',' : '.';
    return { ...sample, decimal, ambiguous: hasComma || delimiter === ';' ? ambiguous : undefined };
  });
}

function isProse(cells: readonly string[]): boolean {
  return cells.filter((cell) => /\S\s+\S/.test(cell)).length * 2 > cells.length;
}

/** Whether a column is the index that data frames write: it has no real name, and is empty or counts the rows. */
function isRowIndex({ name, cells }: ColumnSample, { names }: MetricsHeader): boolean {
  if (names === undefined || !/^(?:|#|index|unnamed: 0)$/i.test(name)) return false;
  return cells.every((cell, i) => cell === '' || Number(cell) === Number(cells[0]) + i);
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

function describeIgnored(ignored: readonly Dimension[]): string[] {
  if (ignored.length === 0) return [];
  const names = listFirst(ignored, NAMES_SHOWN, ({ name }) => quote(name));
  return [`text that changes within a series was not used as a label: ${names}`];
}
