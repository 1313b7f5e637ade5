/**
 * Decides for each text column of a table whether it is a label or a state, from the sampled rows. columns.ts uses
 * the result.
 *
 * A label identifies a series. Its values alternate from row to row, since the series run side by side: `sda`,
 * `sdb`, `sda`. A state describes a series at a moment, and each value lasts for a while: `up`, `up`, `down`. A
 * switch is a change of value between two successive rows of one series.
 */

import { isOwnerKey } from '../labels.ts';
import { isMissing } from '../numbers.ts';

/**
 * Names of columns that describe a moment. As a label, such a column would cut a series in two just when its value
 * changes.
 */
const STATE_NAME =
  /(?:^|[_/])(?:phase|stage|state|status|health|role|leader|version|mode|event|result|ok|success|error)$/;
const STATE_WORD =
  /(?:^|[-_ ])(?:true|false|yes|no|on|off|up|down|(?:in)?active|(?:un)?healthy|ready|running|o(?:n|ff)line|(?:en|dis)abled)$/i;
const IDENTITY_NAME = /(?:name|[_/]id|^id|address|path)$/;
/** Names of columns that number the rounds of a job. */
const ROUND_NAME = /^(?:step|iter|iteration)$/;
/**
 * Names of ids that usually belong to short-lived things, such as `batch_id`. Ids of lasting things, such as
 * `disk_id`, do not match.
 */
const SERIAL_NAME = /(?:^|(?<!sensor|device|gpu|cpu|core|disk|shard|partition|port|rank|tenant)_)id$/;
/**
 * An id belongs to something lasting, and so may be a label, if its values average more rows than this share of the
 * distinct times: more than 60 rows each in a table with 100 times.
 */
const LASTING_ID_SHARE = 0.6;
/** A column with more distinct values than this is a state only if its name says so. */
const MAX_STATES = 12;
/**
 * The share of successive rows between which a state may switch. Of 100 pairs of rows, a column whose name or words
 * suggest a state may switch at 75, and any other column at 25. A column that switches more often is a label.
 */
const MAX_SWITCH_SHARE = { ofState: 0.75, ofOther: 0.25 };
/**
 * A column with neither the name nor the words of a state may also switch only this number of times per series, on
 * average: 12 times in 3 series.
 */
const MAX_SWITCHES_PER_SERIES = 4;
/**
 * A column is a label if it switches between rows of equal time in more than this share of the pairs of rows: 6 of
 * 100. Fewer such switches are taken for repeated rows.
 */
const MAX_SAME_TIME_SHARE = 0.05;

/** A column of text, or of whole numbers under a name such as `shard`. */
export interface Dimension {
  readonly index: number;
  readonly name: string;
  readonly key: string;
  readonly cells: readonly string[];
  readonly isNumeric: boolean;
  /** Whether a convention or the caller makes the column a label. */
  readonly isRequired: boolean;
}

/**
 * What a column is used for.
 * - `label`: tells series apart
 * - `detail`: a label that adds nothing to the other labels in the sample, so ids may leave it out
 * - `possible-state`: a detail that may turn out to be a state after the sample (see ../late-states.ts)
 * - `state`: changes, or may change, within a series
 * - `ignored`: a note or the id of a row
 */
export type Use = 'label' | 'detail' | 'possible-state' | 'state' | 'ignored';

/** How a column behaves from one row of a series to the next. */
interface SwitchCounts {
  /** The number of series, and of pairs of successive rows within a series. */
  series: number;
  pairs: number;
  switches: number;
  /** Switches between rows of the same time. */
  sameTimeSwitches: number;
}

export const isStateName = (key: string): boolean => STATE_NAME.test(key);

/** Whether a cell is a typical value of a state, such as `up` or `im-state-down`. */
export const isStateWord = (cell: string): boolean => STATE_WORD.test(cell);

/**
 * The use of each column, by its index. Each label that is found splits the series in which the later columns are
 * judged.
 * @param times the times of the sampled rows; undefined if the table has no times, and so no states
 */
export function usesOf(
  columns: readonly Dimension[],
  times: readonly number[] | undefined,
): Map<number, Use> {
  const rows = [...(columns[0]?.cells ?? []).keys()];
  if (times !== undefined) rows.sort((a, b) => (times[a] || 0) - (times[b] || 0));
  const timeCount = times === undefined ? rows.length : new Set(times).size;
  const uses = new Map<number, Use>();
  let series = rows.map(() => 0);
  for (const column of inJudgingOrder(columns)) {
    const { index, name, cells, isRequired } = column;
    const counts = countSwitches(cells, rows, series, times);
    const isIgnored = isRowCounter(column, counts, timeCount);
    const use =
      isRequired || isOwnerKey(name) ? 'label' : isIgnored ? 'ignored' : useOf(column, counts, !times);
    uses.set(index, use);
    if (use === 'label') series = split(series, cells);
  }
  return uses;
}

type Candidate = Dimension & { readonly values: number; readonly seemsState: boolean };

/**
 * Orders the columns for judging: certain labels first, and likely states last. Within a rank, the column with the
 * most values comes first, since it most likely determines the other columns.
 */
function inJudgingOrder(columns: readonly Dimension[]): Candidate[] {
  const rank = ({ name, key, isRequired, isNumeric, seemsState }: Candidate): number =>
    isRequired || isOwnerKey(name) ? 0 : seemsState ? 3 : isNumeric && SERIAL_NAME.test(key) ? 2 : 1;
  const isName = ({ key }: Candidate): number => Number(key.endsWith('name'));
  return columns
    .map((column): Candidate => {
      const values = [...new Set(column.cells)];
      const hasStateWords = values.length <= MAX_STATES && values.some(isStateWord);
      const seemsState = !column.isNumeric && (STATE_NAME.test(column.key) || hasStateWords);
      return { ...column, values: values.length, seemsState };
    })
    .sort((a, b) => rank(a) - rank(b) || b.values - a.values || isName(b) - isName(a));
}

/** Whether a column numbers rows or rounds. As a label, such a column would give a series for each row or round. */
function isRowCounter(
  { key, cells, values, isNumeric }: Candidate,
  { switches }: SwitchCounts,
  timeCount: number,
): boolean {
  const rowsPerValue = cells.length / values;
  if (rowsPerValue < 2 && timeCount >= 3 && !key.endsWith('name')) return true;
  if (!isNumeric || switches === 0) return false;
  const isLasting = timeCount < cells.length && rowsPerValue > timeCount * LASTING_ID_SHARE;
  return ROUND_NAME.test(key) || (SERIAL_NAME.test(key) && !isLasting);
}

function useOf(
  { key, cells, values, isNumeric, seemsState }: Candidate,
  { series, pairs, switches, sameTimeSwitches }: SwitchCounts,
  isUndated: boolean,
): Use {
  if (sameTimeSwitches > MAX_SAME_TIME_SHARE * pairs) return 'label';
  if (values > 1 && cells.filter(isMissing).length * 2 > cells.length && switches > 0) return 'ignored';
  if (seemsState && !isUndated) return switches > MAX_SWITCH_SHARE.ofState * pairs ? 'label' : 'state';
  const isIdentity = isNumeric || isUndated || IDENTITY_NAME.test(key) || values > MAX_STATES;
  if (switches === 0) return isIdentity ? 'detail' : 'possible-state';
  return isIdentity || switches > Math.min(MAX_SWITCH_SHARE.ofOther * pairs, MAX_SWITCHES_PER_SERIES * series)
    ? 'label'
    : 'state';
}

/**
 * Counts the switches of a column.
 * @param order the indexes of the rows in time order
 * @param series for each row, the number of its series under the labels found so far
 */
function countSwitches(
  cells: readonly string[],
  order: readonly number[],
  series: readonly number[],
  times: readonly number[] | undefined,
): SwitchCounts {
  const latest = new Map<number | undefined, number>();
  let [switches, sameTimeSwitches] = [0, 0];
  for (const row of order) {
    const previous = latest.get(series[row]);
    latest.set(series[row], row);
    if (previous === undefined || cells[previous] === cells[row]) continue;
    switches++;
    if (times !== undefined && times[previous] === times[row]) sameTimeSwitches++;
  }
  return { series: latest.size, pairs: order.length - latest.size, switches, sameTimeSwitches };
}

/** Renumbers the series of each row, with `cells` as one more label. */
function split(series: readonly number[], cells: readonly string[]): number[] {
  const numbers = new Map<string, number>();
  return series.map((number, row) => {
    const key = `${number} ${cells[row]}`;
    numbers.getOrInsert(key, numbers.size);
    return numbers.get(key) ?? 0;
  });
}
