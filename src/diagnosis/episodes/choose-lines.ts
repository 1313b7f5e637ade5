/** Decides which changes a reader sees first. */

import { distinct, groupBy, maxBy, memoize, memoizeWeakly } from '../../common/collections.ts';
import { contains } from '../../common/interval.ts';
import { isProblem } from '../../logs/event.ts';
import { type Change, inTimeOrder, isComplaint, isError, isErrorBurst } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { LONG_TIMEOUT_MS, REACTION_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import { type Episode, weightOf } from './episode.ts';
import { type Symptom, tellingWords, textOf } from './symptom.ts';

const MAX_PRELUDE_MS = 3_600_000;
const EARLIEST_ERRORS = 3;
const LEADING_METRICS = 1;
const PRELUDE = { first: 3, all: 5 };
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
  prelude: 1,
  /** For the first of several lines in a row: a decision is logged before its steps. */
  opening: 0.7,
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

function areSimultaneous(a: Change, b: Change): boolean {
  return a.nodes[0] === b.nodes[0] && Math.abs((a.startMs ?? Number.NaN) - (b.startMs ?? 0)) < SAME_MOMENT_MS;
}

function saysTheSame(a: Change, b: Change): boolean {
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

/** The new lines and changed values before an episode's first error, such as a deploy or a reload, the best first. */
export function preludeOf(episode: Episode, { changes, gapMs }: ChangeList, symptom: Symptom): Change[] {
  const { first, startMs, background } = episode;
  if (background === 'steady' || background === 'stray') return [];
  // What lies between a single error and the burst that follows it may link the two.
  const onset =
    episode.changes.find(
      (one) => isErrorBurst(one) && Math.abs((one.startMs ?? 0) - (first.startMs ?? 0)) <= gapMs,
    ) ?? first;
  // A line stops some time after its last record.
  const mayHaveStopped = (one: Change): boolean =>
    first.change === 'stopped' && (one.startMs ?? 0) <= (first.startMs ?? 0) + LONG_TIMEOUT_MS;
  const earlier = changes.filter(
    (one) =>
      (inTimeOrder(one, onset) < 0 || mayHaveStopped(one)) &&
      !isError(one) &&
      (one.change === 'new' || one.change === 'value') &&
      !one.metric &&
      // Traces show which services have a part in it.
      (!first.requests || episode.nodes.includes(one.service ?? '')),
  );
  if (startMs === undefined)
    return earlier
      .filter(({ sample }) => sample.file === first.sample.file)
      .slice(-PRELUDE.all)
      .reverse();
  const fresh = earlier.filter(
    ({ untested, startMs }) => startMs !== undefined && (untested ?? 'rare') === 'rare',
  );
  // In a quiet system the last thing that happened may be long ago, unless it belongs to earlier errors.
  const near = fresh.filter(
    (one, i) =>
      startMs - (one.startMs ?? 0) <= 2 * gapMs ||
      (i >= fresh.length - PRELUDE.all &&
        first.untested === undefined &&
        startMs - (one.startMs ?? 0) <= MAX_PRELUDE_MS &&
        !changes.some(
          (other) =>
            isErrorBurst(other) &&
            inTimeOrder(other, first) < 0 &&
            (other.endMs ?? 0) + gapMs >= (one.startMs ?? 0),
        )),
  );
  // The steps of a shutdown or a start say no more than the event itself.
  const events = episode.changes.filter(({ event }) => event);
  const isStep = ({ nodes, startMs = 0 }: Change): boolean =>
    events.some(
      (one) =>
        one.event === 'shutdown' &&
        one.nodes[0] === nodes[0] &&
        startMs >= (one.startMs ?? 0) &&
        startMs < (one.endMs ?? Infinity),
    );
  const openings = new Set(
    [...groupBy(near, ({ nodes }) => nodes[0]).values()].flatMap((own) =>
      own.filter(({ startMs = 0 }, i) => startMs - (own[i - 1]?.startMs ?? -Infinity) > REACTION_MS),
    ),
  );
  const scoreOf = (one: Change): number =>
    worthOf(one, symptom) / 2 +
    POINTS.nearOnset * nearness(one, episode, gapMs / 4) -
    Number(isStep(one)) -
    Number(inTimeOrder(one, first) > 0) / 2 +
    POINTS.opening * Number(openings.has(one));
  const best = unlike(pickBest(near, scoreOf), MAX_PICKED);
  // Two lines are enough to recognize one event.
  return best
    .filter((one, i) => best.slice(0, i).filter((other) => areSimultaneous(one, other)).length < 2)
    .slice(0, PRELUDE.all);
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

/** All changes, the most important first: the key lines of the first episode, what preceded them, and then the rest. */
export function byImportance(list: ChangeList, episodes: readonly Episode[], symptom: Symptom): Change[] {
  const [episode, ...others] = episodes;
  const prelude = episode ? preludeOf(episode, list, symptom) : [];
  const members = new Set([
    ...(episode?.changes ?? []),
    ...prelude,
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
        ...reported.slice(0, EARLIEST_ERRORS).map(({ first }) => first),
        ...lines,
        ...metrics.slice(0, LEADING_METRICS),
        ...(episode.first.requests ? deployments : []),
        ...prelude.slice(0, PRELUDE.first),
      ].flat()
    : [];
  const halfMs = list.gapMs / 4;
  return pickBest(
    distinct(
      list.changes.filter(({ metric }) => !metric),
      episodes.flatMap((one) => [...one.changes.filter(({ metric }) => metric), ...surroundingsOf(one)]),
    ),
    (one) =>
      worthOf(one, symptom) +
      POINTS.unresolved * Number(isError(one) && one.isOngoing === true && !members.has(one)) +
      POINTS.stray * Number(isStray(one, list) && !members.has(one)) +
      POINTS.stray * Number(episode?.changes.includes(one) === true && isEcho(one, episode)) +
      POINTS.prelude * Number(prelude.includes(one)) +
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
