import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { BACK } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { episodesOf } from '../stated-fault.ts';
import { toldMs } from './told-duration.ts';

/** What members say of one that does not answer, and of one whose machine does or that has no way to it. */
const UNANSWERED = new Set([
  'peer-unreachable',
  'connection-timeout',
  'request-timeout',
  'member-suspected',
  'member-removed',
]);
const ANSWERED_OR_CUT = new Set(['connection-refused', 'connection-reset', 'no-route']);
/** What a node says itself when it hears its fellows again. */
const HEARS = new Set(['accusation-heard', 'vote-refused', 'role-replica']);
const MISSED_FOR_MS = 8_000;
const WITNESSES = 2;
const SAME_TIME_MS = 20_000;
const BACK_WITHIN_MS = 30_000;
const BORDER_MS = 1_000;
const COMPLAINS_LATE_MS = 3_000;
const WAKING_MS = 100;
/** What came for it while it stood still, and is of no use any more. */
const OUTDATED = 'message-dropped';

/**
 * Times when two or more fellows of the same software missed a node for long, or one did and another lost its leader
 * over it, and the node, back among them, has no word of it, neither meanwhile nor after. Had it run, it would have
 * missed them too, by the same timeouts: it stood still. What it wrote must not be found; that it wrote little before
 * says nothing.
 */
export function muteSpans(input: Case, node: Node): Span[] {
  const told = observationsAbout(input, node).filter(({ observer }) => observer !== node);
  const isFellow = ({ observer }: Observation): boolean =>
    observer !== node && observer.cluster === node.cluster;
  const missed = told.filter((seen) => isFellow(seen) && UNANSWERED.has(seen.signal));
  if (missed.length === 0) return [];
  const areEnough = new Set(missed.map(({ observer }) => observer)).size >= WITNESSES;
  const leaderless = areEnough ? [] : observationsOf(input, ['leader-lost']).filter(isFellow);
  const troubled = [...missed, ...leaderless].sort((a, b) => a.timeMs - b.timeMs);
  return episodesOf(troubled, SAME_TIME_MS).flatMap((episode) => {
    const [first] = episode;
    const last = episode.at(-1);
    if (!first || !last || !episode.some((seen) => missed.includes(seen))) return [];
    if (new Set(episode.map(({ observer }) => observer)).size < WITNESSES) return [];
    if (wasBackBetween(told, episode)) return [];
    // Members give one up for good, however long it stands still.
    const silentUntilMs = input.activity.get(node)?.firstAfter(first.timeMs + MISSED_FOR_MS);
    const back =
      [...told, ...observationsBy(input, node)]
        .filter(
          ({ signal, timeMs, subjects, observer }) =>
            (BACK.includes(signal) || (observer === node && HEARS.has(signal))) &&
            subjects.length > 0 &&
            timeMs >= last.timeMs &&
            timeMs <= Math.max(last.timeMs, silentUntilMs ?? 0) + BACK_WITHIN_MS,
        )
        .sort((a, b) => a.timeMs - b.timeMs)[0] ?? floodAfter(input, node, last.timeMs);
    // It may wake some time before the others take it back.
    const span = {
      fromMs: first.timeMs - BORDER_MS,
      toMs: Math.min(back?.timeMs ?? last.timeMs, silentUntilMs ?? last.timeMs),
    };
    if ((back ?? last).timeMs - first.timeMs < MISSED_FOR_MS) return [];
    if (back === undefined || !isMute(input, node, span)) return [];
    const otherwise = told.some(
      ({ signal, timeMs }) => ANSWERED_OR_CUT.has(signal) && timeMs >= span.fromMs && timeMs <= span.toMs,
    );
    return otherwise ? [] : [span];
  });
}

const AGAIN_MS = 3_000;

/** Whether one who missed a node says that it answers, and misses it again later: that was more than one absence. */
function wasBackBetween(told: readonly Observation[], episode: readonly Observation[]): boolean {
  return told.some(({ signal, observer, timeMs }) => {
    const own = signal === 'peer-reachable' ? episode.filter((seen) => seen.observer === observer) : [];
    return own.some((seen) => seen.timeMs < timeMs) && own.some((seen) => seen.timeMs > timeMs + AGAIN_MS);
  });
}

const FLOOD = 8;

/** When a node that nobody says is back works off at once what has waited for it. */
function floodAfter(input: Case, node: Node, missedMs: number): { timeMs: number } | undefined {
  const activity = input.activity.get(node);
  const timeMs = activity?.firstAfter(missedMs);
  if (activity === undefined || timeMs === undefined || timeMs > missedMs + BACK_WITHIN_MS) return undefined;
  return activity.count(timeMs, timeMs + BORDER_MS) >= FLOOD ? { timeMs } : undefined;
}

/** Whether a node wrote nothing in a time, and nothing of trouble in it just after; what it waited for since is new. */
function isMute(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  if ((input.activity.get(node)?.count(fromMs, toMs - BORDER_MS) ?? 1) > 0) return false;
  return !observationsBy(input, node).some(
    (seen) =>
      seen.tone === 'bad' &&
      seen.signal !== OUTDATED &&
      seen.timeMs >= fromMs &&
      seen.timeMs <= toMs + COMPLAINS_LATE_MS &&
      seen.timeMs - (toldMs(seen) ?? 0) < toMs - WAKING_MS,
  );
}
