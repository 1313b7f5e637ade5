/** Rewrites the comparisons of a query. SQLite compares text by its spelling, and finds any text above any number. */

import { levelOfWord } from '../../logs/formats/text/levels.ts';
import { type Measures, readValue, typed } from '../values.ts';
import { blankQuoted } from './statement.ts';

/** A word, a literal, an operator, or a pair of parentheses with the name before it. */
interface Term {
  /** In lower case, without a table's name or quotes. `?` for a literal text, and empty for bare parentheses. */
  name: string;
  start: number;
  end: number;
  inner?: Term[];
}

const TOKEN = /\?+|\d[\w.]*|\w+|->>|<>|[<>=!]=|\|\||\S/g;
const ORDER = new Set(['<', '<=', '>', '>=', 'between']);
const EQUALITY = new Set(['=', '==', '!=', '<>', 'in']);
/** These bind more tightly than a comparison, so a term beside one is only a part of an operand. */
const TIGHTER = new Set(['||', '+', '-', '*', '/', '%', '->>', 'collate']);
const KEYWORDS = /^(?:select|where|and|or|not|in|on|when|then|else|between|having|as|from|join|by)$/;
/** Functions that give a time if their argument is one. */
const KEEP_TIME = new Set(['', 'min', 'max', 'lag', 'lead', 'first_value', 'last_value', 'coalesce']);
const EXTRACTORS = new Set(['attr', 'json_extract', 'regexp_extract']);

export interface Rewritten {
  sql: string;
  /** The columns and attributes that it compares. */
  compared: Set<string>;
}

/** Makes times compare as times and extracted text as numbers, and spells literals as the tables do. */
export function rewriteComparisons(sql: string, measures: Measures): Rewritten {
  const edits: [start: number, end: number, text: string][] = [];
  const compared = new Set<string>();
  const times = new Set(['time']);
  const literalOf = (term: Term | undefined): string | undefined =>
    term?.name === '?' ? sql.slice(term.start + 1, term.end - 1) : undefined;
  const wrap = ({ start, end }: Term, name: string): unknown =>
    edits.push([start, start, `${name}(`], [end, end, ')']);
  const isTime = ({ name, inner }: Term): boolean => {
    if (inner === undefined) return times.has(name);
    const [first] = inner.filter((one) => one.name !== 'select');
    return (
      name === 'bucket' ||
      name === 'datetime' ||
      (KEEP_TIME.has(name) && first !== undefined && isTime(first))
    );
  };

  const compare = (operator: string, subject: Term, others: readonly Term[]): void => {
    const key = EXTRACTORS.has(subject.name) ? literalOf(subject.inner?.at(-1)) : undefined;
    compared.add(key?.replace(/^\$\./, '').replaceAll('"', '') ?? subject.name);
    for (const other of others) {
      const text = literalOf(other);
      const respell = (value: unknown): unknown =>
        value !== text && edits.push([other.start, other.end, String(value)]);
      if (operator === 'like') {
        if (text && subject.name === 'time') respell(`'${text.replace(/^([\d-]{10}) /, '$1T')}'`);
      } else if (subject.name === 'ms' && (text !== undefined || isTime(other))) wrap(other, 'as_ms');
      else if (text === undefined) continue;
      else if (subject.name === 'level') respell(`'${levelOfWord(text) ?? text}'`);
      else if (subject.name === 'duration_ms') wrap(other, 'as_number');
      else if (subject.name === 'attr') respell(readValue(key ?? '', typed(text), measures));
    }
  };

  const visit = (terms: readonly Term[]): void => {
    const whole = (i: number): Term[] =>
      [terms[i - 1], terms[i], terms[i + 1]].some((one) => TIGHTER.has(one?.name ?? ''))
        ? []
        : terms.slice(i, i + 1);
    for (const [i, term] of terms.entries()) {
      const { name, inner } = term;
      if (inner) visit(inner);
      const [before, after] = [terms[i - 1], terms[i + 1]];
      if (name === 'as' && before && after && isTime(before)) times.add(after.name);
      if (!ORDER.has(name) && !EQUALITY.has(name) && name !== 'like' && name !== 'regexp') continue;
      const [left] = whole(before?.name === 'not' ? i - 2 : i - 1);
      const listed = name === 'in' ? (after?.inner ?? []).filter((one) => one.name === '?') : whole(i + 1);
      const right =
        name === 'between' && terms[i + 2]?.name === 'and' ? [...listed, ...whole(i + 3)] : listed;
      if (left === undefined) continue;
      const operands = [left, ...right];
      const isComparison = name !== 'like' && name !== 'regexp';
      const subject =
        operands.find((one) => one.name === 'ms') ?? operands.find((one) => one.name !== '?') ?? left;
      if (isComparison && subject.name !== 'ms' && operands.some(isTime)) {
        compared.add('time');
        for (const one of operands) if (!times.has(one.name)) wrap(one, 'as_time');
        continue;
      }
      compare(
        isComparison ? name : 'like',
        subject,
        operands.filter((one) => one !== subject),
      );
      const hasNumber = operands.some(
        (one) => /^\d/.test(one.name) || /^\d{1,15}(?:\.\d{1,9})? ?[a-zµ]{1,3}$/i.test(literalOf(one) ?? ''),
      );
      const extracted = operands.filter(
        (one) => EXTRACTORS.has(one.name) && (one.name === 'regexp_extract' || ORDER.has(name)),
      );
      if (isComparison && hasNumber && extracted.length > 0)
        for (const one of operands)
          if (extracted.includes(one) || (one.name === '?' && subject.name !== 'attr'))
            wrap(one, 'as_number');
    }
  };

  visit(termsOf(sql));
  let rewritten = sql;
  for (const [start, end, text] of edits.sort((a, b) => b[0] - a[0] || b[1] - a[1]))
    rewritten = rewritten.slice(0, start) + text + rewritten.slice(end);
  return { sql: rewritten, compared };
}

function termsOf(sql: string): Term[] {
  const top: Term = { name: '', start: 0, end: sql.length, inner: [] };
  const open = [top];
  for (const { 0: token, index } of blankQuoted(sql).matchAll(TOKEN)) {
    const terms = open.at(-1)?.inner ?? [];
    const last = terms.at(-1);
    const end = index + token.length;
    const isQuotedName = token.startsWith('?') && sql[index] !== "'";
    const name = (isQuotedName ? sql.slice(index + 1, end - 1) : token.replace(/^\?+/, '?')).toLowerCase();
    if (name === '(') {
      const isCall =
        last !== undefined && !last.inner && /^[a-z_]/.test(last.name) && !KEYWORDS.test(last.name);
      const term = isCall ? last : { name: '', start: index, end };
      if (!isCall) terms.push(term);
      term.inner = [];
      open.push(term);
    } else if (name === ')' && open.length > 1) Object.assign(open.pop() ?? {}, { end });
    else if (last?.name === '.' || last?.name === 'over') {
      // `l.time` and `lag(time) OVER w` are one term each.
      terms.pop();
      Object.assign(terms.at(-1) ?? {}, last.name === '.' ? { name, end } : { end });
    } else terms.push({ name, start: index, end });
    if (name === ')' && open.at(-1)?.inner?.at(-1)?.name === 'over') {
      open.at(-1)?.inner?.pop();
      Object.assign(open.at(-1)?.inner?.at(-1) ?? {}, { end });
    }
  }
  return top.inner ?? [];
}
