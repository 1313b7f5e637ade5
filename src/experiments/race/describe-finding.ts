/**
 * Words a finding of a race: how a run's outcome differs from those of the serial orders, and which option would
 * accept the outcome. An outcome is `{ results, observed }`: what the two operations returned or threw, and the state
 * afterward. A serial order runs one operation after the other. A refusal is an error that the race accepts, provided
 * that the operation left no trace in the outcome.
 */

import { distinct, firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { mapStrings, sanitize, sanitizeLine } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { withoutKnownSecrets } from '../answers/known-secrets.ts';
import { runSecrets } from '../events/run-secrets.ts';
import type { Dialect } from './dialect.ts';
import type { Oracle } from './oracle.ts';
import {
  describeError,
  type Fields,
  generalPath,
  hasValues,
  ignoring,
  isList,
  type Path,
  type Value,
  valueAt,
} from './outcome.ts';
import type { PairRun } from './pair-run.ts';
import type { Difference } from './pattern.ts';
import { isProgrammingError } from './refusals.ts';
import type { Suspect } from './search.ts';

const MAX_PATHS = 4;
const VALUE_CHARS = 120;
const ERROR_CHARS = 200;

/** A run's outcome without its secrets. */
export function safeOutcome({ outcome }: PairRun): Value {
  return mapStrings(sanitize(outcome), (text) => runSecrets().hide(text), safeKey);
}

function safeKey(key: string): string {
  return runSecrets().hide(sanitizeLine(key));
}

/** Masks the secrets in the keys of a path, so that the path leads into the result of `safeOutcome`. */
export function safePath(path: Path): Path {
  return path.map((key) => (typeof key === 'string' ? safeKey(key) : key));
}

/**
 * A headline that says what is wrong, followed by a table of the outcomes if the headline cannot show every
 * difference.
 */
export function describeWrong({ run, wrong }: Suspect, oracle: Oracle): string[] {
  const { type, rejected, differences } = wrong;
  const serial = oracle.serial.flatMap((runs) => runs.slice(-1));
  const failures = rejected
    .map((name) => `${name} fails with ${quoteError(run.errors.get(name))}`)
    .join(', and ');
  if (type === 'hang')
    return [
      `No serial order gives this: ${run.hung.join(' and ')} did not end, long after the hold was over.`,
    ];
  if (type === 'observe') {
    const before = [...run.errors]
      .map(([name, error]) => `${name} fails with ${quoteError(error)}, and `)
      .join('');
    return [
      `No serial order gives this: ${before}afterward observe fails with ${quoteError(run.observeError?.error)}`,
    ];
  }
  if (type === 'check')
    return [
      `No serial order gives this: check fails with ${quoteError(run.checkError?.error)}`,
      ...tableOf(run, serial, oracle),
    ];
  if (type === 'rejection') return [`No serial order gives this: ${failures}`];
  if (type === 'trace') {
    const without = oracle
      .runsOf(run.order.schedule.names.filter((name) => !rejected.includes(name)))
      .slice(-1);
    const [first] = differences;
    return [
      `A refusal has left a trace: ${failures}, but ${first && contrast(first, run, without, 'without it')}.`,
    ];
  }
  const all = oracle.differencesOf(run);
  const isEverywhere = ({ path }: Difference): boolean =>
    all.every((list) => list.some((other) => overlap(path, other.path)));
  const sorted = differences.toSorted(
    (a, b) => Number(b.path[0] === 'observed') - Number(a.path[0] === 'observed'),
  );
  const clear = sorted.find(isEverywhere);
  const table = tableOf(run, serial, oracle, clear?.path);
  if (clear === undefined) return ['No serial order gives these values together:', ...table];
  return [
    `No serial order gives this: ${contrast(clear, run, serial, 'one after the other')}.`,
    ...(differences.length > 1 ? table : []),
  ];
}

/**
 * Advice on the option that would accept the outcome, for code that is correct without being serializable. Undefined
 * if no option would.
 */
export function optionFor({ run, wrong }: Suspect, oracle: Oracle, dialect: Dialect): string | undefined {
  const { type, rejected, differences } = wrong;
  const error = run.errors.get(rejected[0] ?? '');
  if (type === 'rejection')
    return isProgrammingError(error)
      ? undefined
      : `If that is a deliberate refusal, add ${dialect.allow(error)}`;
  const hasNewEnd = differences.some(({ path }) => path.length === 2 && path[0] === 'results');
  if (differences.length === 0 || hasNewEnd) return undefined;
  const serial = oracle.serial.flat();
  const states = distinct(
    [run, ...serial].map((one) => JSON.stringify(valueAt(safeOutcome(one), ['observed']))),
  );
  const [state] = states;
  if (
    dialect.check &&
    type === 'outcome' &&
    states.length === 1 &&
    state !== undefined &&
    state.length <= VALUE_CHARS
  )
    return `If only the state matters, add ${dialect.check(state)}`;
  const shuffled = listOf(differences[0]?.path ?? [], run, serial);
  if (shuffled && differences.every(({ path }) => overlap(path, shuffled)))
    return `Only the order of ${safePath(shuffled).join('.')} differs. If that is right too, sort it before you return it`;
  const paths = distinct(
    differences.map(({ path }) =>
      generalPath(
        path.map((key, i) => ((i === 1 && path[0] === 'results') || safePath(path)[i] !== key ? 0 : key)),
      ),
    ),
  );
  const shown = paths.length > MAX_PATHS ? distinct(paths.map((path) => path.split('.', 1).join())) : paths;
  const hasState = (outcome: Value): boolean => hasValues(valueAt(outcome, ['observed']));
  const losesState =
    serial.some(({ outcome }) => hasState(outcome)) &&
    !serial.some(({ outcome }) => hasState(ignoring(shown)(outcome)));
  if (losesState && shown.some((path) => /^results(?:\.\*\.value)?$/.test(path))) return undefined;
  const caveat = losesState
    ? `, which leaves no value of the state to compare${dialect.check ? '. A check can state the rule instead' : ''}`
    : '';
  return `If this outcome is right too, add ${dialect.ignore(shown)}${caveat}`;
}

/** The path of a list, at or above `path`, that has the same items as in a serial run, in any order. */
function listOf(path: Path, run: PairRun, serial: readonly PairRun[]): Path | undefined {
  const itemsAt = ({ outcome }: PairRun, at: Path): string | undefined => {
    const list = valueAt(outcome, at);
    return isList(list)
      ? list
          .map((item) => JSON.stringify(item))
          .sort()
          .join()
      : undefined;
  };
  return path
    .map((_, i) => path.slice(0, i + 1))
    .find(
      (at) => itemsAt(run, at) !== undefined && serial.some((one) => itemsAt(one, at) === itemsAt(run, at)),
    );
}

/** Compares a value with that of other runs, as in `observed.n is 1; one after the other, 2`. */
function contrast(
  { path, other }: Difference,
  run: PairRun,
  others: readonly PairRun[],
  when: string,
): string {
  if (other)
    return `${safePath(path).join('.')} ${other.isEqual ? 'has the same id as' : 'has another id than'} ${safePath(other.path).join('.')}; ${when}, they ${other.isEqual ? 'differ' : 'are the same'}`;
  const lists = [run, ...others].map(({ outcome }) => valueAt(outcome, path));
  const isLong = [run, ...others].some((one) => show(one, path).endsWith('…'));
  if (isLong && lists.every(isList)) {
    const [length = 0, ...lengths] = lists.map((list) => list.length);
    if (!lengths.includes(length))
      return `${safePath(path).join('.')} has ${counted(length, 'item')}; ${when}, ${distinct(lengths).join(' or ')}`;
  }
  const values = distinct(others.map((one) => show(one, path)));
  return `${statement(run, path)}; ${when}, ${isResult(path) ? 'it ' : ''}${values.join(' or ')}`;
}

/**
 * A row for the raced run and for each serial run, with the values that differ.
 * @param told a path that the headline already shows
 */
function tableOf(run: PairRun, serial: readonly PairRun[], oracle: Oracle, told?: Path): string[] {
  const all = oracle
    .differencesOf(run)
    .flatMap((list) => list.flatMap(({ path, other }) => (other ? [] : [path])));
  const outermost = firstOfEach(all, (path) => path.join('.')).filter(
    (path) =>
      !all.some((other) => other.length < path.length && overlap(other, path)) &&
      !(told && overlap(told, path)),
  );
  const within = (...root: Path): Path[] => outermost.filter((path) => overlap(root, path));
  const results =
    serial[0]?.order.schedule.names.flatMap((name) => within('results', name).slice(0, 1)) ?? [];
  const paths = distinct(results, within('observed'), outermost).slice(0, MAX_PATHS);
  const rows = [run, ...serial].map((one) => ({
    one,
    label: one === run ? 'raced' : one.order.schedule.names.join(', then '),
  }));
  const width = Math.max(...rows.map(({ label }) => label.length));
  return paths.length === 0
    ? []
    : rows.map(
        ({ one, label }) =>
          `  ${label.padEnd(width)}  ${paths.map((path) => statement(one, path)).join('; ')}`,
      );
}

function statement(run: PairRun, path: Path): string {
  return isResult(path)
    ? `${path[1]} ${show(run, path)}`
    : `${safePath(path).join('.')} is ${show(run, path)}`;
}

function show(run: PairRun, path: Path): string {
  const json = (value: Value): string => truncateText(JSON.stringify(value) ?? 'undefined', VALUE_CHARS);
  const outcome = safeOutcome(run);
  if (!isResult(path)) return json(valueAt(outcome, safePath(path)));
  const name = String(path[1]);
  if (run.errors.has(name)) return `fails with ${quoteError(run.errors.get(name))}`;
  const { value } = (valueAt(outcome, ['results', name]) ?? {}) as Fields;
  return value === undefined ? 'succeeds' : `returns ${json(value)}`;
}

/** Whether a path names the whole result of an operation: `results.ada` or `results.ada.value`. */
function isResult(path: Path): boolean {
  return path[0] === 'results' && path.length > 1 && path.length <= 3;
}

function overlap(a: Path, b: Path): boolean {
  return a.slice(0, b.length).every((key, i) => key === b[i]);
}

/**
 * Quotes an error. A long message loses its middle, because the reason often comes at the end, after an SQL
 * statement.
 */
export function quoteError(error: unknown): string {
  const words = quoteLine(withoutKnownSecrets(describeError(error)).replace(/\s+/g, ' '), 50 * ERROR_CHARS);
  return `"${words.length <= ERROR_CHARS ? words : `${words.slice(0, ERROR_CHARS / 2)}…${words.slice(-ERROR_CHARS / 2)}`}"`;
}
