// A database that refuses a row repeats the value at fault, and names its column or index elsewhere in the message.
import type { TextRange } from '../../text-range.ts';
import { isPlaceholder } from './values.ts';

/** The databases' error messages. Each expression has the groups `name` (the column or index) and `value`. */
const REFUSALS: readonly RegExp[] = [
  // MySQL and MariaDB
  /(?:Duplicate entry|value:) \\{0,7}'(?=(?<value>[^\n]{1,500}?)\\{0,7}' for (?:key|column) \\{0,7}['`](?<name>[\w.`$-]{1,200}))/dgi,
  // SQL Server
  /\b(?:constraint|index) '(?=(?<name>[\w.$-]{1,200})'\.[^()\n]{0,200} duplicate key value is \((?<value>[^\n]{1,500}?)\)(?:[."\\\n]|$))/dg,
  /\bcolumn '(?=(?<name>[\w$-]{1,200})'\. Truncated value: '(?<value>[^\n]{1,500}?)'(?:[."\\\n]|$))/dg,
];
/** PostgreSQL repeats the whole row, without the names of its columns. Those are in the statement that follows. */
const FAILING_ROW = /Failing row contains \((?=(?<row>[^\n]{1,2000}?)\)\.(?<rest>.{0,2000}))/ds;
const HINT = /' for [kc]|key value is|Truncated value|Failing row/;
/** The suffix that follows the last column in the name of an index, such as `_key` in `users_token_key`. */
const INDEX_SUFFIX = /_(?:[\da-f]{8}_)?(?:unique|uniq|uq|uk|key|idx|u?index|\d{1,3})$/i;

/** Finds the values of secret columns in the errors of constraints. */
export function findRefusedValues(text: string, isSecret: (name: string) => boolean): TextRange[] {
  if (!HINT.test(text)) return [];
  const { groups, indices } = FAILING_ROW.exec(text) ?? {};
  const [start = 0, end = 0] = indices?.groups?.row ?? [];
  const row = groups?.rest?.split(/\W+/).some(isSecret) ? [{ start, end }] : [];
  return [...row, ...findNamedValues(text, isSecret)];
}

function findNamedValues(text: string, isSecret: (name: string) => boolean): TextRange[] {
  return REFUSALS.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap(({ groups, indices }) => {
    const { name = '', value = '' } = groups ?? {};
    const [start = 0, end = 0] = indices?.groups?.value ?? [];
    const hasSecret = isSecret(name) || isSecret(name.replace(INDEX_SUFFIX, ''));
    return hasSecret && !isPlaceholder(value) ? { start, end } : [];
  });
}
