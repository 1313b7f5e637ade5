/**
 * Follows up a failed run: shrinks its faults, looks for an order of two events or else for the margin (the shortest
 * delay that causes the failure), and proves the result. A failure that only a long delay or nearly any delay causes is
 * returned as intolerant instead.
 */

import { conflict } from '../events/conflicts.ts';
import type { Event } from '../events/event.ts';
import { TIMING_KINDS } from '../events/kinds.ts';
import { aboveDriver } from '../events/libraries.ts';
import { type Fault, isDelay } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import { isSleep } from '../preloads/steps.ts';
import type { Failure, Run, Steps } from '../run.ts';
import { marginLimitOf } from '../verdicts/found.ts';
import { waitBehind } from '../verdicts/timers.ts';
import type { Candidate } from './candidates.ts';
import { type Confirmation, confirmFirst, confirmOrder, withRoom } from './confirm.ts';
import { delayOf, type Inquiry, reproduce, reproduceAll, shows } from './inquiry.ts';
import { findMargin, lasting, longestOf } from './margin.ts';
import { shrink, timedFaultsOf } from './shrink.ts';
import { failsWhenLong, failuresElsewhere } from './tolerance.ts';

/**
 * To dismiss a failure as "caused by a delay at any step", the run must have at least 12 other source lines. A test of
 * five steps that sleeps and then checks fails at each step, and is still flaky. One line is enough for a timeout, or
 * for a late message in a system with services.
 */
const LEAST_OTHER_LINES = 12;
/**
 * If the run has timers, the shortest failing delay must fail three more times to count as the margin. A timer often
 * has a random length, so that a shorter delay fails now and then.
 */
const MARGIN_REPEATS = 3;

export type Result =
  /** `traced` is a further run under the faults, which has the source lines that the others lack. */
  | { readonly confirmed: Confirmation; readonly traced: Run | undefined }
  /** The failure is intolerant. `count` is the number of runs that had it. */
  | {
      readonly faults: readonly Fault[];
      readonly marginMs: number | undefined;
      readonly count: number;
      readonly isAtAnyStep?: true;
      /** The timer or sleep that ran out during the delay, which shows the failure to be a timeout. */
      readonly timer?: Event | undefined;
    };

export interface Standard {
  /** Whether the user has named this failure, so that any margin counts. */
  readonly isNamed: boolean;
  readonly marginMs: number;
  readonly hasServices: boolean;
  /** A delay at each point, in the order of the run. */
  readonly delays: readonly Candidate[];
}

/**
 * Only a wanted failure gets a proof.
 * @returns undefined if the failure is neither proved nor intolerant
 */
export function* followUp(inquiry: Inquiry, failed: Run, standard: Standard): Steps<Result | undefined> {
  const smallest = yield* shrink(inquiry, failed);
  const run = smallest && ((yield* atNextWrite(inquiry, smallest, standard.delays)) ?? smallest);
  if (!run?.failure) return undefined;
  const { failure } = run;
  const ordered = failure.isWanted ? yield* confirmOrder(inquiry, run) : undefined;
  const result = ordered
    ? yield* judgeOrder(inquiry, ordered, failure, standard)
    : timedFaultsOf(run).every(({ action }) => isDelay(action))
      ? yield* judgeDelays(inquiry, run, failure, standard)
      : failure.isWanted && (yield* confirmFirst(inquiry, [timedFaultsOf(run)]));
  if (!result) return undefined;
  return 'count' in result ? result : { confirmed: result, traced: yield* trace(inquiry, result) };
}

/**
 * Decides whether a proved order is reported. An order of two messages always is. An order of two steps of goroutines
 * must meet the same standard as a delay, because nearly all such steps conflict with another, and a timer that runs
 * out also gives an order.
 */
function* judgeOrder(
  inquiry: Inquiry,
  ordered: Confirmation,
  failure: Failure,
  standard: Standard,
): Steps<Confirmation | Extract<Result, { count: number }>> {
  const marginMs = shortestHoldOf(ordered, inquiry.kind);
  const isOfStep = ordered.trials.flatMap(effectsOf).some(({ subject }) => subject.kind.timing);
  if (!isOfStep || standard.isNamed || marginMs === undefined) return { ...ordered, marginMs };
  const faults = lasting(
    ordered.faults.map(({ until: _until, ...fault }) => fault),
    marginMs,
  );
  const count = ordered.under.failed;
  const timer = ordered.trials.map((run) => waitBehind(run, delayOf(run))).find(Boolean);
  if (timer || marginMs >= marginLimitOf(failure, standard.marginMs))
    return { faults, marginMs, count, timer };
  const leastLines = failure.isTimeout ? 1 : LEAST_OTHER_LINES;
  const elsewhere = yield* failuresElsewhere(
    inquiry,
    lasting(faults, 2 * marginMs),
    standard.delays,
    leastLines,
  );
  return elsewhere > 0
    ? { faults, marginMs, count: count + elsewhere, isAtAnyStep: true }
    : { ...ordered, marginMs };
}

function hasTimers({ events }: Run): boolean {
  return events.some(({ timerMs }) => timerMs !== undefined);
}

function shortestHoldOf({ trials, faults }: Confirmation, kind: string): number | undefined {
  const times = trials.filter((run) => shows(run, kind)).map(delayOf);
  return faults.length === 1 ? Math.max(1, Math.round(Math.min(...times))) : undefined;
}

function* judgeDelays(
  inquiry: Inquiry,
  failed: Run,
  failure: Failure,
  { isNamed, marginMs: most, delays, hasServices }: Standard,
): Steps<Confirmation | Extract<Result, { count: number }> | undefined> {
  const isExempt = isNamed && failure.isWanted;
  const limitMs = isExempt ? Infinity : marginLimitOf(failure, most);
  const run = (failure.isWanted && (yield* besideSleep(inquiry, failed, delays))) || failed;
  const faults = timedFaultsOf(run);
  const wasFlaky = inquiry.history.isFlaky(inquiry.kind);
  const margin = yield* findMargin(
    inquiry,
    faults,
    limitMs,
    !isExempt && hasTimers(run) ? MARGIN_REPEATS : 0,
  );
  const marginMs = margin.isExact ? margin.ms : undefined;
  const kinds = effectsOf(run).map(({ subject }) => subject.kind);
  const roomy = withRoom(faults, margin.ms, kinds.includes(TIMING_KINDS.clock));
  const timer = isExempt ? undefined : waitBehind(run, margin.ms);
  if (timer || margin.ms >= limitMs)
    return margin.isExact && (yield* failsWhenLong(inquiry, roomy))
      ? { faults, marginMs, count: 3, timer }
      : undefined;
  const isOfStep = kinds.some(({ timing }) => timing);
  const like = delays.filter(({ point }) => isOfStep || !point.isTiming);
  const leastLines = failure.isTimeout || (hasServices && !isOfStep) ? 1 : LEAST_OTHER_LINES;
  const elsewhere = isExempt ? 0 : yield* failuresElsewhere(inquiry, roomy, like, leastLines);
  if (elsewhere > 0) return { faults, marginMs, count: 1 + elsewhere, isAtAnyStep: true };
  if (!failure.isWanted) return undefined;
  const other = longestOf(faults) === longestOf(roomy) ? lasting(faults, 2 * longestOf(faults)) : faults;
  const confirmed = yield* confirmFirst(inquiry, [roomy, other]);
  if (confirmed === undefined) return undefined;
  // If the proof has shown that the test also fails without faults, the margin is measured again with repeated runs.
  const isDoubtful = !wasFlaky && inquiry.history.isFlaky(inquiry.kind);
  const { ms, isExact } = isDoubtful ? yield* findMargin(inquiry, confirmed.faults, Infinity) : margin;
  return { ...confirmed, marginMs: isExact ? ms : undefined, isLate: true };
}

/**
 * A late reply to a read makes the write that follows it late too, and that write is the line to fix.
 * @returns a run that failed with the delay at that write
 */
function* atNextWrite(inquiry: Inquiry, run: Run, delays: readonly Candidate[]): Steps<Run | undefined> {
  const [fault, ...others] = timedFaultsOf(run);
  if (!fault?.reply || others.length > 0 || !run.failure?.isWanted) return undefined;
  const read = delays.find((one) => isSameAim(one.fault, fault))?.point.event;
  if (read?.meaning.access !== 'read') return undefined;
  const write = delays.find(
    ({ point: { event }, fault: { action, reply } }) =>
      action === fault.action &&
      !reply &&
      event.number > read.number &&
      event.actor.number === read.actor.number &&
      conflict(read, event),
  );
  return write && (yield* reproduce(inquiry, [{ ...write.fault, ms: fault.ms }]));
}

function isSameAim(a: Fault, b: Fault): boolean {
  return (['action', 'on', 'at', 'nth', 'from', 'reply'] as const).every((key) => a[key] === b[key]);
}

/**
 * A fix often removes the test's sleep, and a fault there with it. So the step before or after it is preferred.
 * @returns a run that failed with the delay at such a step
 */
function* besideSleep(inquiry: Inquiry, run: Run, delays: readonly Candidate[]): Steps<Run | undefined> {
  const [[effect, ...others], [fault]] = [effectsOf(run), timedFaultsOf(run)];
  if (!effect || !fault || others.length > 0 || !isSleep(effect.subject)) return undefined;
  const { from, actor } = effect.subject;
  const own = delays.filter(
    ({ point: { event, isTiming, isOutsideTests } }) =>
      isTiming && !isOutsideTests && event.from === from && event.actor.thread === actor.thread,
  );
  const at = own.findIndex((one) => isSameAim(one.fault, fault));
  const neighbors = at < 0 ? [] : [own[at - 1], own[at + 1]];
  const sets = neighbors.flatMap((one) =>
    one && !isSleep(one.point.event) ? [[{ ...one.fault, ms: fault.ms }]] : [],
  );
  return (yield* reproduceAll(inquiry, sets)).find(Boolean);
}

/** Finding the lines behind a library's callbacks slows a program down, so only this last run does it. */
function* trace({ history, kind, start }: Inquiry, { faults, trials }: Confirmation): Steps<Run | undefined> {
  const events = trials
    .slice(0, 1)
    .flatMap(effectsOf)
    .flatMap(({ subject, awaited }) => [subject, awaited]);
  const isHidden = events.some(
    (event) => (event?.isInLibrary && !event.kind.timing) || aboveDriver(event?.libraries ?? []).length > 0,
  );
  if (!isHidden || !history.affords(2, longestOf(faults))) return undefined;
  const run = yield* history.trial(faults, start, 'traced');
  return shows(run, kind) ? run : undefined;
}
