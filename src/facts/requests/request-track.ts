import type { ServedRequest } from '../../logs/requests/served-request.ts';
import { quantile } from '../../statistics/quantile.ts';
import { type Excerpt, excerptOf, type Spot } from '../excerpt.ts';
import { type BadRun, BadRuns } from './bad-runs.ts';

/** What may be bad about a request: it got no answer, an error for an answer, its answer late, or it was rejected as its sender's fault. */
export const TROUBLES = ['unanswered', 'error', 'slow', 'rejected'] as const;
export type Trouble = (typeof TROUBLES)[number];

/** Shares of bad requests from which on a stretch counts. */
const SOME = 0.04;
const MANY = 0.4;
/** Scanners and stale links are always there. */
const SEVERAL = 0.2;
/** A run of many stands for a run of some of which it holds this much: its ends are sharper. */
const MOST = 0.7;
/** nginx's status of a request whose client left. */
const HUNG_UP = 499;
/** So many answers tell what is usual; later ones move that by so much each (Ma, Muthukrishnan and Sandler 2013). */
const WARM_UP = 15;
const STEP = 1.01;
const SLOW = { times: 4, byMs: 100 };
/** After so many slow answers in a run, what is usual is not learned from them. */
const SHIFTED = 3;

/** How long the requests of a track usually take, among how many, and one that took about as long. */
export interface UsualRequest {
  durationMs: number;
  count: number;
  excerpt: Excerpt;
}

/** A request stands for the usual ones where its duration is within this share of theirs. */
const ABOUT = 0.25;

/** The requests that a proxy sent to one server or service: how many, and when they went badly. */
export class RequestTrack {
  total = 0;
  firstMs = Number.POSITIVE_INFINITY;
  lastMs = Number.NEGATIVE_INFINITY;
  /** Median of the durations; undefined until enough were seen. */
  usualMs: number | undefined;
  #example: { durationMs: number; excerpt: Excerpt } | undefined;
  readonly #firstMs: number[] = [];
  readonly #unanswered = new BadRuns(SOME);
  readonly #someErrors = new BadRuns(SOME);
  /** Where a few always fail, a run of some never ends. */
  readonly #manyErrors = new BadRuns(MANY);
  readonly #slow = new BadRuns(MANY);
  readonly #rejected = new BadRuns(SEVERAL);

  add(request: ServedRequest, timeMs: number, event: Spot, file: string): void {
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
    if (request.status >= 400 && request.status !== HUNG_UP)
      this.#rejected.addBad(request, timeMs, event, file);
    else this.#rejected.addGood(timeMs);
    if (request.durationMs === undefined) return;
    if (this.#isSlow(request.durationMs)) this.#slow.addBad(request, timeMs, event, file);
    else this.#slow.addGood(timeMs);
    if (!this.#isUsual(this.#example?.durationMs) && this.#isUsual(request.durationMs))
      this.#example = { durationMs: request.durationMs, excerpt: excerptOf(file, event) };
  }

  /** Undefined until enough were seen. */
  get usual(): UsualRequest | undefined {
    const { usualMs: durationMs, total: count } = this;
    return durationMs === undefined
      ? undefined
      : this.#example && { durationMs, count, excerpt: this.#example.excerpt };
  }

  /** All requests that had a trouble. */
  badOf(trouble: Trouble): number {
    return this.#runsFor(trouble).bad;
  }

  /** All that could have had it: one that ends in a server error is neither rejected nor accepted. */
  judgedOf(trouble: Trouble): number {
    return this.#runsFor(trouble).judged;
  }

  /** When many had it. */
  runsOf(trouble: Trouble): BadRun[] {
    if (trouble !== 'error') return this.#runsFor(trouble).all();
    const many = this.#manyErrors.all();
    return this.#someErrors.all().flatMap((some) => {
      const within = many.filter(({ startMs, endMs }) => startMs <= some.endMs && endMs >= some.startMs);
      // A rush may hold most requests of a log in a small part of its time.
      const isLong = some.endMs - some.startMs > (this.lastMs - this.firstMs) * MOST;
      const isEveryday = isLong && some.among > this.total * MOST && some.bad < some.among * MANY;
      const sharp = within.filter(({ bad }) => bad >= some.bad * MOST);
      return sharp.length > 0 ? sharp : isEveryday ? within : [some];
    });
  }

  #runsFor(trouble: Trouble): BadRuns {
    return {
      unanswered: this.#unanswered,
      error: this.#someErrors,
      slow: this.#slow,
      rejected: this.#rejected,
    }[trouble];
  }

  #isUsual(durationMs: number | undefined): boolean {
    const { usualMs } = this;
    return (
      usualMs !== undefined && durationMs !== undefined && Math.abs(durationMs - usualMs) <= usualMs * ABOUT
    );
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
