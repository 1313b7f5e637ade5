import { STARTS } from '../../signals/starts.ts';
import { type Case, type Observation, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { joinPaced, sayingOf } from '../join-paced.ts';
import { BACK, CLOSED, UNREACHABLE } from '../signal-groups.ts';
import { splitAtCalm } from '../split-at-calm.ts';
import { HAS_RUN } from './has-run.ts';
import type { Life } from './lives.ts';
import { beginsLikeFellows } from './opening-start.ts';
import { ranBefore } from './setting-up.ts';

const STARTING_MS = 15_000;
const AWAY_MS = 8_000;
const AT_WORK_MS = 3_000;
/** What was said last of a node longer before its log begins is of another time. */
const AT_MOST_MS = 300_000;
/** Who has run for so long has met those who were there, and who was not missed for so long was there. */
const SETTLED_MS = 12_000;
const ONE_ABSENCE_MS = 45_000;
/** Tries that follow each other so much faster than the calm before them lasted are not those of before. */
const FASTER = 4;

/**
 * When a node whose log begins late, with a start, went missing for others that were running: the log of a container is
 * that of its last start. While a cluster forms, its members miss each other too; but these have just started themselves,
 * and a client is refused from its first word on.
 * @param life the first that its log tells of
 */
export function missedByRunning(input: Case, { node, startBy }: Life, firstMs: number): number | undefined {
  const about = observationsAbout(input, node).filter(
    ({ untimed, timeMs }) => !untimed && timeMs < firstMs - AWAY_MS,
  );
  const first = (about.at(-1)?.timeMs ?? 0) < firstMs - AT_MOST_MS ? undefined : firstMiss(input, about);
  if (first === undefined) return undefined;
  const { observer, signal, timeMs } = first;
  const start = observationsOf(input, STARTS, { observer: node, toMs: firstMs + STARTING_MS })[0] ?? startBy;
  // Where nothing listened, whatever is written next is of a new process.
  const isNew = start
    ? !ranBefore(observationsBy(input, node), start) && (!start.untimed || CLOSED.includes(signal))
    : signal === 'connection-refused' &&
      observationsOf(input, HAS_RUN, { observer: node, toMs: firstMs }).length === 0;
  const wasAtWork =
    signal !== 'connection-refused' ||
    observer.cluster === node.cluster ||
    timeMs - (input.activity.get(observer)?.firstMs ?? timeMs) >= AT_WORK_MS;
  return isNew && wasAtWork ? timeMs : undefined;
}

/** Of all that is said of a node, where its last absence begins; undefined where it had never been there. */
function firstMiss(input: Case, about: readonly Observation[]): Observation | undefined {
  const misses = about.filter(({ signal }) => UNREACHABLE.includes(signal) || signal === 'member-left');
  const absences = splitAtCalm(misses, ONE_ABSENCE_MS, (seen) => seen);
  const first = joinPaced(absences, sayingOf)
    .at(-1)
    ?.find((seen) => uptimeMs(input, seen) > SETTLED_MS && !isBooting(input, seen));
  if (first === undefined) return undefined;
  const came = about.findLast(({ signal, timeMs }) => BACK.includes(signal) && timeMs <= first.timeMs);
  // A member is added, and then started.
  if (came?.signal === 'member-joined' && (about[0]?.timeMs ?? 0) > first.timeMs - SETTLED_MS)
    return undefined;
  const before = misses.slice(0, misses.indexOf(first));
  const earlierMs = before.at(-1)?.timeMs;
  if (earlierMs === undefined || (came && came.timeMs >= earlierMs - AT_WORK_MS)) return first;
  const calmMs = first.timeMs - earlierMs;
  const isSame = (seen: Observation): boolean => sayingOf(seen) === sayingOf(first);
  const again = misses.find((seen) => isSame(seen) && seen.timeMs > first.timeMs + 1_000);
  const isNews =
    !before.some(isSame) || (again !== undefined && (again.timeMs - first.timeMs) * FASTER < calmMs);
  return isNews && calmMs >= SETTLED_MS ? first : undefined;
}

/** For how long whoever wrote a record had been running; without end where its log does not tell. */
function uptimeMs(input: Case, { observer, timeMs }: Observation): number {
  const start = observationsOf(input, STARTS, { observer, toMs: timeMs + AT_WORK_MS }).at(-1);
  const firstMs = beginsLikeFellows(input, observer) ? input.activity.get(observer)?.firstMs : undefined;
  return timeMs - (start?.timeMs ?? firstMs ?? Number.NEGATIVE_INFINITY);
}

/** Whether whoever wrote a record has started and says only afterwards that it is ready: it looks for its fellows. */
function isBooting(input: Case, { observer, timeMs }: Observation): boolean {
  const [next] = observationsOf(input, STARTS, { observer, fromMs: timeMs });
  const last = observationsOf(input, STARTS, { observer, toMs: timeMs }).at(-1);
  return last?.signal === 'process-started' && next?.signal === 'process-ready';
}
