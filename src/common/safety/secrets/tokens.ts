/**
 * Finds API tokens and private keys by their format alone, so that they are masked even without a name before them.
 * The secretlint library knows most formats, and this file adds the others.
 */

import type { TextRange } from '../../text-range.ts';
import { matchRanges } from './redaction.ts';
import { scanWithSecretlint } from './secretlint-rules.ts';

/** Tokens for which secretlint has no rule. It knows AWS key ids only together with harmless ids of users and roles. */
const NOT_IN_SECRETLINT: readonly RegExp[] = [
  /(?<![\w-])eyJ[\w-]{8,}\.[\w-]{4,}(?:\.[\w-]*)?/g, // JSON web token
  /\b(?:AKIA|ASIA|ABIA|ACCA)[A-Z0-9]{16}\b/g,
  /\bAIza[\w-]{35}|\bya29\.[\w-]{20,}|\bGOCSPX-[\w-]{20,}/g, // Google
  /\b[srp]k_(?:live|test)_[A-Za-z0-9]{10,}|\bwhsec_[A-Za-z0-9]{16,}/g, // Stripe
  /\bpypi-[\w-]{30,}|\bdo[opr]_v1_[a-f0-9]{40,}|\bAGE-SECRET-KEY-1[A-Z0-9]{40,}/g,
  /(?<!\d)\d{8,10}:AA[\w-]{30,}/g, // Telegram
];

/**
 * secretlint requires a token's exact length and subtype, but logs truncate tokens. Common ones also match by prefix.
 */
const BY_PREFIX: readonly RegExp[] = [
  /\b(?:gh[pousr]_|npm_|hf_)[A-Za-z0-9]{20,}|\b(?:github_pat_|hv[sbr]\.)[\w-]{20,}/g,
  /(?<![\w-])(?:gl[a-z]{2,4}-|sk-[\w-]{4})[\w-]{16,}/g,
  /\b(?:xox[a-z]|xapp-\d)-[\w-]{8,}|\bSG\.[\w-]{16,}\.[\w-]{16,}/g,
];

const PATTERNS = [...NOT_IN_SECRETLINT, ...BY_PREFIX];

/** An escape (`\n`, `%3D`) before a token would hide where the token starts. */
const ESCAPE = /\\[nrt](?!pm_|k_)|%[23][\dA-F]/g;
/** Every token that secretlint knows contains such a run. */
const LONG_RUN = /(?:^|[^\w+/-])([\w+/-]{20,})/g;
/** Room around a run for a prefix that ends in a dot, and for padding. */
const MARGIN_CHARS = 8;
/** What secretlint is given at a time. The pieces of a longer run overlap by half. */
const MAX_PIECE_CHARS = 4096;

/** Finds tokens by their vendor-specific format. */
export function findVendorTokens(original: string): TextRange[] {
  const text = original.replace(ESCAPE, (found) => ' '.repeat(found.length));
  const ranges = PATTERNS.flatMap((pattern) => matchRanges(text, pattern));
  for (const run of matchRanges(text, LONG_RUN, looksRandom)) {
    for (let at = Math.max(0, run.start - MARGIN_CHARS); at < run.end; at += MAX_PIECE_CHARS / 2) {
      const piece = text.slice(at, Math.min(at + MAX_PIECE_CHARS, run.end + MARGIN_CHARS));
      for (const { start, end } of scanWithSecretlint(piece))
        ranges.push({ start: at + start, end: at + end });
    }
  }
  return ranges;
}

/** Mixed case with many capitals, or a prefix and a hexadecimal key. Paths, class names, UUIDs and hashes are neither. */
function looksRandom(run: string): boolean {
  let capitals = 0;
  let lowercase = 0;
  let digits = 0;
  for (let i = 0; i < run.length; i++) {
    const code = run.charCodeAt(i);
    if (code >= 97) lowercase++;
    else if (code >= 65 && code <= 90) capitals++;
    else if (code >= 48 && code <= 57) digits++;
  }
  // Random text has about 40% capitals. A quarter is required, or an eighth if there are digits, and 32 are always
  // enough.
  if (lowercase > 0 && capitals >= Math.min(32, run.length / (digits > 0 ? 8 : 4))) return true;
  return digits > 0 && run.length > 32 && /[g-z]_?[\da-f]{32}/.test(run);
}

/** Everything after the first line of a key, up to and including its last. */
const PRIVATE_KEY =
  /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----(?!\[REDACTED\])([\s\S]*?(?:-----END [A-Z0-9 ]{0,60}-----|$))/g;

/** A line of a PEM body, with nothing else on it. */
const PEM_LINE = /^[A-Za-z0-9+/]{60,76}={0,2}$/;
/** The same after a header or in an envelope: 64 characters (RFC 7468), or 70 as OpenSSH writes them. */
const PEM_LINE_WITHIN = /[\s"]([A-Za-z0-9+/]{64}(?:[A-Za-z0-9+/]{6})?)(?=\s?$|"|\\[rn])/g;
/** About 26 of 64 random characters are capitals; a path or a class name has few. */
const MIN_CAPITALS = 12;

/** Finds private keys in PEM form, whole or one line of them. */
export function findPrivateKeys(text: string): TextRange[] {
  if (PEM_LINE.test(text) && /[A-Z]/.test(text) && /[g-z]/.test(text) && /\d/.test(text))
    return [{ start: 0, end: text.length }];
  return [...matchRanges(text, PRIVATE_KEY), ...matchRanges(text, PEM_LINE_WITHIN, isRandomBase64)];
}

function isRandomBase64(word: string): boolean {
  return word.replace(/[^A-Z]/g, '').length >= MIN_CAPITALS && /[^\da-f]/i.test(word);
}
