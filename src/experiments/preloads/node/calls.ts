/**
 * Wraps a function of the watched program so that each call is reported before its work and after it. A call can be
 * synchronous, take a callback, or return a promise. The core, the part of dsdebug that decides on faults, answers
 * each report: `go` continues, `wait` holds the call until a later answer, and `cut` makes it fail with an I/O error.
 */

import { ANSWERS, type Answer, type ReportOf } from '../protocol.ts';
import { atExit } from './exit.ts';
import { ask, askOrWait } from './gate.ts';
import { abortError, codeOf } from './outcomes.ts';
import { isWatching, unwatched } from './unwatched.ts';
import { apply, type Callable, type Interceptor, isCallable, rethrow, wrap } from './wrap.ts';

export type Form = 'sync' | 'callback' | 'promise';

export interface Call {
  readonly report: ReportOf<'file' | 'sql' | 'run'>;
  /** Describes a result for the report. The default is `ok`. */
  succeeded?(result: unknown): string;
  /** Describes an error for the report. The default is the error's code. */
  failed?(error: unknown): string;
  /** Simulates an I/O error: throws or returns what the real call would. */
  cut(): unknown;
  /** Frees a result that the program will not get. */
  discard?(result: unknown): void;
  /** Called when the work is held while the program continues. */
  hold?(): Held;
  /** Undoes in a result or an error what `Describe` did to the arguments. */
  restore?(value: unknown): unknown;
  /** The call fails if this signal is aborted during a hold. */
  readonly signal?: AbortSignal | undefined;
  /** For a callback that gets the result in place of an error. */
  readonly neverFails?: boolean;
}

/** A call whose work is yet to begin. */
export interface Held {
  /** The arguments with which the work does now what it would have done when it was called. */
  resume(): unknown[];
  /** Arguments that are valid if the real ones are, and with which the work does nothing. */
  readonly harmless: unknown[];
  /** Does the work synchronously. Missing unless the runtime would finish it at an exit. */
  finishNow?(): unknown;
  end(hasSucceeded: boolean): void;
  /** Undoes in a result or an error what `resume` did to the arguments. */
  restore(value: unknown): unknown;
}

/** Describes a call, or returns undefined if it is of no interest. The function may replace arguments in `args`. */
type Describe = (args: unknown[], self: unknown) => Call | undefined;
type Result = { readonly value: unknown } | { readonly error: unknown };

const RealPromise = Promise;
const { nextTick } = process;
export const FORMS = { sync: callSync, callback: callWithCallback, promise: callForPromise };

export function watchCalls(owner: unknown, name: string, form: Form, describe: Describe): void {
  const intercept: Interceptor = (real, self, args) => {
    let call: Call | undefined;
    try {
      if (isWatching()) call = describe(args, self);
    } catch {
      // The arguments are invalid, and the real function says how.
    }
    try {
      return call ? FORMS[form](call, real, self, args) : apply(real, self, args);
    } catch (error) {
      return rethrow(error, intercept);
    }
  };
  wrap(owner, name, intercept);
}

function callSync(call: Call, real: Callable, self: unknown, args: unknown[]): unknown {
  const isCut = ask(call.report) === ANSWERS.cut;
  const result = resultOf(isCut ? call.cut : () => apply(real, self, args));
  return unwrap(decide(call, result, ask(doneOf(call, result))), call);
}

function callWithCallback(call: Call, real: Callable, self: unknown, args: unknown[]): unknown {
  const at = args.findLastIndex(isCallable);
  const callback = args[at];
  if (!isCallable(callback)) return apply(real, self, args);
  const argumentsOf = (result: Result): unknown[] => {
    if ('error' in result) return [result.error];
    return call.neverFails ? [result.value] : [null, result.value];
  };
  let refusal: Result | undefined;
  function finish(this: unknown, ...given: unknown[]): void {
    const [first, value] = given;
    const result = call.neverFails ? { value: first } : first ? { error: first } : { value };
    askToEnd(call, held, result, (decided) => {
      const values = decided === result ? given : argumentsOf(decided);
      const restored = values.map((each) => restore(each, call, held));
      if (refusal === undefined) apply(callback as Callable, this, restored);
    });
  }
  const begin = (work: () => unknown): void => {
    const result = resultOf(work);
    // The original call has already returned, so the error goes to the callback.
    if ('error' in result) nextTick(finish, result.error);
  };
  const settle = (result: Result): void => nextTick(finish, ...argumentsOf(result));
  const [answer, held] = askToBegin(call, (known, kept) => {
    const result = refusal ?? known;
    if (result) settle(result);
    else begin(() => apply(real, self, (kept?.resume() ?? args).with(at, finish)));
  });
  if (answer === ANSWERS.cut) return settle(resultOf(call.cut));
  if (answer === ANSWERS.wait) {
    // Invalid arguments are refused at once, and only the real function knows which those are.
    const trial =
      held &&
      resultOf(() =>
        apply(
          real,
          self,
          held.harmless.with(at, () => {}),
        ),
      );
    if (trial && 'error' in trial && /^ERR_(?:INVALID|OUT_OF)/.test(codeOf(trial.error))) refusal = trial;
    return refusal && unwrap(refusal, call);
  }
  const result = resultOf(() => apply(real, self, args.with(at, finish)));
  if ('error' in result) ask(doneOf(call, result));
  return unwrap(result, call);
}

function callForPromise(call: Call, real: Callable, self: unknown, args: unknown[]): Promise<unknown> {
  const give = (result: Result): unknown =>
    'error' in result ? rethrow(restore(result.error, call, held)) : restore(result.value, call, held);
  const finish = (result: Result): unknown => {
    let decided: Result | undefined;
    let deliver = (now: Result): void => {
      decided = now;
    };
    askToEnd(call, held, result, (each) => deliver(each));
    if (decided) return give(decided);
    return new RealPromise<Result>((resolve) => {
      deliver = resolve;
    }).then(give);
  };
  const follow = (begun: Result): Promise<unknown> =>
    ('error' in begun ? RealPromise.reject(begun.error) : RealPromise.resolve(begun.value)).then(
      (value) => finish({ value }),
      (error) => finish({ error }),
    );
  let adopt: (promise: Promise<unknown>) => void;
  const [answer, held] = askToBegin(call, (known, kept) =>
    adopt(follow(known ?? resultOf(() => apply(real, self, kept?.resume() ?? args)))),
  );
  if (answer !== ANSWERS.wait)
    return follow(resultOf(answer === ANSWERS.cut ? call.cut : () => apply(real, self, args)));
  return new RealPromise((resolve) => {
    adopt = resolve;
  });
}

/**
 * Reports the start of a call. If the answer is `wait`, `resume` is called later, with the result if no work is left
 * to do.
 */
function askToBegin(call: Call, resume: (known: Result | undefined, held?: Held) => void): [Answer, Held?] {
  let known: Result | undefined;
  let held: Held | undefined;
  let cancel: (() => void) | undefined;
  const answer = askOrWait(call.report, (late) => {
    cancel?.();
    resume(known ?? (late === ANSWERS.cut ? resultOf(call.cut) : undefined), held);
  });
  if (answer !== ANSWERS.wait || call.hold === undefined) return [answer];
  const kept = unwatched(call.hold);
  const { finishNow } = kept;
  held = kept;
  cancel =
    finishNow &&
    atExit(() => {
      // The thread lives on if a listener throws, or a test has replaced the exit.
      known ??= resultOf(finishNow);
      resultOf(() => kept.end(known !== undefined && 'value' in known));
    });
  return [answer, kept];
}

/** Reports the end of a call. `deliver` gets the result for the program, at once unless the result is held. */
function askToEnd(
  call: Call,
  held: Held | undefined,
  result: Result,
  deliver: (decided: Result) => void,
): void {
  if (held) resultOf(() => held.end('value' in result));
  const conclude = (answer: Answer, wasHeld: boolean): void => {
    const decided = decide(call, result, answer);
    deliver(
      wasHeld && call.signal?.aborted && 'value' in decided ? { error: abortError(call.signal) } : decided,
    );
  };
  const answer = askOrWait(doneOf(call, result), (late) => conclude(late, true));
  if (answer !== ANSWERS.wait) conclude(answer, held !== undefined);
}

function restore(value: unknown, call: Call, held?: Held): unknown {
  const restored = held ? held.restore(value) : value;
  return call.restore ? call.restore(restored) : restored;
}

function resultOf(work: () => unknown): Result {
  try {
    return { value: unwatched(work) };
  } catch (error) {
    return { error };
  }
}

function doneOf(call: Call, result: Result): ReportOf<'done'> {
  const worded = resultOf(() =>
    'error' in result ? (call.failed ?? codeOf)(result.error) : call.succeeded?.(result.value),
  );
  const outcome = 'value' in worded && typeof worded.value === 'string' ? worded.value : 'ok';
  return { type: 'done', call: call.report.call, outcome };
}

/** What the program gets, given the answer to `done`. */
function decide(call: Call, result: Result, answer: Answer): Result {
  if (answer !== ANSWERS.cut) return result;
  if ('value' in result) resultOf(() => call.discard?.(result.value));
  return resultOf(call.cut);
}

function unwrap(result: Result, call: Call): unknown {
  if ('error' in result) throw restore(result.error, call);
  return restore(result.value, call);
}
