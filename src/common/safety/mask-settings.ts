/**
 * *Masks* (replaces with `[REDACTED]`) the credentials in a container's *settings*: its environment variables,
 * flags and configuration lines. More names count as secret here than in log text, since a setting such as
 * `STRIPE_KEY` is seldom harmless.
 */

import { elementsOf } from '../json.ts';
import { isSecretField, maskFields, maskSecrets } from './mask-secrets.ts';
import { REDACTED } from './secrets/redaction.ts';
import { isSecretName } from './secrets/secret-names.ts';
import { isNumber, isPlaceholder, isStatus } from './secrets/values.ts';

/** `STRIPE_KEY`, `DB_PASSWORD_PROD`. In log text such names are often harmless, but among settings they seldom are. */
const SECRET_SETTING = /(?:^|[_.-])(?:key|salt)$|password|passwd|secret|(?:^|[_.-])token[_.-]/i;
/** The endings of names that say where a secret is, or how long it lasts: `SECRET_STORE_URL`, `TOKEN_TTL`. */
const ABOUT_SECRET =
  /(?:host|addr|address|port|ur[il]|endpoint|server|service|file|path|dir|name|ttl|timeout|seconds|enabled)s?$/i;
/** `neo4j/s3cret` or `admin:s3cret`, but no URL and no `host:port`. */
const USER_AND_PASSWORD = /^\w{1,60}(?:\/|:(?!\d{1,5}(?:$|\/)))[^/]/;
const ASSIGNED_NAME = /^[\w.-]{1,200}(?==)/;

/**
 * The value of a variable, flag or header: `[REDACTED]` if its name is a secret's, else the value with its
 * credentials masked.
 */
export function maskSetting(name: string, value: string): string {
  const isSecret =
    isSecretName(name) ||
    isSecretField(name, value) ||
    (/auth$/i.test(name) && USER_AND_PASSWORD.test(value)) ||
    (SECRET_SETTING.test(name) && !ABOUT_SECRET.test(name));
  return isSecret && value !== '' ? REDACTED : maskSecrets(value);
}

/** Masks `NAME=value` or `--name=value` as a setting, and anything else as text. */
export function maskAssignment(text: string): string {
  const name = ASSIGNED_NAME.exec(text)?.[0];
  return name === undefined ? maskSecrets(text) : `${name}=${maskSetting(name, text.slice(name.length + 1))}`;
}

/** The start of `NAME=value`, `name: value` or `name value`, also exported, in a list or commented out. */
const SETTING_START =
  /^[\s#;-]{0,80}(?:export )?["']?([A-Za-z_][\w.-]{0,200})["']?(?:[ \t]{0,40}([=:])[ \t]{0,40}|[ \t]{1,40})/;
/** What opens a nested value, or refers to a variable. */
const NO_LITERAL = /^(?:[[{]$|\$\{?\w{1,200}\}?$)/;

/** Masks a line of a configuration file by the name that it sets. Numbers and switches are left to `maskSecrets`. */
export function maskSettingLine(text: string): string {
  const [start, name, operator] = SETTING_START.exec(text) ?? [];
  // On its own, `key` is the name in a pair or a selector.
  if (start === undefined || name === undefined || name === 'key') return text;
  const written = text.slice(start.length).trimEnd();
  const value = written.replace(/^["']|["']?,?$/g, '');
  const isHarmless = isPlaceholder(value) || isStatus(value) || isNumber(value) || NO_LITERAL.test(value);
  const isSentence = operator === undefined && value.includes(' ');
  if (isHarmless || isSentence || maskSetting(name, value) !== REDACTED) return text;
  const valueStart = start.length + written.indexOf(value);
  return text.slice(0, valueStart) + REDACTED + text.slice(valueStart + value.length);
}

/** Masks each word in the context of the others: `["--password", "x"]`. If a mask spans words, one word is returned. */
export function maskCommandLine(words: readonly unknown[]): string[] {
  return elementsOf(maskFields({ words }).words).map((word) => maskAssignment(String(word)));
}

/** The two lines of a variable in YAML or indented JSON: `- name: X`, and then `value: Y`. */
const NAME_LINE = /^[ -]{1,80}"?name"?: "?([\w.-]{1,200})"?,?$/;
const VALUE_LINE = /^( {1,80}"?value"?: )(.*)$/;
/** A variable in `kubectl describe`, and in `docker inspect`. */
const DESCRIBED = /^( {4,16})([A-Za-z_][\w.-]{0,200})(: {2,200})(.*)$/;
const ASSIGNED = /"([A-Za-z_]\w{0,200})=([^"\\]{1,4096})"/g;
const INLINE_PAIR = /"name": ?"([\w.-]{1,200})", ?"value": ?"([^"\\]{1,4096})"/g;
/**
 * A value under `data` that may be the base64 of a short key. kubectl prints `kind` later, so it is not yet known
 * whether the object is a Secret.
 */
const SHORT_KEY = /^( {2,8}[\w.-]{1,253}: )(?=.{0,20}[a-z])(?=.{0,20}[A-Z])(?:[A-Za-z\d+/=]{4}){2,5}$/;

/** Masks the settings in the output of kubectl and Docker, line by line. */
export class SettingLines {
  #name: string | undefined;
  /** The indentation of a masked value, whose further lines are deeper. */
  #maskedAt = Infinity;
  /** The line that opened the innermost list of variables or data, and its indentation. */
  #block: { text: string; indent: number } | undefined;

  mask(text: string): string {
    const indent = text.search(/\S/);
    if (indent < 0) return text;
    if (indent > this.#maskedAt) return text.slice(0, indent) + REDACTED;
    this.#maskedAt = Infinity;
    if (indent <= (this.#block?.indent ?? -1)) this.#block = undefined;
    if (/^(?:Environment|data):$/.test(text.slice(indent)))
      this.#block = { text: text.slice(indent), indent };
    const name = this.#name;
    this.#name = NAME_LINE.exec(text)?.[1];
    const [, key, value] = (name === undefined ? null : VALUE_LINE.exec(text)) ?? [];
    if (name !== undefined && value !== undefined)
      return this.#maskValue(text, name, value, `${key}"${REDACTED}"${value.endsWith(',') ? ',' : ''}`);
    const [, lead, variable, gap, written = ''] =
      (this.#block?.text === 'Environment:' ? DESCRIBED.exec(text) : null) ?? [];
    if (variable !== undefined && !written.startsWith('<set to'))
      return this.#maskValue(text, variable, written, lead + variable + gap + REDACTED);
    if (this.#block?.text === 'data:' && SHORT_KEY.test(text))
      return text.replace(SHORT_KEY, `$1${REDACTED}`);
    const maskPair = (pair: string, pairName: string, given: string): string =>
      maskSetting(pairName, given) === REDACTED ? `${pair.slice(0, -given.length - 1)}${REDACTED}"` : pair;
    return text.includes('"') ? text.replace(ASSIGNED, maskPair).replace(INLINE_PAIR, maskPair) : text;
  }

  #maskValue(text: string, name: string, value: string, masked: string): string {
    if (maskSetting(name, value.replace(/^["']|["'],?$/g, '')) !== REDACTED) return text;
    this.#maskedAt = text.search(/\S/);
    return masked;
  }
}
