/** Reads the values of a history from EDN (https://github.com/edn-format/edn) or JSON. */
import { parseEDNString } from 'edn-data';
import { errorMessage } from '#common/errors';
import { UserError } from '#common/user-error';
import { formatValue, type HistoryValue, jsonToValue } from '../value.ts';

const MAX_DEPTH = 200;
const CLOSERS: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };
/** A bracket, or a string, character or comment, in which brackets do not count. */
const BRACKET = /[[\]{}()]|"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|\\.|;.*/g;
/** An integer that a float may not hold, `##NaN`, `##Inf` or `##-Inf`; or a string, character or comment to skip. */
const SPECIAL_NUMBER =
  /"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|\\.|;.*|(?<![\w.+-])(-?\d{16,400})N?(?![\w.-])|(?<=^|[\s,[\]{}()"]|#_)##(NaN|-?Inf)(?![^\s,[\]{}()";])/g;
/** The EDN parser takes `##NaN` for a tag, so such a number is passed to it as a string with this tag. */
const NUMBER_TAG = 'dsdebug/number';

const EDN_OPTIONS = {
  mapAs: 'map',
  setAs: 'array',
  listAs: 'array',
  keywordAs: 'string',
  symbolAs: 'string',
  charAs: 'string',
  tagHandlers: { inst: String, [NUMBER_TAG]: Number },
} as const;

/**
 * The position after the collection that opens at or after `start`. The EDN parser does not check that brackets match.
 * @throws UserError if they do not
 */
export function collectionEnd(text: string, start: number, line: number): number {
  const expected: string[] = [];
  BRACKET.lastIndex = start;
  for (let token = BRACKET.exec(text)?.[0]; token !== undefined; token = BRACKET.exec(text)?.[0]) {
    if (token.length > 1 || !'[]{}()'.includes(token)) continue;
    const closer = CLOSERS[token];
    if (closer === undefined && expected.pop() !== token) throw syntaxError(line, `unmatched "${token}"`);
    if (closer !== undefined && expected.push(closer) > MAX_DEPTH)
      throw syntaxError(line, `brackets are nested more than ${MAX_DEPTH} deep`);
    if (expected.length === 0) return BRACKET.lastIndex;
  }
  throw syntaxError(line, 'the text ends in the middle of a value');
}

/**
 * Parses one value. Sets become lists and tags are dropped. An integer beyond 2^53 becomes a string, so that two of
 * them are not rounded to one.
 * @throws UserError on a syntax error
 */
export function parseValue(text: string, isJson: boolean, line: number): HistoryValue {
  const exact = text.replace(
    SPECIAL_NUMBER,
    (token, digits: string | undefined, symbol: string | undefined, at: number) => {
      if (symbol !== undefined) return `#${NUMBER_TAG} "${symbol.replace('Inf', 'Infinity')}"`;
      const isKeyword = !isJson && text[at - 1] === ':';
      return digits === undefined || isKeyword || Number.isSafeInteger(Number(digits))
        ? token
        : `"${digits}"`;
    },
  );
  try {
    return isJson ? jsonToValue(JSON.parse(exact)) : ednToValue(parseEDNString(exact, EDN_OPTIONS));
  } catch (error) {
    // The message of `JSON.parse` may quote a part of a secret, which masking would not recognize.
    throw syntaxError(line, isJson ? 'the record is malformed' : errorMessage(error));
  }
}

function ednToValue(edn: unknown): HistoryValue {
  if (Array.isArray(edn)) return edn.map(ednToValue);
  if (edn instanceof Map)
    return new Map(Array.from(edn, ([key, member]) => [formatValue(ednToValue(key)), ednToValue(member)]));
  if (typeof edn === 'object' && edn !== null && 'val' in edn) return ednToValue(edn.val);
  return typeof edn === 'bigint' ? Number(edn) : jsonToValue(edn);
}

export function syntaxError(line: number, what: string): UserError {
  return new UserError(
    `Line ${line} is neither EDN nor JSON: ${what}. Expected operations such as {:process 0, :type :invoke, :f :read, :value nil} or {"process": 0, "type": "invoke", "f": "read", "value": null}, one per line or all in one list.`,
  );
}
