/**
 * Rewrites the comparisons in a query so that they mean what their author expects. SQLite compares text by its
 * spelling, and orders any text above any number, which is wrong for times, levels and values such as `12ms`. Operands
 * are therefore wrapped in calls such as `as_time(…)`. A *term* is a token or a parenthesized group, and the name `?`
 * marks a string literal. `Measures` lists the attributes whose text is read as a number.
 */

import { levelOfWord } from '#formats/logs/parsers/text/levels';
import { type Measures, readValue, typed } from '../values.ts';
import { isName, type SqlTerm, termsOf } from './terms.ts';

const ORDER = new Set(['<', '<=', '>', '>=', 'between']);
const EQUALITY = new Set(['=', '==', '!=', '<>', 'in']);
/** These bind more tightly than a comparison, so a term beside one is only a part of an operand. */
const TIGHTER = new Set(['||', '+', '-', '*', '/', '%', 'collate']);
/** Functions that give one of the values of their first argument. */
const SELECTORS = new Set(['', 'min', 'max', 'lag', 'lead', 'first_value', 'last_value', 'coalesce']);
const TIMES = new Set(['time', 'bucket()', 'datetime()']);
const EXTRACTORS = new Set(['attr', 'json_extract', 'regexp_extract']);
const SUMS = new Set(['avg', 'sum', 'total']);
const QUANTITY = /^\d{1,15}(?:\.\d{1,9})? ?[a-zµ]{0,3}$/i;

export interface Rewritten {
  sql: string;
  /** The columns and attributes that the query compares. */
  compared: ReadonlySet<string>;
}

/** Makes times compare as times and extracted text as numbers, and spells literals as the tables do. */
export function rewriteComparisons(sql: string, measures: Measures): Rewritten {
  const rewriter = new Rewriter(sql, measures);
  rewriter.visit(termsOf(sql));
  let rewritten = sql;
  for (const [start, end, text] of rewriter.edits.sort((a, b) => b[0] - a[0] || b[1] - a[1]))
    rewritten = rewritten.slice(0, start) + text + rewritten.slice(end);
  return { sql: rewritten, compared: rewriter.compared };
}

class Rewriter {
  readonly edits: [start: number, end: number, text: string][] = [];
  readonly compared = new Set<string>();
  readonly #sql: string;
  readonly #measures: Measures;
  /** The origin of each alias. */
  readonly #aliases = new Map<string, SqlTerm>();

  constructor(sql: string, measures: Measures) {
    this.#sql = sql;
    this.#measures = measures;
  }

  visit(terms: readonly SqlTerm[]): void {
    const whole = (i: number): SqlTerm[] =>
      [i - 1, i, i + 1].some((at) => TIGHTER.has(terms[at]?.name ?? ''))
        ? []
        : terms.slice(Math.max(0, i), i + 1);
    for (const [i, term] of terms.entries()) {
      const { name, inner } = term;
      const before = terms[i - 1]?.name;
      if (inner) this.visit(inner);
      if (inner?.length === 1) this.#aggregate(name, inner[0] ?? term);
      const named = terms[before === 'as' ? i - 2 : i - 1];
      if (
        isName(term) &&
        named &&
        (named.inner || isName(named)) &&
        [',', 'from'].includes(terms[i + 1]?.name ?? '')
      )
        for (const aliased of whole(terms.indexOf(named))) this.#aliases.set(name, this.#originOf(aliased));
      if (!ORDER.has(name) && !EQUALITY.has(name) && name !== 'like' && name !== 'regexp') continue;
      const listed =
        name === 'in' ? (terms[i + 1]?.inner ?? []).filter((item) => item.name === '?') : whole(i + 1);
      const upper = name === 'between' && terms[i + 2]?.name === 'and' ? whole(i + 3) : [];
      for (const left of whole(before === 'not' ? i - 2 : i - 1))
        this.#compare(name, left, [...listed, ...upper]);
    }
  }

  /** The column or the call that the values of a term come from. */
  #originOf(term: SqlTerm): SqlTerm {
    const first = SELECTORS.has(term.name) && term.inner?.find(({ name }) => name !== 'select');
    if (first && !term.inner?.some(({ name }) => TIGHTER.has(name))) return this.#originOf(first);
    return (term.inner === undefined && this.#aliases.get(term.name)) || term;
  }

  #isTime(term: SqlTerm): boolean {
    const { name, inner } = this.#originOf(term);
    return TIMES.has(inner ? `${name}()` : name);
  }

  #aggregate(name: string, argument: SqlTerm): void {
    const source = this.#originOf(argument).name;
    if (!EXTRACTORS.has(source)) return;
    if (SUMS.has(name)) this.#wrap(argument, 'as_number');
    else if ((name === 'min' || name === 'max') && source !== 'attr') this.#wrap(argument, 'as_value');
  }

  #compare(operator: string, left: SqlTerm, right: readonly SqlTerm[]): void {
    const operands = [left, ...right];
    const sources = operands.map((operand) => this.#originOf(operand));
    const { name, inner } =
      sources.find((operand) => operand.name === 'ms') ??
      sources.find((operand) => operand.name !== '?') ??
      left;
    const key = EXTRACTORS.has(name) ? this.#literalOf(inner?.at(-1)) : undefined;
    const literals = operands.filter((operand) => operand.name === '?');
    const times = operands.filter((operand) => this.#isTime(operand));
    const isNumeric = operands.some((operand) => QUANTITY.test(this.#literalOf(operand) ?? operand.name));
    const hasNumber = operands.some((operand) => /^\d/.test(operand.name));
    this.compared.add(key?.replace(/^\$\./, '').replaceAll('"', '') ?? (times.length > 0 ? 'time' : name));
    if (operator === 'like' || operator === 'regexp') {
      if (name === 'time') this.#respell(literals, (text) => `'${text.replace(/^([\d-]{10}) /, '$1T')}'`);
    } else if (name === 'ms') this.#wrapAll([...literals, ...times], 'as_ms');
    else if (times.length > 0)
      this.#wrapAll(
        operands.filter((operand) => operand.name !== 'time' || operand.inner),
        'as_time',
      );
    else if (name === 'level' && ORDER.has(operator)) this.#wrapAll(operands, 'as_level');
    else if (name === 'level') this.#respell(literals, (text) => `'${levelOfWord(text) ?? text}'`);
    else if (name === 'duration_ms') this.#wrapAll(literals, 'as_number');
    else if (
      EXTRACTORS.has(name) &&
      (ORDER.has(operator) ? isNumeric : hasNumber && name === 'regexp_extract')
    )
      this.#wrapAll(operands, 'as_number');
    else if (name === 'attr')
      this.#respell(literals, (text) => {
        const value = readValue(key ?? '', typed(text), this.#measures);
        return typeof value === 'string' ? `'${text}'` : String(value);
      });
  }

  #literalOf(term: SqlTerm | undefined): string | undefined {
    return term?.name === '?' ? this.#sql.slice(term.start + 1, term.end - 1) : undefined;
  }

  #respell(literals: readonly SqlTerm[], spell: (text: string) => string): void {
    for (const term of literals) this.edits.push([term.start, term.end, spell(this.#literalOf(term) ?? '')]);
  }

  #wrap({ start, end }: SqlTerm, name: string): void {
    this.edits.push([start, start, ` ${name}(`], [end, end, ')']);
  }

  #wrapAll(terms: readonly SqlTerm[], name: string): void {
    for (const term of terms) this.#wrap(term, name);
  }
}
