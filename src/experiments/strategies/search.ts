/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import { lacksSteps } from '../events/event-list.ts';
import { namerFrom } from '../events/names.ts';
import { ACTIONS, type Fault, isDelay, isOrdering, isPartition } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { Firing, PlannedFault } from '../faults/firing.ts';
import { hasRole } from '../faults/targets.ts';
import type { Run, Steps, Strategy } from '../run.ts';
import type { CommandSpec } from '../system/spec.ts';
import type { SearchFacts } from '../verdicts/search-outcome.ts';
import { type Attempt, type Candidate, faultAt } from './candidates.ts';
import type { Coverage } from './coverage.ts';
import { Findings } from './findings.ts';
import { type Budget, History, SearchEnded } from './history.ts';
import { scaled } from './inquiry.ts';
import { Ledger } from './ledger.ts';
import { planPartitions } from './partition-plan.ts';
import { runPlain } from './plain-runs.ts';
import { type Cast, findPoints, MAX_POINTS } from './points.ts';
import type { Progress } from './progress.ts';
import { type Bearing, Pursuit, type Reporter } from './pursuit.ts';
import { seededRandom } from './random.ts';
import { Scatter, type ScatteredRun } from './scatter.ts';
import { type Batch, Schedule, type Track } from './schedule.ts';
import { slotsAfter } from './side-by-side.ts';
import { quickestFirst } from './smallest-partition.ts';
import { Suite } from './suite.ts';
import { delaysAt, mildestAt, planRest, planTracks, type Scenario } from './tracks.ts';

/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;
/** How often the points that are still untried get a fault in the end. A message may not come in every run. */
const LAST_ROUNDS = 2;
/** If messages conflict, holds for an order begin after so many scattered runs. Otherwise each scale has had its turn by then. */
const SCATTERED_FIRST = 2;
/** From then on, so many of twelve runs are scattered ones. A suite has far too many points for a hold at each. */
const SCATTERED_OF_12 = { withConflicts: 2, without: 6, suite: 9 };
/** The share of the time that is left when the failures that had to wait get their turn. */
const CATCH_UP_SHARE = 0.25;

export interface SearchOptions extends Budget, Cast, Reporter {
  readonly actions: readonly Action[];
  readonly seed: number;
  readonly marginMs: number;
  readonly isInstrumented: boolean;
  /** How many runs can go side by side, and how many may if the plain ones share nothing. */
  readonly slots?: number;
  readonly mostSlots?: number;
  /** That of the search which this one resumes. */
  readonly earlier?: Progress | undefined;
  /** Set for the search of one test that has failed in its suite, under these delays. */
  readonly part?: {
    readonly of: History;
    readonly command: CommandSpec;
    readonly suspects: readonly Fault[];
  };
  /** Called when the first attempts at all points would take more than the budget. */
  onShortage(needed: Budget): void;
}

/** The faults of one run, and what becomes of its result. */
interface Turn {
  readonly faults: readonly PlannedFault[];
  take(run: Run): Steps;
}

export class Search implements Strategy {
  readonly history: History;
  readonly findings: Findings;
  /** Undefined until the plain runs are over. */
  coverage: Readonly<Coverage> | undefined;
  /** `complete` if all that was planned was tried, or the named failure was found. Undefined while it could go on. */
  end: 'complete' | SearchEnded['reason'] | undefined;
  readonly #options: SearchOptions;
  readonly #random: () => number;
  /** For each action, what is left of its durations. */
  readonly #scales: Map<Action, number>;
  readonly #ledger: Ledger;
  #pursuit: Pursuit | undefined;
  #suite: Suite | undefined;
  #turns = 0;
  #masking = 0;
  #rounds: number;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    const { slots = 1, earlier, part } = options;
    this.history = new History(options, slots, earlier, part);
    this.findings = new Findings(this.history, earlier);
    this.#ledger = new Ledger(earlier?.ledger);
    this.#scales = new Map(earlier?.scales);
    this.#rounds = earlier?.rounds ?? 0;
  }

  /** What a later search needs to go on from here. */
  get saved(): Progress {
    const { used = [], hasReordered = false } = this.coverage ?? this.#options.earlier ?? {};
    return {
      runs: this.history.runs,
      rounds: this.#rounds,
      turns: this.coverage?.scatter.turns ?? this.#options.earlier?.turns ?? 0,
      ledger: this.#ledger.saved,
      unseen: this.history.unseen,
      opaqueRivals: [...this.history.opaqueRivals],
      used: [...used],
      hasReordered,
      scales: [...this.#scales],
      ...this.findings.saved,
    };
  }

  /** What its verdict depends on, apart from what ended it from outside. */
  get facts(): Omit<SearchFacts, 'isInterrupted' | 'hasBrokenDown'> {
    const { history, findings } = this;
    const { points = [], unnamed = [], tried, used, isTruncated = false } = this.coverage ?? {};
    return {
      proved: findings.proved.length,
      unproved: findings.unconfirmed.length,
      isComplete: this.end === 'complete',
      isEmptyShare: this.end === 'empty',
      hasFired: Boolean(used?.size),
      hasNeverPassed: history.hasNeverPassed,
      streak: history.streak,
      hasIdleFault: history.idleFaults.length > 0,
      hasBypass: history.bypasses.length > 0,
      untried: points.length + unnamed.length - (tried?.size ?? 0),
      isTruncated,
      unseen: history.unseen,
      hasOpaqueRivals: history.opaqueRivals.size > 0,
      // Every run of a cluster looks for its links.
      hasLooked: history.hasLooked || this.#options.cluster !== undefined,
    };
  }

  /** `Run 9: 31 of 40 points delayed, 12 ruled out, 0 found, at most 35 s left` */
  get progress(): string {
    const run = `Run ${this.history.runs + 1}`;
    if (this.coverage === undefined) return `${run}: without faults, to learn the steps`;
    const { tried, points, partitions, scatter } = this.coverage;
    if (this.#pursuit?.isBusy) return `${run}: shrinking and proving a failure`;
    if (partitions.length > 0) return `${run}: ${counted(partitions.length, 'partition')} left to try`;
    const left = `at most ${Math.ceil(Math.max(0, this.history.left.maxMs) / 1_000)} s left`;
    return `${run}: ${Math.max(scatter.reached, tried.size)} of ${points.length} points delayed, ${tried.size} tried alone, ${this.findings.proved.length} found, ${left}`;
  }

  /** @throws Unsearchable */
  *steps(): Steps {
    try {
      const { coverage, scenario, pursuit } = yield* this.#survey();
      const inherited = new Set(this.#options.earlier?.unconfirmed.map(({ kind }) => kind));
      yield* pursuit.revisit(({ kind, isWanted }) => isWanted && inherited.has(kind));
      while (coverage.partitions.length > 0 && !this.#isOver) yield* this.#tryPartitions(coverage, pursuit);
      yield* this.#follow(coverage, pursuit);
      if (!this.#options.part) yield* this.#tryRest(coverage, scenario, pursuit);
      yield* pursuit.catchUp();
      yield* pursuit.revisit(({ kind, isWanted }) => !isWanted && inherited.has(kind));
      if (!this.facts.hasLooked && this.findings.proved.length === 0 && !this.#options.part)
        yield* this.history.probe([], 'new', { findsUnseen: true });
      this.end = 'complete';
    } catch (error) {
      if (!(error instanceof SearchEnded)) throw error;
      this.end = error.reason;
    }
  }

  get #isOver(): boolean {
    const [{ isNamed, part }, { findings }] = [this.#options, this];
    return part ? findings.proved.length + findings.intolerant.length > 0 : isNamed && findings.isSettled();
  }

  /** Makes the plain runs, and plans the others. */
  *#survey(): Steps<{ coverage: Coverage; scenario: Scenario; pursuit: Pursuit }> {
    const {
      actions,
      services,
      isNamed,
      isInstrumented,
      cluster,
      earlier,
      marginMs,
      part,
      mostSlots = 1,
    } = this.#options;
    const [{ history, findings }, random] = [this, this.#random];
    // Every run of a cluster looks for its links.
    const { passed, failed, onReuse } = yield* runPlain(history, isInstrumented, cluster === undefined);
    const [other, plain] = passed;
    history.hasBegun = true;
    if (!history.areRunsApart && history.hasLooked) history.slots = slotsAfter(other, plain, mostSlots);
    const nameOf = namerFrom(other.events);
    // Each stage can take seconds for a suite, and signals and progress must get their turn.
    yield [];
    const { points: all, unnamed } = findPoints(plain, other, nameOf, this.#options);
    yield [];
    this.#ledger.enter(all);
    const main = all.filter(({ isSpare }) => !isSpare);
    const scenario: Scenario = {
      plain,
      actions: actions.filter((action) => !isPartition(action)),
      nameOf,
      marginMs,
      isKnownToFail: isNamed || this.findings.flaky.length > 0,
      isTarget: (name, action) =>
        services.has(name) ||
        hasRole({ target: name }) ||
        (ACTIONS[action].hits === 'process' && plain.children.has(name)),
      random,
    };
    const tracks = part ? [] : planTracks(main, scenario);
    const schedule = this.#scheduleOf(tracks, 0);
    const partitions =
      cluster && actions.some(isPartition)
        ? planPartitions(
            main.filter(({ isTiming }) => !isTiming),
            cluster,
            plain,
          )
        : [];
    const triggers = new Set(partitions.flat().map(({ point }) => point));
    const points = all.filter((point) => triggers.has(point) || mildestAt(point, actions));
    const fates = this.#ledger.fatesIn(0);
    const coverage: Coverage = {
      plain,
      onReuse,
      points,
      unnamed,
      hasIdlePoints: points.length < all.length,
      isTruncated: passed.some(lacksSteps) || (services.size > 0 && plain.overflowed.size > 0),
      candidates: [
        ...partitions.flatMap((attempt) => attempt.slice(0, 1)),
        ...tracks.flatMap(({ stages: [first] }) => first?.attempts.flat() ?? []),
      ],
      delays: main
        .flatMap((point) =>
          delaysAt(point, scenario.actions).map(([action, variant]) => ({
            point,
            fault: faultAt(point, { action, ms: 1 }, variant, scenario.isTarget),
          })),
        )
        .sort((a, b) => a.point.event.number - b.point.event.number),
      scatter: new Scatter(points, scenario, this.#ledger, {
        isSuite: history.isSuite,
        suspects: part?.suspects,
        turns: earlier?.turns ?? 0,
      }),
      schedule,
      partitions: partitions.filter((attempt) => fates.get(attempt) === undefined),
      tried: new Set(points.filter((point) => this.#ledger.isTried(point))),
      used: new Set(earlier?.used),
      hasReordered: earlier?.hasReordered ?? false,
    };
    this.coverage = coverage;
    const [needed, left] = [this.#costOf(schedule.opening), this.history.left];
    if (
      partitions.length === 0 &&
      !history.isSuite &&
      needed.maxRuns > 0 &&
      (needed.maxRuns > left.maxRuns || needed.maxMs > left.maxMs)
    )
      this.#options.onShortage(needed);
    const hasServices = services.size > 0;
    const pursuit = new Pursuit({
      ...this.#options,
      history,
      findings,
      nameOf,
      random,
      hasServices,
      delays: coverage.delays,
    });
    this.#pursuit = pursuit;
    if (history.isSuite) {
      this.#suite = new Suite({
        ...this.#options,
        history,
        findings,
        pursuit,
        search: (...part) => this.#searchAlone(...part),
      });
      for (const run of failed) yield* this.#suite.take(run);
    }
    return { coverage, scenario, pursuit };
  }

  #scheduleOf(tracks: readonly Track[], round: number): Schedule {
    return new Schedule(tracks, this.#ledger.fatesIn(round), (attempt) =>
      attempt.every((candidate) => this.#ledger.isUnmasked(candidate)),
    );
  }

  /** Makes the runs of the scatter and the schedule, as many at a time as can go side by side. */
  *#follow(coverage: Coverage, pursuit: Pursuit): Steps {
    const { history } = this;
    while (!this.#isOver) {
      if (history.left.maxMs < CATCH_UP_SHARE * this.#options.maxMs) yield* pursuit.catchUp();
      // A named time-out waits only until a shorter delay has had its chance to cause it.
      else if (this.#options.isNamed && !coverage.scatter.isOpening && coverage.scatter.hasReachedAll)
        yield* pursuit.catchUp(({ isWanted }) => isWanted);
      if (this.#isOver) return;
      const turns: Turn[] = [];
      while (turns.length < Math.max(1, Math.min(history.slots, history.left.maxRuns))) {
        const turn = this.#nextTurn(coverage, pursuit);
        if (turn === undefined) break;
        turns.push(turn);
      }
      if (turns.length === 0) return;
      const runs = yield* history.probeAll(turns.map(({ faults }) => faults));
      for (const [i, run] of runs.entries()) if (!this.#isOver) yield* turns[i]?.take(run) ?? [];
    }
  }

  #nextTurn(coverage: Coverage, pursuit: Pursuit): Turn | undefined {
    const { scatter, schedule, candidates } = coverage;
    const hasConflicts = !this.history.isSuite && candidates.some(({ fault }) => fault.until !== undefined);
    const isFirst = hasConflicts ? scatter.turns < SCATTERED_FIRST : scatter.isOpening;
    const share =
      SCATTERED_OF_12[this.history.isSuite ? 'suite' : hasConflicts ? 'withConflicts' : 'without'];
    const isDue = isFirst || (++this.#turns * share) % 12 < share;
    const early = isDue ? scatter.next() : undefined;
    const batch = early ? undefined : schedule.next();
    if (batch) return this.#turnOf(batch, 1, coverage, pursuit);
    const scattered = early ?? (isDue ? undefined : scatter.next());
    return (
      scattered && {
        faults: scattered.candidates.map(({ fault }) => fault),
        take: (run) => this.#takeScattered(run, scattered, coverage, pursuit),
      }
    );
  }

  /** Gives a fault to each point that has had none of its own: the spare ones, and those whose faults were masked or missed. */
  *#tryRest(coverage: Coverage, scenario: Scenario, pursuit: Pursuit): Steps {
    do {
      const rest = coverage.points.filter((point) => !coverage.tried.has(point) && !point.event.isUnsafe);
      for (let from = 0; from < rest.length && !this.#isOver; from += MAX_POINTS) {
        const tracks = planRest(rest.slice(from, from + MAX_POINTS), scenario);
        coverage.schedule = this.#scheduleOf(tracks, this.#rounds + 1);
        yield* this.#follow(coverage, pursuit);
      }
    } while (++this.#rounds % LAST_ROUNDS > 0);
  }

  #costOf({ runs, delayMs }: Schedule['left']): Budget {
    return { maxRuns: runs, maxMs: (runs * this.history.plainMs + delayMs) / this.history.slots };
  }

  /** Tries some side by side, and follows up those that have the failure, the quickest first. */
  *#tryPartitions(coverage: Coverage, pursuit: Pursuit): Steps {
    const { history, findings } = this;
    const { partitions, used } = coverage;
    const attempts = partitions.slice(0, Math.max(1, Math.min(history.slots, history.left.maxRuns)));
    const runs = yield* history.together(attempts.map((attempt) => attempt.map(({ fault }) => fault)));
    partitions.splice(0, attempts.length);
    for (const [i, { firings, failure }] of runs.entries()) {
      const attempt = attempts[i] ?? [];
      this.#ledger.fatesIn(0).set(attempt, 'settled');
      for (const candidate of attempt.filter(({ fault }) => firings.some((one) => one.fault === fault))) {
        used.add(candidate.fault.action);
        if (candidate === attempt[0]) this.#noteTried(candidate, coverage);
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
    for (const run of quickestFirst(runs)) yield* pursuit.takePartition(run);
  }

  *#takeScattered(run: Run, { settle }: ScatteredRun, coverage: Coverage, pursuit: Pursuit): Steps {
    for (const { fault } of run.firings) coverage.used.add(fault.action);
    settle(run, (yield* this.#bearingOf(run, pursuit)) === 'too long');
  }

  /** Undefined if it has passed. */
  *#bearingOf(run: Run, pursuit: Pursuit): Steps<Bearing | undefined> {
    if (run.failure === undefined) return undefined;
    const isOfDelays = run.firings.every(({ fault }) => isOrdering(fault.action));
    if (isOfDelays && this.#suite && (yield* this.#suite.take(run))) return 'dealt with';
    return yield* pursuit.take(run, run.failure);
  }

  /** Searches one test of the suite, within the same budget. */
  *#searchAlone(command: CommandSpec, suspects: readonly Fault[]): Steps<Findings> {
    const part = { of: this.history, command, suspects };
    const quiet = { onSeen() {}, onFound() {}, onShortage() {} };
    const search = new Search({
      ...this.#options,
      ...quiet,
      earlier: undefined,
      seed: this.#options.seed + this.history.runs,
      part,
    });
    yield* search.steps();
    return search.findings;
  }

  /** @param share what is left of its delays */
  #turnOf(batch: Batch, share: number, coverage: Coverage, pursuit: Pursuit): Turn {
    const candidates = firstOfEach(batch.attempts.flat(), ({ fault }) => JSON.stringify(fault));
    const faults = candidates.flatMap(({ fault }) =>
      scaled([fault], share * (this.#scales.get(fault.action) ?? 1)),
    );
    const faultOf = (candidate: Candidate): PlannedFault | undefined => faults[candidates.indexOf(candidate)];
    return { faults, take: (run) => this.#takeBatch(run, batch, faultOf, share, coverage, pursuit) };
  }

  *#takeBatch(
    run: Run,
    batch: Batch,
    faultOf: (candidate: Candidate) => PlannedFault | undefined,
    share: number,
    coverage: Coverage,
    pursuit: Pursuit,
  ): Steps {
    const firingOf = (candidate: Candidate): Firing | undefined =>
      run.firings.find(({ fault }) => fault === faultOf(candidate));
    const effective = run.firings.filter((firing) => hasEffect(firing, run));
    const [missed, masked]: [Attempt[], Attempt[]] = [[], []];
    for (const attempt of batch.attempts) {
      const firings = attempt.flatMap((candidate) => firingOf(candidate) ?? []);
      // The failure of a run ends it, whichever of its faults was the cause.
      const isMasked = (run.failure ? run.firings : effective).some((firing) => !firings.includes(firing));
      for (const { fault } of firings) coverage.used.add(fault.action);
      if (firings.length < attempt.length || firings.some(({ hasGivenWay }) => hasGivenWay))
        missed.push(attempt);
      else if (isMasked || attempt.length > 1) masked.push(attempt);
      else for (const candidate of attempt) this.#noteTried(candidate, coverage);
    }
    coverage.hasReordered ||= effective.some((firing) => wasOvertaken(firing, run));
    const bearing = yield* this.#bearingOf(run, pursuit);
    if (bearing !== 'dealt with') this.#masking = bearing === undefined ? 0 : this.#masking + 1;
    const isOften = this.#masking >= MASKING_FAILURES;
    const long = run.firings.filter(
      ({ fault: { action, ms = 0, quiet_ms: quietMs = ms } }) => isDelay(action) && quietMs >= 2 * MIN_MS,
    );
    if (long.length === 0 || (bearing !== 'too long' && !isOften)) return batch.settle(missed, masked);
    if (isOften) {
      for (const action of new Set(long.map(({ fault }) => fault.action)))
        this.#scales.set(action, (this.#scales.get(action) ?? 1) / 2);
      this.#masking = 0;
    }
    const again = this.#turnOf(batch, isOften ? share : share / 2, coverage, pursuit);
    yield* again.take(yield* this.history.probe(again.faults));
  }

  /** A message that can be held counts as tried only once it was, and not for a fault at its reply or its sender. */
  #noteTried(candidate: Candidate, { tried }: Coverage): void {
    const { point, fault } = candidate;
    this.#ledger.noteUnmasked(candidate);
    const mildest = mildestAt(point, this.#options.actions);
    if (mildest && isOrdering(mildest) && (fault.action !== mildest || fault.reply)) return;
    this.#ledger.noteTried(point);
    tried.add(point);
  }
}

/** A hold until things are quiet has none if nothing passed it. */
function hasEffect(firing: Firing, run: Run): boolean {
  return firing.fault.quiet_ms === undefined || lacksSteps(run) || wasOvertaken(firing, run);
}

function wasOvertaken(firing: Firing, { events }: Run): boolean {
  return effectOf(firing, events)?.during.some(({ meaning }) => meaning.access !== 'none') ?? true;
}
