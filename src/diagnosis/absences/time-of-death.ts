import { factsOf, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, isDead, type Onset } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Absence } from './absences.ts';
import { settledWithFellows } from './settled-with-fellows.ts';
import { stallsOf } from './stalls.ts';
import { nextLife } from './witnesses-of-death.ts';

/** When a process died, as far as the logs tell. */
export interface TimeOfDeath {
  /** The best guess, milliseconds since the epoch. */
  ms: number;
  /** Where the logs leave it open by more than some seconds. */
  onset?: Onset | undefined;
  /** What showed the loss before anybody named it. */
  sign?: Observation | undefined;
}

const MOMENT_MS = 1_000;
const NOTICED_LATE_MS = 5_000;
const OPEN_MS = 10_000;
/** A failure detector names the one that is lost no later than this after the first trouble. */
const DETECTION_MS = 20_000;
/** Trouble is new where it was not told for so long. */
const CALM_MS = 60_000;
const FIRST_TROUBLE = [...UNREACHABLE, 'leader-lost'];

/**
 * Dates a death without last words: it lies between the last record of the process and the first sign that it is gone,
 * at the latest its next start. `missed` is what others say of it, in order of time.
 */
export function timeOfDeath(
  model: ClusterModel,
  absence: Absence,
  missed: readonly Observation[],
): TimeOfDeath {
  const { fromMs, toMs } = absence;
  const againMs = nextLife(model, absence)?.startMs ?? toMs;
  const namedMs = missed[0]?.timeMs;
  if (namedMs === undefined || namedMs > (againMs ?? namedMs))
    return { ms: fromMs, onset: between(fromMs, againMs) };
  if (tellsMoment(missed.filter(({ timeMs }) => timeMs <= namedMs + MOMENT_MS))) return { ms: namedMs };
  const sign = earlierSign(model, absence, namedMs);
  const lostMs = sign?.timeMs ?? namedMs;
  const dueMs = missingRecordMs(model, absence, lostMs);
  if (dueMs !== undefined && dueMs < lostMs - NOTICED_LATE_MS) return { ms: dueMs };
  return { ms: lostMs, sign, onset: sign && tellsMoment([sign]) ? undefined : between(fromMs, lostMs) };
}

/**
 * A machine closes the connections of a process that ends at once: one is reset, or several callers are refused together.
 * All else tells only when somebody tried, or gave up waiting.
 */
function tellsMoment(first: readonly Observation[]): boolean {
  const refused = first.filter(({ signal }) => signal === 'connection-refused');
  return (
    first.some(({ signal }) => signal === 'connection-reset') ||
    distinct(refused.map(({ observer }) => observer)).length > 1
  );
}

/** When the next record of a talkative node was due; undefined where fellows that lived on fell silent with it. */
function missingRecordMs(model: ClusterModel, { node, fromMs }: Absence, lostMs: number): number | undefined {
  const wereIdle = factsOf(model.input, 'silence').some(
    ({ node: fellow, startMs, gapMs }) =>
      fellow.family === node.family &&
      Math.abs(startMs - fromMs) <= OPEN_MS &&
      gapMs > OPEN_MS &&
      !isDead(model, fellow, startMs + gapMs / 2),
  );
  if (wereIdle || settledWithFellows(model, node, fromMs, lostMs)) return undefined;
  return stallsOf(model).find((each) => each.node === node && Math.abs(each.startMs - fromMs) < MOMENT_MS)
    ?.dueMs;
}

function between(earliestMs: number, latestMs: number | undefined): Onset | undefined {
  return latestMs !== undefined && latestMs - earliestMs > OPEN_MS ? { earliestMs, latestMs } : undefined;
}

/** The first trouble of another that names nobody, is new, and comes after the last record of the dead. */
function earlierSign(
  model: ClusterModel,
  { node, fromMs }: Absence,
  namedMs: number,
): Observation | undefined {
  const { input, isForming, isExcused } = model;
  const counts = ({ observer, timeMs, untimed, subjects }: Observation): boolean =>
    observer !== node && subjects.length === 0 && !untimed && !isForming(observer, timeMs);
  const sinceMs = Math.max(fromMs, namedMs - DETECTION_MS);
  const isNew = ({ observer, signal }: Observation): boolean =>
    !observationsOf(input, [signal], { observer, fromMs: sinceMs - CALM_MS, toMs: sinceMs - 1 }).some(counts);
  return observationsOf(input, FIRST_TROUBLE, { fromMs: sinceMs, toMs: namedMs - MOMENT_MS }).find(
    (seen) => counts(seen) && !input.nodes.some((any) => isExcused(any, seen.timeMs)) && isNew(seen),
  );
}
