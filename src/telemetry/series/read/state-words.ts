/**
 * Decides whether a text cell of a table, such as `down` or `ENOSPC`, means a failure, and how severe the failure
 * is. states.ts and tables/table.ts use this to choose the cells to keep, and analysis/metrics/state-changes.ts to
 * rank them.
 */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { roleOf } from '../metric-names.ts';
import { normalKey } from './labels.ts';
import { isMissing } from './numbers.ts';

/**
 * Words for something that was turned off on purpose. Such a state is more likely the cause than the failures
 * reported around it.
 */
const TURNED_OFF = /(?<![a-z])(?:admin[a-z]{0,10}[-_ ]?down|disabled|shut[-_ ]?down)$/i;
const BROKEN =
  /(?<![a-z])(?:down|fail(?:ed|ing|ure)?|fault(?:ed|y)?|err(?:or)?|dead|lost|offline|degraded|critical|red|disconnected|not[-_ ]?ready|un(?:healthy|reachable|available))$|^crash/i;
const SYSTEM_ERROR =
  /\bE(?:NO(?:SPC|MEM|ENT|BUFS|TCONN)|CONN[A-Z]{5,7}|IO|PIPE|ACCES|PERM|ROFS|[MN]FILE|DQUOT|TIMEDOUT|[A-Z]{3,4}UNREACH)\b/;
const EXHAUSTED = /(?<![\w-])(?:timeout|oom(?:killed)?|out of memory|no space left|disk full)(?![\w=-])/i;
const ERROR_COLUMN = /(?:^|_|last)(?:err|error|exception|failure|fault)(?:_?(?:message|msg|text|reason))?$/;
const NO_ERROR = /(?<![a-z])(?:no|not|none|noerror|false|ok|success|normal|clear|good|unknown)(?![a-z])/i;
/**
 * The severity, from 0 to 1, of a state such as `disabled` (`turnedOff`), a state such as `down` (`broken`), and a
 * cell with the text of an error (`report`). A report weighs as much as a logged error.
 */
export const HARM = { turnedOff: 0.7, broken: 0.5, report: 0.3 };

/** Whether a cell is the text of an error, and not just a word for a state. */
export function isErrorText(column: string, cell: string): boolean {
  if (!/[a-z]{2}/i.test(cell) || isMissing(cell)) return false;
  if (SYSTEM_ERROR.test(cell) || EXHAUSTED.test(cell)) return true;
  const isPhrase = cell.includes(' ');
  if (isPhrase && isWordedAsFailure(cell)) return true;
  return ERROR_COLUMN.test(normalKey(column)) && !NO_ERROR.test(cell);
}

/** Whether free text, such as a note, says that something failed. */
export function reportsFailure(column: string, cell: string): boolean {
  if (!/[a-z]{2}/i.test(cell) || isMissing(cell)) return false;
  return isErrorText(column, cell) || isWordedAsFailure(cell) || (BROKEN.test(cell) && !NO_ERROR.test(cell));
}

/**
 * The severity of a state's value, or 0 if the value is no failure. `false` is a failure in a column such as
 * `success`, and `true` in a column such as `errors`.
 */
export function harmOfValue(column: string, value: string): number {
  if (/^(?:false|no)$/i.test(value)) return roleOf(column) === 'success' ? HARM.broken : 0;
  if (/^(?:true|yes)$/i.test(value)) return roleOf(column) === 'errors' ? HARM.broken : 0;
  if (TURNED_OFF.test(value)) return HARM.turnedOff;
  return reportsFailure(column, value) ? HARM.broken : 0;
}
