/**
 * Splits an SQL query into a tree of *terms*. This is not a full parser: it does just enough to find the operands of
 * comparisons and the columns that a query reads.
 */

import { blankQuoted } from './statement.ts';

/** A word, a literal, an operator, or a pair of parentheses with the name before it. */
export interface SqlTerm {
  /** In lower case, without a table's name or quotes. `?` for a literal text, and empty for bare parentheses. */
  name: string;
  start: number;
  end: number;
  inner?: SqlTerm[];
}

const TOKEN = /\?+|\d[\w.]*|\w+|->>|<>|[<>=!]=|\|\||\S/g;
const KEYWORDS =
  /^(?:select|distinct|where|and|or|not|in|is|on|case|when|then|else|end|between|like|having|as|from|join|by|asc|desc|order|group|limit)$/;

/** Whether a term is the name of a column, a function or an alias. */
export function isName({ name, inner }: SqlTerm): boolean {
  return inner === undefined && /^[a-z_]/.test(name) && !KEYWORDS.test(name);
}

export function termsOf(sql: string): SqlTerm[] {
  const top: SqlTerm = { name: '', start: 0, end: sql.length, inner: [] };
  const open = [top];
  for (const { 0: token, index } of blankQuoted(sql).matchAll(TOKEN)) {
    const terms = open.at(-1)?.inner ?? [];
    const last = terms.at(-1);
    const end = index + token.length;
    const isQuotedName = token.startsWith('?') && sql[index] !== "'";
    const name = (isQuotedName ? sql.slice(index + 1, end - 1) : token.replace(/^\?+/, '?')).toLowerCase();
    if (name === '(') {
      const term = last && isName(last) && last.name !== 'over' ? last : { name: '', start: index, end };
      if (term !== last) terms.push(term);
      term.inner = [];
      open.push(term);
    } else if (name === ')' && open.length > 1) Object.assign(open.pop() ?? {}, { end });
    else terms.push({ name, start: index, end });
  }
  return joined(top.inner ?? []);
}

/** Makes one term each of `l.time`, `lag(time) OVER w` and `attrs ->> 'key'`. */
function joined(terms: readonly SqlTerm[]): SqlTerm[] {
  const result: SqlTerm[] = [];
  for (const given of terms) {
    const term = given.inner ? { ...given, inner: joined(given.inner) } : given;
    const [first, link] = [result.at(-2), result.at(-1)?.name];
    const { name, end } = term;
    if (first && link === '.') result.splice(-2, 2, { ...first, name, end });
    else if (first && link === 'over') result.splice(-2, 2, { ...first, end });
    else if (first && link === '->>')
      result.splice(-2, 2, { ...first, name: 'json_extract', end, inner: [first, term] });
    else result.push(term);
  }
  return result;
}
