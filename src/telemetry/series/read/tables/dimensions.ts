/**
 * Tells the columns that identify a series from those that give its state. The values of a label alternate, since its
 * series run side by side. Those of a state follow each other, and each lasts for a while.
 */

import { isOwnerKey } from '../labels.ts';
import { isMissing } from '../numbers.ts';

/** Columns that describe the moment. As labels they would cut a series in two just when it changes. */
const STATE_NAME =
  /(?:^|[_/])(?:phase|stage|state|status|health|role|leader|version|mode|event|result|ok|success|error)$/;
const STATE_WORD =
  /(?:^|[-_ ])(?:true|false|yes|no|on|off|up|down|(?:in)?active|(?:un)?healthy|ready|running|o(?:n|ff)line|(?:en|dis)abled)$/i;
const IDENTITY_NAME = /(?:name|[_/]id|^id|address|path)$/;
/** These number the rounds of a job. */
const ROUND_NAME = /^(?:step|iter|iteration)$/;
/** These number what passes through, such as batches, unless they stay. */
const SERIAL_NAME = /(?:^|(?<!sensor|device|gpu|cpu|core|disk|shard|partition|port|rank|tenant)_)id$/;
/** The share of the times at which the id of something that stays is there. */
const STANDING = 0.6;
const MAX_STATES = 12;
/** The share of a series' rows at which a column may differ from the row before and still be a state. */
const MAX_SWITCHING = { ofState: 0.75, ofOther: 0.25 };
/** A column that nothing marks as a state changes at most this often in each series. */
const MAX_SWITCHES = 4;
/** A smaller share of rows with the time of another are repeats. */
const MIN_CLASHING = 0.05;

/** A column of text, or of whole numbers under a name such as `shard`. */
export interface Dimension {
  readonly index: number;
  readonly name: string;
  readonly key: string;
  readonly cells: readonly string[];
  readonly isNumeric: boolean;
  /** Whether a convention or the caller makes it a label. */
  readonly isRequired: boolean;
}

/**
 * - `label`: tells series apart
 * - `detail`: a label that adds nothing to the others in the sample, so ids may leave it out
 * - `trait`: a detail that may yet turn out to change
 * - `state`: changes, or may change, within a series
 * - `ignored`: a note or the id of a row
 */
export type Use = 'label' | 'detail' | 'trait' | 'state' | 'ignored';

/** How a column behaves from one row of a series to the next. */
interface Movement {
  series: number;
  pairs: number;
  switches: number;
  /** Switches between rows of the same time. */
  clashes: number;
}

export const isStateName = (key: string): boolean => STATE_NAME.test(key);

/** Whether a cell says how something stands, as `up` and `im-state-down` do. */
export const isStateWord = (cell: string): boolean => STATE_WORD.test(cell);

/** @param times of the sampled rows; undefined if the table has none, and so no states */
export function usesOf(
  columns: readonly Dimension[],
  times: readonly number[] | undefined,
): Map<number, Use> {
  const rows = [...(columns[0]?.cells ?? []).keys()];
  if (times !== undefined) rows.sort((a, b) => (times[a] || 0) - (times[b] || 0));
  const timeCount = times === undefined ? rows.length : new Set(times).size;
  const uses = new Map<number, Use>();
  let series = rows.map(() => 0);
  for (const column of inOrderOfTrial(columns)) {
    const { index, name, cells, isRequired } = column;
    const movement = movementOf(cells, rows, series, times);
    const isIgnored = numbersRows(column, movement, timeCount);
    const use =
      isRequired || isOwnerKey(name) ? 'label' : isIgnored ? 'ignored' : useOf(column, movement, !times);
    uses.set(index, use);
    if (use === 'label') series = split(series, cells);
  }
  return uses;
}

type Candidate = Dimension & { readonly values: number; readonly seemsState: boolean };

/** What is certain to be a label comes first, then text with many values, which most likely determines the rest. */
function inOrderOfTrial(columns: readonly Dimension[]): Candidate[] {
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

/** Whether a column numbers rows or rounds. As a label it would give a series for each. */
function numbersRows(
  { key, cells, values, isNumeric }: Candidate,
  { switches }: Movement,
  timeCount: number,
): boolean {
  const rowsPerValue = cells.length / values;
  if (rowsPerValue < 2 && timeCount >= 3 && !key.endsWith('name')) return true;
  if (!isNumeric || switches === 0) return false;
  const isStanding = timeCount < cells.length && rowsPerValue > timeCount * STANDING;
  return ROUND_NAME.test(key) || (SERIAL_NAME.test(key) && !isStanding);
}

function useOf(
  { key, cells, values, isNumeric, seemsState }: Candidate,
  { series, pairs, switches, clashes }: Movement,
  isUndated: boolean,
): Use {
  if (clashes > MIN_CLASHING * pairs) return 'label';
  if (values > 1 && cells.filter(isMissing).length * 2 > cells.length && switches > 0) return 'ignored';
  if (seemsState && !isUndated) return switches > MAX_SWITCHING.ofState * pairs ? 'label' : 'state';
  const isIdentity = isNumeric || isUndated || IDENTITY_NAME.test(key) || values > MAX_STATES;
  if (switches === 0) return isIdentity ? 'detail' : 'trait';
  return isIdentity || switches > Math.min(MAX_SWITCHING.ofOther * pairs, MAX_SWITCHES * series)
    ? 'label'
    : 'state';
}

/** @param series for each row, a number for its labels so far */
function movementOf(
  cells: readonly string[],
  order: readonly number[],
  series: readonly number[],
  times: readonly number[] | undefined,
): Movement {
  const latest = new Map<number | undefined, number>();
  let [switches, clashes] = [0, 0];
  for (const row of order) {
    const previous = latest.get(series[row]);
    latest.set(series[row], row);
    if (previous === undefined || cells[previous] === cells[row]) continue;
    switches++;
    if (times !== undefined && times[previous] === times[row]) clashes++;
  }
  return { series: latest.size, pairs: order.length - latest.size, switches, clashes };
}

/** Numbers the series anew, with one more label. */
function split(series: readonly number[], cells: readonly string[]): number[] {
  const numbers = new Map<string, number>();
  return series.map((number, row) => {
    const key = `${number} ${cells[row]}`;
    numbers.getOrInsert(key, numbers.size);
    return numbers.get(key) ?? 0;
  });
}
