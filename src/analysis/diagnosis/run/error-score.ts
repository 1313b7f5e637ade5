/**
 * Computes the error score of a kind (a group of similar log lines): how strongly the line alone says that
 * something is wrong. An info line has 0, a warning 1.5 and an error 2.5. A failure in the wording adds 0.5
 * to 1.5, and an exception adds 1. A signal is what a phrase of the catalog states.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Signal } from '#catalog/patterns/names';
import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { isOrdinary, withoutQuotations } from '#catalog/signals/quotations';
import { once } from '#common/once';
import type { Level } from '#formats/logs/event';
import type { Kind } from '#telemetry/table/kinds';

/** The error score from which a line is a complaint: a warning, or an ordinary line that is worded as a failure. */
export const COMPLAINT = 1;
/** The error score of a plain warning, and of a failure in a line without a level. */
export const WARNING = 1.5;
/** The error score from which a line is an error. */
export const ERROR = 2.5;

const BY_LEVEL: Record<Level, number> = {
  trace: -0.5,
  debug: -0.5,
  info: 0,
  warn: WARNING,
  error: ERROR,
  fatal: 3,
};

/** What the text of a kind says, whatever its times and counts. */
export interface Rating {
  /** 0 for an ordinary line, and up to 4.5 for a fatal one with an exception. */
  readonly errorScore: number;
  /** Whether it states a problem that the catalog knows. */
  readonly isKnownProblem: boolean;
  /** Whether it says that a request, a job, a test or a command failed, or that something crashes or restarts. */
  readonly isFailedWork: boolean;
  /** Whether it says outright that something failed, as `upload failed` does and `disconnected` does not. */
  readonly saysFailed?: boolean;
  /** Whether it has no level and is worded as a failure. It counts as an error, but ranks below one that has the level. */
  readonly isBareFailure?: boolean | undefined;
}

const workWording = once(() => new RegExp(`\\b(?:${loadCatalog().words.work.join('|')})`, 'i'));

/** Whether a text names a unit of work, such as a job or a request. */
export function isAboutWork(text: string): boolean {
  return workWording().test(text);
}

/** Not a count of zero, and not a state that was left. */
const BAD_OUTCOME =
  /(?<![\w/.-]|\b(?:0|no|from|from state) )(?:failed|timed out|crashed|restarting)\b(?!=|: ?0\b)/i;
export const FAILED_TO = /\b(?:failed to|could not|cannot|unable to)\b/i;
/** Whatever is numbered and fails is a piece of work, unless it is a node or a try: `payment 7 failed`, `upload f-31 timed out`. */
const NUMBERED_WORK =
  /^(?!node|peer|host|member|server|replica|connection|attempt|retry|try)[a-z]{2,20} [a-z#_-]{0,12}\d[\w-]{0,60} (?:failed|timed out)\b/i;
/** The work that an outcome belongs to is named within this many characters of it. */
const CLAUSE_CHARS = 50;
const FAILED_WORK: readonly Signal[] = ['request-failed', 'write-failed', 'retries-exhausted'];
/** These signals are serious at any log level, and no start or stop explains them. */
export const ALWAYS_SERIOUS: readonly Signal[] = [
  'no-space',
  'disk-error',
  'out-of-memory',
  'oom-killed',
  'data-corruption',
];
const RESTART: readonly Signal[] = ['crash-loop-noted', 'startup-failed', 'panic', 'oom-killed'];

function saysFailed(text: string): boolean {
  const outcome = BAD_OUTCOME.exec(text)?.[0].toLowerCase();
  return (outcome !== undefined && outcome !== 'restarting') || FAILED_TO.test(text);
}

function saysWorkFailed(text: string, isError: boolean): boolean {
  const found = BAD_OUTCOME.exec(text);
  // `Task billing.charge raised KeyError`
  if (isAboutWork(/^[a-z]{1,20}(?= )/i.exec(text)?.[0] ?? '')) return isError || found !== null;
  if (found === null) return false;
  if (isError && NUMBERED_WORK.test(text)) return true;
  const before = text.slice(Math.max(0, found.index - CLAUSE_CHARS), found.index);
  const [after = ''] = text.slice(found.index, found.index + CLAUSE_CHARS).split(',', 1);
  return isAboutWork(before + after) || (isError && /^(?:crashed|restarting)/i.test(found[0]));
}

/**
 * The error score adds up the level or the HTTP status, the wording, and whether there is an exception. The wording counts most
 * where there is no level.
 * @param text what one of its records reports. The template would not tell `0 failed` from `3 failed`.
 */
export function rateLine(
  { level, status, exception }: Kind,
  text: string,
  signals: readonly Signal[],
): Rating {
  const ofStatus = status === undefined ? -Infinity : status >= 500 ? ERROR : COMPLAINT;
  const base = Math.max(level === undefined ? 0 : BY_LEVEL[level], ofStatus);
  const isKnownProblem = signals.some((signal) => loadCatalog().signals.get(signal)?.tone === 'bad');
  const own = isOrdinary(level) ? withoutQuotations(text) : text;
  const isFailedWork =
    ofStatus === ERROR ||
    saysWorkFailed(own, base >= ERROR) ||
    signals.some((signal) => RESTART.includes(signal) || (base >= ERROR && FAILED_WORK.includes(signal)));
  const isWorded = isKnownProblem || (isFailedWork && status === undefined) || isWordedAsFailure(text);
  const wording = base > 0 ? 0.5 : level === undefined ? WARNING : COMPLAINT;
  const errorScore = base + (isWorded ? wording : 0) + (exception === undefined ? 0 : 1);
  const isSerious = signals.some((signal) => ALWAYS_SERIOUS.includes(signal));
  return {
    errorScore: isSerious ? Math.max(errorScore, COMPLAINT) : errorScore,
    isKnownProblem,
    isFailedWork,
    saysFailed: status === undefined && saysFailed(own),
    isBareFailure: isWorded && (level ?? status) === undefined,
  };
}

/** The rating of a record whose words are no complaint, such as a message on the wire. A reply counts like a request line. */
export function rateMessage({ level }: Kind): Rating {
  const errorScore = level === 'error' ? ERROR : level === 'warn' ? COMPLAINT : 0;
  return { errorScore, isKnownProblem: false, isFailedWork: level === 'error' };
}

/** The rating of a line whose values report a setback or a failure. They do not raise that of a debug line. */
export function withOutcome(rating: Rating, { level }: Kind, isFailure: boolean): Rating {
  if (level !== undefined && BY_LEVEL[level] < 0) return rating;
  return {
    ...rating,
    errorScore: Math.max(rating.errorScore, isFailure ? ERROR : COMPLAINT),
    isFailedWork: rating.isFailedWork || isFailure,
  };
}
