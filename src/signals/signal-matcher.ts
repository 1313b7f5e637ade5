import type { LogEvent } from '../logs/event.ts';
import { isProblem } from '../logs/event.ts';
import { isReplayed } from '../logs/formats/ceph.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import { type CaptureName, type Phrase, parsePhrase } from '../patterns/parse-phrase.ts';
import { CanonicalLine } from './canonical-line.ts';
import { denyingZeros, isDenied, isInPath, isQuotedData, quotedDataStart } from './exclusions.ts';
import { anchorOf, PhraseFinder } from './phrase-finder.ts';
import { PhraseIndex, type PhraseUse, type Rule } from './phrase-index.ts';
import type { SignalAttrs, SignalMatch } from './signal.ts';

/** A row of the table of its settings that a server writes at its start: `query.max-memory   20GB   1GB   What is killed above it`. */
const SETTING_ROW = /(?:^|\t)[a-z]\w{0,60}(?:[.-]\w{1,60}){1,12} {3,200}\S/;

/** A line of a list of settings, `deadlock_sleep => 0.5`: its words state nothing. */
const SETTING_NAME = /^\s{0,16}[a-z]\w{0,60}[_.][\w.]{1,80} {1,60}=>? /;

/** `"sanitized config":"{\"detect_deadlocks\": ...`: settings that a record holds as one of its members. */
const SETTINGS_MEMBER = /(?:config|configuration|settings)"?[:=] ?"?\{/i;
const MESSAGE_MEMBER = /"@?(?:msg|message)" ?:/;

/** What a record is matched by. */
export type MatchedRecord = Pick<LogEvent, 'raw' | 'rest' | 'message'> &
  Partial<Pick<LogEvent, 'level' | 'own'>>;

/** Reads off records which signals of the catalogue they state. */
export class SignalMatcher {
  /** Words with digits that stand in phrases (lower case): the shape hash must keep them. */
  readonly significantTokens: ReadonlySet<string>;
  /** Signals with a phrase that captures attributes; for the others `rematch` tells nothing new but the place. */
  readonly capturing: ReadonlySet<string>;
  readonly #index: PhraseIndex;
  readonly #line = new CanonicalLine();
  readonly #finder = new PhraseFinder(this.#line);
  readonly #onFound = (rule: Rule) => this.#take(rule);
  #text = '';
  #lineOffset = 0;
  #matches: SignalMatch[] = [];
  #found: Rule[] | undefined;
  readonly #cancelled = new Set<string>();
  readonly #bad = new Set<string>();

  constructor(catalogue: Pick<Catalogue, 'signals'>) {
    const uses: PhraseUse[] = [];
    const tokens = new Set<string>();
    const capturing = new Set<string>();
    const addPhrase = (source: string, signal: string, cancels: boolean) => {
      const phrase = parsePhrase(source);
      uses.push({ source, signal, cancels, anchor: anchorOf(phrase) });
      addSignificantTokens(phrase, tokens);
      if (!cancels && this.#bad.has(signal)) for (const zero of denyingZeros(phrase)) tokens.add(zero);
      if (!cancels && phrase.segments.some(({ parts }) => parts.some(isAttribute))) capturing.add(signal);
    };
    for (const { signal, tone, phrases, unless } of catalogue.signals.values()) {
      if (tone === 'bad') this.#bad.add(signal);
      for (const source of new Set(Object.values(phrases).flat())) addPhrase(source, signal, false);
      for (const source of unless) addPhrase(source, signal, true);
    }
    this.#index = new PhraseIndex(uses);
    this.significantTokens = tokens;
    this.capturing = capturing;
  }

  /**
   * Which signals a record states: first line and rest; one match per signal type (the first), in order of position.
   * `found` gets the phrases that stand in it, each once a line, for `rematch`.
   */
  match(event: MatchedRecord, found?: Rule[]): SignalMatch[] {
    this.#found = found;
    return this.#matchRecord(event, undefined);
  }

  /** The same for a further record whose shape is known to hold these phrases: no other is looked for. */
  rematch(event: MatchedRecord, rules: readonly Rule[]): SignalMatch[] {
    this.#found = undefined;
    return this.#matchRecord(event, rules);
  }

  /** Whether a text holds words with which the catalogue says that it does not state a signal (`unless`). */
  rulesOut(signal: string, text: string): boolean {
    this.match({ raw: text, message: text, rest: undefined });
    return this.#cancelled.has(signal);
  }

  #matchRecord(record: MatchedRecord, rules: readonly Rule[] | undefined): SignalMatch[] {
    const event = record.own === undefined ? record : { ...record, ...record.own };
    this.#matches = [];
    if (this.#cancelled.size > 0) this.#cancelled.clear();
    this.#matchLine(event.raw, 0, rules);
    const plain = inPlainWords(event);
    if (plain !== undefined) this.#matchLine(plain, 0, rules);
    if (event.rest !== undefined) this.#matchRest(event.raw, event.rest, rules);
    const matches = this.#matches;
    if (matches.length > 0 && isSetting(event)) return [];
    if (matches.length > 0 && !isProblem(event.level)) this.#cancelSettings(event.raw);
    if (matches.length > 1) matches.sort(byPosition);
    return this.#cancelled.size === 0
      ? matches
      : matches.filter(({ signal }) => !this.#cancelled.has(signal));
  }

  #matchRest(first: string, rest: readonly string[], rules: readonly Rule[] | undefined): void {
    let isQuoted = quotedDataStart(first) >= 0;
    for (let k = 0; k < rest.length; k++) {
      const line = rest[k] ?? '';
      if (!line.startsWith('\t')) isQuoted = quotedDataStart(line) >= 0;
      else if (isQuoted) continue;
      if (SETTING_NAME.test(line) || isSourceLine(line, rest[k - 1]) || isReplayed(line)) continue;
      this.#matchLine(line, k + 1, rules);
    }
  }

  /** News that quotes settings tells of no trouble by their names. */
  #cancelSettings(raw: string): void {
    const at = this.#matches.some(({ signal }) => this.#bad.has(signal)) ? raw.search(SETTINGS_MEMBER) : -1;
    if (at < 0) return;
    const messageAt = raw.search(MESSAGE_MEMBER);
    for (const { signal, lineOffset, start } of this.#matches) {
      const isQuoted = lineOffset === 0 && start > at && (messageAt < at || start < messageAt);
      if (isQuoted && this.#bad.has(signal)) this.#cancelled.add(signal);
    }
  }

  #matchLine(text: string, lineOffset: number, rules: readonly Rule[] | undefined): void {
    this.#text = text;
    this.#lineOffset = lineOffset;
    this.#line.fill(text);
    if (rules === undefined) {
      this.#index.search(this.#line, this.#finder, this.#onFound);
      return;
    }
    for (let i = 0; i < rules.length; i++) {
      const rule = rules[i];
      if (rule !== undefined && this.#finder.find(rule)) this.#take(rule);
    }
  }

  /** Takes what the finder found; a signal that is there already keeps its earlier place and gains attributes. */
  #take(rule: Rule): void {
    this.#found?.push(rule);
    if (rule.cancels) {
      this.#cancelled.add(rule.signal);
      return;
    }
    const start = this.#line.indexOf(this.#finder.start);
    const end = this.#line.indexOf(this.#finder.end);
    const text = this.#text;
    if (this.#bad.has(rule.signal) && (isDenied(text, start, end) || isQuotedData(text, start))) return;
    if (isInPath(text, start, end)) return;
    const known = this.#known(rule.signal);
    if (known === undefined) {
      const match = { signal: rule.signal, lineOffset: this.#lineOffset, start, end, attrs: {} };
      this.#fillAttrs(match.attrs);
      this.#matches.push(match);
    } else if (known.lineOffset === this.#lineOffset) {
      this.#fillAttrs(known.attrs);
      if (start < known.start) {
        known.start = start;
        known.end = end;
      }
    }
  }

  #known(signal: string): SignalMatch | undefined {
    for (const match of this.#matches) if (match.signal === signal) return match;
    return undefined;
  }

  #fillAttrs(attrs: SignalAttrs): void {
    const { captures, captureCount } = this.#finder;
    for (let i = 0; i < captureCount; i++) {
      const found = captures[i];
      if (found === undefined) return;
      const { capture, from, to, value } = found;
      switch (capture) {
        case 'any':
          break;
        case 'peer':
          this.#fillPeer(attrs, this.#line.textBetween(from, to));
          break;
        case 'word':
          attrs.word ??= this.#line.textBetween(from, to);
          break;
        case 's':
          attrs.ms ??= value;
          break;
        default:
          attrs[capture] ??= value;
      }
    }
  }

  #fillPeer(attrs: SignalAttrs, name: string): void {
    if (attrs.peer === undefined && !isFunctionWord(name)) attrs.peer = name;
  }
}

/** A collector makes a record of each line of a list. */
function isSetting({ message, level, rest }: MatchedRecord): boolean {
  return SETTING_ROW.test(message) || (rest === undefined && !isProblem(level) && SETTING_NAME.test(message));
}

function isAttribute(part: { kind: string; capture?: CaptureName }): boolean {
  return part.kind === 'capture' && part.capture !== 'any';
}

function byPosition(a: SignalMatch, b: SignalMatch): number {
  return a.lineOffset - b.lineOffset || a.start - b.start || b.end - a.end;
}

/** Python shows the code of each frame of a trace: `raise TimeoutError(f"no answer from {host}")` is not yet the error. */
function isSourceLine(line: string, before = ''): boolean {
  return before.startsWith('  File "') && line.startsWith('    ');
}

/** Words that English puts where a name could stand: `node went down`, `suspecting it`. They name nobody. */
const FUNCTION_WORDS = new Set(
  `an and any are as at be because been but by can could did do does due each every for from had has have
  if in into is it its just may might no not of off on or our other over same some still than that the their
  them then there these they this to too up was we went were when which while will with without would`.split(
    /\s+/,
  ),
);

/** Whether a text is a word of grammar and so no name, whatever its case. */
export function isFunctionWord(text: string): boolean {
  return FUNCTION_WORDS.has(text.toLowerCase());
}

/** `connection_refused`: a message that is the name of an event. */
const EVENT_NAME = /^[a-z][a-z0-9]*(?:_[a-z0-9]+)+$/i;
/** `failed: connection-timeout`, `{error,no_majority}`: the reason with which a complaint ends. */
const REASON = /(?<=[:,=] ?["']?)[a-z]{2,20}(?:[_-][a-z]{2,20}){1,4}(?=[^\w]{0,3}$)/i;
/** `marking it as 'down'`: a state in quotes. */
const STATE = /(?<= (?:as|is|now) )['"`][a-z]{2,20}['"`]/i;
/** `received AUTHENTICATION_FAILED`: a constant of a protocol. */
const CONSTANT = /(?<=(?:received|got|returned|error|with) )[A-Z]{2,20}(?:_[A-Z]{2,20}){1,4}(?![\w=]|: ?\d)/;

/**
 * The first line of a record with a code in it written as words, each where it stood, so that the same phrases find it;
 * undefined where it holds none. The names of settings (`connect_timeout=5`) stay as they are.
 */
export function inPlainWords({
  raw,
  message,
  level,
}: Pick<LogEvent, 'raw' | 'message'> & Partial<Pick<LogEvent, 'level'>>): string | undefined {
  const [code] =
    EVENT_NAME.exec(message) ??
    STATE.exec(message) ??
    CONSTANT.exec(message) ??
    (isProblem(level) ? REASON.exec(message) : null) ??
    [];
  return code === undefined ? undefined : raw.replace(code, code.replace(/[_'"`-]/g, ' '));
}

const WORD = /[a-z0-9]+/g;
const NUMBER = /^\d+$/;
/** So much of a word tells which it is. */
const MIN_BESIDE = 2;

/**
 * Adds the words with digits that stand in the text of a phrase, in lower case: a layer that takes records for equal when
 * only their numbers differ must keep these apart. A bare number comes with the word before it or else the one behind it
 * (`e11000`, `status 503`, `0 nodes`), where the text has one.
 */
export function addSignificantTokens(phrase: Phrase, tokens: Set<string>): void {
  for (const { parts } of phrase.segments) {
    for (const part of parts) {
      if (part.kind !== 'text' || !/[0-9]/.test(part.text)) continue;
      const words = part.text.match(WORD) ?? [];
      for (const [i, word] of words.entries())
        if (/[0-9]/.test(word))
          tokens.add(NUMBER.test(word) ? beside(word, words[i - 1], words[i + 1]) : word);
    }
  }
}

function beside(number: string, before = '', after = ''): string {
  if (before.length >= MIN_BESIDE) return `${before} ${number}`;
  return after.length >= MIN_BESIDE ? `${number} ${after}` : number;
}
