/**
 * Decides which failures of a search are followed up (see follow-up.ts), and when, and stores the results. Likely
 * timeouts, and failures other than the one that `--fails-with` names, are postponed.
 */

import { AFTER } from '../events/kinds.ts';
import type { Namer } from '../events/names.ts';
import { type Fault, isDelay, isPartition } from '../faults/actions.ts';
import type { Failure, Run, Steps } from '../run.ts';
import { MARGIN_PRECISION } from '../verdicts/found.ts';
import { causeOf, type Findings, type Found, type Occurrence } from './findings.ts';
import { followUp, type Standard } from './follow-up.ts';
import type { History, Start } from './history.ts';
import { delayOf, type Inquiry, reproduceAll, shows } from './inquiry.ts';
import type { Cluster } from './points.ts';
import { provePartition } from './smallest-partition.ts';

/** The faults of an earlier failure get up to three tries to cause it again. */
const REVISITS = 3;

export interface Reporter {
  /** Called when a failure is first seen, and when it is proved. */
  onSeen(run: Run, failure: Failure): void;
  onFound(found: Found): void;
}

interface PursuitOptions extends Standard, Reporter, Pick<Inquiry, 'random'> {
  readonly history: History;
  readonly findings: Findings;
  readonly nameOf: Namer;
  readonly actions: readonly Fault['action'][];
  readonly cluster?: Cluster | undefined;
}

/**
 * What a failure means for the other faults of its run.
 * - `dealt with`: it was followed up, or it also comes by itself.
 * - `known`: it is proved already, or is not the one that is looked for. Many such may hide others.
 * - `too long`: the delays were longer than the test tolerates, so shorter ones may show more.
 */
export type Bearing = 'dealt with' | 'known' | 'too long';

export class Pursuit {
  /** Whether a failure is being shrunk or proved, for the line of progress. */
  isBusy = false;
  readonly #options: PursuitOptions;
  readonly #seen = new Set<string>();
  /** The kinds of the failures that wait for the end of the search. */
  readonly #postponed = new Set<string>();

  constructor(options: PursuitOptions) {
    this.#options = options;
  }

  /** Follows the failure of a run up, if that can tell something new. */
  *take(run: Run, failure: Failure): Steps<Bearing> {
    const { findings, history, hasServices } = this.#options;
    const actions = run.firings.map(({ fault }) => fault.action);
    const causes = actions.map((action) => causeOf(failure.kind, action));
    const [known, delayMs] = [findings.intoleranceOf(failure.kind, actions), delayOf(run)];
    if (known && delayMs >= (known.margin_ms ?? 0) / MARGIN_PRECISION) {
      known.count++;
      return 'too long';
    }
    const isOutOfTime =
      failure.isTimeout && delayMs >= (failure.limitMs ?? Infinity) / 2 && actions.every(isDelay);
    if (!failure.isWanted || (isOutOfTime && !run.firings.some(({ until }) => until))) {
      this.postpone(failure.kind);
      return history.isFlaky(failure.kind) ? 'dealt with' : isOutOfTime ? 'too long' : 'known';
    }
    if (causes.length === 0 || findings.isSettled(causes))
      return history.isFlaky(failure.kind) ? 'dealt with' : 'known';
    this.announce(run, failure);
    // Some failures need what an earlier run leaves behind, such as an open connection or a loaded script.
    if (!(yield* this.#pursue(run, failure, 'new')) && !run.hasNewServices && hasServices)
      yield* this.#pursue(run, failure, 'warm');
    return findings.intoleranceOf(failure.kind, actions) ? 'too long' : 'dealt with';
  }

  postpone(kind: string): void {
    this.#postponed.add(kind);
  }

  announce(run: Run, failure: Failure): void {
    const { history, onSeen } = this.#options;
    if (this.#seen.size < this.#seen.add(failure.kind).size && !history.isFlaky(failure.kind))
      onSeen(run, failure);
  }

  /** Follows up the failures that were likely to be mere time-outs, and those that are not looked for. */
  *catchUp(isDue: (seen: Occurrence) => boolean = () => true): Steps {
    if (this.#postponed.size > 0)
      yield* this.revisit((seen) => isDue(seen) && this.#postponed.delete(seen.kind));
  }

  /** Brings some unconfirmed failures about again, and follows them up. */
  *revisit(isDue: (seen: Occurrence) => boolean): Steps {
    const { findings, actions, isNamed } = this.#options;
    for (const { faults, kind, isWanted } of findings.unconfirmed.filter(isDue)) {
      // An unwanted failure is followed up only under delays, to see if it is intolerant. A stored fault may also have
      // an action that this search was not given.
      const isFit = ({ action }: Fault): boolean => actions.includes(action) && (isWanted || isDelay(action));
      if (faults.length === 0 || !faults.every(isFit) || (isNamed && findings.isSettled())) continue;
      let run: Run | undefined;
      for (let i = 0; i < REVISITS && run === undefined; i++)
        [run] = yield* reproduceAll(this.#inquiryInto(kind, 'new'), [faults]);
      if (run?.failure === undefined) continue;
      if (faults.some(({ action }) => isPartition(action))) yield* this.takePartition(run);
      else yield* this.#pursue(run, run.failure, 'new');
    }
  }

  /** Follows up a run whose first fault is a partition, if it has the failure that is looked for. */
  *takePartition(run: Run): Steps {
    const [{ findings, cluster, onFound }, { failure }] = [this.#options, run];
    if (!cluster || !failure?.isWanted || !shows(run, failure.kind) || findings.isSettled()) return;
    this.announce(run, failure);
    const confirmed = yield* this.busyWith(
      provePartition(this.#inquiryInto(failure.kind, 'new'), run, cluster),
    );
    const found = confirmed && findings.add(confirmed, failure.kind, undefined);
    if (found) onFound(found);
  }

  *busyWith<Result>(steps: Steps<Result>): Steps<Result> {
    this.isBusy = true;
    try {
      return yield* steps;
    } finally {
      this.isBusy = false;
    }
  }

  /** @returns whether it has led to a result */
  *#pursue(run: Run, { kind, line, test }: Failure, start: Start): Steps<boolean> {
    const { findings, onFound } = this.#options;
    const result = yield* this.busyWith(followUp(this.#inquiryInto(kind, start), run, this.#options));
    if (result === undefined) return false;
    if ('confirmed' in result) {
      const found = findings.add(result.confirmed, kind, result.traced);
      if (found) onFound(found);
    } else {
      const [{ action = 'hold' } = {}] = result.faults;
      findings.addIntolerance(kind, {
        action,
        failure: line,
        count: result.count,
        margin_ms: result.marginMs,
        at_any_step: result.isAtAnyStep,
        timer: result.timer && `${result.timer.text.replace(AFTER, '')} (${result.timer.site})`,
        test,
      });
    }
    return true;
  }

  #inquiryInto(kind: string, start: Start): Inquiry {
    const { history, nameOf, random } = this.#options;
    return { history, kind, start, nameOf, random };
  }
}
