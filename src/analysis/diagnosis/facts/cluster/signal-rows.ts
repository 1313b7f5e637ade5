/**
 * Reads the rows (log records) that state some signals, and parses as few of them as it can. A signal is the
 * catalog's name for what a line states, such as `connection-refused`. A form is the records that differ only
 * in their values. A reading is what the caller extracts from a record. Rows of a form share one reading if
 * they agree in the values that it depends on.
 */

import type { Signal } from '#catalog/patterns/names';
import type { SignalMatch } from '#catalog/signals/signal';
import { type Rows, timedRows } from '#common/time-order';
import type { LogEvent } from '#formats/logs/event';
import { Hash, HashMap } from '#telemetry/table/hashing';
import { type Run, rowsOfRun } from '../../run/run.ts';

/** Takes from a record what the caller needs. The result is plain data that does not depend on the time. */
type Read<Reading> = (event: LogEvent, matches: SignalMatch[]) => Reading;

/** Finding the values that a reading depends on takes a parse for each, which pays only for a form with more rows. */
const MIN_ROWS_FOR_PLAN = 40;
/** This many parses take about half a second. */
const MAX_PARSES = 3_000;
/**
 * Records with more distinct readings than this are about clients or requests, and not about the members of a
 * cluster.
 */
const MAX_READINGS = { ofForm: 100, all: 1_000 };

/** Whether a row is from a log. The events of cluster objects are about many processes, and are told with the objects. */
export function isLogged({ table }: Run, row: number): boolean {
  return table.fileOf(row).log.state === undefined;
}

/** Whether the form of a row states any of the signals. */
export function hasSignal(run: Run, row: number, signals: readonly Signal[]): boolean {
  return run.signals.of(row).some((signal) => signals.includes(signal));
}

/**
 * Visits the rows that have a time and state any of the signals, form by form. Rows that agree in the values that
 * matter share one reading.
 * @returns whether all were visited
 */
export async function readSignalRows<Reading extends object>(
  run: Run,
  signals: readonly Signal[],
  read: Read<Reading>,
  visit: (row: number, reading: Reading) => void,
): Promise<boolean> {
  const { table, access } = run;
  const readEvent = (event: LogEvent): Reading =>
    read(
      event,
      run.signals.matchesIn(event).filter(({ signal }) => signals.includes(signal)),
    );
  const known = new HashMap<Reading>();
  const hash = new Hash();
  // The rare forms come first, so that a flood of one line cannot use up the parses.
  const forms = run.signals.formsWith(...signals).map((rows) => timedRows(table, rowsOfRun(run, rows)));
  let [parses, distinct, isComplete] = [0, 0, true];
  const isSpent = (): boolean => parses >= MAX_PARSES || distinct >= MAX_READINGS.all;
  const plan = (rows: Rows): number[] | undefined => {
    const row = rows[0] ?? 0;
    if (rows.length < MIN_ROWS_FOR_PLAN || isSpent()) return undefined;
    parses += table.formOf(row).slots.length;
    const derive = (event: LogEvent): string => JSON.stringify(readEvent(event));
    if (table.formOf(row).hasRest) return access.textDependencies(row, derive);
    return access.dependencies(row, ({ event }) => derive(event))?.map(({ position }) => position);
  };
  const rows = forms.sort((a, b) => a.length - b.length).flatMap((formRows) => Array.from(formRows));
  let [form, positions, readings]: [number, number[] | undefined, Map<string, Reading>] = [
    -1,
    undefined,
    new Map(),
  ];
  const parse = (row: number): Reading | undefined => {
    if (readings.size >= MAX_READINGS.ofForm || isSpent()) return undefined;
    parses++;
    const reading = readEvent(access.reader.event(row));
    const key = JSON.stringify(reading);
    if (!readings.has(key)) {
      readings.set(key, reading);
      distinct++;
    }
    return known.add(hash, readings.get(key) ?? reading);
  };
  const visited = await access.forEach(rows, (row) => {
    if (!isLogged(run, row)) return;
    if (table.form[row] !== form) {
      form = table.form[row] ?? 0;
      [positions, readings] = [plan(run.rowsByForm[form] ?? new Int32Array()), new Map()];
    }
    hash.start(form, positions ? 0 : row + 1).addNumber(table.restOf(row));
    for (const position of positions ?? []) hash.addNumber(table.valueAt(row, position));
    const reading = known.get(hash) ?? parse(row);
    if (reading === undefined) isComplete = false;
    else visit(row, reading);
  });
  return isComplete && visited === rows.length;
}
