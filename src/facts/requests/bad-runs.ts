import type { Failure, ServedRequest } from '../../logs/requests/served-request.ts';
import type { Excerpt } from '../excerpt.ts';
import { excerptOf, type Spot } from '../excerpt.ts';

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
const LEAST_BAD = 2;
/** A run is over when its score has fallen by so much, or after so long without a bad request. */
const FALL = 6;
const CALM_MS = 60_000;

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
    if (score <= Math.max(0, this.#bestScore - FALL) || timeMs - open.endMs > CALM_MS) this.#close();
  }

  addBad(request: ServedRequest, timeMs: number, event: Spot, file: string): void {
    this.bad++;
    this.judged++;
    if (this.#open !== undefined && timeMs - this.#open.endMs > CALM_MS) this.#close();
    const run = withRequest(this.#open, request, timeMs, excerptOf(file, event));
    run.among = ++this.#among;
    this.#open = run;
    const score = run.bad - run.among * this.#share;
    if (score < this.#bestScore) return;
    this.#bestScore = score;
    this.#best = run;
  }

  /** The longest runs, the open one included. */
  all(): BadRun[] {
    return this.#best === undefined || this.#best.bad < LEAST_BAD ? this.#runs : [...this.#runs, this.#best];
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

function withRequest(run: BadRun | undefined, request: ServedRequest, timeMs: number, seen: Excerpt): BadRun {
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
    excerpts: excerpts.length < EXCERPTS ? [...excerpts, seen] : excerpts,
    last: seen,
  };
}
