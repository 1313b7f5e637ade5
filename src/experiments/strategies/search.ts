/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import { lacksSteps } from '../events/event-list.ts';
import { type Namer, namerFrom } from '../events/names.ts';
import { ACTIONS, type Fault, isDelay, isOrdering, isPartition } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { Firing } from '../faults/firing.ts';
import { hasRole } from '../faults/targets.ts';
import type { Failure, Run, Steps, Strategy } from '../run.ts';
import type { SearchFacts } from '../verdicts/search-outcome.ts';
import type { Attempt, Candidate } from './candidates.ts';
import type { Coverage } from './coverage.ts';
import { causeOf, Findings, type Found, type Occurrence } from './findings.ts';
import { findIntolerance, followUp } from './follow-up.ts';
import { type Budget, History, SearchEnded, type Start } from './history.ts';
import { type Inquiry, reproduce, scaled, shows } from './inquiry.ts';
import { Ledger } from './ledger.ts';
import { planPartitions } from './partition-plan.ts';
import { runPlain } from './plain-runs.ts';
import { type Cast, findPoints, MAX_POINTS } from './points.ts';
import type { Progress } from './progress.ts';
import { seededRandom } from './random.ts';
import { type Batch, Schedule, type Track } from './schedule.ts';
import { provePartition, quickestFirst } from './smallest-partition.ts';
import { mildestAt, planRest, planTracks, type Scenario } from './tracks.ts';

/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;
/** How often the points that are still untried get a fault in the end. A message may not come in every run. */
const LAST_ROUNDS = 2;
/** The runs in which a failure of an earlier run may come again. */
const REVISITS = 3;

export interface SearchOptions extends Budget, Cast {
  readonly actions: readonly Action[];
  readonly seed: number;
  readonly isInstrumented: boolean;
  /** How many runs can go side by side. */
  readonly slots?: number;
  /** That of the search which this one resumes. */
  readonly earlier?: Progress | undefined;
  /** Called when the first attempts at all points would take more than the budget. */
  onShortage(needed: Budget): void;
  /** Called when a failure is first seen, and when it is proved. */
  onSeen(run: Run): void;
  onFound(found: Found): void;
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
  readonly #seen = new Set<string>();
  #nameOf: Namer = () => '';
  #isConfirming = false;
  #masking = 0;
  #rounds: number;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    const { slots = 1, earlier } = options;
    this.history = new History(options, slots, earlier);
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
      hasFired: Boolean(used?.size),
      hasNeverPassed: history.hasNeverPassed,
      failingStreak: history.failingStreak,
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

  /** `Run 9: 12 of 40 points tried, 0 found, about 35 s left` */
  get progress(): string {
    const run = `Run ${this.history.runs + 1}`;
    if (this.coverage === undefined) return `${run}: without faults, to learn the messages`;
    const { tried, points, schedule, partitions } = this.coverage;
    if (partitions.length > 0 && !this.#isConfirming)
      return `${run}: ${counted(partitions.length, 'partition')} left to try`;
    const leftMs = Math.max(0, Math.min(this.#costOf(schedule.left).maxMs, this.history.left.maxMs));
    const state = this.#isConfirming ? 'confirming a failure, then' : `${this.findings.proved.length} found,`;
    return `${run}: ${tried.size} of ${points.length} points tried, ${state} about ${Math.ceil(leftMs / 1_000)} s left`;
  }

  /** @throws UserError if the system does not work without faults */
  *steps(): Steps {
    try {
      const { coverage, scenario } = yield* this.#survey();
      const inherited = new Set(this.#options.earlier?.unconfirmed.map(({ kind }) => kind));
      yield* this.#revisit(coverage, ({ kind, isWanted }) => isWanted && inherited.has(kind));
      while (coverage.partitions.length > 0 && !this.#isOver) yield* this.#tryPartitions(coverage);
      yield* this.#follow(coverage);
      yield* this.#tryRest(coverage, scenario);
      yield* this.#revisit(coverage, ({ isWanted }) => !isWanted);
      this.end = 'complete';
    } catch (error) {
      if (!(error instanceof SearchEnded)) throw error;
      this.end = error.reason;
    }
    if (this.coverage && this.findings.proved.length === 0 && !this.#options.cluster)
      yield* this.history.findUnseen();
  }

  get #isOver(): boolean {
    return this.#options.isNamed && this.findings.isSettled();
  }

  /** Makes the plain runs, and plans the others. */
  *#survey(): Steps<{ coverage: Coverage; scenario: Scenario }> {
    const { actions, services, isNamed, isInstrumented, cluster, earlier } = this.#options;
    const { passed, onReuse } = yield* runPlain(this.history, isInstrumented);
    const [other, plain] = passed;
    this.#nameOf = namerFrom(other.events);
    const { points: all, unnamed } = findPoints(plain, other, this.#nameOf, this.#options);
    this.#ledger.enter(all);
    const main = all.filter(({ isSpare }) => !isSpare);
    const scenario: Scenario = {
      plain,
      actions: actions.filter((action) => !isPartition(action)),
      nameOf: this.#nameOf,
      isKnownToFail: isNamed || this.findings.flaky.length > 0,
      isTarget: (name, action) =>
        services.has(name) ||
        hasRole({ target: name }) ||
        (ACTIONS[action].hits === 'process' && plain.children.has(name)),
      random: this.#random,
    };
    const tracks = planTracks(main, scenario);
    const schedule = this.#scheduleOf(tracks, 0);
    const partitions = cluster && actions.some(isPartition) ? planPartitions(main, cluster, plain) : [];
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
      needed.maxRuns > 0 &&
      (needed.maxRuns > left.maxRuns || needed.maxMs > left.maxMs)
    )
      this.#options.onShortage(needed);
    return { coverage, scenario };
  }

  #scheduleOf(tracks: readonly Track[], round: number): Schedule {
    return new Schedule(tracks, this.#ledger.fatesIn(round), (attempt) =>
      attempt.every((candidate) => this.#ledger.isUnmasked(candidate)),
    );
  }

  *#follow(coverage: Coverage): Steps {
    const { schedule } = coverage;
    for (let batch = schedule.next(); batch && !this.#isOver; batch = schedule.next())
      yield* this.#try(batch, coverage);
  }

  /** Gives a fault to each point that has had none of its own: the spare ones, and those whose faults were masked or missed. */
  *#tryRest(coverage: Coverage, scenario: Scenario): Steps {
    do {
      const rest = coverage.points.filter((point) => !coverage.tried.has(point) && !point.event.isUnsafe);
      for (let from = 0; from < rest.length && !this.#isOver; from += MAX_POINTS) {
        const tracks = planRest(rest.slice(from, from + MAX_POINTS), scenario);
        coverage.schedule = this.#scheduleOf(tracks, this.#rounds + 1);
        yield* this.#follow(coverage);
      }
    } while (++this.#rounds % LAST_ROUNDS > 0);
  }

  /** Brings some unconfirmed failures about again, and follows them up. */
  *#revisit(coverage: Coverage, isDue: (seen: Occurrence) => boolean): Steps {
    for (const seen of this.findings.unconfirmed.filter(isDue)) {
      const { faults, kind, isWanted } = seen;
      // Only a delay can be intolerable, and a stored fault may have an action that this search was not given.
      const isFit = ({ action }: Fault): boolean =>
        this.#options.actions.includes(action) && (isWanted || isDelay(action));
      if (faults.length === 0 || !faults.every(isFit)) continue;
      const inquiry = this.#inquiryInto(kind, 'new');
      let run: Run | undefined;
      for (let i = 0; i < REVISITS && run === undefined && !this.#isOver; i++) {
        this.#checkBudget();
        run = yield* reproduce(inquiry, faults);
      }
      if (run?.failure === undefined) continue;
      if (faults.some(({ action }) => isPartition(action))) yield* this.#pursuePartition(run);
      else if (isWanted) yield* this.#mayMask(run, run.failure, coverage);
      else yield* this.#pursue(run, run.failure, 'new', coverage);
    }
  }

  /** @throws SearchEnded if no new attempt may begin */
  #checkBudget(): void {
    const { maxMs, maxRuns } = this.history.left;
    // The last run is kept for the check of what the preloads have missed.
    const needsCheck = this.#options.isInstrumented && this.findings.proved.length === 0;
    if (maxMs <= 0 || maxRuns <= Number(needsCheck)) throw new SearchEnded('budget');
  }

  #costOf({ runs, delayMs }: Schedule['left']): Budget {
    return { maxRuns: runs, maxMs: runs * this.history.plainMs + delayMs };
  }

  /** Tries some side by side, and follows up those that have the failure, the quickest first. */
  *#tryPartitions(coverage: Coverage): Steps {
    const { history, findings } = this;
    const { partitions, used } = coverage;
    this.#checkBudget();
    const attempts = partitions.splice(0, Math.min(history.slots, history.left.maxRuns));
    const runs = yield* history.together(attempts.map((attempt) => attempt.map(({ fault }) => fault)));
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
        findings.addIntolerance(failure, 'partition', (known?.count ?? 0) + 1);
      }
    }
    for (const run of quickestFirst(runs))
      if ((yield* this.#pursuePartition(run)) && history.left.maxMs <= 0) break;
  }

  /** @returns whether the run had a failure to follow up */
  *#pursuePartition(run: Run): Steps<boolean> {
    const [{ findings }, { cluster, onSeen, onFound }, { failure }] = [this, this.#options, run];
    if (!cluster || !failure?.isWanted || !shows(run, failure.kind) || findings.isSettled()) return false;
    if (this.#seen.size < this.#seen.add(failure.kind).size) onSeen(run);
    this.#isConfirming = true;
    const confirmed = yield* provePartition(this.#inquiryInto(failure.kind, 'new'), run, cluster);
    this.#isConfirming = false;
    const found = confirmed && findings.add(confirmed, failure.kind, undefined);
    if (found) onFound(found);
    return true;
  }

  #inquiryInto(kind: string, start: Start): Inquiry {
    return { history: this.history, kind, start, nameOf: this.#nameOf, random: this.#random };
  }

  *#try(batch: Batch, coverage: Coverage): Steps {
    this.#checkBudget();
    const candidates = firstOfEach(batch.attempts.flat(), ({ fault }) => JSON.stringify(fault));
    const faults = candidates.flatMap(({ fault }) => scaled([fault], this.#scales.get(fault.action) ?? 1));
    const run = yield* this.history.explore(faults);
    const firingOf = (candidate: Candidate): Firing | undefined =>
      run.firings.find(({ fault }) => fault === faults[candidates.indexOf(candidate)]);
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
    if (run.failure === undefined) this.#masking = 0;
    else if ((yield* this.#mayMask(run, run.failure, coverage)) && this.#halve(run))
      return yield* this.#try(batch, coverage);
    batch.settle(missed, masked);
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

  /** Follows a failure up if it is new. @returns whether it is of no interest, and may hide others */
  *#mayMask(run: Run, failure: Failure, coverage: Coverage): Steps<boolean> {
    const actions = run.firings.map(({ fault }) => fault.action);
    const causes = actions.map((action) => causeOf(failure.kind, action));
    const known = this.findings.intoleranceOf(failure.kind, actions);
    if (known) known.count++;
    else if (causes.length > 0 && failure.isWanted && !this.findings.isSettled(causes)) {
      if (this.#seen.size < this.#seen.add(failure.kind).size && !this.history.isFlaky(failure.kind))
        this.#options.onSeen(run);
      this.#isConfirming = true;
      const hasResult = yield* this.#pursue(run, failure, 'new', coverage);
      // Some failures need what an earlier run leaves behind, such as an open connection or a loaded script.
      const mayNeedUse = !run.hasNewServices && this.#options.services.size > 0;
      if (!hasResult && mayNeedUse) yield* this.#pursue(run, failure, 'warm', coverage);
      this.#isConfirming = false;
    } else if (!this.history.isFlaky(failure.kind)) this.#masking++;
    return (
      this.findings.intoleranceOf(failure.kind, actions) !== undefined || this.#masking >= MASKING_FAILURES
    );
  }

  /** @returns whether it has led to a result */
  *#pursue(run: Run, failure: Failure, start: Start, { candidates }: Coverage): Steps<boolean> {
    const [{ findings }, inquiry] = [this, this.#inquiryInto(failure.kind, start)];
    const timed = candidates.filter(({ fault }) => fault.quiet_ms === undefined);
    const result = yield* failure.isWanted
      ? followUp(inquiry, run, this.#options.isNamed ? undefined : timed)
      : findIntolerance(inquiry, run, timed);
    if (result === undefined) return false;
    if ('confirmed' in result) {
      const found = findings.add(result.confirmed, failure.kind, result.traced);
      if (found) this.#options.onFound(found);
    } else findings.addIntolerance(failure, result.faults[0]?.action ?? 'hold', 1 + result.elsewhere);
    return true;
  }

  /** @returns whether any action's delays are now shorter */
  #halve({ firings }: Run): boolean {
    const actions = new Set(
      firings.flatMap(({ fault: { action, ms = 0, quiet_ms: quietMs = ms } }) =>
        quietMs >= 2 * MIN_MS ? action : [],
      ),
    );
    for (const action of actions) this.#scales.set(action, (this.#scales.get(action) ?? 1) / 2);
    this.#masking = 0;
    return actions.size > 0;
  }
}

/** A hold until things are quiet has none if nothing passed it. */
function hasEffect(firing: Firing, run: Run): boolean {
  return firing.fault.quiet_ms === undefined || lacksSteps(run) || wasOvertaken(firing, run);
}

function wasOvertaken(firing: Firing, { events }: Run): boolean {
  return effectOf(firing, events)?.during.some(({ meaning }) => meaning.access !== 'none') ?? true;
}
