import { isObject } from '../../../common/json.ts';
import { attributesOf, type Field } from '../../../logs/fields/attributes.ts';
import { findCounterLists, parseCounters } from '../../../logs/fields/counter-lists.ts';
import { isClockName } from '../../../logs/fields/names.ts';
import {
  endOf,
  HAS_DIGIT,
  has,
  IS_ARROW,
  IS_CLOCK,
  IS_QUOTE,
  MAX_TEXT,
  type SplitText,
  splitWords,
  startOf,
  substanceStart,
} from '../../../logs/fields/words.ts';
import { type KeptRecord, type RecordData, wordsOf } from '../statements/kept-record.ts';
import type { EventWord, Vocabulary } from './vocabulary.ts';

/** A record read into words and named values, in the same form whether it is JSON, logfmt or prose. */
export interface Statement {
  /** The words of its message and of fields such as `event` and `status`, in lower case. */
  readonly words: readonly string[];
  readonly events: ReadonlySet<EventWord>;
  /**
   * Values by their key, or else by the word before them. The words of a line's header are named `@0`, `@1` and so
   * on, and the first word of its message `@`.
   */
  readonly values: ReadonlyMap<string, string>;
  /** Lists of counters by name, with sorted entries and without zero entries. */
  readonly vectors: ReadonlyMap<string, string>;
}

const MAX_QUOTED = 200;
const MAX_VALUES = 40;
const MAX_DEPTH = 3;
const MAX_COUNTERS = 256;

const TIME = /^\d{4}[-/]\d\d[-/]\d\d|^\d\d?:\d\d:\d\d/;
/** `job:17`, `version:3`. */
const JOINED_PAIR = /^([a-z_]\w{0,40}):([^/].*)$/i;
/** `worker-2`, `agent_b`, `job17`, `celery@host`. */
const PREFIXED_ID = /^([a-z]{2,40})(?:[-_.]?\d|[-_][a-z]$)/i;
const SHORT_VERSION = /^v\d{1,15}$/;
/** `notes@7`. */
const AT_VERSION = /^([^@]{1,100})@v?(\d{1,15})$/;
/** What joins `3 of 10`, which is read as `3/10`. */
const OUT_OF = /(?<= \d{1,15}) (?:out )?of (?=\d)/y;
const ERROR_FIELD = /^(?:err|error)(?:\.message)?$/;
const NOUN_AND_ID = /\b([a-z]{3,20}) #?(?=([\w-]{1,64}))/gi;
const EMPTY = /^(?:|null|nil|none|false|0|<nil>)$/i;

const NO_VECTORS: Statement['vectors'] = new Map();

const statements = new WeakMap<KeptRecord, Statement>();

/** The statement of a kept record. It is cached, because several systems and readers ask for it. */
export function statementOf(record: KeptRecord, vocabulary: Vocabulary): Statement {
  const statement = statements.get(record) ?? read(record, vocabulary);
  statements.set(record, statement);
  return statement;
}

function read(kept: KeptRecord, vocabulary: Vocabulary): Statement {
  const record = kept.event;
  const { raw, message, fields } = record;
  const reader = new StatementReader(vocabulary);
  const isJson = raw.startsWith('{') && fields !== undefined;
  const at = isJson || (record.content && raw === message) ? -1 : raw.lastIndexOf(message);
  if (at < 0) reader.readAttributes(record);
  else {
    reader.readText(splitWords(raw.slice(0, at)), true);
    reader.readText(splitWords(raw.slice(at + message.length).replace(/^"/, '')), true);
  }
  if (!isJson || message !== raw) reader.readText(wordsOf(kept), false);
  const { words, values, vectors } = reader;
  return { words, values, vectors: vectors ?? NO_VECTORS, events: vocabulary.eventsIn(words) };
}

class StatementReader {
  readonly words: string[] = [];
  readonly values = new Map<string, string>();
  vectors: Map<string, string> | undefined;
  readonly #vocabulary: Vocabulary;
  #headerWords = 0;

  constructor(vocabulary: Vocabulary) {
    this.#vocabulary = vocabulary;
  }

  readAttributes(record: RecordData): void {
    for (const field of attributesOf(record, (object) => this.#addComposite(object))) {
      const { name, key, value } = field;
      if (Array.isArray(value)) this.#addComposite(field);
      if (typeof value === 'object') continue;
      const text = String(value).slice(0, MAX_TEXT);
      if (!isClockName(key) || !this.#addVector(name, text)) this.#addField(name, text);
    }
  }

  /** Adds an object or array as a whole. Returns false for a vector clock, whose members are no values of their own. */
  #addComposite({ name, key, value }: Field): boolean {
    if (this.#addVector(name, countersOf(Object(value))) && isClockName(key)) return false;
    if (!isObject(value) || this.#vocabulary.means(name, 'value')) this.#add(name, canonicalJson(value, 1));
    return true;
  }

  /** Reads prose and `key=value` pairs. The bare words of a header are values, since any may name the writer. */
  readText({ text, words }: SplitText, isHeader: boolean): void {
    for (const { name, start, end } of findCounterLists(text)) this.#addVector(name, text.slice(start, end));
    let key: string | undefined;
    let word = '';
    let last = { name: '', end: -1 };
    let end = 0;
    for (let i = 0; i < words.length; i++) {
      const token = words[i] ?? 0;
      const isMark = has(token, IS_QUOTE | IS_ARROW | IS_CLOCK);
      const index = isMark ? startOf(token) : substanceStart(text, token);
      if (index < end || index === endOf(token)) continue;
      const isQuoted = has(token, IS_QUOTE);
      end = isQuoted ? quoteEnd(text, index) : endOf(token);
      if (end === index) continue;
      let bare = isQuoted ? text.slice(index + 1, end - 1) : trimPunctuation(text, index, end);
      if (has(isQuoted && bare !== '' ? (words[i + 1] ?? 0) : token, IS_CLOCK)) bare = '_';
      const hasDigit = isQuoted ? /\d/.test(bare) : has(token, HAS_DIGIT);
      OUT_OF.lastIndex = end;
      if (hasDigit && OUT_OF.test(text)) {
        end = endOf(words.find((total) => startOf(total) === OUT_OF.lastIndex) ?? token);
        bare += `/${trimPunctuation(text, OUT_OF.lastIndex, end)}`;
      }
      if (key !== undefined && index - last.end <= 3) {
        this.#addField(key, bare);
        last = { name: key, end };
        key = undefined;
        word = '';
      } else if (
        text[end] === '=' ||
        (isQuoted && text[end] === ':' && /[{,] ?$/.test(text.slice(Math.max(0, index - 2), index)))
      ) {
        key = text[end + 1] === ' ' && !isQuoted ? undefined : bare;
        word = bare;
        last = { name: '', end };
      } else if (has(token, IS_ARROW)) {
        // In `40 -> 30` the second value is the current one.
        if (word === '' && /^\d/.test(this.values.get(last.name) ?? '')) {
          this.values.delete(last.name);
          word = last.name;
        } else {
          // So is the second state in `running -> done`.
          if (this.words.at(-1) === word) this.words.pop();
          word = 'to';
        }
      } else if (hasDigit && TIME.test(bare)) word = '';
      else if (isHeader) this.#addHeader(bare);
      else {
        if (index <= 1) this.#add('@', bare);
        // In `send_mail[7f3a]` the brackets hold the id.
        const isSubscript = index === last.end + 1 && text[last.end] === '[';
        if (isSubscript) this.values.delete(last.name);
        const before = isSubscript ? last.name : word;
        const name = hasDigit
          ? this.#addNumbered(before, bare, isQuoted)
          : this.#addProse(before, bare, isQuoted);
        if (name !== undefined) last = { name, end };
        word = name === undefined ? bare.toLowerCase() : '';
      }
    }
  }

  /** Adds a token with a digit that follows `word`, and returns its name. */
  #addNumbered(word: string, token: string, isQuoted: boolean): string {
    const vocabulary = this.#vocabulary;
    const [, key, value] = (!isQuoted && token.includes(':') && JOINED_PAIR.exec(token)) || [];
    // In `node1:2379` the first part is no key.
    const isKey = key !== undefined && (!/\d/.test(key) || vocabulary.means(key, 'hash'));
    if (isKey && value !== undefined && /\d/.test(value)) return this.#add(key, value);
    if (SHORT_VERSION.test(token) && !vocabulary.means(word, 'worker', 'task', 'object'))
      return this.#add(word === 'from' ? 'previous version' : 'version', token.slice(1));
    const [, object, version] = (token.includes('@') && AT_VERSION.exec(token)) || [];
    if (object !== undefined && version !== undefined && vocabulary.means(word, 'object')) {
      this.#add(word, object);
      return this.#add('version', version);
    }
    return this.#add(this.#nameByPrefix(word, token) ?? word, token);
  }

  /** The name of an id such as `worker-2` that follows `word`. */
  #nameByPrefix(word: string, token: string): string | undefined {
    const noun = PREFIXED_ID.exec(token)?.[1];
    if (noun === undefined || !this.#vocabulary.means(noun, 'worker', 'task', 'object')) return undefined;
    return this.#vocabulary.means(word, 'unrelated') ? word : noun;
  }

  /** Adds a token without a digit that follows `word`. Returns its name if it is a value. */
  #addProse(word: string, token: string, isQuoted: boolean): string | undefined {
    const vocabulary = this.#vocabulary;
    const words = vocabulary.wordsOf(token);
    const name = words.length > 1 ? this.#nameByPrefix(word, token) : undefined;
    if (name !== undefined || (isQuoted && word !== '')) return this.#add(name ?? word, token);
    const isNamed = word === 'to' || vocabulary.means(word, 'worker', 'task', 'object', 'part', 'hash');
    const isNoun =
      isNamed && words.length === 1 && vocabulary.means(token, 'worker', 'task', 'object', 'version', 'hash');
    if (isNamed && words.length > 1 && !vocabulary.eventsIn(words).has('retry') && !/^re-/i.test(token))
      return this.#add(word, token);
    if ((isNamed && !isNoun && !vocabulary.isEventWord(words[0] ?? '')) || /[./]/.test(token))
      this.#add(word, token);
    if (!token.includes('/') && !(word === 'from' && words.length === 1)) this.words.push(...words);
    return undefined;
  }

  #addHeader(token: string): void {
    for (const part of token.split('/')) {
      const noun = PREFIXED_ID.exec(part)?.[1];
      const isKnown = noun !== undefined && this.#vocabulary.means(noun, 'worker', 'task');
      if (isKnown) this.#add(noun, part);
      else if (/[a-z]/i.test(part)) this.#add(`@${this.#headerWords++}`, part);
    }
  }

  #addField(name: string, value: string): void {
    const vocabulary = this.#vocabulary;
    const isState =
      name === 'to' ? vocabulary.isEventWord(value.toLowerCase()) : vocabulary.means(name, 'event');
    const isPast = /^(?:from|old|prev)/i.test(name);
    const isEvent = isState && !isPast && !vocabulary.means(name, 'id') && !/\d/.test(value);
    if (isEvent || (value === 'true' && name.length > 1))
      this.words.push(...vocabulary.wordsOf(isEvent ? value : name));
    else if (value === 'false' && vocabulary.isEventWord(name) && !vocabulary.eventsIn([name]).has('retry'))
      this.words.push(...(vocabulary.eventsIn([name]).has('claim') ? ['not', name] : []));
    else if (name === 'error' && !EMPTY.test(value)) this.words.push(name);
    if (!isEvent || vocabulary.means(name, 'value')) this.#add(name, value);
    // An error that a library raises often names its task only in its text.
    for (const [, noun = '', id = ''] of ERROR_FIELD.test(name) ? value.matchAll(NOUN_AND_ID) : [])
      if (vocabulary.means(noun, 'task') && /\d/.test(id)) this.#add(`${name} ${noun}`, id);
  }

  /** Adds a value and returns its name, which is numbered if it repeats. An id displaces a plain word. */
  #add(name: string, value: string): string {
    const known = this.values.get(name);
    const isFree = known === undefined || (!/\d/.test(known) && /\d/.test(value));
    let free = name;
    for (let i = 2; !isFree && this.values.has(free); i++) free = `${name} ${i}`;
    if (this.values.size < MAX_VALUES && value !== '') this.values.set(free, value);
    return free;
  }

  /** Adds `a:1, b:2` or `1,2,3`. Returns false for any other text. */
  #addVector(name: string, text: string): boolean {
    const counters = parseCounters(name, text);
    if (counters === undefined) return false;
    this.vectors ??= new Map();
    if (!this.vectors.has(name)) this.vectors.set(name, counters);
    return true;
  }
}

/** The end of the quoted string that starts at `start`, or `start` if the mark is an apostrophe or is not closed. */
function quoteEnd(text: string, start: number): number {
  const mark = text.charAt(start);
  if (mark === "'" && /\w/.test(text.charAt(start - 1))) return start;
  const close = text.indexOf(mark, start + 1);
  return close < 0 || close > start + MAX_QUOTED + 1 ? start : close + 1;
}

function trimPunctuation(text: string, start: number, end: number): string {
  let stop = end;
  while (stop > start + 1 && '.:-'.includes(text.charAt(stop - 1))) stop--;
  return text.slice(start, stop);
}

/** The members of an object or array of numbers as text. Empty for anything else. */
function countersOf(value: object): string {
  const entries = Object.entries(value);
  if (entries.length > MAX_COUNTERS || entries.some(([, count]) => typeof count !== 'number')) return '';
  return entries.map(([owner, count]) => `${owner}:${count}`).join();
}

/** A value as text that does not depend on the order of members or elements, which replicas need not share. */
function canonicalJson(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth > MAX_DEPTH) return '';
  const parts = Object.entries(value).map(
    ([key, inner]) => (Array.isArray(value) ? '' : `${key}:`) + canonicalJson(inner, depth + 1),
  );
  return `{${parts.sort().join()}}`;
}

const NUMBER = /^\d+(?:\.\d+)?(?:%|[a-zµ]{1,3}|\/\d+)?$/i;

/** Whether a value is a number, with or without a unit. */
export function isNumeric(value: string): boolean {
  return value.length <= 20 && NUMBER.test(value);
}

const AMOUNT = /^v?(\d{1,15}(?:\.\d{1,20})?)(?:(%)|\/(\d{1,15}))?$/;

/** `7`, `v7`, `70%` or `7/10`. */
export interface Amount {
  readonly value: number;
  readonly isPercent: boolean;
  /** The 10 of `7/10`, or empty. */
  readonly total: string;
}

export function amountIn(text: string): Amount | undefined {
  const [, number, percent, total = ''] = AMOUNT.exec(text) ?? [];
  return number === undefined
    ? undefined
    : { value: Number(number), isPercent: percent !== undefined, total };
}
