/**
 * Finds secrets after a *cue*: a word such as `key` or `session`, or `password` in a sentence, which may introduce
 * a secret but mostly precedes something harmless. The look of the value decides whether it is masked.
 */

import type { TextRange } from '../../text-range.ts';
import { isCommonWord, isNumber, isPlaceholder, isStatus, readArgument, readValue } from './values.ts';

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** A path, a URL, an address, a variable, a format, a call, another field, or the version after a request's path. */
const REFERENCE = /^[/~.$%<[({-]|^HTTP\/\d|:\/\/|@[\w-]{1,63}\.|^[\w.-]{1,60}(?:=[^=]|\(|:\d{1,9}$)/;

/**
 * Whether a value looks like a password that a person chose: 4 or more digits, letters with six consonants in a
 * row, or 6 or more characters that mix letters with digits or symbols. Names of algorithms, such as `sha256`, do
 * not count.
 */
export function looksChosen(value: string): boolean {
  if (/^\d{4,40}$/.test(value) || /^[a-z]{0,40}[b-df-hj-np-tv-xz]{6}[a-z]{0,40}$/.test(value)) return true;
  if (value.length < 6 || REFERENCE.test(value) || /^(?:scram|sha|md5|argon|pbkdf|base64)/i.test(value))
    return false;
  return /[a-z].{0,3}[a-z]/i.test(value) && /[\d!@#$%^&*+]/.test(value.replace(/!$/, ''));
}

/**
 * Whether a value looks like random characters of both cases: it has at least 12, and more than half remain without
 * words, long numbers and separators. Names consist mostly of words, and ids and hashes have only one case.
 */
export function looksGenerated(value: string): boolean {
  if (value.length < 12 || REFERENCE.test(value) || UUID.test(value)) return false;
  const rest = value.replace(/[A-Z]?[a-z]{4,}|[A-Z]{6,}|\d{4,}|[_./:-]/g, '');
  return rest.length * 2 > value.length && /[a-z]/.test(rest) && /[A-Z]/.test(rest) && /[^a-z]/i.test(value);
}

/** Like `looksGenerated`, but also accepts a run of 16 or more letters and digits in one case, such as a hash. */
export function looksOpaque(value: string): boolean {
  const run = /[a-z\d]{16,}/i.exec(value)?.[0] ?? '';
  return looksGenerated(value) || (/\d\D{1,9}\d/.test(run) && !isNumber(value) && !REFERENCE.test(value));
}

/** What `password` qualifies in a sentence, or what comes next if it stands alone. */
const AFTER_PASSWORD =
  /^(?:auth[a-z]{0,12}|log[io]n|grant|flow|hash(?:es)?|policy|rules?|reset|change|recovery|check|prompt|file|field|input|length|strength|manager|store|cache|callback|provider|encoder|support|mode|method|type|credentials?|expiry|fails?|failure|succeeds|works|took|sent|given|but|then|that|which|because|since|via|over|after|before|again|too|expiration|validation|verification|encryption|protection|rotation|complexity|security|management|successfully|(?:in)?correctly|provided|supplied|specified|stored|saved|changed|updated|refused|succeeded|returned|timed|protected|based|hashing|using)$/i;

/**
 * Whether a value is a word that the lists of ordinary words lack. Endings such as `-ed` and `-ly` prove nothing:
 * `bigshed` and `butterfly` may be passwords.
 */
function isNoProse(value: string): boolean {
  const isListed =
    AFTER_PASSWORD.test(value) || isCommonWord(value) || isStatus(value) || isPlaceholder(value);
  return /^\p{L}[\p{L}_-]{3,63}$/u.test(value) && !isListed;
}

/** Keys that address data, and tokens that mark a position. */
const DATA_KEY =
  /(?:cache|partition|idempoten|dedup|rout|shard|row|primary|foreign|sort|range|hash|object|s3|lock|message|record|group|pub|host|page|next|continuation|fencing|lease)[a-z]{0,6}[ _.-]?$/i;
const NOUN = String.raw`\b(?:password|token|secret|credentials?|(?:api|access|private|master|signing|encryption|unseal|recovery) key)`;
/** From a name to its value, which may be on the next line of a YAML pair. */
const ASSIGNED = String.raw`(?:\\{0,7}["']|(?:\n|\\n) {1,40}value)? ?[=:] {0,40}`;

/** Each cue ends where the value starts. */
const CUES: readonly (readonly [cue: RegExp, isSecret: (value: string) => boolean])[] = [
  // `with password x`, `invalid api key: x`
  [
    /\b(?:pass(?:word|phrase)|(?:api|secret|license)[ _-]?key)(?: is| was| set to| provided)?:? /gi,
    looksChosen,
  ],
  [/(?<=\b(?:with|using|tried) )pass(?:word|phrase) /gi, isNoProse],
  // `your one-time code is 482913`
  [
    /\b(?:t?otp|passcode|(?:one-time|verification|security|login|confirmation|reset|recovery|2fa|mfa|otp|sms) code)(?: is| was)?:? /gi,
    (value) => /^\d{4,10}$/.test(value) || looksGenerated(value),
  ],
  // `token x`
  [new RegExp(`${NOUN}(?: is)? `, 'gi'), looksGenerated],
  // `password for root: x`, `Unseal Key 1: x`
  [new RegExp(`${NOUN}(?: [^\\s:=]{1,40}){0,6}: `, 'gi'), looksGenerated],
  // `stripeKey: x`, `session_id=x`, and the `code` of OAuth
  [
    new RegExp(`(?:(?<=[a-z][_.-]?)key|\\bcode|salt|session(?:[_. -]?id)?|\\bsid)${ASSIGNED}`, 'gi'),
    looksGenerated,
  ],
  // `STRIPE_KEY=x`, `DB_PASSWORD_PROD=x`
  [
    new RegExp(
      `(?:_KEY|SALT|(?:PASSWORD|SECRET|TOKEN|_KEY)_(?![A-Z_]{0,20}(?:ID|NAME|HASH|SHA))[A-Z\\d_]{1,20})${ASSIGNED}`,
      'g',
    ),
    looksOpaque,
  ],
  // A key or a grant in a URL, and the session cookies of web frameworks.
  [
    new RegExp(
      `(?:(?:[?&#]|&amp;|\\\\u0026)(?:key|code|ticket)|[jJ]SESSIONID|sessionid|SESSID|\\.sid|_session)${ASSIGNED}`,
      'g',
    ),
    looksOpaque,
  ],
];
const CUE_HINT = /key|pass|token|secret|credential|sess|sid|salt|code|otp|ticket/i;
const PREFIX_CHARS = 24;

/** Finds the values that look like a credential and follow a word that may name one. */
export function findCuedValues(text: string): TextRange[] {
  if (!CUE_HINT.test(text)) return [];
  const ranges: TextRange[] = [];
  for (const [cue, isSecret] of CUES) {
    cue.lastIndex = 0;
    for (let match = cue.exec(text); match !== null; match = cue.exec(text)) {
      const before = text.slice(Math.max(0, match.index - PREFIX_CHARS), match.index);
      if (/^_?(?:key|token)/i.test(match[0]) && DATA_KEY.test(before)) continue;
      // A password in a sentence may contain any punctuation, while a field ends at a separator.
      const isSentence = /^pass/i.test(match[0]);
      const value = (isSentence ? readArgument : readValue)(text, cue.lastIndex);
      const word = value.isQuoted ? value.text : value.text.replace(/[.,:;)\]]$/, '');
      if (!/\s|\[REDAC/.test(word) && isSecret(word))
        ranges.push({ start: value.start, end: value.start + word.length });
      // Skipping long values keeps the search linear; a short one may be the next cue.
      cue.lastIndex = Math.max(cue.lastIndex, value.isQuoted ? 0 : value.end - PREFIX_CHARS);
    }
  }
  return ranges;
}

/** Whether a field's name is a cue and its value looks like a credential. */
export function isCuedField(name: string, value: string): boolean {
  // A value below 12 characters is too short for `looksGenerated` and `looksOpaque`.
  if (value.length < 12 || !CUE_HINT.test(name)) return false;
  return findCuedValues(`${name}=${value}`).some(({ start }) => start === name.length + 1);
}
