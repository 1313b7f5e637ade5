/** The selector language of ClickHouse sources: `column=value` pairs. */

import { UserError } from '#common/user-error';
import { literal } from './client.ts';

/** A column, perhaps with `['key']`; an operator; a quoted or bare value; a separator. */
const PAIR =
  /([^\s,=!<>{'"[\]]+)(?:\[(?:'([^']*)'|"([^"]*)")\])?\s*(!?=)\s*(?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|([^\s,'"=~][^\s,'"]*))(?:[\s,]+(?:and\s+)?|$)/isy;

/**
 * The SQL conditions of a selector, all of which must hold. Pairs with `=` on one column are alternatives, and `*` in a
 * value matches any text.
 * @param textOf the SQL for the text of a column; throws if there is no such column
 */
export function selectorConditions(selector: string, textOf: (column: string) => string): string[] {
  const alternatives = new Map<string, string[]>();
  const exclusions: string[] = [];
  for (const match of selectorPairs(selector)) {
    const [, name = '', singleKey, doubleKey, operator, single, double, bare = ''] = match;
    const key = singleKey ?? doubleKey;
    const column = textOf(key === undefined ? name : `${name}.${key}`);
    const test = comparison(column, single ?? double ?? bare);
    if (operator === '!=') exclusions.push(`NOT (${test})`);
    else alternatives.getOrInsert(column, []).push(test);
  }
  return [...[...alternatives.values()].map((tests) => `(${tests.join(' OR ')})`), ...exclusions];
}

/** The pairs of a selector, each with the separator after it. @throws UserError if it has anything else */
export function selectorPairs(selector: string): RegExpExecArray[] {
  const text = selector.trim();
  const pairs: RegExpExecArray[] = [];
  for (let at = 0; at < text.length; at = PAIR.lastIndex) {
    PAIR.lastIndex = at;
    const match = PAIR.exec(text);
    if (!match)
      throw new UserError(
        `"selector" is not understood at '${text.slice(at, at + 60)}'. Expected column=value or column!=value pairs, separated by commas, such as ServiceName=cart, Body='*timed out*'. It is not SQL.`,
      );
    pairs.push(match);
  }
  return pairs;
}

/** A backslash makes a following `*`, quote or backslash plain text. */
function comparison(column: string, value: string): string {
  const parts = [''];
  for (const [token] of value.matchAll(/\\[*\\'"]|./gs)) {
    if (token === '*') parts.push('');
    else parts[parts.length - 1] += token.slice(-1);
  }
  if (parts.length === 1) return `${column} = ${literal(parts.join(''))}`;
  return `${column} LIKE ${literal(parts.map((part) => part.replace(/[\\%_]/g, '\\$&')).join('%'))}`;
}
