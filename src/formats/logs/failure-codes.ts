/**
 * Finds the numbers that identify a failure: exit codes, signals, error numbers and statuses. A template (a
 * message without its variable parts) omits them, although `exit code 1` and `exit code 137` are different
 * failures.
 */

import { distinct } from '#common/collections';

const MAX_CODES_IN_RECORD = 6;

/**
 * A number that can be a code: not part of an id, an address, a time or a fraction, and neither a count nor a
 * quantity.
 */
const CODE = String.raw`(-?\d{1,10}|0x[\da-f]{1,8}|\d\d[a-z]\d\d)(?![\w%-]|[.:,]\d|/\d| (?:of|m?s|[kmg]i?b|(?!was\b|has\b)[a-z]{1,20}[^\Wsui]s)\b)`;
const NAME =
  String.raw`(?:\b|(?<=_)|(?<=exit|err|error|status|return|response|http|grpc))` +
  String.raw`(?:(?<!(?:zip|postal|area|country|product|promo|coupon|item)[ _-])code|status|errno|sql_?state|rc|signal|http(?:/[\d.]{1,3})?|exit(?:ed)?(?: with| value)?)`;
const NAMED = new RegExp(String.raw`${NAME}(?: is| was| of)?[\\"' :=([]{1,6}${CODE}`, 'gi');
/** `os error 28`, `Error 1062:`, `ORA-00060`, `E11000`. */
const ERROR_NUMBER = /\berror (-?\d{1,6})(?=[:)\]]| \(|\.?$)|\b(ORA-\d{5}|E\d{5})\b/gi;
const STATUS = '(?:20[0-6]|30[1-478]|4[01]\\d|42[2-9]|431|451|499|50[0-8])';
/** A status is known without a name by its reason phrase, or as the answer of a server. */
const BARE_STATUS = new RegExp(
  String.raw`(?:\b(?:returned|responded|replied|answered)(?: with)?:? |(?<![\w.:-])(?=\d{3}:? (?:Bad|Unauthorized|Forbidden|Not|Conflict|Too Many|Internal|Service|Gateway|(?:Client|Server) Error)\b))(?=${STATUS}\b)${CODE}`,
  'gi',
);
/** Two numbers that an assertion compares: `200, got 503`, `503 == 200`, `<200> but was:<503>`. */
const COMPARED = new RegExp(
  String.raw`(?<![\w.-])(-?\d{1,5})(?: "[A-Z][A-Z ]{1,30}")?[>,;|\s]{1,8}(?:but )?(?:got|was|received|actual|[=!]==?|to (?:be|equal))[:<\s]{1,8}${CODE}`,
  'gi',
);
const WHOLE_STATUS = new RegExp(`^${STATUS}$`);
const ANY_NAME = new RegExp(`${NAME}\\b`, 'i');
/** Two compared numbers are codes if a name such as `status` is within this many characters before them. */
const NAME_CHARS = 40;

/** The codes in a text, in their order. */
export function failureCodes(text: string): string[] {
  const compared = [...text.matchAll(COMPARED)].filter(
    ({ 1: one = '', 2: other = '', index }) =>
      (WHOLE_STATUS.test(one) && WHOLE_STATUS.test(other)) ||
      ANY_NAME.test(text.slice(Math.max(0, index - NAME_CHARS), index)),
  );
  const named = [NAMED, ERROR_NUMBER, BARE_STATUS].flatMap((pattern) => [...text.matchAll(pattern)]);
  const matches = [...named, ...compared].sort((a, b) => a.index - b.index);
  return distinct(matches.flatMap((match) => match.slice(1).filter(Boolean))).slice(0, MAX_CODES_IN_RECORD);
}
