import type { Kind } from '../facts/kind.ts';
import { isProblem } from '../logs/is-problem.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { PROBLEM, START_LIKE, START_TOLD, TIME_TOLD } from '../scan/unworded-excerpt.ts';
import { longestDurationMs } from '../signals/durations.ts';
import { hintFinder } from '../signals/hint-finder.ts';
import type { SignalMatcher } from '../signals/signal-matcher.ts';

/** What the single words of a line may state. */
export type Meaning = Pick<SignalExcerpt, 'signal' | 'attrs' | 'step'>;

/** Shorter times are those of everyday work. */
const LONG_MS = 5_000;
/** Its hint says nothing without a duration. */
const OF_TIMERS = 'pause-noted';
/** Their hints say nothing without a silence before them, and only in a kind of record that is rare. */
const OF_STARTS = new Map([
  ['process-started', START_TOLD],
  ['process-ready', START_LIKE],
]);
const RARE = 40;
/** Its hint says the more, the longer the wait. */
const OF_LOCKS = 'lock-wait';

/** A function that says what the words of a record may mean, unless its whole line rules that out; most mean nothing. */
export function wordReader(
  hints: Catalogue['hints'],
  matcher: SignalMatcher,
): (words: string, line: string, kind: Kind) => Meaning[] {
  const hintIn = hintFinder(hints.filter(({ signal }) => signal !== OF_TIMERS && !OF_STARTS.has(signal)));
  const startIn = hintFinder(hints.filter(({ signal }) => OF_STARTS.has(signal)));
  const isOfTimer = hintFinder(hints.filter(({ signal }) => signal === OF_TIMERS));
  return (words, line, { level, count }) => {
    const hinted = hintIn(words)?.signal;
    const isMeant = hinted !== undefined && ![words, line].some((text) => matcher.rulesOut(hinted, text));
    const signal = isMeant ? hinted : isProblem(level) ? PROBLEM : undefined;
    // Some tell of their start as a warning, so that it is written at any setting.
    const isNews = !isProblem(level) || (level === 'warn' && !isMeant);
    const hint = count <= RARE && isNews ? startIn(words) : undefined;
    const start = hint && OF_STARTS.get(hint.signal);
    const ms = longestDurationMs(words) ?? 0;
    return [
      ...(signal === undefined ? [] : [{ signal, attrs: signal === OF_LOCKS ? { ms } : {} }]),
      ...(ms < LONG_MS || !isOfTimer(words) ? [] : [{ signal: TIME_TOLD, attrs: { ms } }]),
      ...(start === undefined ? [] : [{ signal: start, attrs: {}, step: hint && hints.indexOf(hint) }]),
    ];
  };
}
