/**
 * *Sanitizes* answers, whose text comes from untrusted logs. That means *cleaning* (removing control characters and
 * defusing chat markup) and *masking* (replacing secrets with `[REDACTED]`). A *page* is an answer's preformatted
 * text, whose rows may end with a *citation*, `file:line`.
 */

import { memoize } from '../collections.ts';
import { cleanName, cleanText, foldLines } from './clean-text.ts';
import { isSecretField, maskSecrets } from './mask-secrets.ts';
import { REDACTED } from './secrets/redaction.ts';

/** The fields that may span lines: text diagrams, whose labels are single lines, and the content of a memory. */
const MULTI_LINE_FIELD = /^(?:visualization(?:\.text)?$|memories\.(?:content|history\.was)(?:\.|$))/;

/** The fields that hold the name of a node, service or file. */
const NAME_FIELD = /(?:^|\.)(?:nodes?|culprits|services?|hosts?|files?|from|to|caller|callee|process)$/;

/** A color code as JSON, a string literal or rsyslog spells it: `\u001b[31m`, `\x1b[31m`, `#033[31m`. */
const SPELLED_COLOR = /(?:\\{1,4}(?:u001[bB]|x1[bB]|033|e)|#033)\[[\d;]{0,40}m/g;

/** A row of a page ends with this gap and `file:line`. Quotes have their white space collapsed. */
const CITATION_GAP = '  ';
const LINE_NUMBER = /:\d+$/;

/** Keys whose null carries a meaning and stays. */
const NULL_ALLOWED = new Set(['end', 'trace']);

/**
 * The gate that every answer passes before it is rendered, returned or written to a file. Returns a copy of the same
 * shape in which every key and string is cleaned and masked and, except for a page and {@link MULTI_LINE_FIELD}, is one line.
 */
export function sanitize<Value>(value: Value): Value {
  return mapStrings(value, sanitizeField, sanitizeLine);
}

function sanitizeField(text: string, field: string): string {
  if (isSecretField(field.slice(field.lastIndexOf('.') + 1), text)) return REDACTED;
  // The rows of a page are unrelated, so a secret in one must not mask those that follow.
  if (field === 'page') return text.split('\n').map(sanitizeRow).join('\n');
  if (MULTI_LINE_FIELD.test(field)) return sanitizeLines(cleanAndMask(text));
  const line = sanitizeLine(text);
  return NAME_FIELD.test(field) ? cleanName(line || text) : line;
}

/** Masks a row apart from its citation, which would pass for the value of a key that ends the quote. */
export function sanitizeRow(row: string): string {
  const gap = row.lastIndexOf(CITATION_GAP);
  if (gap <= 0 || !LINE_NUMBER.test(row)) return sanitizeLine(row);
  return [row.slice(0, gap), row.slice(gap + CITATION_GAP.length)].map(sanitizeLine).join(CITATION_GAP);
}

/**
 * Masks cleaned text. Color codes are removed first, because a color code can separate a key from its secret.
 * Undefined if there is no secret.
 */
function maskCleaned(clean: string): string | undefined {
  const plain = clean.replace(SPELLED_COLOR, '');
  const masked = maskSecrets(plain);
  return masked === plain ? undefined : masked;
}

/** Spelled-out color codes stay unless a secret is found. */
function cleanAndMask(text: string): string {
  const clean = cleanText(text);
  return maskCleaned(clean) ?? clean;
}

/**
 * Masks the secrets that an answer would mask, even behind invisible characters. A text without secrets is returned
 * unchanged.
 */
export function maskHidden(text: string): string {
  return maskCleaned(cleanText(text)) ?? text;
}

/** Cleans and masks text, and folds it into one line. */
export function sanitizeLine(text: string): string {
  const masked = cleanAndMask(text);
  return masked.includes('\n') ? foldLines(sanitizeLines(masked)) : masked;
}

/**
 * Cleans and masks each line of a document separately, so that a private key that starts in one line does not mask
 * all later lines.
 */
export function sanitizeLines(text: string): string {
  return text.split('\n').map(sanitizeLine).join('\n');
}

/**
 * Copies plain data with every string mapped. `field` is the dotted path to the string, without array indexes:
 * `findings.evidence.text`.
 */
export function mapStrings<Value>(
  value: Value,
  mapText: (text: string, field: string) => string,
  mapKey: (key: string) => string = (key) => key,
): Value {
  const visit = (member: unknown, field: string): unknown => {
    if (typeof member === 'string') return mapText(member, field);
    if (Array.isArray(member)) return member.map((item) => visit(item, field));
    if (typeof member !== 'object' || member === null) return member;
    return Object.fromEntries(
      Object.entries(member).map(([key, item]) => [
        mapKey(key),
        visit(item, field === '' ? key : `${field}.${key}`),
      ]),
    );
  };
  return visit(value, '') as Value;
}

/**
 * Leaves out undefined, null, empty strings, empty arrays and empty objects (`end: null` means "still lasts" and
 * stays). Returns undefined where nothing remains.
 */
export function dropEmpty(value: unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map(dropEmpty).filter((item) => item !== undefined);
    return items.length > 0 ? items : undefined;
  }
  if (typeof value === 'object' && value !== null) {
    const members = Object.entries(value)
      .map(([key, member]) => [key, member === null && NULL_ALLOWED.has(key) ? null : dropEmpty(member)])
      .filter(([, member]) => member !== undefined);
    return members.length > 0 ? Object.fromEntries(members) : undefined;
  }
  if (value === '' || value === null || (typeof value === 'number' && !Number.isFinite(value)))
    return undefined;
  return value;
}

/** The size of a value as UTF-8 JSON, which is how answer limits are measured. */
export function jsonBytes(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value) ?? '');
}

/**
 * Returns a function that gives the size of an answer as its caller receives it: sanitized and without empty fields.
 * It sanitizes each string once, so that measuring many versions of one answer is cheap.
 */
export function deliveredSizer(): (answer: unknown) => number {
  const safeKey = memoize(sanitizeLine);
  const safeIn = memoize((field: string) => memoize((text: string) => sanitizeField(text, field)));
  return (answer) => jsonBytes(dropEmpty(mapStrings(answer, (text, field) => safeIn(field)(text), safeKey)));
}
