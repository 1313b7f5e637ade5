/**
 * Finds secrets by the name before them, as in `password=x`, `<password>x</password>` and `--password x`, so that
 * they can be masked. Names such as `token` and `pass` have harmless meanings too, so each name gets a
 * `SecretKind`, which says what values count.
 */

import type { TextRange } from '../../text-range.ts';
import { isCardField } from './cards.ts';
import { isCuedField } from './cued-values.ts';
import { isNestedField } from './nested-values.ts';
import { textAt } from './redaction.ts';
import { ENCODING, KEY_QUALIFIERS, ONE_TIME_CODES, OTLP_HEADERS, PASSWORD_WORDS } from './secret-names.ts';
import {
  endOfSecret,
  isNumber,
  isPlaceholder,
  isSecretArgument,
  isStatus,
  looksSecret,
  readArgument,
  readValue,
  type WrittenValue,
  withMoreWords,
} from './values.ts';

/** The endings of secret names. `pass`, `pw` and `auth` have other meanings too: see {@link classifyName}. */
const NAMES = [
  `${PASSWORD_WORDS}(?:[_-]?(?:confirmation|hash|digest)|_?m?\\d)?`,
  `${ONE_TIME_CODES}|pin(?:[_-]?code)?`,
  `(?:${KEY_QUALIFIERS}|shared[_-]?access)[_.-]?key(?:[_-]?base)?`,
  'secret|token|jwt|credentials?|erlang[_-]?cookie|client-key-data|dockerconfigjson|tls\\.key|cvv2?',
  `${OTLP_HEADERS}|pass|pwd?|auth`,
].join('|');
const NAME = new RegExp(`(${NAMES})${ENCODING}(?![a-z])`, 'gi');
const NAME_AT_END = new RegExp(`(${NAMES})${ENCODING}$`, 'i');
/** The number of characters before a name that are examined. */
const PREFIX_CHARS = 40;

/** Words that make a password of `pass`, `pw` or `pwd` when joined to them. */
const OWNER = /(?:require|store|key|ssh|db|pg|user|admin|root|bind|smtp|mysql|redis)[_.-]?$/i;
/** Passes of an algorithm, and nginx directives. */
const STAGE =
  /(?:first|second|third|last|next|final|single|multi|current|gc|mark|sweep|merge|compaction|scan|tests?|checks?|num|fastcgi|uwsgi|grpc)[ _.-]?$/i;
/** Words that distinguish a credential from a fencing, ring or paging token. */
const CREDENTIAL_TOKEN = /(?:(?:access|api|auth|refresh|bearer|secret|security|csrf|otp|reset)[_.-]?|--)$/i;
/** The start of an indented line, also where lines were joined with ` | `. */
const SETTING_START = /(?:(?:^|\n|\\n) {2,40}| \| )[\w.-]{0,40}$/;
const TEST_COUNT = /\b(?:fail|skip|total|error)[a-z]{0,4}[=:] ?\d/i;

const ASSIGNMENT =
  /(?:\\{0,7}["']|""|%5[dD])?\]?(?:[ \t]{4,40}|\s{0,3})(?:=>|:=|=|\\{1,4}u003d|:[ \t]{4,40}|:)\s{0,3}/y;
/** From the name to the value of a pair, as Kubernetes, OTLP, Jaeger and XML properties have them. */
const PAIR =
  /(?:<\/name>|\\{0,7}["'])?(?:[\s,|]|\\{1,2}n){0,40}(?:\\{0,3}"type\\{0,3}": ?\\{0,3}"string\\{0,3}", ?)?(?:<|\\{0,7}["']|[\w.]{1,60}\.)?value(?:\\{0,7}["'])?(?:>| ?[:=] ?(?!\{)|:? ?(?=\{)|(?=\.string))/iy;
const TYPED_VALUE = /(?:\{\s{0,40}\\{0,7}["']?|\.)string_?value\\{0,7}["']? ?[:=] ?/iy;
/** `{password,<<"x">>}` in Erlang. */
const TUPLE = /, ?(?=<<\\{0,7}")/y;
/** Between the arguments of a command line, or of its list in JSON. */
const ARGUMENT_GAP = /\\{0,7}["'](?:, ?| )(?=\\{0,7}["'])|\s{1,3}/y;
const OPTION = /(?<![\w-])--?(?!no-|ask-|skip-|-)[\w.-]{0,30}$/;
const XML_TAG = /<[\w:.-]{0,40}$|\b(?:key|name)=\\?["'][\w.-]{0,30}$/;
const XML_TAG_END = /(?:\\?["'])?(?: [^<>]{0,200}[^<>/])?>(?:<!\[CDATA\[)?/y;
const XML_TEXT = /[^<\]]{1,4096}(?:\][^<\]]{1,200}){0,4}/y;
const ENCODED_ASSIGNMENT = /(?:%22|%5D)?%3[AD](?:%20|\+)?(?:%22)?/iy;
const ENCODED_VALUE = /(?![/~.])(?:[^\s"'\\&%:<>[\]]|%(?!2[26]))+/y;

/**
 * - `password`: any value is a secret, a number too.
 * - `token`: a number is a counter or a position.
 * - `pass`: a password, or a stage or a count.
 * - `auth`: credentials as Docker and npm store them, or the name of a method or a state.
 * - `digits`: a code that a user types, or else a version or a pin of a chip.
 */
type SecretKind = 'password' | 'token' | 'pass' | 'auth' | 'digits';

/** Classifies a name, given the text before it; undefined if it does not name a secret. */
function classifyName(name: string, before: string): SecretKind | undefined {
  const lower = name.toLowerCase();
  if (lower === 'token') return CREDENTIAL_TOKEN.test(before) ? 'password' : 'token';
  if (lower.startsWith('credential') || lower === 'jwt') return 'token';
  if (/^(?:[th]?otp|pin)/.test(lower))
    return /[a-z]$/i.test(before) && !/^[A-Z][a-z]/.test(name) ? undefined : 'digits';
  if (lower === 'auth') return /(?:master|redis(?:cli)?_)$/i.test(before) ? 'password' : 'auth';
  if (lower !== 'pass' && lower !== 'pw' && lower !== 'pwd') return 'password';
  if (OWNER.test(before)) return 'password';
  const isCamelCase = /^P[a-z]/.test(name) && !/\b[bB]y$/.test(before);
  if (/[a-z]$/i.test(before) && !isCamelCase && !/(?:\\[nrt]|%[\dA-F]{2})$/.test(before)) return undefined;
  if (lower === 'pwd') return 'password';
  if (STAGE.test(before)) return undefined;
  return /[\w.]$/.test(before) ? 'password' : 'pass';
}

function classifyKey(key: string): SecretKind | undefined {
  const end = key.slice(-2 * PREFIX_CHARS);
  const match = NAME_AT_END.exec(end);
  return match === null ? undefined : classifyName(match[1] ?? '', end.slice(0, match.index));
}

/**
 * Whether a key may name a secret: `password`, `DB_PASS`, `http.api_key`. Some such keys hold harmless values too
 * (`token: 33`, `auth: ok`); {@link isSecretField} judges both.
 */
export function isSecretName(key: string): boolean {
  return classifyKey(key) !== undefined;
}

/** Whether a value is a secret because of its key. */
export function isSecretField(key: string, value: string | number): boolean {
  const kind = classifyKey(key);
  const text = String(value);
  return kind === undefined
    ? isCardField(key, text) || isCuedField(key, text) || isNestedField(key, text)
    : isSecretValue(kind, key, text);
}

function isSecretValue(kind: SecretKind, name: string, value: string): boolean {
  if (isPlaceholder(value) || isStatus(value)) return false;
  if (kind === 'auth') return isCredentialPair(value);
  if (kind === 'digits') return /^(?=.{0,11}\d)[A-Z\d]{4,12}$/.test(value);
  // A number is taken for a count if it has under three digits, or under four after `pass`, and always after
  // `token`.
  if (isNumber(value)) return kind !== 'token' && value.length >= (kind === 'pass' ? 4 : 3);
  // This is also the name of a file, and of the option that gives its path.
  if (/tls\.key$/i.test(name)) return /^[A-Za-z\d+][A-Za-z\d+/=]{15,}$/.test(value);
  if (/pwd$/i.test(name)) return !/^[/~.]|^[a-z]:\\/i.test(value);
  if (/pass$/i.test(name) && /^https?:\/\//.test(value)) return false;
  return kind !== 'pass' || !/^\d{1,9}(?:[/.]\d{1,9})?(?:%|m?s|[.:])?$/.test(value);
}

/**
 * Whether a value is `user:password`, in base64 or plain. An address (`auth:8080`) or an image (`auth:v1.2`) is
 * not.
 */
function isCredentialPair(value: string): boolean {
  const password = /^[\w.-]{1,64}:(?!\/|v?\d{1,5}\b)([^\s:]{6,200})$/.exec(value)?.[1];
  if (password !== undefined) return looksSecret(password);
  return (
    /^[A-Za-z\d+/]{8,}={0,2}$/.test(value) &&
    /^[!-9;-~]*:[\s!-~]+$/.test(Buffer.from(value, 'base64').toString())
  );
}

/** A name in a text. */
interface SecretName {
  text: string;
  kind: SecretKind;
  before: string;
  end: number;
}

/** Finds the values that follow the name of a secret, in any of the notations of {@link READERS}. */
export function findNamedValues(text: string): TextRange[] {
  const ranges: TextRange[] = [];
  NAME.lastIndex = 0;
  for (let match = NAME.exec(text); match !== null; match = NAME.exec(text)) {
    const before = text.slice(Math.max(0, match.index - PREFIX_CHARS), match.index);
    const kind = classifyName(match[1] ?? '', before);
    if (kind === undefined) continue;
    const name = { text: match[0], kind, before, end: NAME.lastIndex };
    for (const read of READERS) {
      const value = read(text, name);
      if (value === undefined || !isSecretValue(kind, name.text, value.text)) continue;
      const end = endOfSecret(text, value);
      ranges.push({ start: value.start, end });
      // What was taken for a value may end in the next name: `--token password: x`.
      NAME.lastIndex = Math.max(value.start, end - PREFIX_CHARS);
      break;
    }
  }
  return ranges;
}

type ValueReader = (text: string, name: SecretName) => WrittenValue | undefined;

const READERS: readonly ValueReader[] = [readAssigned, readPaired, readElement, readEncoded, readAfterSpace];

/** `password=x`, `"password": "x"` */
function readAssigned(text: string, { text: name, kind, before, end }: SecretName): WrittenValue | undefined {
  const gap = textAt(ASSIGNMENT, text, end) || textAt(TUPLE, text, end);
  if (gap === '') return undefined;
  const value = readValue(text, end + gap.length);
  // The quote after `"enter password:` closes a string.
  if (value.isQuoted) return /^[,}\]]\s?$/.test(value.text) ? undefined : value;
  if (
    kind === 'pass' &&
    isNumber(value.text) &&
    TEST_COUNT.test(before + text.slice(end, end + PREFIX_CHARS))
  )
    return undefined;
  // The value is empty and another field follows: `password= user=bob`.
  if (gap === '= ' && /^[a-z_]{1,30}=[^=]/.test(value.text)) return undefined;
  if (/headers$/i.test(name)) return value.text.includes('=') ? readArgument(text, value.start) : undefined;
  // A passphrase has spaces, and so may any password that is written as a line of a configuration file.
  const isSetting = /^pass/i.test(name) && (gap === ' = ' || SETTING_START.test(before));
  const phrase = isSetting || /phrase$/i.test(name) ? withMoreWords(text, value) : value;
  if (phrase.end > value.end) return phrase;
  if (!/:\s/.test(gap) || looksSecret(value.text)) return value;
  // Prose continues ("invalid password: access denied"); a value ends its clause or precedes the next key.
  return /^\s{0,3}(?:$|[,;}\])\n]|\\n|\| )|^ \w{1,20}[:=]/.test(text.slice(value.end, value.end + 24))
    ? value
    : undefined;
}

/** `{"name":"DB_PASSWORD","value":"x"}` */
function readPaired(text: string, { end }: SecretName): WrittenValue | undefined {
  const gap = textAt(PAIR, text, end);
  if (!/^\W/.test(gap)) return undefined;
  const at = end + gap.length;
  return gap.endsWith('>')
    ? readXmlText(text, at)
    : readValue(text, at + textAt(TYPED_VALUE, text, at).length);
}

/** `<password>x</password>`, `<entry key="password">x</entry>` */
function readElement(text: string, { before, end }: SecretName): WrittenValue | undefined {
  const gap = textAt(XML_TAG_END, text, end);
  return gap !== '' && XML_TAG.test(before) ? readXmlText(text, end + gap.length) : undefined;
}

/**
 * Without a closing tag, `<password>` is a placeholder in a usage text, unless the line was truncated inside the value.
 */
function readXmlText(text: string, start: number): WrittenValue | undefined {
  const value = textAt(XML_TEXT, text, start);
  const end = start + value.length;
  const isClosed = /^(?:<\\?\/|\]\]>)/.test(text.slice(end, end + 3)) && value.trim() !== '';
  const isTruncated = end === text.length && /^\w\S*$/.test(value);
  return isClosed || isTruncated ? { start, end, text: value, isQuoted: true } : undefined;
}

/** `password%3Dx%26user%3Dy` */
function readEncoded(text: string, { kind, end }: SecretName): WrittenValue | undefined {
  const gap = textAt(ENCODED_ASSIGNMENT, text, end);
  if (gap === '' || kind === 'auth') return undefined;
  const start = end + gap.length;
  const value = textAt(ENCODED_VALUE, text, start);
  return { start, end: start + value.length, text: value, isQuoted: true };
}

/** `--password x`, `requirepass x`, `PASSWORD 'x'` */
function readAfterSpace(
  text: string,
  { text: name, kind, before, end }: SecretName,
): WrittenValue | undefined {
  const gap = textAt(ARGUMENT_GAP, text, end);
  if (gap === '' || kind === 'auth') return undefined;
  const isOption = OPTION.test(before);
  const isDirective = /(?:requirepass|masterauth|auth-pass)$/i.test(before + name);
  const isLiteral =
    /^password$/i.test(name) &&
    gap.trim() === '' &&
    /^\\?'/.test(text.slice(end + gap.length, end + gap.length + 2));
  if (!isOption && !isDirective && !isLiteral) return undefined;
  const value = readArgument(text, end + gap.length);
  return isSecretArgument(value) ? { ...value, isQuoted: true } : undefined;
}
