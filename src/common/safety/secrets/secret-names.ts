/**
 * Defines which names of fields mean a secret, and *masks* (replaces with `[REDACTED]`) the secrets that span log
 * lines. Answers are masked line by line, so a secret whose name is on another line, or is removed by parsing, must
 * be masked while the log is read. A *pair* is `name: DB_PASSWORD` with `value: x`. A *writer* is the container or
 * process that printed a line. Each `...Lines` class follows one notation, and `isOpen` while a later line may be a
 * secret.
 */

import { LRUCache } from 'lru-cache';
import type { TextRange } from '../../text-range.ts';
import { unwrapLine } from './collected-line.ts';
import { isCuedField } from './cued-values.ts';
import { EchoLines } from './echoed-values.ts';
import { ManifestLines } from './kubernetes.ts';
import { NestedLines } from './nested-values.ts';
import { findInLines, redactRanges } from './redaction.ts';
import { StatementLines } from './sql-rows.ts';
import { isPlaceholder, looksSecret } from './values.ts';

/** Words for a password, and the words before `key` that make it a secret. Masking of answers uses them too. */
export const PASSWORD_WORDS = 'pass(?:word|wd|phrase|code)';
export const KEY_QUALIFIERS = 'api|access|secret|private|account|encryption|signing|auth|master|session|hmac';
/** Codes that stand in for a password once, and the proofs that OAuth and SAML exchange for a session. */
export const ONE_TIME_CODES =
  '[th]?otp(?:[_-]?code)?|(?:authorization|verification|recovery|backup|mfa|2fa|oauth)[_-]?code|code[_-]?verifier|client[_-]?assertion|samlresponse';
/** The headers of an OpenTelemetry exporter carry its credentials, under names that each vendor chooses. */
export const OTLP_HEADERS = 'otlp[_.](?:[a-z]{4,7}[_.])?headers';
/** What may follow a secret's name to say how its value is encoded. */
export const ENCODING = '(?:[_.-]?(?:b64|base64|encoded))?';

/**
 * Matches the end of a name, so `access_token` is a secret and `token_count` is not. The name alone decides here, while
 * masking of answers also looks at the value, and so can accept ambiguous names such as `auth`.
 */
const SECRET_NAME = new RegExp(
  `(?:${PASSWORD_WORDS}(?:.?(?:hash|digest))?|(?<![a-z])(?:pass|pwd|${ONE_TIME_CODES})|secret|token|jwt|credentials?|authorization|cookie|` +
    `(?:${KEY_QUALIFIERS}).?key(?:.base)?|(?<!dis)card.?(?:number|num|no)|credit.?card|cvv)${ENCODING}\\)?$`,
  'i',
);
const MAX_NAME_CHARS = 200;

/** The two lines of a pair in indented YAML or JSON: `- name: DB_PASSWORD`, then `value: x`. */
const NAME_LINE = /^[ \t-]{1,80}"?(?:name|key)"?: ?["']?([\w.-]{1,200})["']?,?$/;
const VALUE_LINE = /^[ \t-]{1,80}"?(?:value|stringValue)"?: ?/;
/** The same in XML: `<name>db.password</name>`, then `<value>x</value>`. */
const NAME_ELEMENT = /^[ \t]{0,80}<(?:name|key)>([\w.-]{1,200})<\/(?:name|key)>\s?$/;
const VALUE_ELEMENT = /^([ \t]{0,80}<(?:value|string)>)[^<]{1,4096}/;
const KEY_BEGIN = /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----\s?$/;
/** A line of a key's body, at any width and indentation. */
const KEY_BODY = /^([ \t]{0,80})[A-Za-z\d+/=]{2,4096}\s?$/;
/** The header of a block scalar in YAML. Its lines are those that are indented further than its name. */
const BLOCK_HEADER = /(?<![\w.-])([\w.-]{1,200})["']?: [|>][+\d-]{0,2}$/;
/** An item of a list on a line of its own: in YAML, in indented JSON or from redis-cli. */
const ITEM_LINE = /^( {0,80}(?:- ["']?|\d{1,9}\) "| "))([^\s"']{1,4096})["']?,?$/;

/** The number of containers or processes whose lines are followed at a time. */
const MAX_WRITERS = 1000;

/** Whether a column, field or variable of this name holds a secret. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.slice(-MAX_NAME_CHARS));
}

/** Follows the block scalars of YAML, line by line. */
class BlockLines {
  /** The column of the name whose block is secret; Infinity outside such a block. */
  #column = Infinity;

  get isOpen(): boolean {
    return this.#column < Infinity;
  }

  /**
   * Takes each line in order, and returns the part that is in a secret's block.
   * @param pairName the name on the line before, to which a `value` belongs
   */
  find(line: string, pairName = ''): TextRange | undefined {
    if (this.#column < Infinity) {
      const start = line.search(/\S/);
      if (start < 0) return undefined;
      if (start > this.#column) return { start, end: line.length };
      this.#column = Infinity;
    }
    const name = /[|>]/.test(line.slice(-3)) ? BLOCK_HEADER.exec(line)?.[1] : undefined;
    if (name !== undefined && isSecretName(name === 'value' ? pairName : name))
      this.#column = line.search(/[^ -]/);
    return undefined;
  }
}

/** Follows private keys and XML pairs, in which one line announces that the next line is a secret. */
class AnnouncedLines {
  /** Matches the next line if it is a secret. Its first group is kept. */
  #secret: RegExp | undefined;

  get isOpen(): boolean {
    return this.#secret !== undefined;
  }

  /** Takes each line in order, and returns the part that is a secret. */
  find(line: string): TextRange | undefined {
    const [match, lead = ''] = this.#secret?.exec(line) ?? [];
    if (match === undefined || this.#secret !== KEY_BODY) this.#secret = announcedBy(line);
    return match === undefined ? undefined : { start: lead.length, end: match.length };
  }
}

function announcedBy(line: string): RegExp | undefined {
  if (line.includes('-----BEGIN')) return KEY_BEGIN.test(line) ? KEY_BODY : undefined;
  const name = NAME_ELEMENT.exec(line)?.[1];
  return name !== undefined && isSecretName(name) ? VALUE_ELEMENT : undefined;
}

/** Finds the lines of secret block scalars, lists and objects in a text, whose line breaks may be escaped. */
export function findBlockSecrets(text: string): TextRange[] {
  if (!/: [|>]|:(?:\n|\\n)/.test(text)) return [];
  const [blocks, nested] = [new BlockLines(), new NestedLines()];
  let name: string | undefined;
  return findInLines(text, (line) => {
    const inNested = nested.find(line);
    const range = blocks.find(line, name) ?? inNested;
    name = NAME_LINE.exec(line)?.[1];
    return range;
  });
}

/** Whether a line is the value of a pair, whose name may be on the next line. */
export function isValueLine(line: string): boolean {
  return line.includes('alue') && VALUE_LINE.test(unwrapLine(line).text);
}

/** Masks a value line if the next line is in the same pair and names a secret. */
export function maskAboveName(line: string, nextLine: string): string {
  const { text, withText } = unwrapLine(line);
  const next = unwrapLine(nextLine).text;
  const isSamePair = next.search(/\S/) === text.search(/[^\s-]/) && !next.includes('- ');
  const masked = isSamePair ? maskPairValue(NAME_LINE.exec(next)?.[1], text) : text;
  return masked === text ? line : withText(masked);
}

function maskPairValue(name: string | undefined, text: string): string {
  const key = VALUE_LINE.exec(text)?.[0];
  if (name === undefined || key === undefined) return text;
  const value = text.slice(key.length).trim();
  const isSecret = isSecretName(name) || isCuedField(name, value.replace(/^["']|["'],?$/g, ''));
  if (!isSecret || /^(?:$|\{$|[|>])/.test(value)) return text;
  return `${key}"[REDACTED]"${value.endsWith(',') ? ',' : ''}`;
}

/** Masks the secrets that span the lines of a log, in which those of several containers may alternate. */
export class SecretPairs {
  /** The state of each writer whose next line may be a secret. All other writers share `#idle`. */
  readonly #writers = new LRUCache<string, WriterLines>({ maxSize: MAX_WRITERS, sizeCalculation: () => 1 });
  #idle = new WriterLines();

  /** Whether the lines so far may make a later one a secret. */
  get isOpen(): boolean {
    return this.#writers.size > 0;
  }

  /** Takes each line in order and returns it, masked if an earlier line of its container named a secret. */
  mask(line: string): string {
    const { writer, text, withText } = unwrapLine(line);
    const lines = this.#writers.get(writer) ?? this.#idle;
    const masked = lines.mask(text);
    if (!lines.isOpen) this.#writers.delete(writer);
    else if (lines === this.#idle) {
      this.#writers.set(writer, lines);
      this.#idle = new WriterLines();
    }
    return masked === text ? line : withText(masked);
  }
}

/** Whether a line like this one, with any names in it, may be part of a secret that spans lines. */
export function maySpanSecret(line: string): boolean {
  const { text } = unwrapLine(line);
  const lines = new WriterLines();
  lines.mask(text);
  return lines.isOpen || isValueLine(line) || ITEM_LINE.test(text) || /: [|>][+\d-]{0,2}$/.test(text);
}

function isSecretCell(column: string, value: string): boolean {
  return isSecretName(column) && !isPlaceholder(value);
}

/**
 * Masks the secrets in the lines of one writer: in pairs that span lines, as Kubernetes and OTLP print them, after
 * a secret's name in a list, in YAML block scalars, in nested lists and objects, in private keys, in Kubernetes
 * Secrets, in the rows of an `INSERT`, and where a database driver or a validator repeats a value.
 */
class WriterLines {
  readonly #statement = new StatementLines();
  readonly #manifest = new ManifestLines();
  readonly #echo = new EchoLines();
  readonly #blocks = new BlockLines();
  readonly #nested = new NestedLines();
  readonly #announced = new AnnouncedLines();
  /** The name of the pair whose value may come next. */
  #name: string | undefined;
  #followsName = false;

  /** Whether the lines so far may make the next one a secret. */
  get isOpen(): boolean {
    const isInPair = this.#name !== undefined || this.#followsName;
    const isInBlock = this.#blocks.isOpen || this.#nested.isOpen || this.#announced.isOpen;
    return isInPair || isInBlock || this.#statement.isOpen || this.#echo.isOpen || this.#manifest.isOpen;
  }

  /** Takes each line in order and returns it, with the value masked if the line before named a secret. */
  mask(text: string): string {
    const name = this.#name;
    this.#name = undefined;
    const inBlock = this.#blocks.find(text, name);
    const announced = this.#announced.find(text);
    const inNested = this.#nested.find(text);
    const cells = [...this.#statement.find(text, isSecretCell), ...this.#echo.find(text, isSecretName)];
    const secret = this.#manifest.find(text) ?? inBlock ?? announced ?? this.#findItem(text) ?? inNested;
    if (secret !== undefined) return redactRanges(text, [secret]);
    if (cells.length > 0) return redactRanges(text, cells);
    const first = text[0];
    if (first !== ' ' && first !== '-' && first !== '\t') return text;
    // A dash starts the next pair.
    if (name === undefined || !VALUE_LINE.test(text) || /^\s{0,80}-/.test(text)) {
      this.#name = NAME_LINE.exec(text)?.[1];
      return text;
    }
    // OTLP wraps the value in an object, whose only member is on the next line.
    if (/: ?\{?$/.test(text)) this.#name = name;
    return maskPairValue(name, text);
  }

  #findItem(text: string): TextRange | undefined {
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
}
