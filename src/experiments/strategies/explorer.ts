/**
 * Makes the runs that look for a failure, and records which points each run has tried. A run comes from the scatter
 * (many random delays, scatter.ts), the schedule (planned faults, schedule.ts) or the offshoots (steps of goroutines
 * that the plain runs lacked, offshoots.ts). Failed runs go to the pursuit (pursuit.ts).
 */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { lacksSteps } from '../events/event-list.ts';
import { isDelay, isOrdering, isPartition } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { Firing, PlannedFault } from '../faults/firing.ts';
import type { Run, Steps } from '../run.ts';
import type { Attempt, Candidate } from './candidates.ts';
import type { Coverage } from './coverage.ts';
import type { Findings } from './findings.ts';
import type { History } from './history.ts';
import { scaled } from './inquiry.ts';
import type { Ledger } from './ledger.ts';
import type { Bearing, Pursuit } from './pursuit.ts';
import type { ScatteredRun } from './scatter.ts';
import type { Batch } from './schedule.ts';
import { quickestFirst } from './smallest-partition.ts';
import type { Suite } from './suite.ts';
import { mildestAt } from './tracks.ts';

/**
 * Failures that are of no interest may hide others. After three in a row, the delays are halved, but not below
 * `MIN_MS`: 80 ms becomes 40 ms and then 20 ms.
 */
const MASKING_FAILURES = 3;
const MIN_MS = 20;
/**
 * If messages conflict, the schedule begins after two scattered runs. Otherwise it waits until each scale has had a
 * run.
 */
const SCATTERED_FIRST = 2;
/** Once the schedule has begun, 2, 6 or 9 of every 12 runs are scattered. A suite has too many points to hold each. */
const SCATTERED_OF_12 = { withConflicts: 2, without: 6, suite: 9 };
/** Every fourth run holds an offshoot, if one is waiting. */
const OFFSHOOT_TURNS = 4;
/** Postponed failures are followed up when this share of the time is left: in the last 75 s of 300 s. */
const CATCH_UP_SHARE = 0.25;

interface ExplorerHost {
  readonly history: History;
  readonly findings: Findings;
  readonly ledger: Ledger;
  readonly suite: Suite | undefined;
  readonly actions: readonly Action[];
  /** For each action, the factor on its delays: 1 at first, and 0.5 after they were halved once. */
  readonly scales: Map<Action, number>;
  readonly maxMs: number;
  readonly isNamed: boolean;
  /** Whether the search has what it looks for. */
  isOver(): boolean;
}

/** The faults of one run, and what becomes of its result. */
interface Turn {
  readonly faults: readonly PlannedFault[];
  take(run: Run): Steps;
}

export class Explorer {
  readonly #coverage: Coverage;
  readonly #pursuit: Pursuit;
  readonly #host: ExplorerHost;
  #turns = 0;
  #allTurns = 0;
  #masking = 0;

  constructor(coverage: Coverage, pursuit: Pursuit, host: ExplorerHost) {
    this.#coverage = coverage;
    this.#pursuit = pursuit;
    this.#host = host;
  }

  /** Makes the runs of the scatter and the schedule, as many at a time as can go side by side. */
  *follow(): Steps {
    const { history } = this.#host;
    while (!this.#host.isOver()) {
      if (history.left.maxMs < CATCH_UP_SHARE * this.#host.maxMs) yield* this.#pursuit.catchUp();
      // A timeout that `--fails-with` names is postponed only until shorter delays have had their chance to cause it.
      else if (
        this.#host.isNamed &&
        !this.#coverage.scatter.isOpening &&
        this.#coverage.scatter.hasReachedAll
      )
        yield* this.#pursuit.catchUp(({ isWanted }) => isWanted);
      if (this.#host.isOver()) return;
      const turns: Turn[] = [];
      while (turns.length < Math.max(1, Math.min(history.slots, history.left.maxRuns))) {
        const turn = this.#nextTurn();
        if (turn === undefined) break;
        turns.push(turn);
      }
      if (turns.length === 0) return;
      const runs = yield* history.probeAll(turns.map(({ faults }) => faults));
      for (const [i, run] of runs.entries()) if (!this.#host.isOver()) yield* turns[i]?.take(run) ?? [];
    }
  }

  #nextTurn(): Turn | undefined {
    const isOfOffshoots = !this.#host.history.isSuite && ++this.#allTurns % OFFSHOOT_TURNS === 0;
    return (isOfOffshoots ? this.#offshootTurn() : undefined) ?? this.#plannedTurn() ?? this.#offshootTurn();
  }

  #offshootTurn(): Turn | undefined {
    const faults = this.#coverage.offshoots.next();
    return faults && { faults, take: (run) => this.#takeOffshoot(run) };
  }

  *#takeOffshoot(run: Run): Steps {
    yield* this.#bearingOf(run);
  }

  #plannedTurn(): Turn | undefined {
    const { scatter, schedule, candidates } = this.#coverage;
    const hasConflicts =
      !this.#host.history.isSuite && candidates.some(({ fault }) => fault.until !== undefined);
    const isFirst = hasConflicts ? scatter.turns < SCATTERED_FIRST : scatter.isOpening;
    const share =
      SCATTERED_OF_12[this.#host.history.isSuite ? 'suite' : hasConflicts ? 'withConflicts' : 'without'];
    const isDue = isFirst || (++this.#turns * share) % 12 < share;
    const early = isDue ? scatter.next() : undefined;
    const batch = early ? undefined : schedule.next();
    if (batch) return this.#turnOf(batch, 1);
    const scattered = early ?? (isDue ? undefined : scatter.next());
    return (
      scattered && {
        faults: scattered.candidates.map(({ fault }) => fault),
        take: (run) => this.#takeScattered(run, scattered),
      }
    );
  }

  /** Tries the next partitions side by side, and follows up the runs with the wanted failure, the quickest first. */
  *tryPartitions(): Steps {
    const { history, findings } = this.#host;
    const { partitions, used } = this.#coverage;
    const attempts = partitions.slice(0, Math.max(1, Math.min(history.slots, history.left.maxRuns)));
    const runs = yield* history.together(attempts.map((attempt) => attempt.map(({ fault }) => fault)));
    partitions.splice(0, attempts.length);
    for (const [i, { firings, failure }] of runs.entries()) {
      const attempt = attempts[i] ?? [];
      this.#host.ledger.fatesIn(0).set(attempt, 'settled');
      for (const candidate of attempt.filter(({ fault }) => firings.some((one) => one.fault === fault))) {
        used.add(candidate.fault.action);
        if (candidate === attempt[0]) this.#noteTried(candidate);
      }
      // A safe cluster refuses or times out under a partition.
      if (failure?.isWanted === false && firings.some(({ fault }) => isPartition(fault.action))) {
        const known = findings.intoleranceOf(failure.kind, ['partition']);
        findings.addIntolerance(failure.kind, {
          action: 'partition',
          failure: failure.line,
          count: (known?.count ?? 0) + 1,
        });
      }
    }
    for (const run of quickestFirst(runs)) yield* this.#pursuit.takePartition(run);
  }

  *#takeScattered(run: Run, { settle }: ScatteredRun): Steps {
    for (const { fault } of run.firings) this.#coverage.used.add(fault.action);
    settle(run, (yield* this.#bearingOf(run)) === 'too long');
  }

  /** Follows up a run's failure, and returns what it means for the run's other faults. Undefined if the run passed. */
  *#bearingOf(run: Run): Steps<Bearing | undefined> {
    if (run.failure === undefined) {
      if (this.#host.actions.some(isOrdering)) this.#coverage.offshoots.learn(run);
      return undefined;
    }
    const isOfDelays = run.firings.every(({ fault }) => isOrdering(fault.action));
    if (isOfDelays && this.#host.suite && (yield* this.#host.suite.take(run))) return 'dealt with';
    return yield* this.#pursuit.take(run, run.failure);
  }

  /** @param share the factor on the batch's delays: 0.5 repeats it with delays of half the length */
  #turnOf(batch: Batch, share: number): Turn {
    const candidates = firstOfEach(batch.attempts.flat(), ({ fault }) => JSON.stringify(fault));
    const faults = candidates.flatMap(({ fault }) =>
      scaled([fault], share * (this.#host.scales.get(fault.action) ?? 1)),
    );
    const faultOf = (candidate: Candidate): PlannedFault | undefined => faults[candidates.indexOf(candidate)];
    return { faults, take: (run) => this.#takeBatch(run, batch, faultOf, share) };
  }

  *#takeBatch(
    run: Run,
    batch: Batch,
    faultOf: (candidate: Candidate) => PlannedFault | undefined,
    share: number,
  ): Steps {
    const firingOf = (candidate: Candidate): Firing | undefined =>
      run.firings.find(({ fault }) => fault === faultOf(candidate));
    const effective = run.firings.filter((firing) => hasEffect(firing, run));
    const [missed, masked]: [Attempt[], Attempt[]] = [[], []];
    for (const attempt of batch.attempts) {
      const firings = attempt.flatMap((candidate) => firingOf(candidate) ?? []);
      // A failure ends the run early, so in a failed run any other fault may have masked this attempt.
      const isMasked = (run.failure ? run.firings : effective).some((firing) => !firings.includes(firing));
      for (const { fault } of firings) this.#coverage.used.add(fault.action);
      if (firings.length < attempt.length || firings.some(({ hasGivenWay }) => hasGivenWay))
        missed.push(attempt);
      else if (isMasked || attempt.length > 1) masked.push(attempt);
      else for (const candidate of attempt) this.#noteTried(candidate);
    }
    this.#coverage.hasReordered ||= effective.some((firing) => wasOvertaken(firing, run));
    const bearing = yield* this.#bearingOf(run);
    if (bearing !== 'dealt with') this.#masking = bearing === undefined ? 0 : this.#masking + 1;
    const isOften = this.#masking >= MASKING_FAILURES;
    const long = run.firings.filter(
      ({ fault: { action, ms = 0, quiet_ms: quietMs = ms } }) => isDelay(action) && quietMs >= 2 * MIN_MS,
    );
    if (long.length === 0 || (bearing !== 'too long' && !isOften)) return batch.settle(missed, masked);
    if (isOften) {
      for (const action of new Set(long.map(({ fault }) => fault.action)))
        this.#host.scales.set(action, (this.#host.scales.get(action) ?? 1) / 2);
      this.#masking = 0;
    }
    const again = this.#turnOf(batch, isOften ? share : share / 2);
    yield* again.take(yield* this.#host.history.probe(again.faults));
  }

  /**
   * A message that can be held counts as tried only after a hold of the message itself, and not of its reply or sender.
   */
  #noteTried(candidate: Candidate): void {
    const { point, fault } = candidate;
    this.#host.ledger.noteUnmasked(candidate);
    const mildest = mildestAt(point, this.#host.actions);
    if (mildest && isOrdering(mildest) && (fault.action !== mildest || fault.reply)) return;
    this.#host.ledger.noteTried(point);
    this.#coverage.tried.add(point);
  }
}

/**
 * Whether a fault may have changed the run. A hold that lasts until the system is quiet has not, unless it was
 * overtaken.
 */
function hasEffect(firing: Firing, run: Run): boolean {
  return firing.fault.quiet_ms === undefined || lacksSteps(run) || wasOvertaken(firing, run);
}

function wasOvertaken(firing: Firing, { events }: Run): boolean {
  return effectOf(firing, events)?.during.some(({ meaning }) => meaning.access !== 'none') ?? true;
}
