/** Shortens a statement of SQL so that its verb, its tables and its condition remain. */

import { keepStart } from '#common/shorten';
import { BRIEF_CHARS } from './meaning.ts';

const READ_CHARS = 20_000;
const COMMENT = /\/\*[^*]{0,500}\*\/ ?/g;
/** Where a clause begins. */
const CLAUSE =
  /(?<=[ (])(?=(?:SELECT|FROM|JOIN|WHERE|SET|VALUES|ON|RETURNING|(?:ORDER|GROUP) BY|HAVING|LIMIT|FOR|INSERT|UPDATE|DELETE) )/i;
const OF_TABLE = /^(?:FROM|JOIN|INSERT|REPLACE|UPDATE|DELETE|CREATE|ALTER|DROP|FOR) /i;
/** From the mildest: the characters that are kept of a condition, and of a clause that names no table. */
const STEPS = [
  { condition: Infinity, other: 30 },
  { condition: Infinity, other: 0 },
  { condition: 45, other: 0 },
];

export function shortStatement(text: string): string {
  if (text.length <= BRIEF_CHARS) return text;
  const clauses = text.slice(0, READ_CHARS).replace(COMMENT, '').replace(/["`]/g, '').split(CLAUSE);
  const texts = STEPS.map(({ condition, other }) =>
    clauses
      .map((clause, i) => {
        if (/^WHERE /i.test(clause)) return cut(clause, condition, '');
        // The values of its parameters follow a statement.
        const end = i === clauses.length - 1 ? clause.slice(-other || clause.length).toWellFormed() : '';
        const list = clause.indexOf(' (');
        if (OF_TABLE.test(clause)) return cut(clause, list < 0 ? 60 : Math.max(list + 2, other), end);
        return cut(clause, Math.max(clause.indexOf(' ') + 1, other), end);
      })
      .join(''),
  );
  return texts.find(({ length }) => length <= BRIEF_CHARS) ?? texts.at(-1) ?? text;
}

function cut(clause: string, chars: number, end: string): string {
  return clause.length <= chars + end.length + 2 ? clause : `${keepStart(clause, chars)}${end || ' '}`;
}
