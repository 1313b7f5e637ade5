/**
 * Learns the values of secrets where their context reveals them, as in `password=X`, so that the same values can be
 * *masked* (replaced with `[REDACTED]`) where they appear without any context.
 */

import { LRUCache } from 'lru-cache';
import { detach } from '../shorten.ts';
import type { TextRange } from '../text-range.ts';
import { findSecrets, maskSecrets } from './mask-secrets.ts';
import { looksOpaque } from './secrets/cued-values.ts';
import { REDACTED, redactRanges } from './secrets/redaction.ts';
import { MIN_VALUE_CHARS, ValueSet } from './secrets/value-set.ts';
import { isPlaceholder, isStatus } from './secrets/values.ts';

/**
 * Why a value was masked.
 * - `named`: it stood under the name of a secret, as in `password=X`.
 * - `near`: a secret was named nearby, as in `GET session_token:7`. It may be an id or a status, which must stay visible.
 */
export type Evidence = 'named' | 'near';

const MAX_VALUE_CHARS = 8_192;
/**
 * Above either limit, the oldest values are forgotten until half of each limit is free. Values learned with
 * `isKept` stay.
 */
const MAX_LEARNED = { values: 20_000, chars: 4_000_000 };
const MAX_NAMES = 20_000;
/** How much text before a value is searched for the name of a secret. */
const CUE_CHARS = 40;

/** The usual accounts and programs of test systems, whose passwords are often their names. */
const USUAL_NAMES =
  'postgres postgresql rabbitmq minioadmin keycloak clickhouse cassandra elasticsearch opensearch wordpress administrator localhost';
const NAME = /^[A-Za-z_][\w.-]{0,63}$/;
/** A value such as `password` gives nothing away, and masking it would hide the name before each other secret. */
const BARE_NAME =
  /^(?:pass(?:word|phrase|code)|credentials?|authorization|(?:api|access|auth|secret|refresh)_?(?:key|token))$/i;
/** A reference to a value, in a script, a template or source code: `$TOKEN`, `{{token}}`, `config.token`, `getToken()`. */
const REFERENCE =
  /^\$[A-Z_]{1,64}$|^\$[({]|^\{\{|^(?:process\.env|os\.environ|this|self|config)\b|^[\w.]{1,64}\(\)?[),;]{0,3}$/;
const WORDS = /^[A-Za-z][a-z]{0,30}(?:[ _-]?[A-Za-z][a-z]{1,30}){0,1}[.!]?$|^[a-z_]{1,40}$|^[A-Z_]{1,40}$/;
/** Numbers, times, UUIDs, ObjectIds, `user:42`, `order-1001`, addresses, paths and URLs. */
const IDENTIFIER =
  /^[\d.:TZ+-]{1,40}$|^[\da-f]{8}-[\da-f-]{27}$|^[\da-f]{24}$|^[A-Za-z][a-z_]{0,30}[:#_-]\d{1,20}$|^[a-z]{1,30}(?::[a-z\d-]{1,40}){1,6}$|@[\w-]{1,63}\.[a-z]|^\/[a-z]{2}|:\/\//;
/** What comes before a password or a key. `token: X` also occurs in the errors of parsers. */
const AFTER_PASSWORD =
  /(?:pass(?:word|wd|phrase|code)?|pwd|secret|key|[a-z_.-]token|bearer|auth| -[a-z])(?:\\{0,7}["'])? ?(?:[=, ]|: |:(?=["'\\])) ?(?:\\{0,7}["'])?$/i;
const AFTER_TOKEN = /(?:token|jwt)(?:\\{0,7}["'] ?: ?|=)(?:\\{0,7}["'])?$/i;

export class KnownSecrets {
  /** Changes whenever the same text may be masked differently. */
  version = 0;
  /** The learned values, oldest first, each with whether it must never be forgotten. */
  readonly #values = new Map<string, boolean>();
  #chars = 0;
  #set = new ValueSet();
  readonly #names = new Set(USUAL_NAMES.split(' '));
  /** The texts from which there is nothing more to learn. */
  readonly #read = new LRUCache<string, true>({
    maxSize: 500_000,
    sizeCalculation: (_, text) => text.length + 50,
  });

  /** @param isKept whether the value is never forgotten, however many others follow */
  learn(given: string, evidence: Evidence, isKept = false): void {
    const value = given.trim();
    if (value.length < MIN_VALUE_CHARS || this.#values.has(value) || this.#names.has(value)) return;
    if (!isWorthLearning(value, evidence)) return;
    const kept = detach(value.slice(0, MAX_VALUE_CHARS));
    if (this.#values.has(kept)) return;
    this.#values.set(kept, isKept);
    this.#set.add(kept);
    this.#chars += kept.length;
    this.version++;
    if (this.#values.size > MAX_LEARNED.values || this.#chars > MAX_LEARNED.chars) this.#forgetOlder();
  }

  /** Learns what {@link maskSecrets} would mask in a text. */
  learnFrom(text: string, isKept = false): void {
    if (this.#read.has(text) || maskSecrets(text) === text) return;
    for (const range of findSecrets(text))
      this.learn(text.slice(range.start, range.end), evidenceOf(text, range), isKept);
    this.#read.set(detach(text), true);
  }

  /**
   * Notes the name of a user, database, program or folder, so that it stays visible even if a password equals it. A
   * name that looks random is not spared.
   */
  spare(name: string): void {
    if (name.length < MIN_VALUE_CHARS || this.#names.has(name) || this.#names.size >= MAX_NAMES) return;
    if (!NAME.test(name) || looksOpaque(name)) return;
    this.#names.add(detach(name));
    if (this.#values.delete(name)) this.#rebuild();
  }

  find(text: string): TextRange[] {
    return this.#set.find(text);
  }

  /** Masks only the known values. */
  hide(text: string): string {
    const ranges = this.find(text);
    return ranges.length === 0 ? text : redactRanges(text, ranges);
  }

  /**
   * Masks both the secrets that the text itself reveals and the values learned earlier, and learns the new secrets.
   */
  mask(text: string): string {
    this.learnFrom(text);
    const [known, masked] = [this.find(text), maskSecrets(text)];
    if (known.length === 0) return masked;
    // Either kind may cover only a part of the other, so both are found in the text as it is.
    return maskSecrets(redactRanges(text, masked === text ? known : [...known, ...findSecrets(text)]));
  }

  #forgetOlder(): void {
    for (const [value, isKept] of this.#values) {
      if (2 * this.#values.size <= MAX_LEARNED.values && 2 * this.#chars <= MAX_LEARNED.chars) break;
      if (isKept) continue;
      this.#values.delete(value);
      this.#chars -= value.length;
    }
    this.#rebuild();
  }

  #rebuild(): void {
    this.#set = new ValueSet();
    for (const value of [...this.#values.keys()].sort()) this.#set.add(value);
    this.#read.clear();
    this.version++;
  }
}

function evidenceOf(text: string, { start, end }: TextRange): Evidence {
  const before = text.slice(Math.max(0, start - CUE_CHARS), start);
  const isInUrl = text[start - 1] === ':' && text[end] === '@';
  const isToken = AFTER_TOKEN.test(before) && !WORDS.test(text.slice(start, end));
  return isInUrl || isToken || AFTER_PASSWORD.test(before) ? 'named' : 'near';
}

function isWorthLearning(value: string, evidence: Evidence): boolean {
  if (value.includes(REDACTED) || REDACTED.includes(value) || isPlaceholder(value) || isStatus(value))
    return false;
  if (BARE_NAME.test(value) || REFERENCE.test(value) || /^\d{1,15} bytes$|^(.)\1{7}/.test(value))
    return false;
  return evidence === 'named' || !(/\s|^[[{(<]/.test(value) || WORDS.test(value) || IDENTIFIER.test(value));
}
