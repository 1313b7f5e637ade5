import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { isKnown } from '../../scan/words-before.ts';
import { STARTS } from '../../signals/starts.ts';
import type { Observation } from '../case.ts';
import { CLOSED, UNREACHABLE } from '../signal-groups.ts';

// When the lines that a log began with, come again, tell of a start though no banner is known among them.

/** One process ends and another begins with some time between. */
export const GAP_MS = 300;

/**
 * Whether a silence in which its machine refused others, so that nobody served its port, or a long one in which others
 * missed it, ends with a line that the log also begins with, that hardly ever comes and tells of nothing else.
 */
export function isAfterDeath(
  own: readonly Observation[],
  [first]: readonly Observation[],
  complaints: readonly Observation[],
): boolean {
  const fromMs = first?.previous?.timeMs;
  if (first === undefined || fromMs === undefined || first.signal !== FIRST_LINES_AGAIN) return false;
  const quietMs = first.timeMs - fromMs;
  if (quietMs < GAP_MS) return false;
  const missed = complaints.filter(({ timeMs }) => timeMs >= fromMs && timeMs <= first.timeMs);
  const isRefused = missed.filter(({ signal }) => signal === 'connection-refused').length >= FEW_COMPLAINTS;
  if (isRefused && quietMs >= MISSED_MS) return true;
  const isBanner =
    own.filter(({ file, line }) => file === first.file && line === first.line).length === 1 &&
    own.filter(({ signal, templateId }) => signal === first.signal && templateId === first.templateId)
      .length <= FEW_RETURNS;
  const sameProcess = first.pid !== undefined && first.pid === first.previousPid;
  return (isRefused || (quietMs >= MISSED_MS && missed.length >= FEW_COMPLAINTS)) && isBanner && !sameProcess;
}

/**
 * Whether first lines of a log come again only since others lost it: from another process, or all of them while its
 * connections are closed.
 */
export function isSinceLost(
  own: readonly Observation[],
  cluster: readonly Observation[],
  complaints: readonly Observation[],
): boolean {
  const [first] = cluster;
  if (first?.signal !== FIRST_LINES_AGAIN || first.timeMs - (first.previous?.timeMs ?? first.timeMs) < GAP_MS)
    return false;
  const { signal, templateId, pid, previousPid = pid } = first;
  const earliest = own.find((seen) => seen.signal === signal && seen.templateId === templateId) ?? first;
  const since = complaints.filter(({ timeMs }) => timeMs >= (earliest.previous?.timeMs ?? earliest.timeMs));
  const loss = since.filter(({ timeMs }) => timeMs <= earliest.timeMs + LONG_QUIET_MS);
  if (
    pid !== undefined &&
    pid !== previousPid &&
    own.some((seen) => STARTS.includes(seen.signal) && seen.timeMs < earliest.timeMs)
  )
    return loss.some(
      (seen) => UNREACHABLE.includes(seen.signal) && seen.timeMs >= earliest.timeMs - MISSED_MS,
    );
  return (
    firstKindsIn(cluster) >= SURE_FIRST &&
    loss.some((seen) => CLOSED.includes(seen.signal)) &&
    since.some(({ timeMs }) => Math.abs(timeMs - first.timeMs) <= MISSED_MS)
  );
}

const FEW_COMPLAINTS = 2;
export const LONG_QUIET_MS = 10_000;
/** Where others miss a node, a shorter silence says as much. */
const MISSED_MS = 5_000;
export const SURE_FIRST = 3;
const FEW_RETURNS = 2;

/** How many of the kinds that the log begins with come again in some lines. */
export function firstKindsIn(cluster: readonly Observation[]): number {
  const again = cluster.filter(({ signal }) => signal === FIRST_LINES_AGAIN);
  return new Set(again.map(({ templateId }) => templateId)).size;
}

/** Whether all the first lines of the log come again together, after a long silence or from another process, and hardly ever else. */
export function beginsAnew(
  own: readonly Observation[],
  cluster: readonly Observation[],
  quietMs: number,
): boolean {
  const first = new Set(
    cluster.filter(({ signal }) => signal === FIRST_LINES_AGAIN).map(({ templateId }) => templateId),
  );
  if (first.size < SURE_FIRST || (quietMs < LONG_QUIET_MS && !isOtherProcess(cluster))) return false;
  const returns = own.filter(
    ({ signal, templateId }) => signal === FIRST_LINES_AGAIN && first.has(templateId),
  );
  return returns.length <= first.size * FEW_RETURNS;
}

/** Whether one process wrote all of some lines, and another the line before them. */
function isOtherProcess(lines: readonly Observation[]): boolean {
  const [first, ...more] = lines.filter(({ pid }) => pid !== undefined);
  return (
    first?.previousPid !== undefined &&
    first.previousPid !== first.pid &&
    more.length > 0 &&
    more.every(({ pid }) => pid === first.pid)
  );
}

/** Whether a talkative log says again, amid its everyday talk or after a farewell, what it had only said at its beginning. */
export function isOpening(own: readonly Observation[], seen: Observation): boolean {
  const { signal, templateId, before } = seen;
  if (signal !== FIRST_LINES_AGAIN || !isKnown(before) || followsItsLike(seen)) return false;
  const returns = own.filter((other) => other.signal === signal && other.templateId === templateId);
  return returns.reduce((sum, { weight }) => sum + weight, 0) <= FEW_RETURNS;
}

/** Whether the line before is the same but for its numbers: said again and again, it is talk with which an excerpt happens to begin. */
function followsItsLike({ previous, text }: Observation): boolean {
  return previous !== undefined && withoutNumbers(previous.text) === withoutNumbers(text);
}

function withoutNumbers(text: string): string {
  return text.replace(/\d+/g, '#');
}
