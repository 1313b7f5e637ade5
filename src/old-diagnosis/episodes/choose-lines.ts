/** Decides which changes a reader sees first. */

import { distinct, maxBy, memoize, memoizeWeakly } from '../../common/collections.ts';
import { contains } from '../../common/interval.ts';
import { isProblem } from '../../logs/event.ts';
import { type Change, isAtLeast, isComplaint, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { LONG_TIMEOUT_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import { type Episode, weightOf } from './episode.ts';
import { type Symptom, tellingWords, textOf } from './symptom.ts';

const EARLIEST_ERRORS = 3;
/** This many of the latest errors with stack traces outside the first episode come before its ordinary lines. */
const OTHER_TRACES = 2;
const LEADING_METRICS = 1;
const LEADING_PRECURSORS = 3;
/** Only this many of the best changes are compared with each other. The rest stay in the order of their scores. */
const MAX_COMPARED = 300;
const MAX_PICKED = 60;
/** The points for a change's importance, on the scale of `weightOf`. They are chosen, not fitted. */
const POINTS = {
  firstEpisode: 1.5,
  nearOnset: 1.5,
  words: 1.5,
  measured: 1,
  knownEvent: 1,
  outlier: 1,
  ongoing: 0.7,
  /** For an error that goes on outside the first episode. */
  unresolved: 1.5,
  precursor: 1,
  /** For an error with a stack trace, which says more than any new ordinary line. */
  trace: 2,
  repeat: -0.5,
  verbose: -1,
  background: -1,
  /** For an error that passed no test, in a service whose spans show how it is doing. */
  stray: -3,
  /** For a line that says the same as one that was chosen. */
  sameWords: -4,
  /** For each chosen line of the same node and second, since one event writes many lines. */
  sameMoment: -0.3,
};
/** Lines that share this much of their words say the same. */
const SAME_SHARE = 0.7;

const wordsOf = memoizeWeakly((change: Change) => tellingWords(textOf(change)));

/** How alike two changes are, from 0 to 1. Errors with the same innermost cause are equal, whatever wraps them. */
function likeness(a: Change, b: Change): number {
  // What was measured has its own place and numbers, whatever its words.
  if ([a, b].some((one) => (one.requests && !one.untested) || one.metric || one.traffic || one.ids)) return 0;
  if (a.sample.trace && b.sample.trace && a.detail !== '' && a.detail === b.detail) return 1;
  if (
    a.sample.file === b.sample.file &&
    a.sample.line === b.sample.line &&
    a.sample.timeMs === b.sample.timeMs
  )
    return 1;
  // A stop that ends differs from one that lasts, and each period of a node's value has its own numbers.
  if (a.change === 'stopped' && b.change === 'stopped' && !a.event && a.isOngoing !== b.isOngoing) return 0;
  if (
    a.change === 'value' &&
    b.change === 'value' &&
    a.nodes[0] === b.nodes[0] &&
    a.templateId === b.templateId &&
    a.severity === 'plain' &&
    a.templateId !== undefined
  )
    return SAME_SHARE / 2;
  if (a.change !== b.change && (a.sample.level !== b.sample.level || !isProblem(a.sample.level))) return 0;
  if (
    isComplaint(a) &&
    a.templateId !== undefined &&
    a.templateId === b.templateId &&
    a.detail === b.detail &&
    a.change === b.change
  )
    return 1;
  const [ours, theirs] = [wordsOf(a), wordsOf(b)];
  const shared = [...ours].filter((word) => theirs.has(word)).length;
  return shared / Math.max(1, ours.size + theirs.size - shared);
}

export function areSimultaneous(a: Change, b: Change): boolean {
  return a.nodes[0] === b.nodes[0] && Math.abs((a.startMs ?? Number.NaN) - (b.startMs ?? 0)) < SAME_MOMENT_MS;
}

export function saysTheSame(a: Change, b: Change): boolean {
  return a === b || likeness(a, b) >= SAME_SHARE;
}

/** Up to `limit` changes, in order, without those that say the same as an earlier one. */
export function unlike(changes: readonly Change[], limit: number): Change[] {
  const kept: Change[] = [];
  for (const change of changes)
    if (kept.length < limit && !kept.some((other) => saysTheSame(other, change))) kept.push(change);
  return kept;
}

/** Picks the best changes one by one, each against those picked before (maximal marginal relevance). */
function pickBest(
  changes: readonly Change[],
  scoreOf: (change: Change) => number,
  picked: readonly Change[] = [],
): Change[] {
  const entries = changes
    .filter((change) => !picked.includes(change))
    .map((change) => ({ change, score: scoreOf(change), alike: 0 }))
    .sort((a, b) => b.score - a.score);
  const left = new Set(entries.slice(0, MAX_COMPARED));
  const chosen: Change[] = [];
  const take = (change: Change): void => {
    chosen.push(change);
    for (const entry of left) {
      entry.alike = Math.max(entry.alike, likeness(change, entry.change) ** 2);
      if (areSimultaneous(entry.change, change)) entry.score += POINTS.sameMoment;
    }
  };
  picked.forEach(take);
  while (chosen.length < MAX_PICKED) {
    const best = maxBy(left, ({ score, alike }) => score + POINTS.sameWords * alike);
    if (best === undefined) break;
    left.delete(best);
    take(best.change);
  }
  return [...chosen, ...[...left, ...entries.slice(MAX_COMPARED)].map(({ change }) => change)];
}

/** The score of a change apart from its relation to any episode. */
function worthOf(change: Change, symptom: Symptom): number {
  const { untested, severity, sample, signals = [] } = change;
  return (
    weightOf(change) +
    POINTS.words * symptom.fit(change) +
    POINTS.measured * Number(severity === 'plain' && change.change === 'value') +
    POINTS.knownEvent * Number(signals.length > 0) +
    POINTS.ongoing * Number(change.isOngoing === true && change.change !== 'stopped') +
    POINTS.outlier * Number(change.isOutlier === true) +
    POINTS.repeat * Number(change.isRepeat === true) +
    POINTS.verbose * Number(sample.level === 'debug' || sample.level === 'trace') +
    POINTS.background * Number(untested === 'startup' || untested === 'stray')
  );
}

/** How near a change is to an episode's start or first error: 1 at either, and 0.5 at the distance `halfMs`. */
function nearness({ startMs = Infinity }: Change, episode: Episode, halfMs: number): number {
  const apartMs = Math.min(...[episode, episode.first].map((one) => Math.abs(startMs - (one.startMs ?? 0))));
  return 1 / (1 + apartMs / halfMs);
}

/** Whether a line only repeats what the traces of its episode show: a caller logs it, or it is older than the fault. */
export function isEcho({ requests, service, startMs = 0 }: Change, episode: Episode): boolean {
  const { first } = episode;
  if (requests || !first.requests?.fault) return false;
  const isOwn = service === first.service || service === first.requests.callee;
  return !isOwn || startMs < (episode.startMs ?? 0) - LONG_TIMEOUT_MS;
}

/** The earliest errors of an episode, and the change that shows its harm. */
export function keyLinesOf(episode: Episode): Change[] {
  const { changes, first, main } = episode;
  const errors = changes.filter((one) => isError(one) && one.untested !== 'startup' && !isEcho(one, episode));
  if (first.startMs === undefined) errors.sort((a, b) => weightOf(b) - weightOf(a));
  // An error with a stack trace at the end of the logs is the state in which the system was left.
  const latest = errors.filter(({ isOngoing, sample }) => isOngoing && sample.trace).slice(0, 1);
  return unlike([first, main, ...latest, ...errors], EARLIEST_ERRORS);
}

/** Whether a change is one of the untested complaints and restarts that any busy service has. */
export function isStray(change: Change, { traced }: Pick<ChangeList, 'traced'>): boolean {
  const { service = '', untested, event } = change;
  return traced.has(service) && (event === 'shutdown' || (untested !== undefined && isComplaint(change)));
}

/** The changes that are shown with an episode without being part of it. */
export function surroundingsOf({ circumstances: { deployments, metrics, lines } }: Episode): Change[] {
  return [...deployments, ...metrics, ...lines];
}

/**
 * All changes, the most important first: the key lines of the first episode, its errors with stack traces, what
 * preceded them, and then the rest.
 */
export function byImportance(
  list: ChangeList,
  episodes: readonly Episode[],
  precursors: readonly Change[],
  symptom: Symptom,
): Change[] {
  const [episode, ...others] = episodes;
  const members = new Set([
    ...(episode?.changes ?? []),
    ...precursors,
    ...(episode ? surroundingsOf(episode) : []),
  ]);
  const { deployments = [], metrics = [], lines = [] } = episode?.circumstances ?? {};
  const reported = others.filter(
    ({ first, fitsSymptom, isOngoing }) => first.requests && !first.untested && fitsSymptom && isOngoing,
  );
  const leading = episode
    ? [
        ...keyLinesOf(episode),
        episode.suspect ?? [],
        ...unlike(
          episode.changes.filter((one) => hasTrace(one) && !isEcho(one, episode)),
          EARLIEST_ERRORS,
        ),
        ...reported.slice(0, EARLIEST_ERRORS).map(({ first }) => first),
        ...lines,
        ...metrics.slice(0, LEADING_METRICS),
        ...(episode.first.requests ? deployments : []),
        ...precursors.slice(0, LEADING_PRECURSORS),
        ...unlike(
          list.changes
            .filter(
              (one) =>
                hasTrace(one) && isAtLeast(one.severity, 'error') && !members.has(one) && !isStray(one, list),
            )
            .reverse(),
          OTHER_TRACES,
        ),
      ].flat()
    : [];
  const halfMs = list.gapMs / 4;
  return pickBest(
    distinct(
      list.changes.filter(({ metric }) => !metric),
      precursors,
      episodes.flatMap((one) => [...one.changes.filter(({ metric }) => metric), ...surroundingsOf(one)]),
    ),
    (one) =>
      worthOf(one, symptom) +
      POINTS.unresolved * Number(isError(one) && one.isOngoing === true && !members.has(one)) +
      POINTS.stray * Number(isStray(one, list) && !members.has(one)) +
      POINTS.stray * Number(episode?.changes.includes(one) === true && isEcho(one, episode)) +
      POINTS.precursor * Number(precursors.includes(one)) +
      POINTS.trace * Number(hasTrace(one)) +
      POINTS.firstEpisode * Number(members.has(one) || (episode !== undefined && isDuring(one, episode))) +
      (episode ? POINTS.nearOnset * nearness(one, episode, halfMs) : 0),
    distinct(leading).filter(({ untested }) => untested !== 'steady'),
  );
}

/** Whether an ordinary line first appears during an episode. */
export function isDuring(
  { startMs: timeMs, severity, untested, service = '', metric }: Change,
  { startMs, endMs, background, first, nodes }: Episode,
): boolean {
  if (metric || (first.requests && !nodes.includes(service))) return false;
  if (timeMs === undefined || startMs === undefined || background !== undefined) return false;
  return (
    severity === 'plain' && untested !== 'startup' && contains({ startMs, endMs }, timeMs, SAME_MOMENT_MS)
  );
}

/** Steady lines by their fit to the symptom, their level and their count. */
export function steadyByImportance(steady: readonly Change[], symptom: Symptom): Change[] {
  const scoreOf = memoize((one: Change) => weightOf(one) + POINTS.words * symptom.fit(one));
  return steady.toSorted((a, b) => scoreOf(b) - scoreOf(a) || b.count - a.count);
}

function hasTrace(change: Change): boolean {
  return isError(change) && change.sample.trace !== undefined;
}
