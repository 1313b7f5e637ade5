/**
 * Finds payment card numbers, so that they can be masked. One number in ten passes the Luhn check, so digits alone
 * cannot tell a card from an id, a time or an offset. The number must also be grouped as on a card, or stand near a
 * word about cards.
 */

import type { TextRange } from '../../text-range.ts';
import { matchRanges } from './redaction.ts';

const DIGITS =
  /(?<![\w-]|\d\.)(?:\d{13,19}|\d{4}[ -]\d{6}[ -]\d{4,5}|\d{4}-\d{4}-\d{4}-\d{4}(?:-\d{3})?|(?<!(?:^|\s)\d{4} )\d{4} \d{4} \d{4} \d{4}(?! \d{4} \d{4}))(?!\w|[.-]\d)/g;
/** Visa; Mastercard and Mir; American Express; Diners Club; JCB, Maestro, Discover and UnionPay. */
const ISSUED = /^(?:4\d{12}(?:\d{3}){0,2}|2[2-7]\d{14}|3[47]\d{13}|3[0689]\d{12}|(?:35|[56]\d)\d{14,17})$/;
const CARD_WORD = / (?:(?:credit|debit|master)?cards?|pan|ccn?|visa|amex|cv[vc]) /;
/** These also name services and loggers, so they count only among the three words before the number. */
const PAYMENT_WORD = / (?:pay|paid|payment|charg(?:e|ed|ing)|declined) (?:\w{1,40} ){0,2}$/;
/** Under such a name, a mistyped number is masked too. */
const CARD_NUMBER_NAME = /(?:(?: |credit|debit)card| cc) ?(?:number|num|no|nr) $| (?:credit|debit) ?card $/;
/** Names that leave open what their value is. */
const NEUTRAL_NAME = / (?:number|num|no|value|account|method|source|data|body|input|message|msg) $/;
const OTHER_NUMBER =
  / (?:\w{0,12}id(?<!valid|paid)|ids|offset|index|seq|sequence|lsn|position|revision|version|ts|time|timestamp|at|epoch|trace|span|session|request|order|invoice|transaction|txn?|ref|reference|token|hash|checksum)(?: number| no)? $/;
const CONTEXT_CHARS = 80;

/** Finds the numbers of payment cards. */
export function findCardNumbers(text: string): TextRange[] {
  if (!/\d\d\d\d[ -]?\d\d\d\d[\d -]{5}/.test(text)) return [];
  return matchRanges(text, DIGITS).filter(({ start, end }) =>
    isCard(
      text.slice(start, end),
      text.slice(Math.max(0, start - CONTEXT_CHARS), start),
      text.slice(end, end + CONTEXT_CHARS / 4),
    ),
  );
}

/** Whether the value of a field is a card number. The name may be a path: `card.number`. */
export function isCardField(name: string, value: string): boolean {
  return /^\d[\d -]{12,22}$/.test(value) && findCardNumbers(`${name}=${value}`).length > 0;
}

function isCard(written: string, before: string, after: string): boolean {
  const digits = written.replace(/\D/g, '');
  // In a name/value pair, the name says what the number is.
  const words = wordsOf(before).replace(/ value (?:(?:string|int) value )?$/, ' ');
  if (CARD_NUMBER_NAME.test(words)) return true;
  if (!ISSUED.test(digits) || !passesLuhn(digits) || OTHER_NUMBER.test(words)) return false;
  if (digits !== written || CARD_WORD.test(words.slice(words.lastIndexOf(' ', words.length - 2))))
    return true;
  const isAssigned = /(?:\w=|["']: ?)\\{0,7}["']?$/.test(before);
  return (
    (!isAssigned || NEUTRAL_NAME.test(words)) &&
    (CARD_WORD.test(words + wordsOf(after)) || PAYMENT_WORD.test(words))
  );
}

/** The words of a text in lowercase, each between spaces. */
function wordsOf(text: string): string {
  return ` ${text.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')} `.toLowerCase().replace(/[^a-z\d]+/g, ' ');
}

/** The check digit of ISO/IEC 7812. */
function passesLuhn(digits: string): boolean {
  let sum = 0;
  for (let i = 0; i < digits.length; i++) {
    const term = Number(digits[digits.length - 1 - i]) * (1 + (i % 2));
    sum += term > 9 ? term - 9 : term;
  }
  return sum % 10 === 0;
}
