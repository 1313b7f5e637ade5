/**
 * Finds the secrets in a *holder*: a list or an object under a secret's name, such as `credentials: {...}`. A
 * holder also has members that only describe its secrets, such as `user` or `expires_at`, and those stay visible.
 */

import type { TextRange } from '../../text-range.ts';
import { looksChosen, looksGenerated, looksOpaque } from './cued-values.ts';
import { textAt } from './redaction.ts';
import { readScalars } from './scalars.ts';
import { isNumber, isPlaceholder, isSentence, isStatus } from './values.ts';

const HOLDER_WORDS =
  'pass(?:word|wd|phrase|code)s?|secrets?|credentials?|creds|tokens?|auth|cookies|' +
  '(?:api|access|secret|private|encryption|signing|master|hmac)[_.-]?keys?|(?:recovery|backup)[_.-]?codes';
const HOLDER_NAME = new RegExp(`(?:${HOLDER_WORDS})$`, 'i');
/** A name before a list or an object, as JSON, Python, Ruby, Go and Java print them. */
const HOLDER = new RegExp(
  String.raw`(${HOLDER_WORDS})(?:\\{0,7}["'])? ?(?:=>|[:=])\s{0,3}(?:&?[A-Z][\w.]{0,60}|map)?(?=[[{(])(?!\[[A-Z]{0,8}\u2026)`,
  'gi',
);
/** An object that is printed with its type: `Credentials{`, `ApiKey(`, `Secret {`. A method begins in lower case. */
const TYPE = /(?<![\w$])[A-Z]\w{2,60}(?:(?=[[{(])| (?=\{))(?!\[REDAC|\[[A-Z]{0,8}…)/g;
/** The members that hold what the type names. */
const CONTENT = /^(?:value|key|raw|text|plain(?:text)?)$/i;
/** A member of a holder, written as one flat name: `secrets.stripe=`, `api_keys[0]=`. */
const PATH = new RegExp(
  String.raw`(?:${HOLDER_WORDS})(?:\.[\w-]{1,60}|\[[\w-]{1,60}\]){1,4}(?=(=|\\{0,7}["']: ?))`,
  'gi',
);
const FLAT_VALUE = /(?:\\{0,7}["'])?([^\s"'\\,;&()[\]{}]{1,4096})/y;
/** These also hold a model's tokens, fencing tokens, users and methods, so the form of a value decides. */
const AMBIGUOUS_HOLDER = /(?:tokens?|auth|cookies)$/i;
/** The last word of a member that says whose a secret is, where it is, or what became of it. */
const DESCRIPTION =
  /(?:^|_)(?:u?u?ids?|sub|(?:user|host|file)?names?|user|login|e?mail|owner|account|tenant|namespace|type|kind|method|mechanism|scheme|alg|algorithm|provider|source|scopes?|roles?|iss|issuer|aud|audience|region|host|port|ur[il]|endpoint|arn|path|file|dir|ref|mode|version|status|state|profile|reason|cause|details?|description|title|label|errors?|message|msg|count|length|size|min|max|ttl|at|in|ms|seconds|time|timeout|exp|iat|expir[a-z]{1,5}|created|updated|policy|rule)$/;
/** `db-password`, the name under which an orchestrator keeps a secret. */
const RESOURCE_NAME = /^[a-z]{2,20}(?:[-_.][a-z]{1,20}){1,8}(?:-v?\d{1,3})?$/;
/** A time, a quantity, a path, a URL or a variable. */
const NO_LITERAL = /^(?:\d{4}-\d\d-\d\d|[\d.]{1,8}[a-z%]{1,3}$|[/~][a-z.]{1,20}\/|\$\{)|:\/\//;
/** The name of a failure, which a message gives after what failed: `cannot read secret: (NotFound)`. */
const FAILURE =
  /^(?:E[A-Z]{3,15}|Errno|\d\d[A-Z]\d\d|(?:No|Not|Invalid|Expired|Missing)[A-Z][A-Za-z]{2,60}|[A-Za-z_.]{0,80}(?:Error|Exception|Denied|DENIED|Found|FOUND|Timeout|Exceeded|Unavailable|Unauthorized|Forbidden))$/;
const MIN_CHARS = 4;

/** Whether a list or an object of this name may hold secrets. */
export function isHolderName(name: string): boolean {
  return HOLDER_NAME.test(name.slice(-40));
}

/**
 * Whether a value at any depth under a secret's name is a secret.
 * @param member the name nearest to the value; empty for an item of the holder's own list
 */
export function isNestedSecret(holder: string, member: string, value: string): boolean {
  if (value.length < MIN_CHARS || isPlaceholder(value) || isStatus(value) || NO_LITERAL.test(value))
    return false;
  const words = member.replace(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_').toLowerCase();
  // A validation error lists sentences under the name of its field.
  if (DESCRIPTION.test(words) || FAILURE.test(value) || (value.includes(' ') && isSentence(value)))
    return false;
  if (AMBIGUOUS_HOLDER.test(holder))
    return looksOpaque(value) || (!isNumber(value) && /^auth$/i.test(holder) && looksChosen(value));
  return !(/secrets?$/i.test(holder) && /^(?:key)?$/.test(member) && RESOURCE_NAME.test(value));
}

/** Whether a value is a secret because of an outer part of its name: `secrets.stripe`, `credentials.value`. */
export function isNestedField(name: string, value: string): boolean {
  if (!/[.[]/.test(name)) return false;
  const parts = name.slice(-200).split(/[.[\]]+/);
  const at = parts.findIndex(isHolderName);
  const [holder, ...inner] = at < 0 ? [] : parts.slice(at).filter(Boolean);
  if (holder === undefined || inner.length === 0) return false;
  const member = inner.findLast((part) => !isNumber(part)) ?? '';
  // Settings have such names too: `password.encoder.iterations`.
  const isCollection = /(?<!credential)s$/i.test(holder) || /^(?:value)?$/.test(member);
  return (isCollection || looksOpaque(value)) && isNestedSecret(holder, member, value);
}

/**
 * Finds the secrets in objects whose type names a secret, such as `ApiKey(...)`. Such objects and calls hold much
 * else, so a value must also look random or be in a member such as `value`.
 */
function findInTypes(text: string): TextRange[] {
  const ranges: TextRange[] = [];
  TYPE.lastIndex = 0;
  for (let match = TYPE.exec(text); match !== null; match = TYPE.exec(text)) {
    const type = match[0].trimEnd();
    if (!isHolderName(type)) continue;
    const { scalars, end } = readScalars(text, TYPE.lastIndex);
    for (const scalar of scalars) {
      const member = scalar.path.at(-1) ?? '';
      const isLikely = CONTENT.test(member) || (member === '' ? looksGenerated : looksOpaque)(scalar.text);
      if (isLikely && isNestedSecret(type, member, scalar.text)) ranges.push(scalar);
    }
    TYPE.lastIndex = end;
  }
  return ranges;
}

/** Finds the secrets in lists and objects, and under flat names that stand for them. */
export function findNestedValues(text: string): TextRange[] {
  if (!/pass|secret|cred|token|auth|cookies|key|codes/i.test(text)) return [];
  const ranges = findInTypes(text);
  HOLDER.lastIndex = 0;
  for (let match = HOLDER.exec(text); match !== null; match = HOLDER.exec(text)) {
    // The arguments of an exception say why the secret could not be read.
    if (/(?:Error|Exception)$/.test(match[0])) continue;
    const { scalars, end } = readScalars(text, HOLDER.lastIndex);
    const outer = match[1] ?? '';
    for (const scalar of scalars) {
      const holder = scalar.path.findLast(isHolderName) ?? outer;
      const member = scalar.path.at(-1) ?? '';
      if (isNestedSecret(holder, member === holder ? '' : member, scalar.text)) ranges.push(scalar);
    }
    HOLDER.lastIndex = end;
  }
  PATH.lastIndex = 0;
  for (let match = PATH.exec(text); match !== null; match = PATH.exec(text)) {
    const at = PATH.lastIndex + (match[1] ?? '').length;
    const written = textAt(FLAT_VALUE, text, at);
    const value = written.replace(/^\\*["']/, '');
    PATH.lastIndex = at + written.length;
    if (isNestedField(match[0], value))
      ranges.push({ start: PATH.lastIndex - value.length, end: PATH.lastIndex });
  }
  return ranges;
}

/** A name with nothing after it, or only the bracket that opens its value. It may begin a JSON string. */
const OPENING_LINE = /(?:^([ -]{0,80})["']?|: ?")([\w.-]{1,200})["']?:(?: [[{])?$/;
const INNER_LINE =
  /^[ -]{1,80}(?:["']?([\w.-]{1,200})["']?: )?["']?(?=([^\s"',[\]{}]{1,4096})(?:["'](?!:)|,?$))/;

/** Follows the lists and objects of YAML and indented JSON, line by line. */
export class NestedLines {
  #holder: { name: string; column: number } | undefined;
  /** The name of the inner list whose items may come next. */
  #list = '';

  get isOpen(): boolean {
    return this.#holder !== undefined;
  }

  /** Takes each line in order, and returns the part that is a secret. */
  find(line: string): TextRange | undefined {
    // YAML need not indent the dashes of a list.
    if (this.#holder !== undefined && line.search(/[^ -]/) <= this.#holder.column) this.#holder = undefined;
    const [, indent = '', name] = (/[:[{]$/.test(line) && OPENING_LINE.exec(line)) || [];
    if (name !== undefined) {
      this.#list = this.#holder === undefined ? '' : name;
      if (isHolderName(name)) this.#holder ??= { name, column: indent.length };
    }
    if (name !== undefined || this.#holder === undefined) return undefined;
    const [lead = '', member = this.#list, value = ''] = INNER_LINE.exec(line) ?? [];
    return isNestedSecret(this.#holder.name, member, value)
      ? { start: lead.length, end: lead.length + value.length }
      : undefined;
  }
}
