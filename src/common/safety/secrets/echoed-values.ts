/**
 * Finds the secrets that a program *echoes*, or repeats, apart from their name. Database drivers print a
 * statement's parameters apart from its columns, and validators print a rejected value apart from its field.
 */

import type { TextRange } from '../../text-range.ts';
import { textAt } from './redaction.ts';
import { findRefusedValues } from './refused-rows.ts';
import { readScalars, type Scalar } from './scalars.ts';
import { isPlaceholder, readValue } from './values.ts';

type NameTest = (name: string) => boolean;
type Positions = Pick<Set<number>, 'has'>;

const NAME_HINT = /pass|pwd|secret|token|key|credential|otp|cvv/i;

const STATEMENT = /\b(?:insert into|update|select|delete from|(?:alter|create) (?:user|role))\b/i;
const STATEMENT_LINE = /\n(?=(?:insert|update|select|delete) )/i;
const PLACEHOLDER = String.raw`\?|%s|(?:\$|:|@p)\d{1,4}\b`;
/** The columns of an `INSERT`; or a placeholder, perhaps after the column that it is assigned to or compared with. */
const COLUMNS_OR_PLACEHOLDER = new RegExp(
  String.raw`\(([\w\s,"\`\\[\]]{1,2000})\)\s{0,40}VALUES\s{0,40}(?=\()|` +
    String.raw`(?:\b(\w{1,64})[\\"\`\]]{0,4}(?: ?= ?| )(?:\w{1,20}\()?)?(${PLACEHOLDER})`,
  'gi',
);
const ROW_PART = new RegExp(`${PLACEHOLDER}|[(),]`, 'gi');
/** What precedes the list of parameters. SQLAlchemy's log has only a note on its cache. */
const PARAMETERS =
  /(?:\b(?:param(?:eter)?s|arg(?:ument)?s|bind(?:ing)?s|vars|values(?=\\{0,7}["']?[:=]))(?:\\{0,7}["'])? ?[:=]? ?|\ds(?: ago)?\] )(?=[[(])|\bparameters: /gi;
/** `$1 = 'x'` as PostgreSQL lists them, and the type in `x(String)` as MyBatis does. */
const NUMBERED = /\$\d{1,4} = /y;
const TYPE_AT_END = /\(\w{1,20}\)$/;
const ITEM = /[^,\n]+/y;

/** The positions, from 0, of the parameters of a statement that go to a secret's column. */
function secretPositions(statement: string, isSecret: NameTest): Set<number> {
  const positions = new Set<number>();
  let count = 0;
  const add = (placeholder: string, column: string): void => {
    const number = /\d+/.exec(placeholder)?.[0];
    const position = number === undefined ? count++ : Number(number) - (placeholder.startsWith('@') ? 0 : 1);
    if (isSecret(column)) positions.add(position);
  };
  const pattern = COLUMNS_OR_PLACEHOLDER;
  pattern.lastIndex = 0;
  for (let match = pattern.exec(statement); match !== null; match = pattern.exec(statement)) {
    const [, list, column = '', placeholder = ''] = match;
    if (list === undefined) {
      add(placeholder, column);
      continue;
    }
    const columns = list.split(',').map((name) => name.replace(/\W/g, ''));
    let [depth, cell] = [0, 0];
    ROW_PART.lastIndex = pattern.lastIndex;
    for (let part = ROW_PART.exec(statement); part !== null; part = ROW_PART.exec(statement)) {
      pattern.lastIndex = ROW_PART.lastIndex;
      if (part[0] === '(') depth++;
      else if (part[0] === ',') cell = depth === 0 ? 0 : cell + Number(depth === 1);
      else if (part[0] !== ')') add(part[0], columns[cell] ?? '');
      else if (--depth === 0 && statement[ROW_PART.lastIndex] !== ',') break;
    }
  }
  return positions;
}

/** The parameters at some positions of the list that starts at `at`, and where that list ends. */
function parametersAt(text: string, at: number, positions: Positions): { ranges: TextRange[]; end: number } {
  if (/[[({]/.test(text.charAt(at))) {
    const { scalars, end } = readScalars(text, at);
    const isWanted = ({ path, index, text: value }: Scalar): boolean =>
      path.length === 0 && positions.has(index) && !isPlaceholder(value);
    return { ranges: scalars.filter(isWanted), end };
  }
  const ranges: TextRange[] = [];
  let end = at;
  for (let i = 0, start = at; i === 0 || text.startsWith(', ', end); i++, start = end + 2) {
    const number = textAt(NUMBERED, text, start);
    const item = number === '' ? textAt(ITEM, text, start) : '';
    const value =
      number === ''
        ? { start, end: start + item.length - (TYPE_AT_END.exec(item)?.[0] ?? item).length, isQuoted: false }
        : readValue(text, start + number.length);
    if (positions.has(i) && !isPlaceholder(text.slice(value.start, value.end))) ranges.push(value);
    end = Math.max(start + item.length, value.end + Number(value.isQuoted));
  }
  return { ranges, end };
}

/** Finds the parameters that the statement before them binds to a secret's column. */
function findParameters(text: string, isSecret: NameTest): TextRange[] {
  if (!STATEMENT.test(text)) return [];
  const found: TextRange[] = [];
  let from = 0;
  PARAMETERS.lastIndex = 0;
  while (PARAMETERS.test(text)) {
    const before = text.slice(from, PARAMETERS.lastIndex);
    // The list belongs to the last statement that begins a line.
    const statement = before.split(STATEMENT_LINE).at(-1) ?? '';
    const start = statement.search(STATEMENT);
    from = PARAMETERS.lastIndex;
    if (start < 0) continue;
    const { ranges, end } = parametersAt(text, from, secretPositions(statement.slice(start), isSecret));
    for (const range of ranges) found.push(range);
    from = PARAMETERS.lastIndex = end;
  }
  return found;
}

/** What precedes a value that a validator rejected. */
const REJECTED =
  /(?:\b(?:input_value|(?:rejected|invalid|attempted)_?value)|["']input)(?:\\{0,7}["'])? ?[:=] ?|\b(?:rejected|with|invalid) value:? (?=\\{0,7}["'[])|\b(?:got|received|provided):? (?=\\{0,7}["'])/gi;
/** A word that stands as the name of a field: quoted, joined to another word, first on its line, or after `for`. */
const FIELD =
  /(?<=["'`])[\w.-]{1,80}(?=\\{0,7}["'`](?! ?:[ "'[{]?["'[{\d]))|(?<![\w.-])[\w.-]{1,80}(?=:? (?:must|should|is|String|Input|Value)\b|\n|\\n| \| )|(?<=\b(?:for|field|invalid|path)[ =]-{0,2})[\w.-]{1,80}/gi;
const FIELD_AFTER = /^\\{0,7}["'\]] (?:for|at) (?:[a-z]{1,13} )?\\{0,7}["'`]?-{0,2}([\w.-]{1,80})/;
/** The greatest distance between the name of a field and its rejected value. */
const MAX_GAP_CHARS = 300;

/**
 * Finds the rejected values of secret fields. The field's name is taken from directly after the value, or else from
 * the text since the previous rejected value.
 */
function findRejected(text: string, isSecret: NameTest): TextRange[] {
  const ranges: TextRange[] = [];
  let from = 0;
  REJECTED.lastIndex = 0;
  for (let match = REJECTED.exec(text); match !== null; match = REJECTED.exec(text)) {
    const at = REJECTED.lastIndex;
    // Spring prints every rejected value in brackets. 202 is the longest value with its two brackets.
    const inBrackets = /^\[([^[\]"']{1,200})\]/.exec(text.slice(at, at + 202))?.[1];
    const value =
      inBrackets === undefined || inBrackets === 'REDACTED'
        ? readValue(text, at)
        : { start: at + 1, end: at + 1 + inBrackets.length, text: inBrackets };
    const after = FIELD_AFTER.exec(text.slice(value.end, value.end + MAX_GAP_CHARS))?.[1];
    const before = text.slice(Math.max(from, match.index - MAX_GAP_CHARS), match.index);
    const names = after === undefined ? (before.match(FIELD) ?? []) : [after];
    // A parser's tokens are no secrets: `expected token ")" but got "x"`.
    if (!isPlaceholder(value.text) && names.some((name) => isSecret(name) && !/^(?:token|pass)$/i.test(name)))
      ranges.push(value);
    from = REJECTED.lastIndex = Math.max(at, value.end);
  }
  return ranges;
}

/** Finds the secrets that a database, a driver or a validator repeats. */
export function findEchoedValues(text: string, isSecret: NameTest): TextRange[] {
  if (!NAME_HINT.test(text)) return [];
  return [findParameters, findRejected, findRefusedValues].flatMap((find) => find(text, isSecret));
}

/** How many lines below a statement or a field's name its values are looked for. */
const MAX_LINES = 4;
const NAME_LINE = /^[\w.]{1,80}$/;
const ALL: Positions = { has: () => true };

/** Follows a statement or the name of a field to the later line that has its values. */
export class EchoLines {
  /** Finds the announced secrets in a later line. */
  #findValues: ((line: string) => TextRange[]) | undefined;
  #linesLeft = 0;

  get isOpen(): boolean {
    return this.#linesLeft > 0;
  }

  /** Takes each line in order, and returns the secrets in it that only the lines before reveal. */
  find(line: string, isSecret: NameTest): TextRange[] {
    const ranges = (this.isOpen && this.#findValues?.(line)) || [];
    if (this.isOpen)
      this.#linesLeft =
        ranges.length > 0 || STATEMENT.test(line) || NAME_LINE.test(line) ? 0 : this.#linesLeft - 1;
    const announced = NAME_HINT.test(line) ? announcedBy(line, isSecret) : undefined;
    if (announced !== undefined) [this.#findValues, this.#linesLeft] = [announced, MAX_LINES];
    return ranges;
  }
}

/** A search for the values that a line announces, if it is a secret's name or binds a secret's column. */
function announcedBy(line: string, isSecret: NameTest): ((later: string) => TextRange[]) | undefined {
  if (NAME_LINE.test(line) && isSecret(line))
    return (later) =>
      findRejected(`${line}\n${later}`, isSecret).map(({ start, end }) => ({
        start: start - line.length - 1,
        end: end - line.length - 1,
      }));
  const start = line.search(STATEMENT);
  if (start < 0 && !/^\s{0,40}(?:set|where|and|or) /i.test(line)) return undefined;
  const positions = secretPositions(line.slice(Math.max(0, start)), isSecret);
  if (positions.size === 0) return undefined;
  return (later) => {
    PARAMETERS.lastIndex = 0;
    if (STATEMENT.test(later) || !PARAMETERS.test(later)) return [];
    // The earlier lines of a statement may have had placeholders too.
    return parametersAt(later, PARAMETERS.lastIndex, start < 0 ? ALL : positions).ranges;
  };
}
