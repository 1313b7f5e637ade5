/**
 * Finds rows of measurements in a JSON value of no known format, such as an export of CloudWatch or the output of
 * `sadf -j`. documents.ts and the reader of printed output supply the values, and the rows go to a `RowSink`.
 *
 * The search descends through lists. An object with numbers becomes a row, and inherits the time and text of the
 * objects around it. `{"host": "a", "points": [{"time": 1793613600, "cpu": 5}]}` gives one row, with `cpu` 5 and
 * the label `host`. An envelope is an outer object that only wraps the rows.
 */

import { isObject, type JsonObject } from '#common/json';
import { isOwnerKey, type Labels } from '../labels.ts';
import { isQuantity } from '../numbers.ts';
import { type RowSink, shapeOf } from '../row-sink.ts';
import { isTimeName, isTimeOfDay, isTimeText } from '../tables/time-column.ts';
import { takeGrids } from './arrays.ts';
import { cellOf, isTime, type SortedMembers, sortMembers, WRAPPER } from './members.ts';

/** Keys that name the series in the lists beside them, the most specific first. */
const SERIES_KEYS = [/^(?:metric(?:_?name)?|__name__)$/i, /^(?:label|target|alias)$/i, /^name(?:\.value)?$/i];
const LOG_KEY = /(?:^|\.)(?:@?message|msg|log|body|text_?payload|level|severity(?:_?text)?)$/i;
/**
 * Keys that describe an API's answer and not its series. Their values may differ between the pages of one export.
 */
const ANSWER_KEY = /status|token|cursor|message|request|^_|^(?:machine|release|sysname|timezone)$/i;
const MAX_DEPTH = 16;

/** What a row inherits from the objects around it. */
interface RowScope {
  readonly sink: RowSink;
  readonly line: number;
  /** The keys of the lists that lead to the current object. */
  readonly path: readonly string[];
  /** The prefix for the names of measurements in a list inside a sample: `disk.` for the list `disk`. */
  readonly prefix: string;
  readonly time: string;
  /** Whether the time came from a key such as `timestamp`, and not just from a value that looks like a date. */
  readonly isTimeNamed: boolean;
  readonly date: string;
  /** Inherited text that becomes cells of each row. */
  readonly cells: Labels;
  /** Inherited text that becomes labels of the whole table. */
  readonly context: Labels;
}

/** What was found in a value: no rows, rows, or rows with times of their own. */
const FOUND = { nothing: 0, rows: 1, times: 2 };
const NONE: Labels = new Map();

/** Reports the rows in a document, or in one element of a top-level array. */
export function findRows(value: unknown, line: number, sink: RowSink): void {
  const scope = {
    sink,
    line,
    path: [],
    prefix: '',
    time: '',
    isTimeNamed: false,
    date: '',
    cells: NONE,
    context: NONE,
  };
  visit(
    isObject(value) ? value : { data: Array.isArray(value) && value.some(isObject) ? value : [value] },
    scope,
    false,
  );
}

/**
 * Reports the rows in an object and its lists, and returns one of `FOUND`.
 * @param isRepeated whether the object is one of several in a list
 */
function visit(object: JsonObject, outer: RowScope, isRepeated: boolean): number {
  const members = sortMembers(object);
  const { cells, labels, lists } = members;
  const time = takeTime(cells, outer);
  const scope = { ...outer, ...time };
  if (labels.size > 0) scope.context = new Map([...outer.context, ...labels]);
  const message = [...cells].find(([key, cell]) => LOG_KEY.test(key) && cell !== '' && !isQuantity(cell));
  if (message !== undefined && (time?.isTimeNamed || lists.size === 0)) {
    scope.sink.skip(message[1], scope.line);
    return FOUND.nothing;
  }
  const found = lists.size > 0 && scope.path.length < MAX_DEPTH ? visitLists(members, scope) : FOUND.nothing;
  // The numbers of an envelope, such as the size of a page, are no measurements.
  const isSample =
    time?.isTimeNamed || lists.size === 0 || (found === FOUND.rows ? isRepeated : time !== undefined);
  if (found === FOUND.times) return found;
  const hasRow = isSample && cells.values().some(isQuantity);
  if (hasRow) {
    const isNamed = (key: string, cell: string): boolean =>
      scope.prefix === '' ||
      typeof object[key] === 'string' ||
      !isQuantity(cell) ||
      /^(?:p?id|value)$/i.test(key) ||
      isOwnerKey(key);
    emit(
      [...cells].map(([key, cell]) => (isNamed(key, cell) ? key : scope.prefix + key)),
      [[...cells.values()]],
      scope,
    );
  } else if (found === FOUND.nothing) {
    if (time?.isTimeNamed && ![...cells.values()].includes(''))
      scope.sink.skip([...cells.values()].join(' '), scope.line);
    return found;
  }
  return time === undefined ? FOUND.rows : FOUND.times;
}

function visitLists({ cells, lists }: SortedMembers, outer: RowScope): number {
  const scope = inherit(cells, outer);
  const status = cells.get('StatusCode') ?? '';
  if (/^(?:PartialData|InternalError|Forbidden)$/.test(status))
    scope.sink.lack(
      `CloudWatch reported ${status}, so points may be missing. Export all pages of the answer`,
    );
  let found = FOUND.nothing;
  for (const { names, rows } of takeGrids(lists)) {
    emit(names, rows, { ...scope, time: '' });
    found = FOUND.times;
  }
  // Beside a grid of points, the other lists only describe the series.
  if (found === FOUND.times) return found;
  for (const [key, list] of lists) {
    const name = WRAPPER.test(key) || key.endsWith('.') ? '' : key;
    const inner = {
      ...scope,
      path: [...scope.path, key],
      prefix: name && scope.isTimeNamed ? `${scope.prefix}${name}.` : scope.prefix,
      context: name
        ? new Map([...scope.context, ['list', `${scope.context.get('list') ?? ''}/${name}`]])
        : scope.context,
    };
    // `{"cpu": [{"time": 1793613600, "value": 5}]}`
    if (name && !scope.cells.has('metric') && isObject(list[0]) && 'value' in list[0] && !('name' in list[0]))
      inner.cells = new Map([...scope.cells, ['metric', name]]);
    for (const element of list)
      if (isObject(element)) found = Math.max(found, visit(element, inner, list.length > 1));
  }
  return found;
}

/** Passes the text of an object on to the rows in its lists. */
function inherit(labels: Labels, scope: RowScope): RowScope {
  const [cells, context] = [new Map(scope.cells), new Map(scope.context)];
  const keys = [...labels.keys()];
  const [seriesKey] = SERIES_KEYS.flatMap((pattern) => keys.filter((key) => pattern.test(key)));
  let { date } = scope;
  for (const [key, cell] of labels) {
    if (key === 'date') date = cell;
    if (
      cell === '' ||
      isTimeText(cell) ||
      (isQuantity(cell) && !isOwnerKey(key) && !/^(?:id|key)$/i.test(key))
    )
      continue;
    // The `name` of an object with a time is the instance that was measured. The name of an object without a time
    // is the metric.
    if (key === seriesKey) cells.set(scope.isTimeNamed && key === 'name' ? 'instance' : 'metric', cell);
    else if (scope.isTimeNamed || /^unit$/i.test(key)) cells.set(key, cell);
    else if (!ANSWER_KEY.test(key)) context.set(context.has(key) ? `${scope.path.at(-1)}.${key}` : key, cell);
  }
  return { ...scope, cells, context, date };
}

/** Removes the time of an object from its cells and returns the time, or undefined if the object has none. */
function takeTime(
  cells: Map<string, string>,
  outer: RowScope,
): Pick<RowScope, 'time' | 'isTimeNamed'> | undefined {
  const entries = [...cells];
  const named = entries.filter(
    ([key, cell]) =>
      isTimeName(key.slice(key.lastIndexOf('.') + 1)) && isTime(cell) && /:|^[\d.]+$/.test(cell),
  );
  const other = (): [string, string] | undefined =>
    outer.isTimeNamed
      ? undefined
      : entries.find(([, cell]) => cell.includes(':') && !isTimeOfDay(cell) && isTimeText(cell));
  const [key, text = ''] = named.find(([name]) => !name.includes('.')) ?? named[0] ?? other() ?? [];
  if (key === undefined) return undefined;
  const parent = key.slice(0, key.lastIndexOf('.') + 1);
  const zone = cells.get(`${parent}utc`) === '1' ? 'UTC' : (cells.get(`${parent}tz`) ?? '');
  const time = isTimeOfDay(text)
    ? `${cells.get(`${parent}date`) ?? outer.date} ${text} ${zone}`.trim()
    : text;
  cells.delete(key);
  if (parent && isTimeName(parent.slice(0, -1)))
    for (const [name] of entries) if (name.startsWith(parent)) cells.delete(name);
  return { time, isTimeNamed: named.length > 0 };
}

function emit(names: readonly string[], rows: Iterable<readonly unknown[]>, scope: RowScope): void {
  const inherited = [...scope.cells].filter(([key]) => !names.includes(key));
  const table = shapeOf([...inherited.map(([key]) => key), ...names], {
    family: scope.path.join('/'),
    context: scope.context,
    hasStartDate: scope.date !== '',
  });
  const start = inherited.map(([, cell]) => cell);
  for (const row of rows) scope.sink.row(table, scope.time, [...start, ...row.map(cellOf)], scope.line);
}
