import type { Failure, ServedRequest } from '../../logs/requests/served-request.ts';
import { quantile } from '../../statistics/quantile.ts';
import { type Excerpt, excerptOf, type RecordRef } from '../excerpt.ts';

/** A stretch of requests of which many were bad, from its first bad one to its last. */
export interface BadRun {
  startMs: number;
  endMs: number;
  /** When the first good request came after its last bad one. */
  backMs?: number;
  bad: number;
  among: number;
  /** Bad ones whose client got an answer all the same, from another server. */
  retried: number;
  /** Bad ones by why they got no answer. */
  failures: Partial<Record<Failure, number>>;
  /** The status of most bad ones, if there is such, and by how many it leads (Boyer and Moore 1981). */
  status: number;
  lead: number;
  /** Sum of the natural logarithms of the milliseconds that the bad ones took. */
  logMs: number;
  /** The first ones; of the latest there is `last`. */
  excerpts: Excerpt[];
  last: Excerpt;
}

const MAX_RUNS = 32;
const EXCERPTS = 3;
/** One bad request alone is no run. */
const MIN_BAD = 2;
/** A run is over when its score has fallen by so much, or after so long without a bad request. */
const MAX_SCORE_DROP = 6;
const MAX_QUIET_MS = 60_000;

/**
 * Finds the stretches in which more than a share of the requests are bad, in one pass and constant memory: a cumulative sum
 * (Page 1954) whose stretch ends where the sum was highest (Kadane's maximal segment).
 */
export class BadRuns {
  /** All bad requests, in runs or not, and all that were found good or bad. */
  bad = 0;
  judged = 0;
  readonly #share: number;
  #runs: BadRun[] = [];
  /** The open run up to its latest bad request, and as it was when its score was highest. */
  #open: BadRun | undefined;
  #best: BadRun | undefined;
  #bestScore = 0;
  #among = 0;

  /** `share`: of bad requests, 0 to 1, at which a stretch neither gains nor loses. */
  constructor(share: number) {
    this.#share = share;
  }

  /** Bad requests of the run that is open. */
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
    const run = extendRun(this.#open, request, timeMs, excerptOf(file, event));
    run.among = ++this.#among;
    this.#open = run;
    const score = run.bad - run.among * this.#share;
    if (score < this.#bestScore) return;
    this.#bestScore = score;
    this.#best = run;
  }

  /** The longest runs, the open one included. */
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

function extendRun(
  run: BadRun | undefined,
  request: ServedRequest,
  timeMs: number,
  excerpt: Excerpt,
): BadRun {
  const { status, failure, durationMs = 0, isLoggedAtEnd } = request;
  const { excerpts = [], failures = {}, lead = 0, status: leading = status } = run ?? {};
  const isAhead = lead === 0 || status === leading;
  return {
    startMs: Math.min(run?.startMs ?? timeMs, isLoggedAtEnd ? timeMs - durationMs : timeMs),
    endMs: Math.max(run?.endMs ?? timeMs, timeMs),
    bad: (run?.bad ?? 0) + 1,
    among: 0,
    retried: (run?.retried ?? 0) + (failure !== undefined && status > 0 && status < 500 ? 1 : 0),
    failures: failure === undefined ? failures : { ...failures, [failure]: (failures[failure] ?? 0) + 1 },
    status: isAhead ? status : leading,
    lead: isAhead ? lead + 1 : lead - 1,
    logMs: (run?.logMs ?? 0) + Math.log(Math.max(1, durationMs)),
    excerpts: excerpts.length < EXCERPTS ? [...excerpts, excerpt] : excerpts,
    last: excerpt,
  };
}

/** What may be bad about a request: it got no answer, an error for an answer, its answer late, or it was rejected as its sender's fault. */
export const PROBLEMS = ['unanswered', 'error', 'slow', 'rejected'] as const;
export type Problem = (typeof PROBLEMS)[number];

/** Shares of bad requests from which on a stretch counts. */
const LOW_SHARE = 0.04;
const HIGH_SHARE = 0.4;
/** Scanners and stale links are always there. */
const REJECTED_SHARE = 0.2;
/** A run of many stands for a run of some of which it holds this much: its ends are sharper. */
const MAJORITY = 0.7;
/** nginx's status of a request whose client left. */
const CLIENT_CLOSED = 499;
/** So many answers tell what is usual; later ones move that by so much each (Ma, Muthukrishnan and Sandler 2013). */
const WARM_UP = 15;
const STEP = 1.01;
const SLOW = { times: 4, byMs: 100 };
/** After so many slow answers in a run, what is usual is not learned from them. */
const SHIFTED = 3;

/** The requests that a proxy sent to one server or service: how many, and when they went badly. */
export class RequestTrack {
  total = 0;
  firstMs = Number.POSITIVE_INFINITY;
  lastMs = Number.NEGATIVE_INFINITY;
  /** Median of the durations; undefined until enough were seen. */
  usualMs: number | undefined;
  readonly #firstMs: number[] = [];
  readonly #unanswered = new BadRuns(LOW_SHARE);
  readonly #someErrors = new BadRuns(LOW_SHARE);
  /** Where a few always fail, a run of some never ends. */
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

  /** All requests that had a trouble. */
  badCount(problem: Problem): number {
    return this.#runsFor(problem).bad;
  }

  /** All that could have had it: one that ends in a server error is neither rejected nor accepted. */
  judgedCount(problem: Problem): number {
    return this.#runsFor(problem).judged;
  }

  /** When many had it. */
  runsOf(problem: Problem): BadRun[] {
    if (problem !== 'error') return this.#runsFor(problem).all();
    const many = this.#manyErrors.all();
    return this.#someErrors.all().flatMap((some) => {
      const within = many.filter(({ startMs, endMs }) => startMs <= some.endMs && endMs >= some.startMs);
      // A rush may hold most requests of a log in a small part of its time.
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
