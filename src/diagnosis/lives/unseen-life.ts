import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  factsOf,
  type NodeActivity,
  type Observation,
  observationsAbout,
  observationsOf,
  placeOf,
  placesOf,
} from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import type { Life } from './lives.ts';
import { mayOpenWithStart, wasRunning } from './openings.ts';
import { quietBefore } from './quiet-before.ts';

/** What only a node that ran can be lost by: a connection that stood, the lead that it had. */
const HAD_IT = ['connection-reset', 'leader-lost', 'replication-broken'];
const SHORTLY_MS = 300_000;
const AT_MOST_MS = 6 * 3_600_000;
const CLEARLY_MS = 1_000;

/** Its peers may have it again before its banner is written. */
const BOOTING_MS = 20_000;

/**
 * When others lost a node that had run, before it started: shortly before, or longer ago with no word of its return
 * since. Undefined where nobody says so.
 */
export function lostBeforeStart(input: Case, node: Node, startMs: number): number | undefined {
  const recentMs = startMs - SHORTLY_MS;
  const lostMs = firstLoss(input, node, { fromMs: recentMs, toMs: startMs - CLEARLY_MS });
  if (lostMs !== undefined) return lostMs;
  const back = observationsAbout(input, node).findLast(
    ({ tone, timeMs }) => tone === 'good' && timeMs < startMs - BOOTING_MS,
  );
  const sinceMs = Math.max(back?.timeMs ?? input.startMs, startMs - AT_MOST_MS);
  return firstLoss(input, node, { fromMs: sinceMs, toMs: recentMs });
}

function firstLoss(input: Case, node: Node, span: Span): number | undefined {
  // Who was refused had no connection to lose.
  const refused = placesOf(observationsOf(input, ['connection-refused'], span));
  return observationsOf(input, HAD_IT, span).find(
    (seen) =>
      seen.observer !== node &&
      seen.subjects[0] === node &&
      !seen.untimed &&
      !refused.has(placeOf(seen)) &&
      !isJustStarted(input, seen) &&
      !isAmidOpening(input, node, seen),
  )?.timeMs;
}

const JUST_MS = 2_000;

/** Nor had one that is only just starting itself. */
function isJustStarted(input: Case, { observer, timeMs }: Observation): boolean {
  const just = { observer, fromMs: timeMs - JUST_MS, toMs: timeMs };
  return observationsOf(input, ['process-started'], just).length > 0;
}

/** Whether a witness opens its log with the loss, while the node's own log has just opened with a start: they come up together. */
function isAmidOpening(input: Case, node: Node, { observer, timeMs }: Observation): boolean {
  const sinceOpening = (one: Node): number => timeMs - (input.activity.get(one)?.firstMs ?? 0);
  return (
    sinceOpening(observer) <= JUST_MS &&
    sinceOpening(node) > 0 &&
    sinceOpening(node) <= BOOTING_MS &&
    mayOpenWithStart(input, node)
  );
}

const AWAY_MS = 8_000;
const AT_WORK_MS = 3_000;

/** Whether a start banner ends a silence in which others lost the node: then it is one, whatever the log began with. */
export function isAfterLoss(
  input: Case,
  node: Node,
  activity: NodeActivity,
  cluster: readonly Observation[],
): boolean {
  const banner = cluster.find(({ signal }) => signal === 'process-started');
  if (banner === undefined) return false;
  const beforeMs = banner.previous?.timeMs ?? banner.timeMs;
  const quiet = quietBefore(activity, banner) ?? { fromMs: beforeMs, toMs: banner.timeMs };
  const lostMs = lostBeforeStart(input, node, quiet.toMs);
  if (lostMs !== undefined && lostMs > quiet.fromMs - CLEARLY_MS) return true;
  const silences = factsOf(input, 'silence')
    .filter((silence) => silence.node === node && Math.abs(banner.timeMs - silence.endMs) <= AT_WORK_MS)
    .map(({ startMs, endMs }) => ({ fromMs: startMs, toMs: endMs }));
  return [quiet, ...silences].some(
    (span) =>
      span.toMs - span.fromMs >= AWAY_MS &&
      observationsOf(input, UNREACHABLE, span).some(({ subjects }) => subjects.includes(node)),
  );
}

/** Whether connections broke between the first records of a log and a start in it, in a running system: these are no preamble. */
export function wasResetBefore(
  input: Case,
  { firstMs }: NodeActivity,
  { observer, timeMs }: Observation,
): boolean {
  const resets = observationsOf(input, ['connection-reset'], { fromMs: firstMs + AT_WORK_MS, toMs: timeMs });
  return resets.some((seen) => seen.observer !== observer) && wasRunning(input, timeMs);
}

/**
 * The life before a log that begins with a start, where others lost the node before: it was there, and what it wrote
 * is not at hand (a new file for each start, the last lines of a long log).
 */
export function unseenLife(input: Case, node: Node, endMs: number): Life {
  const unknown = { startBy: undefined, readyMs: undefined, endBy: undefined, lastLine: undefined };
  return { node, startMs: input.startMs, endMs, ending: 'unclean', ...unknown };
}
