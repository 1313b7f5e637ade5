/**
 * Finds the *signals* in a log record. A signal is an event that the catalog defines, such as `peer-unreachable`,
 * and its *phrases* are the wordings that report it. An `unless` phrase *cancels* its signal. A match is dropped if
 * the record negates it, quotes it or only gives advice. A record is one log entry: its first line (`raw`) and any
 * continuation lines (`rest`).
 */

import { isProblem, type LogEvent } from '#formats/logs/event';
import { isReplayed } from '#formats/logs/parsers/ceph';
import { isWire } from '#formats/logs/parsers/wire';
import type { Catalog } from '../patterns/catalog.ts';
import type { Signal } from '../patterns/names.ts';
import { matchingPhrases, summarizePhrases } from '../patterns/phrase-summary.ts';
import { CanonicalLine } from './canonical-line.ts';
import { isInPath, isNegated, isQuotedData, quotedDataStart } from './exclusions.ts';
import { PhraseFinder } from './phrase-finder.ts';
import { type IndexedPhrase, PhraseIndex, type PhraseUse } from './phrase-index.ts';
import { isInQuotation, isOrdinary } from './quotations.ts';
import { reportsEvent } from './reported-event.ts';
import type { SignalAttrs, SignalMatch } from './signal.ts';

/** The parts of a record that matching reads. */
export type MatchedRecord = Pick<LogEvent, 'raw' | 'rest' | 'message'> &
  Partial<Pick<LogEvent, 'level' | 'own' | 'format'>>;

/** A message of a few words and nothing else but closing punctuation. */
const WHOLE_MESSAGE = /^([a-z ]{0,60}[a-z])[ .!…]{0,4}$/i;
/** A line above or below a heading. */
const RULE = /^-{4,200}$/;
/** The rest of a longer line is a payload, and searching it would take 15 times its size in memory. */
const MAX_SEARCHED_CHARS = 2 ** 20;

/** Matches records against the signals of the catalog. */
export class SignalMatcher {
  readonly #index: PhraseIndex;
  readonly #line = new CanonicalLine();
  readonly #finder = new PhraseFinder(this.#line);
  readonly #onFound = (rule: IndexedPhrase) => this.#addMatch(rule);
  #record: MatchedRecord = { raw: '', message: '', rest: undefined };
  #text = '';
  #lineOffset = 0;
  /**
   * Facts about the current record and line. Each is computed when a phrase first matches, since most lines match
   * none.
   */
  #reports: ReturnType<typeof reportsEvent> | undefined;
  #quotedFrom: number | undefined;
  #matches: SignalMatch[] = [];
  readonly #canceled = new Set<Signal>();
  readonly #bad = new Set<Signal>();
  readonly #byMessage = new Map<string, Signal>();
  readonly #leastMs = new Map<Signal, number>();

  constructor({ signals, phraseSummary }: Pick<Catalog, 'signals' | 'phraseSummary'>) {
    const { anchors } = phraseSummary ?? summarizePhrases(signals.values());
    const uses: PhraseUse[] = [];
    const addPhrase = (source: string, signal: Signal, cancels: boolean) =>
      uses.push({ source, signal, cancels, anchor: anchors[uses.length] ?? '' });
    for (const entry of signals.values()) {
      if (entry.tone === 'bad') this.#bad.add(entry.signal);
      if (entry.least_ms !== undefined) this.#leastMs.set(entry.signal, entry.least_ms);
      for (const source of matchingPhrases(entry)) addPhrase(source, entry.signal, false);
      for (const message of entry.messages) this.#byMessage.set(message, entry.signal);
      for (const source of entry.unless) addPhrase(source, entry.signal, true);
    }
    this.#index = new PhraseIndex(uses);
  }

  /** The signals of a record, including its continuation lines: the first match of each, in order of position. */
  match(record: MatchedRecord): SignalMatch[] {
    return this.matchAnyDuration(record).filter((match) => !this.isTooShort(match, record));
  }

  /**
   * Whether a match captured a duration below its signal's `least_ms`. Undefined if there is no such limit or
   * duration, or if the record is a warning or an error, which counts at any duration.
   */
  isTooShort({ signal, attrs: { ms } }: SignalMatch, { level }: MatchedRecord): boolean | undefined {
    const leastMs = isProblem(level) ? undefined : this.#leastMs.get(signal);
    return leastMs === undefined || ms === undefined ? undefined : ms < leastMs;
  }

  /** Like `match`, but keeps the matches whose duration is too short. */
  matchAnyDuration(record: MatchedRecord): SignalMatch[] {
    if (isWire(record)) return [];
    const event = record.own === undefined ? record : { ...record, ...record.own };
    this.#record = event;
    this.#reports = undefined;
    this.#matches = [];
    if (this.#canceled.size > 0) this.#canceled.clear();
    this.#matchLine(event.raw, 0);
    const expanded = expandErrorCode(event);
    if (expanded !== undefined) this.#matchLine(expanded, 0);
    if (event.rest !== undefined) this.#matchRest(event.raw, event.rest);
    this.#matchMessage(event);
    const matches = this.#matches;
    if (matches.length > 1) matches.sort(byPosition);
    return this.#canceled.size === 0 ? matches : matches.filter(({ signal }) => !this.#canceled.has(signal));
  }

  /** A key that is equal for two records if they state the same signals and cancel the same signals. */
  effectsOf(record: MatchedRecord): string {
    const stated = this.matchAnyDuration(record).map(({ signal }) => signal);
    return `${stated} ${[...this.#canceled]}`;
  }

  #matchMessage({ raw, message }: MatchedRecord): void {
    const [, words = ''] = WHOLE_MESSAGE.exec(message) ?? [];
    const signal = this.#byMessage.get(words.toLowerCase());
    if (signal === undefined || this.#known(signal) !== undefined) return;
    const start = Math.max(0, raw.lastIndexOf(words));
    this.#matches.push({ signal, lineOffset: 0, start, end: start + words.length, attrs: {} });
  }

  #matchRest(first: string, rest: readonly string[]): void {
    let isQuoted = quotedDataStart(first) >= 0;
    for (let k = 0; k < rest.length; k++) {
      const line = rest[k] ?? '';
      if (!line.startsWith('\t')) isQuoted = quotedDataStart(line) >= 0;
      else if (isQuoted) continue;
      // The heading of an empty section states nothing: its underline is followed by the next heading's overline.
      if (RULE.test(rest[k + 1] ?? '') && RULE.test(rest[k + 2] ?? '') && RULE.test(rest[k - 1] ?? ''))
        continue;
      if (isSourceLine(line, rest[k - 1]) || isReplayed(line)) continue;
      this.#matchLine(line, k + 1);
    }
  }

  #matchLine(text: string, lineOffset: number): void {
    this.#text = text;
    this.#quotedFrom = undefined;
    this.#lineOffset = lineOffset;
    this.#line.fill(text.slice(0, MAX_SEARCHED_CHARS));
    this.#index.search(this.#line, this.#finder, this.#onFound);
  }

  /** Adds the finder's match. A repeated signal keeps its earliest position and gains the new attributes. */
  #addMatch(rule: IndexedPhrase): void {
    if (rule.cancels) {
      this.#canceled.add(rule.signal);
      return;
    }
    const start = this.#line.indexOf(this.#finder.start);
    const end = this.#line.indexOf(this.#finder.end);
    const text = this.#text;
    const isFailure = this.#bad.has(rule.signal);
    this.#quotedFrom ??= quotedDataStart(text);
    if (isFailure && (isNegated(text, start, end) || isQuotedData(text, start, this.#quotedFrom))) return;
    if (isInPath(text, start, end)) return;
    const { level, message } = this.#record;
    // A duration in a quoted field is the program's own measurement.
    const mayQuote =
      isFailure && this.#lineOffset === 0 && isOrdinary(level) && !this.#leastMs.has(rule.signal);
    if (mayQuote && isInQuotation(text, message, start, end)) return;
    this.#reports ??= reportsEvent(this.#record);
    if (!this.#reports(this.#lineOffset)(start, isFailure)) return;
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

  #known(signal: Signal): SignalMatch | undefined {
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

function byPosition(a: SignalMatch, b: SignalMatch): number {
  return a.lineOffset - b.lineOffset || a.start - b.start || b.end - a.end;
}

/** A Python traceback shows each frame's source: `raise TimeoutError(f"no answer from {host}")` is not the error. */
function isSourceLine(line: string, before = ''): boolean {
  return before.startsWith('  File "') && line.startsWith('    ');
}

/** English function words that can occur in place of a node name: `node went down`, `suspecting it`. */
const FUNCTION_WORDS = new Set(
  `an and any are as at be because been but by can could did do does due each every for from had has have
  if in into is it its just may might no not of off on or our other over same some still than that the their
  them then there these they this to too up was we went were when which while will with without would`.split(
    /\s+/,
  ),
);

function isFunctionWord(text: string): boolean {
  return FUNCTION_WORDS.has(text.toLowerCase());
}

/** `connection_refused`: a message that is an event name. */
const EVENT_NAME = /^([a-z][a-z0-9]*(?:_[a-z0-9]+)+)$/i;
/** `failed: connection-timeout`, `{error,no_majority}`: the reason at the end of an error message. */
const REASON = /[:,=] ?["']?([a-z]{2,20}(?:[_-][a-z]{2,20}){1,4})(?=[^\w]{0,3}$)/i;
/** `marking it as 'down'`: a state in quotes. */
const STATE = / (?:as|is|now) (['"`][a-z]{2,20}['"`])/i;
/** `received AUTHENTICATION_FAILED`: a protocol constant. */
const CONSTANT = /(?:received|got|returned|error|with) ([A-Z]{2,20}(?:_[A-Z]{2,20}){1,4})(?![\w=]|: ?\d)/;

/**
 * The record's first line with its error code split into words, so that ordinary phrases match it. Positions are
 * preserved. Undefined if there is no code. Names of settings (`connect_timeout=5`) are left alone.
 */
export function expandErrorCode({
  raw,
  message,
  level,
}: Pick<LogEvent, 'raw' | 'message'> & Partial<Pick<LogEvent, 'level'>>): string | undefined {
  const [, code] =
    EVENT_NAME.exec(message) ??
    STATE.exec(message) ??
    CONSTANT.exec(message) ??
    (isProblem(level) ? REASON.exec(message) : null) ??
    [];
  return code === undefined ? undefined : raw.replace(code, code.replace(/[_'"`-]/g, ' '));
}
