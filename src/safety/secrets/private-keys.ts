import { matchSpans, type Span } from './span.ts';

/** Everything after the first line of a key, up to and including its last. */
const PRIVATE_KEY =
  /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----(?!\[REDACTED\])([\s\S]*?(?:-----END [A-Z0-9 ]{0,60}-----|$))/g;

/** A line of a PEM body that stands alone. */
const PEM_LINE = /^[A-Za-z0-9+/]{60,76}={0,2}$/;
/** The same after a header or in an envelope: 64 characters (RFC 7468), or 70 as OpenSSH writes them. */
const PEM_LINE_WITHIN = /[\s"]([A-Za-z0-9+/]{64}(?:[A-Za-z0-9+/]{6})?)(?=\s?$|"|\\[rn])/g;
/** About 26 of 64 random characters are capitals; a path or a class name has few. */
const MIN_CAPITALS = 12;

/** Finds private keys in PEM form, whole or one line of them. */
export function findPrivateKeys(text: string): Span[] {
  if (PEM_LINE.test(text) && /[A-Z]/.test(text) && /[g-z]/.test(text) && /\d/.test(text))
    return [{ start: 0, end: text.length }];
  return [...matchSpans(text, PRIVATE_KEY), ...matchSpans(text, PEM_LINE_WITHIN, isRandomBase64)];
}

function isRandomBase64(word: string): boolean {
  return word.replace(/[^A-Z]/g, '').length >= MIN_CAPITALS && /[^\da-f]/i.test(word);
}
