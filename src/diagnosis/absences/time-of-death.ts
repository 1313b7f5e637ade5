import { factsOf, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, isDead, type Onset } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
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
const TAKEN_OVER = ['election-started', 'failover-started', 'role-primary', 'leader-elected'];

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
  if (namedMs === undefined || namedMs > (againMs ?? namedMs)) return unnamedDeath(model, absence, againMs);
  const first = missed.filter(({ timeMs }) => timeMs <= namedMs + MOMENT_MS);
  const before = { fromMs: Math.max(fromMs, namedMs - DETECTION_MS), toMs: namedMs - MOMENT_MS };
  const sign = first.some(isReset) ? undefined : firstNew(model, absence, FIRST_TROUBLE, before);
  // Callers that wait alike before they try again are refused together too.
  if (tellsMoment(first) && !(sign && wereReset(model, first, sign))) return { ms: namedMs };
  const lostMs = sign?.timeMs ?? namedMs;
  const dueMs = missingRecordMs(model, absence, lostMs);
  if (dueMs !== undefined && dueMs < lostMs - NOTICED_LATE_MS) return { ms: dueMs };
  return { ms: lostMs, sign, onset: sign && tellsMoment([sign]) ? undefined : between(fromMs, lostMs) };
}

/** Of a quiet node that nobody names, the last record says little: what the others then first had to tell dates its end. */
function unnamedDeath(model: ClusterModel, absence: Absence, againMs: number | undefined): TimeOfDeath {
  const { fromMs } = absence;
  const away = { fromMs, toMs: againMs ?? fromMs };
  const first = isQuiet(model, absence)
    ? firstNew(model, absence, [...FIRST_TROUBLE, ...TAKEN_OVER], away)
    : undefined;
  const sign = first && first.timeMs > fromMs + NOTICED_LATE_MS ? first : undefined;
  return { ms: sign?.timeMs ?? fromMs, sign, onset: between(fromMs, sign?.timeMs ?? againMs) };
}

/** Whether a node's last record is of its start, or came after a calm. */
function isQuiet({ input }: ClusterModel, { node, fromMs, life }: Absence): boolean {
  return (
    (life?.startBy !== undefined && fromMs - life.startMs < OPEN_MS) ||
    input.activity.get(node)?.count(fromMs - DETECTION_MS, fromMs - MOMENT_MS) === 0
  );
}

/** Whether all who were refused had lost their connections in one moment before. */
function wereReset(
  { input }: ClusterModel,
  refused: readonly Observation[],
  { timeMs }: Observation,
): boolean {
  const then = observationsOf(input, ['connection-reset'], { fromMs: timeMs, toMs: timeMs + MOMENT_MS });
  return refused.every(({ observer }) => then.some((seen) => seen.observer === observer));
}

function isReset({ signal }: Observation): boolean {
  return signal === 'connection-reset';
}

/**
 * A machine closes the connections of a process that ends at once: one is reset, or several callers are refused together.
 * All else tells only when somebody tried, or gave up waiting.
 */
function tellsMoment(first: readonly Observation[]): boolean {
  const refused = first.filter(({ signal }) => signal === 'connection-refused');
  return first.some(isReset) || distinct(refused.map(({ observer }) => observer)).length > 1;
}

/** When the next record of a talkative node was due; undefined where fellows that lived on fell silent with it. */
function missingRecordMs(model: ClusterModel, { node, fromMs }: Absence, lostMs: number): number | undefined {
  const wereIdle = factsOf(model.input, 'silence').some(
    ({ node: fellow, startMs, gapMs }) =>
      fellow.cluster === node.cluster &&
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

/** The first record of another in a time that states one of some signals, names nobody, and is news. */
function firstNew(
  { input, isForming, isExcused }: ClusterModel,
  { node }: Absence,
  signals: readonly string[],
  span: Span,
): Observation | undefined {
  const counts = ({ observer, timeMs, untimed, subjects }: Observation): boolean =>
    observer !== node && subjects.length === 0 && !untimed && !isForming(observer, timeMs);
  const calm = { fromMs: span.fromMs - CALM_MS, toMs: span.fromMs - 1 };
  const isNew = ({ observer, signal }: Observation): boolean =>
    !observationsOf(input, [signal], { observer, ...calm }).some(counts);
  return observationsOf(input, signals, span).find(
    (seen) => counts(seen) && !input.nodes.some((any) => isExcused(any, seen.timeMs)) && isNew(seen),
  );
}
