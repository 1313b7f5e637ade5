/**
 * The search of `dsdebug provoke`, which looks for the smallest fault that makes a passing command fail. It makes plain
 * (fault-free) runs, lists their points (the events at which a fault can fire), and plans the faults. The explorer then
 * makes the runs, and the pursuit shrinks and proves each failure. docs/provoke.md describes the method.
 */

import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import { seededRandom } from '#common/random';
import { lacksSteps } from '../events/event-list.ts';
import { namerFrom } from '../events/names.ts';
import { ACTIONS, type Fault, isOrdering, isPartition } from '../faults/actions.ts';
import { hasRole } from '../faults/targets.ts';
import type { Steps, Strategy } from '../run.ts';
import type { CommandSpec } from '../system/spec.ts';
import type { SearchFacts } from '../verdicts/search-outcome.ts';
import { faultAt } from './candidates.ts';
import type { Coverage } from './coverage.ts';
import { Explorer } from './explorer.ts';
import { Findings } from './findings.ts';
import { type Budget, History, SearchEnded } from './history.ts';
import { Ledger } from './ledger.ts';
import { Offshoots } from './offshoots.ts';
import { planPartitions } from './partition-plan.ts';
import { runPlain } from './plain-runs.ts';
import { type Cast, findPoints, MAX_POINTS } from './points.ts';
import type { Progress } from './progress.ts';
import { Pursuit, type Reporter } from './pursuit.ts';
import { Scatter } from './scatter.ts';
import { Schedule, type Track } from './schedule.ts';
import { slotsAfter } from './side-by-side.ts';
import { Suite } from './suite.ts';
import { delaysAt, mildestAt, planRest, planTracks, type Scenario } from './tracks.ts';

/** At the end, each untried point gets a fault in up to two rounds, since a message may not come in every run. */
const LAST_ROUNDS = 2;
export interface SearchOptions extends Budget, Cast, Reporter {
  readonly actions: readonly Action[];
  readonly seed: number;
  readonly marginMs: number;
  readonly isInstrumented: boolean;
  /** How many runs can go side by side, and how many may if the plain ones share nothing. */
  readonly slots?: number;
  readonly mostSlots?: number;
  /** The saved state of the search that this one resumes. */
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

export class Search implements Strategy {
  readonly history: History;
  readonly findings: Findings;
  /** Undefined until the plain runs are over. */
  coverage: Readonly<Coverage> | undefined;
  /** `complete` if all that was planned was tried, or the named failure was found. Undefined while it could go on. */
  end: 'complete' | SearchEnded['reason'] | undefined;
  readonly #options: SearchOptions;
  readonly #random: () => number;
  /** For each action, the factor on its delays: 1 at first, and 0.5 after they were halved once. */
  readonly #scales: Map<Action, number>;
  readonly #ledger: Ledger;
  #pursuit: Pursuit | undefined;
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
      hiddenFailure: this.history.hiddenFailure,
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
      hasHiddenFailure: history.hiddenFailure !== undefined,
      hasBypass: history.bypasses.length > 0,
      untried: points.length + unnamed.length - (tried?.size ?? 0),
      isTruncated,
      unseen: history.unseen,
      hasOpaqueRivals: history.opaqueRivals.size > 0,
      // Every run of a cluster looks for its links.
      hasLooked: history.hasLooked || this.#options.cluster !== undefined,
    };
  }

  /** `Run 9: 31 of 40 points delayed, 12 tried alone, 0 found, at most 35 s left` */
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
      const { coverage, scenario, pursuit, explorer } = yield* this.#survey();
      const inherited = new Set(this.#options.earlier?.unconfirmed.map(({ kind }) => kind));
      yield* pursuit.revisit(({ kind, isWanted }) => isWanted && inherited.has(kind));
      while (coverage.partitions.length > 0 && !this.#isOver) yield* explorer.tryPartitions();
      yield* explorer.follow();
      if (!this.#options.part) yield* this.#tryRest(coverage, scenario, explorer);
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
  *#survey(): Steps<{ coverage: Coverage; scenario: Scenario; pursuit: Pursuit; explorer: Explorer }> {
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
      offshoots: new Offshoots(points),
      schedule,
      partitions: partitions.filter((attempt) => fates.get(attempt) === undefined),
      tried: new Set(points.filter((point) => this.#ledger.isTried(point))),
      used: new Set(earlier?.used),
      hasReordered: earlier?.hasReordered ?? false,
    };
    this.coverage = coverage;
    if (actions.some(isOrdering)) for (const run of passed) coverage.offshoots.learn(run);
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
    const shared = { ...this.#options, history, findings, pursuit };
    const suite = history.isSuite
      ? new Suite({ ...shared, search: (...test) => this.#searchAlone(...test) })
      : undefined;
    for (const run of failed) yield* suite?.take(run) ?? [];
    const host = { ...shared, suite, ledger: this.#ledger, scales: this.#scales, isOver: () => this.#isOver };
    return { coverage, scenario, pursuit, explorer: new Explorer(coverage, pursuit, host) };
  }

  #scheduleOf(tracks: readonly Track[], round: number): Schedule {
    return new Schedule(tracks, this.#ledger.fatesIn(round), (attempt) =>
      attempt.every((candidate) => this.#ledger.isUnmasked(candidate)),
    );
  }

  /** Gives a fault to each point that has had none of its own: the spare ones, and those whose faults were masked or missed. */
  *#tryRest(coverage: Coverage, scenario: Scenario, explorer: Explorer): Steps {
    do {
      const rest = coverage.points.filter((point) => !coverage.tried.has(point) && !point.event.isUnsafe);
      for (let from = 0; from < rest.length && !this.#isOver; from += MAX_POINTS) {
        const tracks = planRest(rest.slice(from, from + MAX_POINTS), scenario);
        coverage.schedule = this.#scheduleOf(tracks, this.#rounds + 1);
        yield* explorer.follow();
      }
    } while (++this.#rounds % LAST_ROUNDS > 0);
  }

  #costOf({ runs, delayMs }: Schedule['left']): Budget {
    return { maxRuns: runs, maxMs: (runs * this.history.plainMs + delayMs) / this.history.slots };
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
}
