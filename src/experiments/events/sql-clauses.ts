/** Finds where the clauses of a statement of SQL begin, without parsing it. */

/**
 * Matches a string or a quoted name (even if unterminated), a bracket, a separator, or a clause's keyword (group 1).
 */
const TOKEN =
  /(?<!\w\w)'(?:[^']|(?<=\\)'(?=\w))*'?|\$\$[^$]*\$?\$?|"[^"]*"?|`[^`]*`?|[()[\],;]|(?<![\w.])(SELECT|INSERT|(?<!FOR |DO |KEY |ON )(?:UPDATE|DELETE)|(?<!DISTINCT )FROM|JOIN|TRUNCATE|(?:DROP|LOCK) TABLE|WHERE|SET|VALUES|ON(?: DUPLICATE)?|RETURNING|(?:ORDER|GROUP) BY|HAVING|WINDOW|LIMIT|FOR)\b/gi;
/** Between parentheses, other keywords count only after one of these. `extract(epoch FROM t)` has no clause. */
const BEGINS_QUERY = new Set(['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'JOIN']);
const BEGINS_TABLES = new Set(['FROM', 'JOIN', 'UPDATE', 'TRUNCATE', 'DROP TABLE', 'LOCK TABLE']);

export interface Boundary {
  readonly index: number;
  /** The number of parentheses around the boundary. */
  readonly depth: number;
  readonly isComma: boolean;
}

/** The keywords that begin clauses, and the commas between tables. */
export function* boundariesIn(text: string): Generator<Boundary> {
  const scopes: ('expression' | 'query' | 'tables')[] = ['query'];
  for (const { 0: token, 1: word, index } of text.matchAll(TOKEN)) {
    const [depth, keyword] = [scopes.length - 1, word?.toUpperCase()];
    if (token === '(' || token === '[') scopes.push('expression');
    else if ((token === ')' || token === ']') && depth > 0) scopes.pop();
    else if (token === ';') scopes[depth] = 'query';
    else if (token === ',' && scopes[depth] === 'tables') yield { index, depth, isComma: true };
    else if (keyword && (scopes[depth] !== 'expression' || BEGINS_QUERY.has(keyword))) {
      // A list of tables goes on after the condition of a join.
      if (keyword !== 'ON') scopes[depth] = BEGINS_TABLES.has(keyword) ? 'tables' : 'query';
      yield { index, depth, isComma: false };
    }
  }
}
