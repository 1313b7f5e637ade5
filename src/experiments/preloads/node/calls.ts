/** Reports a call before its work and after it, in each of the three forms that a call can have. */

import { ANSWERS, type Answer, type ReportOf } from '../protocol.ts';
import { ask, askOrWait } from './gate.ts';
import { codeOf } from './outcomes.ts';
import { isWatching, unwatched } from './unwatched.ts';
import { apply, type Callable, callThrough, isCallable, rethrow, withDeeperStacks, wrap } from './wrap.ts';

export type Form = 'sync' | 'callback' | 'promise';

export interface Call {
  readonly report: ReportOf<'file' | 'sql' | 'run'>;
  /** Gets the result, and words it. By default it is `ok`. */
  succeeded?(result: unknown): string;
  /** By default it is the error's code. */
  failed?(error: unknown): string;
  /** Throws what the call would after an I/O error, or returns what it would. */
  cut(): unknown;
  /** Frees a result that the program will not get. */
  discard?(result: unknown): void;
  /** Told that the work is held. Returns what to call once it was started or cut. */
  onHold?(): () => void;
  /** For a callback that gets the result in place of an error. */
  readonly neverFails?: boolean;
}

/** Undefined for a call of no interest. It may replace arguments. */
type Describe = (args: unknown[], self: unknown) => Call | undefined;
type Result = { readonly value: unknown } | { readonly error: unknown };

const RealPromise = Promise;
const { nextTick } = process;
const FORMS = { sync: callSync, callback: callWithCallback, promise: callForPromise };

export function watchCalls(owner: unknown, name: string, form: Form, describe: Describe): void {
  wrap(owner, name, (real, self, args) => {
    let call: Call | undefined;
    try {
      if (isWatching()) call = describe(args, self);
    } catch {
      // The arguments are invalid, and the real function says how.
    }
    return withDeeperStacks(() =>
      call ? FORMS[form](call, real, self, args) : callThrough(real, self, args),
    );
  });
}

function callSync(call: Call, real: Callable, self: unknown, args: unknown[]): unknown {
  const isCut = ask(call.report) === ANSWERS.cut;
  const result = attempt(isCut ? call.cut : () => apply(real, self, args));
  return unwrap(decide(call, result, ask(doneOf(call, result))));
}

function callWithCallback(call: Call, real: Callable, self: unknown, args: unknown[]): unknown {
  const at = args.findLastIndex(isCallable);
  const callback = args[at];
  if (!isCallable(callback)) return callThrough(real, self, args);
  const argumentsOf = (result: Result): unknown[] => ['error' in result ? result.error : result.value];
  function finish(this: unknown, ...given: unknown[]): void {
    const [first, value] = given;
    const result = call.neverFails ? { value: first } : first ? { error: first } : { value };
    const deliver = (answer: Answer): void => {
      const decided = decide(call, result, answer);
      apply(callback as Callable, this, decided === result ? given : argumentsOf(decided));
    };
    const answer = askOrWait(doneOf(call, result), deliver);
    if (answer !== ANSWERS.wait) deliver(answer);
  }
  const begin = (answer: Answer): Result =>
    attempt(() =>
      answer === ANSWERS.cut
        ? nextTick(finish, ...argumentsOf(attempt(call.cut)))
        : apply(real, self, args.with(at, finish)),
    );
  const answer = askToBegin(call, (late) => {
    const result = begin(late);
    // It is too late to throw.
    if ('error' in result) nextTick(finish, result.error);
  });
  if (answer === ANSWERS.wait) return undefined;
  const result = begin(answer);
  if ('error' in result) ask(doneOf(call, result));
  return unwrap(result);
}

function callForPromise(call: Call, real: Callable, self: unknown, args: unknown[]): Promise<unknown> {
  const finish = (result: Result): unknown => {
    let deliver: (answer: Answer) => void;
    const answer = askOrWait(doneOf(call, result), (late) => deliver(late));
    if (answer !== ANSWERS.wait) return unwrap(decide(call, result, answer));
    return new RealPromise<Answer>((resolve) => {
      deliver = resolve;
    }).then((late) => unwrap(decide(call, result, late)));
  };
  const begin = (answer: Answer): Promise<unknown> => {
    const begun = attempt(answer === ANSWERS.cut ? call.cut : () => apply(real, self, args));
    return ('error' in begun ? RealPromise.reject(begun.error) : RealPromise.resolve(begun.value)).then(
      (value) => finish({ value }),
      (error) => finish({ error }),
    );
  };
  let adopt: (promise: Promise<unknown>) => void;
  const answer = askToBegin(call, (late) => adopt(begin(late)));
  if (answer !== ANSWERS.wait) return begin(answer);
  return new RealPromise((resolve) => {
    adopt = resolve;
  });
}

function askToBegin(call: Call, begin: (answer: Answer) => void): Answer {
  const answer = askOrWait(call.report, (late) => {
    begin(late);
    onBegun?.();
  });
  const onBegun = answer === ANSWERS.wait ? call.onHold?.() : undefined;
  return answer;
}

function attempt(work: () => unknown): Result {
  try {
    return { value: unwatched(work) };
  } catch (error) {
    return { error };
  }
}

function doneOf(call: Call, result: Result): ReportOf<'done'> {
  const worded = attempt(() =>
    'error' in result ? (call.failed ?? codeOf)(result.error) : call.succeeded?.(result.value),
  );
  const outcome = 'value' in worded && typeof worded.value === 'string' ? worded.value : 'ok';
  return { type: 'done', call: call.report.call, outcome };
}

/** What the program gets, given the answer to `done`. */
function decide(call: Call, result: Result, answer: Answer): Result {
  if (answer !== ANSWERS.cut) return result;
  if ('value' in result) attempt(() => call.discard?.(result.value));
  return attempt(call.cut);
}

function unwrap(result: Result): unknown {
  return 'error' in result ? rethrow(result.error) : result.value;
}
