// Answers are masked line by line. If a secret's name is on another line than its value, or is removed by
// parsing, only the parser still sees both.
import { ManifestLines } from './kubernetes.ts';
import { redactSpans, type Span } from './redaction.ts';
import { looksSecret } from './values.ts';

/** Words for a password, and the words before `key` that make it a secret. Masking of answers uses them too. */
export const PASSWORD_WORDS = 'pass(?:word|wd|phrase|code)';
export const KEY_QUALIFIERS = 'api|access|secret|private|account|encryption|signing|auth|master|session|hmac';
/** What may follow a secret's name to say how its value is encoded. */
export const ENCODING = '(?:[_.-]?(?:b64|base64|encoded))?';

/**
 * Matches the end of a name, so `access_token` is a secret and `token_count` is not. The name alone decides here, while
 * masking of answers also looks at the value, and so can accept ambiguous names such as `auth`.
 */
const SECRET_NAME = new RegExp(
  `(?:${PASSWORD_WORDS}(?:.?hash)?|(?<![a-z])(?:pass|pwd)|secret|token|credentials?|authorization|cookie|` +
    `(?:${KEY_QUALIFIERS}).?key(?:.base)?|(?<!dis)card.?(?:number|num|no)|credit.?card|cvv)${ENCODING}\\)?$`,
  'i',
);
const MAX_NAME_CHARS = 200;

/** The two lines of a pair in indented YAML or JSON: `- name: DB_PASSWORD`, then `value: x`. */
const NAME_LINE = /^[ \t-]{1,80}"?(?:name|key)"?: ?["']?([\w.-]{1,200})["']?,?$/;
const VALUE_LINE = /^[ \t]{1,80}"?(?:value|stringValue)"?: ?/;
/** An item of a list on a line of its own: in YAML, in indented JSON or from redis-cli. */
const ITEM_LINE = /^( {0,80}(?:- ["']?|\d{1,9}\) "| "))([^\s"']{1,4096})["']?,?$/;

/** Whether a column, field or variable of this name holds a secret. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.slice(-MAX_NAME_CHARS));
}

/**
 * Masks the values of name/value pairs that are printed over several lines, as Kubernetes and OTLP have them, of
 * neighbors in such a list, and of Kubernetes Secrets.
 */
export class SecretPairs {
  readonly #manifest = new ManifestLines();
  #isPending = false;
  #followsName = false;

  /** Takes each line in order and returns it, with the value masked if the line before named a secret. */
  mask(text: string): string {
    const secret = this.#manifest.find(text) ?? this.#findItem(text);
    if (secret !== undefined) return redactSpans(text, [secret]);
    if (this.#isPending) {
      this.#isPending = false;
      const key = VALUE_LINE.exec(text)?.[0];
      if (key !== undefined) return this.#maskValue(key, text);
    }
    const first = text[0];
    if (first === ' ' || first === '-' || first === '\t') {
      const name = NAME_LINE.exec(text)?.[1];
      this.#isPending = name !== undefined && isSecretName(name);
    }
    return text;
  }

  #findItem(text: string): Span | undefined {
    const followsName = this.#followsName;
    const mayBeItem = text[0] === ' ' || text[0] === '-' || text.endsWith('"');
    const match = mayBeItem ? ITEM_LINE.exec(text) : null;
    this.#followsName = false;
    if (match === null) return undefined;
    const [, lead = '', item = ''] = match;
    if (followsName && looksSecret(item) && !/^\d+$|^-|=[^=]/.test(item))
      return { start: lead.length, end: lead.length + item.length };
    this.#followsName = !item.includes('=') && isSecretName(item);
    return undefined;
  }

  #maskValue(key: string, text: string): string {
    const value = text.slice(key.length).trim();
    // OTLP wraps the value in an object, whose only member is on the next line.
    this.#isPending = value === '' || value === '{';
    if (this.#isPending || /^[|>]/.test(value)) return text;
    return `${key}"[REDACTED]"${value.endsWith(',') ? ',' : ''}`;
  }
}
