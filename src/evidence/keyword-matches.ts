import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import type { FurtherLine } from '../facts/further-lines.ts';
import type { Kind } from '../facts/kind.ts';
import type { Row } from '../facts/pending-record.ts';
import { isProblem } from '../logs/event.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { PROBLEM, START_KEYWORD, TIMER_DELAY, WEAK_START_KEYWORD } from '../scan/excerpts.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { stripExceptionClass } from '../scan/record-template.ts';
import { longestDurationMs } from '../signals/captures.ts';
import { quotedDataStart } from '../signals/exclusions.ts';
import { hintMatcher } from '../signals/keyword-matcher.ts';
import type { SignalMatcher } from '../signals/signal-matcher.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import { placeOf, placesOf } from './evidence.ts';
import type { Observation } from './observation.ts';
import type { NodeExcerpts } from './observe.ts';
import { GENERIC_FAILURE, UNREACHABLE } from './signal-groups.ts';

const HARMLESS = ['connection-probe', 'not-ready-yet'];
/** They say that something failed, and leave it to other words why. */
const CAUSE_UNSTATED = [
  ...UNREACHABLE,
  'write-failed',
  'startup-failed',
  'panic',
  'upstream-failed',
  'permission-denied',
];
const MAX_RECORDS = 2_000;

/**
 * The records of each node that no phrase knows, as excerpts of what their single words hint at; warnings and errors
 * without a hint as `PROBLEM`; long durations of timers as `TIME_TOLD`; words of a start as `START_TOLD` and `START_LIKE`.
 * The rarest kinds first, up to a limit.
 */
export function keywordExcerpts(
  collectors: ReadonlyMap<Node, FactCollector>,
  phrases: readonly Observation[],
  { hints, signals }: Catalogue,
  { miner, vocabulary }: Pick<LogScan, 'miner' | 'vocabulary'>,
): NodeExcerpts[] {
  const matchesOf = keywordMatcher(hints, vocabulary.matcher);
  const texts = new Map(miner.templates().map(({ id, text }) => [id, stripExceptionClass(text)]));
  const isNew = noveltyTest(phrases, signals);
  return [...collectors].map(([observer, { kinds, activity }]) => ({
    observer,
    firstMs: activity.firstMs,
    excerpts: rarestTemplates(kinds).flatMap(([templateId, kind]) =>
      sampleLines(kind, texts.get(templateId) ?? '').flatMap(({ excerpt, words }) => {
        const matches = matchesOf(words, excerpt.text, kind).filter((match) => isNew(excerpt, match));
        if (matches.length === 0 || excerpt.timeMs === undefined || quotedDataStart(excerpt.text) >= 0)
          return [];
        const stream = observer.streams[0] ?? '';
        const base = {
          stream,
          ...EXCERPT_DEFAULTS,
          ...excerpt,
          placedMs: excerpt.timeMs,
          level: kind.level,
          templateId,
        };
        return matches.map((match) => ({ ...base, ...match, text: trimStack(excerpt.text, match) }));
      }),
    ),
  }));
}

/** A test of whether a meaning adds to what phrases say of its line. A line that tells a failure, and a later line of a record, can only add why. */
function noveltyTest(
  phrases: readonly Observation[],
  signals: Catalogue['signals'],
): (excerpt: SampledLine['excerpt'], match: KeywordMatch) => boolean {
  const specific = phrases.filter(
    ({ tone, signal }) =>
      (tone !== 'neutral' || HARMLESS.includes(signal)) && !GENERIC_FAILURE.includes(signal),
  );
  const known = placesOf(specific);
  const explained = placesOf(specific.filter(({ signal }) => !CAUSE_UNSTATED.includes(signal)));
  const ends = placesOf(specific.filter(({ signal }) => signal === 'startup-failed' || signal === 'panic'));
  // What a later line of a record tells to be harmless is its reason.
  const harmless = new Set(
    phrases.filter(({ head, signal }) => head !== undefined && HARMLESS.includes(signal)).map(momentOf),
  );
  return (excerpt, { signal }) => {
    const place = placeOf(excerpt);
    if (explained.has(place) || harmless.has(momentOf(excerpt))) return false;
    if (signal === 'startup-failed') return !ends.has(place);
    const isCause = signals.get(signal)?.tone === 'bad' && !UNREACHABLE.includes(signal);
    return isCause || !(known.has(place) || 'head' in excerpt);
  };
}

/** A frame of a stack trace that stands in a JSON string. */
const FRAME = /\\n(?: {2,8}|\\t)(?:at |File )/;

/** A mere word of failure is not said of the server whose library stands in the stack: that also decodes what was received. */
function trimStack(text: string, { signal }: KeywordMatch): string {
  const end = signal === 'peer-unreachable' || signal === PROBLEM ? text.search(FRAME) : -1;
  return end < 0 ? text : text.slice(0, end);
}

const EXCERPT_DEFAULTS = {
  head: undefined,
  weight: 1,
  pid: undefined,
  previousPid: undefined,
  previous: undefined,
};

function rarestTemplates(kinds: ReadonlyMap<number, Kind>): [number, Kind][] {
  let records = 0;
  return [...kinds]
    .sort(([, a], [, b]) => a.count - b.count)
    .filter(([, { kept, count, openings }]) => {
      records += kept.length === count ? Math.min(count, MAX_PER_TEMPLATE) : openings.length;
      return records <= MAX_RECORDS;
    });
}

/** Records that were written to one file at once share this. */
function momentOf({ file, timeMs }: { file: string; timeMs?: number | undefined }): string {
  return `${file}:${timeMs}`;
}

/** A line, and what of it is to be read as words. */
export interface SampledLine {
  excerpt: Excerpt | FurtherLine;
  words: string;
}

/** At most so many records of a kind are read. */
export const MAX_PER_TEMPLATE = 100;
/** Read as words, names of exceptions mislead. */
const EXCEPTION_CLASS = /^\s{0,8}[\w.:]{1,140}: /;

/** The words of the lines that were kept of a kind of record, first lines and later ones. `template`: what all of them say. */
export function sampleLines(kind: Kind, template: string): SampledLine[] {
  return [
    ...sampleRecords(kind, template),
    ...kind.further.map((excerpt) => ({ excerpt, words: excerpt.text.replace(EXCEPTION_CLASS, '') })),
  ];
}

/** Records of a kind, evenly taken, with their own words where all were kept; else those after its pauses, with the words that all share. */
function sampleRecords({ kept, count, openings }: Kind, template: string): SampledLine[] {
  if (kept.length < count) return openings.map((excerpt) => ({ excerpt, words: template }));
  const stride = Math.ceil(count / MAX_PER_TEMPLATE);
  const taken = kept.filter((_, i) => i % stride === 0);
  const thrown = taken.map(({ event }) => thrownWords(event));
  const alike = groupBy(thrown, shapeOf);
  return taken.map(({ file, event }, i) => {
    const error = thrown[i] ?? '';
    const isRepeated = error !== '' && (alike.get(shapeOf(error))?.length ?? 0) >= MIN_REPEATS;
    return {
      excerpt: excerptOf(file, event),
      words: isRepeated ? `${wordsOf(event)} ${error}` : wordsOf(event),
    };
  });
}

/** An application throws at its users' mistakes too, in words of any kind: a single error says nothing. */
const MIN_REPEATS = 3;
const shapeOf = (words: string): string => words.replace(/\d+/g, '');

const REASONS = ['err', 'error', 'reason', 'cause'];

/** The message, and what the members of a structured record give as its reason; not the names of loggers and threads. */
function wordsOf({ message, fields }: Row): string {
  return [
    message,
    ...REASONS.map((name) => fields?.[name]).filter((value) => typeof value === 'string'),
  ].join(' ');
}

/** The message of an error that a structured record holds as an object; empty where it has none. */
function thrownWords({ fields }: Row): string {
  const error = fields?.err ?? fields?.error ?? fields?.exception;
  const hasMessage = typeof error === 'object' && error !== null && 'message' in error;
  return hasMessage && typeof error.message === 'string' ? error.message : '';
}

/** What the single words of a line may state. */
export type KeywordMatch = Pick<SignalExcerpt, 'signal' | 'attrs' | 'step'>;

/** Shorter times are those of everyday work. */
const MIN_DURATION_MS = 5_000;
/** Its hint says nothing without a duration. */
const TIMER_SIGNAL = 'pause-noted';
/** Their hints say nothing without a silence before them, and only in a kind of record that is rare. */
const START_SIGNALS = new Map([
  ['process-started', START_KEYWORD],
  ['process-ready', WEAK_START_KEYWORD],
]);
const MAX_START_RECORDS = 40;
/** Its hint says the more, the longer the wait. */
const LOCK_SIGNAL = 'lock-wait';

/** A function that says what the words of a record may mean, unless its whole line rules that out; most mean nothing. */
export function keywordMatcher(
  hints: Catalogue['hints'],
  matcher: SignalMatcher,
): (words: string, line: string, kind: Kind) => KeywordMatch[] {
  const hintIn = hintMatcher(
    hints.filter(({ signal }) => signal !== TIMER_SIGNAL && !START_SIGNALS.has(signal)),
  );
  const startIn = hintMatcher(hints.filter(({ signal }) => START_SIGNALS.has(signal)));
  const timerIn = hintMatcher(hints.filter(({ signal }) => signal === TIMER_SIGNAL));
  return (words, line, { level, count }) => {
    const hinted = hintIn(words)?.signal;
    const isValid = hinted !== undefined && ![words, line].some((text) => matcher.rulesOut(hinted, text));
    const signal = isValid ? hinted : isProblem(level) ? PROBLEM : undefined;
    // Some tell of their start as a warning, so that it is written at any setting.
    const mayBeStart = !isProblem(level) || (level === 'warn' && !isValid);
    const hint = count <= MAX_START_RECORDS && mayBeStart ? startIn(words) : undefined;
    const start = hint && START_SIGNALS.get(hint.signal);
    const ms = longestDurationMs(words) ?? 0;
    return [
      ...(signal === undefined ? [] : [{ signal, attrs: signal === LOCK_SIGNAL ? { ms } : {} }]),
      ...(ms < MIN_DURATION_MS || !timerIn(words) ? [] : [{ signal: TIMER_DELAY, attrs: { ms } }]),
      ...(start === undefined ? [] : [{ signal: start, attrs: {}, step: hint && hints.indexOf(hint) }]),
    ];
  };
}
