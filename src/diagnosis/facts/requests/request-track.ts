import { quantile } from '../../../common/statistics/quantile.ts';
import type { Failure, ServedRequest } from '../../../logs/requests/served-request.ts';
import { type Excerpt, excerptOf, type RecordRef } from '../excerpt.ts';

/** A run of requests with many bad ones, from its first bad request to its last. */
export interface BadRun {
  startMs: number;
  endMs: number;
  /** The time of the first good request after the last bad one. */
  backMs: number | undefined;
  bad: number;
  among: number;
  /** Bad requests whose client still got a response, from another server. */
  retried: number;
  /** Unanswered requests by cause. */
  failures: Partial<Record<Failure, number>>;
  /** The majority status of the bad requests, if there is one, and its vote count (Boyer and Moore 1981). */
  status: number;
  lead: number;
  /** The sum of the natural logarithms of the bad requests' durations in ms. */
  logMs: number;
  /** The first bad requests. `last` is the latest. */
  excerpts: Excerpt[];
  last: Excerpt;
}

const MAX_RUNS = 32;
const EXCERPTS = 3;
const MIN_BAD = 2;
/** A run ends when its score drops by this much, or after `MAX_QUIET_MS` without a bad request. */
const MAX_SCORE_DROP = 6;
const MAX_QUIET_MS = 60_000;

/**
 * Finds runs in which more than a given share of the requests are bad, in one pass and constant memory. It uses a
 * cumulative sum (Page 1954) and ends each run where the sum peaked (Kadane's maximal segment).
 */
class BadRuns {
  /** All bad requests, in runs or not, and all requests that were classified as good or bad. */
  bad = 0;
  judged = 0;
  readonly #share: number;
  #runs: BadRun[] = [];
  /** The open run up to its latest bad request, and its state at its highest score. */
  #open: BadRun | undefined;
  #best: BadRun | undefined;
  #bestScore = 0;
  #among = 0;

  /** @param share the share of bad requests, 0 to 1, at which a run's score stays constant */
  constructor(share: number) {
    this.#share = share;
  }

  /** The number of bad requests in the open run. */
  get running(): number {
    return this.#open?.bad ?? 0;
  }

  addGood(timeMs: number): void {
    this.judged++;
    const open = this.#open;
    if (open === undefined) return;
    if (timeMs >= open.endMs) open.backMs ??= timeMs;
    const score = open.bad - ++this.#among * this.#share;
    if (score <= Math.max(0, this.#bestScore - MAX_SCORE_DROP) || timeMs - open.endMs > MAX_QUIET_MS)
      this.#close();
  }

  addBad(request: ServedRequest, timeMs: number, event: RecordRef, file: string): void {
    this.bad++;
    this.judged++;
    if (this.#open !== undefined && timeMs - this.#open.endMs > MAX_QUIET_MS) this.#close();
    const excerpt = excerptOf(file, event);
    const among = ++this.#among;
    const score = this.running + 1 - among * this.#share;
    const run = this.#open ?? newRun(request, timeMs, excerpt);
    if (score >= this.#bestScore) {
      this.#bestScore = score;
      this.#best = run;
    } else if (this.#best === run) this.#best = { ...run };
    extendRun(run, request, timeMs, excerpt);
    run.among = among;
    this.#open = run;
  }

  /** The largest runs, including the open one. */
  all(): BadRun[] {
    return this.#best === undefined || this.#best.bad < MIN_BAD ? this.#runs : [...this.#runs, this.#best];
  }

  #close(): void {
    this.#runs = this.all();
    if (this.#runs.length > MAX_RUNS) this.#runs.sort((a, b) => b.bad - a.bad).pop();
    this.#open = undefined;
    this.#best = undefined;
    this.#bestScore = 0;
    this.#among = 0;
  }
}

function newRun({ status }: ServedRequest, timeMs: number, last: Excerpt): BadRun {
  return {
    startMs: timeMs,
    endMs: timeMs,
    backMs: undefined,
    failures: {},
    status,
    excerpts: [],
    last,
    bad: 0,
    among: 0,
    retried: 0,
    lead: 0,
    logMs: 0,
  };
}

/** Replaces the run's collections instead of changing them, so that a shallow copy of it stays as it is. */
function extendRun(run: BadRun, request: ServedRequest, timeMs: number, excerpt: Excerpt): void {
  const { status, failure, durationMs = 0, isLoggedAtEnd } = request;
  run.startMs = Math.min(run.startMs, isLoggedAtEnd ? timeMs - durationMs : timeMs);
  run.endMs = Math.max(run.endMs, timeMs);
  run.backMs = undefined;
  run.bad++;
  if (failure !== undefined) {
    if (status > 0 && status < 500) run.retried++;
    run.failures = { ...run.failures, [failure]: (run.failures[failure] ?? 0) + 1 };
  }
  if (run.lead === 0) run.status = status;
  run.lead += status === run.status ? 1 : -1;
  run.logMs += Math.log(Math.max(1, durationMs));
  if (run.excerpts.length < EXCERPTS) run.excerpts = [...run.excerpts, excerpt];
  run.last = excerpt;
}

/** The ways a request can be bad: no response, a server error, a slow response, or a client error. */
export const PROBLEMS = ['unanswered', 'error', 'slow', 'rejected'] as const;
export type Problem = (typeof PROBLEMS)[number];

/** The shares of bad requests that start a run. */
const LOW_SHARE = 0.04;
const HIGH_SHARE = 0.4;
/** Higher for client errors, because scanners and stale links always cause some. */
const REJECTED_SHARE = 0.2;
/**
 * A high-share run replaces a low-share run if it has this share of its bad requests, because its ends are more
 * precise.
 */
const MAJORITY = 0.7;
/** nginx's status for a request whose client disconnected. */
const CLIENT_CLOSED = 499;
/**
 * The first responses set the median. Each later one moves it by the factor `STEP` (Ma, Muthukrishnan and Sandler
 * 2013).
 */
const WARM_UP = 15;
const STEP = 1.01;
const SLOW = { times: 4, byMs: 100 };
/** After this many slow responses in a run, the median stops adapting. */
const SHIFTED = 3;

/** Tracks the requests for one service, server or route: their number and their runs of bad requests. */
export class RequestTrack {
  total = 0;
  firstMs = Number.POSITIVE_INFINITY;
  lastMs = Number.NEGATIVE_INFINITY;
  /** The running median duration. Undefined during warm-up. */
  usualMs: number | undefined;
  readonly #firstMs: number[] = [];
  readonly #unanswered = new BadRuns(LOW_SHARE);
  readonly #someErrors = new BadRuns(LOW_SHARE);
  /** A second, higher threshold. If a few requests always fail, a low-share run never ends. */
  readonly #manyErrors = new BadRuns(HIGH_SHARE);
  readonly #slow = new BadRuns(HIGH_SHARE);
  readonly #rejected = new BadRuns(REJECTED_SHARE);

  add(request: ServedRequest, timeMs: number, event: RecordRef, file: string): void {
    this.total++;
    if (timeMs < this.firstMs) this.firstMs = timeMs;
    if (timeMs > this.lastMs) this.lastMs = timeMs;
    if (request.failure !== undefined) {
      this.#unanswered.addBad(request, timeMs, event, file);
      return;
    }
    this.#unanswered.addGood(timeMs);
    if (request.status >= 500) {
      this.#someErrors.addBad(request, timeMs, event, file);
      this.#manyErrors.addBad(request, timeMs, event, file);
      return;
    }
    this.#someErrors.addGood(timeMs);
    this.#manyErrors.addGood(timeMs);
    if (request.status >= 400 && request.status !== CLIENT_CLOSED)
      this.#rejected.addBad(request, timeMs, event, file);
    else this.#rejected.addGood(timeMs);
    if (request.durationMs === undefined) return;
    if (this.#isSlow(request.durationMs)) this.#slow.addBad(request, timeMs, event, file);
    else this.#slow.addGood(timeMs);
  }

  /** The number of requests with a problem. */
  badCount(problem: Problem): number {
    return this.#runsFor(problem).bad;
  }

  /** The number of requests that could have had it. For example, a server error is neither rejected nor accepted. */
  judgedCount(problem: Problem): number {
    return this.#runsFor(problem).judged;
  }

  /** The runs of requests with a problem. */
  runsOf(problem: Problem): BadRun[] {
    if (problem !== 'error') return this.#runsFor(problem).all();
    const many = this.#manyErrors.all();
    return this.#someErrors.all().flatMap((some) => {
      const within = many.filter(({ startMs, endMs }) => startMs <= some.endMs && endMs >= some.startMs);
      // Checks the duration too, because a surge can hold most of a log's requests in a small part of its time.
      const isLong = some.endMs - some.startMs > (this.lastMs - this.firstMs) * MAJORITY;
      const isBackground = isLong && some.among > this.total * MAJORITY && some.bad < some.among * HIGH_SHARE;
      const sharp = within.filter(({ bad }) => bad >= some.bad * MAJORITY);
      return sharp.length > 0 ? sharp : isBackground ? within : [some];
    });
  }

  #runsFor(problem: Problem): BadRuns {
    return {
      unanswered: this.#unanswered,
      error: this.#someErrors,
      slow: this.#slow,
      rejected: this.#rejected,
    }[problem];
  }

  #isSlow(durationMs: number): boolean {
    const usualMs = this.usualMs;
    if (usualMs === undefined) {
      if (this.#firstMs.push(durationMs) === WARM_UP)
        this.usualMs = Math.max(1, quantile(this.#firstMs, 0.5));
      return false;
    }
    if (this.#slow.running < SHIFTED)
      this.usualMs = Math.max(1, durationMs > usualMs ? usualMs * STEP : usualMs / STEP);
    return durationMs > usualMs * SLOW.times && durationMs > usualMs + SLOW.byMs;
  }
}
