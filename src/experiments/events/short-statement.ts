/** Shortens a statement of SQL to `BRIEF_CHARS`, so that its verb, its table and its condition remain. */

import { maxBy } from '#common/collections';
import { keepStart } from '#common/shorten';
import { BRIEF_CHARS } from './meaning.ts';
import { boundariesIn } from './sql-clauses.ts';

const READ_CHARS = 20_000;
const TABLE_CHARS = 70;
const COMMENT = /\/\*[^*]{0,500}\*\/ ?/g;
const VERB = /^(?:SELECT|INSERT|UPDATE|DELETE) /i;
const TABLE = /^(?:FROM|INSERT|REPLACE|UPDATE|CREATE|ALTER|DROP|TRUNCATE) (?!\()/i;
/** Clauses that, like a table's clause, keep more than their keyword. */
const JOIN_OR_LOCK = /^(?:JOIN|FOR) /i;
/** An ellipsis or a join type that directly precedes an omitted clause, and so adds nothing. */
const BEFORE_GAP = /(?:…|\b(?:LEFT|RIGHT|FULL|INNER|CROSS)(?: OUTER)?) (?=… )/gi;
const CONDITION = /^WHERE /i;
/**
 * The ways to shorten a statement, mildest first. The first result that fits is used. `condition` is the number of
 * characters kept of a WHERE clause, `other` is that number for a clause without a table, and `without` names the
 * clauses that are left out.
 */
const STEPS: readonly { condition: number; other: number; without?: 'details' | 'other tables' }[] = [
  { condition: Infinity, other: 30 },
  { condition: Infinity, other: 0 },
  { condition: Infinity, other: 0, without: 'details' },
  { condition: 80, other: 0, without: 'details' },
  { condition: 45, other: 0, without: 'details' },
  { condition: Infinity, other: 0, without: 'other tables' },
];

export function shortStatement(text: string): string {
  if (text.length <= BRIEF_CHARS) return text;
  const whole = text.slice(0, READ_CHARS).replace(COMMENT, '');
  const starts = [{ index: 0, depth: 0 }, ...boundariesIn(whole).filter((at) => at.index > 0 && !at.isComma)];
  const clauses = starts.map(({ index }, i) => whole.slice(index, starts[i + 1]?.index).replace(/["`]/g, ''));
  const outermost = (kind: RegExp, after = -1): number | undefined =>
    maxBy(
      clauses.flatMap((clause, i) => (i > after && kind.test(clause) ? i : [])),
      (i) => -(starts[i]?.depth ?? 0),
    );
  const table = outermost(TABLE);
  const where = outermost(CONDITION, table) ?? Infinity;
  const main = [0, outermost(VERB), table];
  const texts = STEPS.map(({ condition, other, without }) =>
    clauses
      .map((clause, i) => {
        const isOfTable = TABLE.test(clause) || JOIN_OR_LOCK.test(clause);
        const isDetail = !isOfTable && !VERB.test(clause) && !CONDITION.test(clause);
        if (without && !main.includes(i) && (isDetail || (without === 'other tables' && i < where)))
          return '… ';
        if (CONDITION.test(clause)) return cut(clause, condition, '');
        // The end of the last clause is kept, because the values of the parameters follow the statement.
        const end = i === clauses.length - 1 ? clause.slice(-other || clause.length).toWellFormed() : '';
        const kept = isOfTable ? (clause.indexOf(' (') + 1 || Infinity) + 1 : clause.indexOf(' ') + 1;
        return cut(clause, Math.min(Math.max(kept, other), TABLE_CHARS), end);
      })
      .join('')
      .replace(BEFORE_GAP, '')
      .trimEnd(),
  );
  return (
    texts.find(({ length }) => length <= BRIEF_CHARS) ?? keepStart(texts.at(-1) ?? text, BRIEF_CHARS - 1)
  );
}

function cut(clause: string, chars: number, end: string): string {
  return clause.length <= chars + end.length + 2 ? clause : `${keepStart(clause, chars)}${end || ' '}`;
}
