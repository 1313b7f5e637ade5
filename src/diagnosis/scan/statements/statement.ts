import { isObject } from '../../../common/json.ts';
import { attributesOf, type Field } from '../../../logs/fields/attributes.ts';
import { isClockName } from '../../../logs/fields/names.ts';
import type { KeptRecord, RecordData } from '../../facts/fields/values.ts';
import type { EventWord, Vocabulary } from './vocabulary.ts';

/** What a record says, in the same form whether it is JSON, logfmt or prose. */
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

const MAX_TEXT = 600;
const MAX_VALUES = 40;
const MAX_DEPTH = 3;
const MAX_COUNTERS = 256;

/** A quoted string, an arrow, or a run of the characters that ids, paths and numbers consist of. */
const TOKEN = /"[^"]{0,200}"|(?<!\w)'[^']{0,200}'|->|=>|→|[\w\u00c0-\u1fff/][\w\u00c0-\u1fff.@/+:%-]{0,200}/g;
const ARROW = /^(?:->|=>|→)$/;
const TIME = /^\d{4}[-/]\d\d[-/]\d\d|^\d\d?:\d\d:\d\d/;
/** `job:17`, `version:3`. */
const JOINED_PAIR = /^([a-z_]\w{0,40}):([^/].*)$/i;
/** `worker-2`, `agent_b`, `job17`, `celery@host`. */
const PREFIXED_ID = /^([a-z]{2,40})(?:[-_.]?\d|[-_][a-z]$)/i;
const SHORT_VERSION = /^v\d{1,15}$/;
/** `notes@7`. */
const AT_VERSION = /^([^@]{1,100})@v?(\d{1,15})$/;
const COUNT_OF_TOTAL = /( \d{1,15}) (?:out )?of (?=\d)/g;
const BRACKETED = /[{[(<]([^{}[\]()<>]{3,400})[}\])>]/g;
const BARE_COUNTERS =
  /(?<![\w.@-])[a-z][\w.@-]{0,40}[=:]\d{1,15}(?:[,;|] ?[\w.@-]{1,40}[=:]\d{1,15}){1,63}(?![\w.])/gi;
/** A quick test for `BARE_COUNTERS`, which is slow to fail. */
const NEXT_COUNTER = /\d[,;|] ?[\w.@-]{1,40}[=:]\d/;
const COUNTER = /^(?:([\w.@-]{1,64})[=:])?(\d{1,15})$/;
const NAME_BEFORE = /([a-z_]{1,40})[\s"'=:\\]{0,4}(?:map|is |of )?$/i;
const ERROR_FIELD = /^(?:err|error)(?:\.message)?$/;
const NOUN_AND_ID = /\b([a-z]{3,20}) #?(?=([\w-]{1,64}))/gi;
const EMPTY = /^(?:|null|nil|none|false|0|<nil>)$/i;

const NO_VECTORS: Statement['vectors'] = new Map();

const statements = new WeakMap<KeptRecord, Statement>();

/** Reads a kept record once, however many systems and readers ask for it. */
export function statementOf(record: KeptRecord, vocabulary: Vocabulary): Statement {
  const statement = statements.get(record) ?? readStatement(record.event, vocabulary);
  statements.set(record, statement);
  return statement;
}

/** Reads a record. */
export function readStatement(record: RecordData, vocabulary: Vocabulary): Statement {
  const { raw, message, fields } = record;
  const reader = new StatementReader(vocabulary);
  const isJson = raw.startsWith('{') && fields !== undefined;
  const at = isJson || (record.content && raw === message) ? -1 : raw.lastIndexOf(message);
  if (at < 0) reader.readAttributes(record);
  else {
    reader.readText(raw.slice(0, at), true);
    reader.readText(raw.slice(at + message.length).replace(/^"/, ''), true);
  }
  if (!isJson || message !== raw) reader.readText(message, false);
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
      if (!isClockName(key) || !this.#addVector(name, text.replace(/^map|[{}[\]()<>]/g, '')))
        this.#addField(name, text);
    }
  }

  /** Adds an object or array as a whole. Returns false for a vector clock, whose members are no values of their own. */
  #addComposite({ name, key, value }: Field): boolean {
    if (this.#addVector(name, countersOf(Object(value))) && isClockName(key)) return false;
    if (!isObject(value) || this.#vocabulary.means(name, 'value')) this.#add(name, canonicalJson(value, 1));
    return true;
  }

  /** Reads prose and `key=value` pairs. The bare words of a header are values, since any of them may name the writer. */
  readText(whole: string, isHeader: boolean): void {
    const text = this.#takeClocks(whole.slice(0, MAX_TEXT)).replace(COUNT_OF_TOTAL, '$1/');
    let key: string | undefined;
    let word = '';
    let last = { name: '', end: -1 };
    TOKEN.lastIndex = 0;
    for (let match = TOKEN.exec(text); match !== null; match = TOKEN.exec(text)) {
      const { 0: token, index } = match;
      const end = index + token.length;
      const isQuoted = token[0] === '"' || token[0] === "'";
      const bare = isQuoted ? token.slice(1, -1) : trimPunctuation(token);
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
      } else if (token.length <= 2 && ARROW.test(token)) {
        // In `40 -> 30` the second value is the current one.
        if (word === '' && /^\d/.test(this.values.get(last.name) ?? '')) {
          this.values.delete(last.name);
          word = last.name;
        } else {
          // So is the second state in `running -> done`.
          if (this.words.at(-1) === word) this.words.pop();
          word = 'to';
        }
      } else if (TIME.test(bare)) word = '';
      else if (isHeader) this.#addHeader(bare);
      else {
        if (index <= 1) this.#add('@', bare);
        // In `send_mail[7f3a]` the brackets hold the id.
        const isSubscript = index === last.end + 1 && text[last.end] === '[';
        if (isSubscript) this.values.delete(last.name);
        const name = this.#addProse(isSubscript ? last.name : word, bare, isQuoted);
        if (name !== undefined) last = { name, end };
        word = name === undefined ? bare.toLowerCase() : '';
      }
    }
  }

  /** Adds a token that follows `word`. Returns its name if it is a value. */
  #addProse(word: string, token: string, isQuoted: boolean): string | undefined {
    const vocabulary = this.#vocabulary;
    const [, key, value] = (!isQuoted && JOINED_PAIR.exec(token)) || [];
    // In `node1:2379` the first part is no key.
    const isKey = key !== undefined && (!/\d/.test(key) || vocabulary.means(key, 'hash'));
    if (isKey && value !== undefined && /\d/.test(value)) return this.#add(key, value);
    if (SHORT_VERSION.test(token) && !vocabulary.means(word, 'worker', 'task', 'object'))
      return this.#add(word === 'from' ? 'previous version' : 'version', token.slice(1));
    const [, object, version] = AT_VERSION.exec(token) ?? [];
    if (object !== undefined && version !== undefined && vocabulary.means(word, 'object')) {
      this.#add(word, object);
      return this.#add('version', version);
    }
    const noun = PREFIXED_ID.exec(token)?.[1];
    if (noun !== undefined && vocabulary.means(noun, 'worker', 'task', 'object'))
      return this.#add(vocabulary.means(word, 'unrelated') ? word : noun, token);
    if (/\d/.test(token) || (isQuoted && word !== '')) return this.#add(word, token);
    const words = vocabulary.wordsOf(token);
    const isNamed = word === 'to' || vocabulary.means(word, 'worker', 'task', 'object', 'part', 'hash');
    const isNoun =
      words.length === 1 && vocabulary.means(token, 'worker', 'task', 'object', 'version', 'hash');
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

  /** Collects the lists of counters in a text, and removes those that are named as clocks. */
  #takeClocks(text: string): string {
    const take = (whole: string, match: string, counters: string, at: number): string => {
      const name = NAME_BEFORE.exec(whole.slice(Math.max(0, at - 48), at))?.[1] ?? '';
      return this.#addVector(name, counters) && isClockName(name) ? '_' : match;
    };
    const rest = text.replace(BRACKETED, (match, inner, at) => take(text, match, inner, at));
    if (!NEXT_COUNTER.test(rest)) return rest;
    return rest.replace(BARE_COUNTERS, (match, at) => take(rest, match, match, at));
  }

  /** Adds `a:1, b:2` or `1,2,3`. Returns false for any other text. */
  #addVector(name: string, text: string): boolean {
    if (!/\d/.test(text)) return false;
    const entries = text
      .replace(/["'\\]/g, '')
      .replace(/ ?(?:=>|->|[=:]) ?/g, ':')
      .split(/[,;| ]+/)
      .filter((entry) => entry !== '');
    const counters: string[] = [];
    for (const [i, entry] of entries.entries()) {
      const [, owner, count] = COUNTER.exec(entry) ?? [];
      if (count === undefined || (owner === undefined && entries.length < 2)) return false;
      if (Number(count) > 0) counters.push(`${owner ?? i}:${count}`);
    }
    if (entries.length < (isClockName(name) ? 1 : 2)) return false;
    this.vectors ??= new Map();
    if (!this.vectors.has(name)) this.vectors.set(name, counters.sort().join());
    return true;
  }
}

function trimPunctuation(token: string): string {
  let end = token.length;
  while (end > 1 && '.:-'.includes(token[end - 1] ?? '')) end--;
  return token.slice(0, end);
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
