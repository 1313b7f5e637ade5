/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import { type Namer, namerFrom } from '../events/names.ts';
import type { Unseen } from '../events/unseen.ts';
import { KINDS } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { Firing } from '../faults/firing.ts';
import { hasRole } from '../faults/targets.ts';
import type { Failure, Run, Steps, Strategy } from '../run.ts';
import type { Attempt, Candidate } from './candidates.ts';
import { causeOf, Findings, type Found } from './findings.ts';
import { followUp } from './follow-up.ts';
import { type Budget, History, SearchEnded, type Start } from './history.ts';
import { type Inquiry, scaled, shows } from './inquiry.ts';
import { planPartitions } from './partition-plan.ts';
import { runPlain } from './plain-runs.ts';
import { type Cast, findPoints, type Point } from './points.ts';
import { seededRandom } from './random.ts';
import { type Batch, Schedule } from './schedule.ts';
import { provePartition, quickestFirst } from './smallest-partition.ts';
import { planTracks } from './tracks.ts';

/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;

export interface SearchOptions extends Budget, Cast {
  readonly actions: readonly Action[];
  readonly seed: number;
  readonly isInstrumented: boolean;
  /** How many runs can go side by side. */
  readonly lanes?: number;
  /** Called when the first attempts at all points would take more than the budget. */
  onShortage(needed: Budget): void;
  /** Called when a failure is first seen, and when it is proved. */
  onSeen(run: Run): void;
  onFound(found: Found): void;
}

/** What the plain runs showed, and how far the faults have got. */
export interface Coverage {
  /** A run that passed. */
  readonly plain: Run;
  /** Set if the command fails on services that it has used before. */
  readonly onReuse: Failure | undefined;
  readonly points: readonly Point[];
  /** The single faults of each track's first stage. */
  readonly candidates: readonly Candidate[];
  /** The points at which a fault has fired that no other can have masked. */
  readonly tried: Set<Point>;
  /** The actions that have fired. */
  readonly used: Set<Action>;
  readonly schedule: Schedule;
  /** Those that are still to be tried. They come before the schedule. */
  readonly partitions: Attempt[];
  /** Whether any message passed a delayed one. */
  hasReordered: boolean;
  /** Looked for only if nothing was found. */
  unseen: readonly Unseen[];
}

export class Search implements Strategy {
  readonly history: History;
  readonly findings: Findings;
  readonly #options: SearchOptions;
  readonly #random: () => number;
  /** For each action, what is left of its durations. */
  readonly #scales = new Map<Action, number>();
  /** The faults that no other can have masked, by their points. */
  readonly #unmasked = new Map<Point, Set<string>>();
  readonly #seen = new Set<string>();
  #coverage: Coverage | undefined;
  #nameOf: Namer = () => '';
  #end: 'complete' | SearchEnded['reason'] | undefined;
  #isConfirming = false;
  #masking = 0;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    this.history = new History(options, options.lanes ?? 1);
    this.findings = new Findings(this.history);
  }

  /** Undefined until the plain runs are over. */
  get coverage(): Readonly<Coverage> | undefined {
    return this.#coverage;
  }

  /** `complete` if all that was planned was tried, or the named failure was found. Undefined while it could go on. */
  get end(): 'complete' | SearchEnded['reason'] | undefined {
    return this.#end;
  }

  /** `Run 9: 12 of 40 points tried, 0 found, about 35 s left` */
  get progress(): string {
    const run = `Run ${this.history.runs + 1}`;
    if (this.#coverage === undefined) return `${run}: without faults, to learn the messages`;
    const { tried, points, schedule, partitions } = this.#coverage;
    if (partitions.length > 0 && !this.#isConfirming)
      return `${run}: ${counted(partitions.length, 'partition')} left to try`;
    const leftMs = Math.max(0, Math.min(this.#costOf(schedule.left).maxMs, this.history.left.maxMs));
    const state = this.#isConfirming ? 'confirming a failure, then' : `${this.findings.found.length} found,`;
    return `${run}: ${tried.size} of ${points.length} points tried, ${state} about ${Math.ceil(leftMs / 1_000)} s left`;
  }

  /** @throws UserError if the system does not work without faults */
  *steps(): Steps {
    try {
      const coverage = yield* this.#survey();
      const isOver = (): boolean => this.#options.isNamed && this.findings.isSettled();
      while (coverage.partitions.length > 0 && !isOver()) yield* this.#tryPartitions(coverage);
      for (let batch = coverage.schedule.next(); batch && !isOver(); batch = coverage.schedule.next())
        yield* this.#try(batch, coverage);
      this.#end = 'complete';
    } catch (error) {
      if (!(error instanceof SearchEnded)) throw error;
      this.#end = error.reason;
    }
    // Every run of a cluster looks for its links.
    if (this.#coverage && this.findings.found.length === 0 && !this.#options.cluster)
      this.#coverage.unseen = yield* this.history.findUnseen();
  }

  /** Makes the plain runs, and plans the others. */
  *#survey(): Steps<Coverage> {
    const { actions, services, isNamed, isInstrumented, cluster } = this.#options;
    const isPartition = (action: Action): boolean => KINDS[action].hits === 'links';
    const { passed, onReuse } = yield* runPlain(this.history, isInstrumented);
    const [other, plain] = passed;
    this.#nameOf = namerFrom(other.events);
    const points = findPoints(plain, other, this.#nameOf, this.#options).points.filter(
      ({ isSpare }) => !isSpare,
    );
    const tracks = planTracks(points, {
      plain,
      actions: actions.filter((action) => !isPartition(action)),
      nameOf: this.#nameOf,
      isKnownToFail: isNamed || this.findings.flaky.length > 0,
      isTarget: (name, action) =>
        services.has(name) ||
        hasRole({ target: name }) ||
        (KINDS[action].hits === 'process' && plain.children.has(name)),
      random: this.#random,
    });
    const isTried = (attempt: Attempt): boolean =>
      attempt.every((candidate) => this.#unmasked.get(candidate.point)?.has(variantOf(candidate)));
    const schedule = new Schedule(tracks, isTried);
    const partitions = cluster && actions.some(isPartition) ? planPartitions(points, cluster, plain) : [];
    const candidates = [
      ...partitions.flatMap((attempt) => attempt.slice(0, 1)),
      ...tracks.flatMap(({ stages: [first] }) => first?.attempts.flat() ?? []),
    ];
    this.#coverage = {
      plain,
      onReuse,
      points,
      candidates,
      schedule,
      partitions,
      tried: new Set(),
      used: new Set(),
      hasReordered: false,
      unseen: [],
    };
    const [needed, left] = [this.#costOf(schedule.opening), this.history.left];
    if (
      partitions.length === 0 &&
      needed.maxRuns > 0 &&
      (needed.maxRuns > left.maxRuns || needed.maxMs > left.maxMs)
    )
      this.#options.onShortage(needed);
    return this.#coverage;
  }

  #costOf({ runs, delayMs }: Schedule['left']): Budget {
    return { maxRuns: runs, maxMs: runs * this.history.plainMs + delayMs };
  }

  /** Tries some side by side, and follows up those that have the failure, the quickest first. */
  *#tryPartitions({ partitions, used, tried }: Coverage): Steps {
    const { history, findings } = this;
    const { cluster, onSeen, onFound } = this.#options;
    if (history.left.maxMs <= 0 || history.left.maxRuns <= 0) throw new SearchEnded('budget');
    const attempts = partitions.splice(0, Math.min(history.lanes, history.left.maxRuns));
    const runs = yield* history.together(attempts.map((attempt) => attempt.map(({ fault }) => fault)));
    for (const [i, { firings }] of runs.entries())
      for (const { fault, point } of attempts[i] ?? [])
        if (firings.some((firing) => firing.fault === fault)) {
          used.add(fault.action);
          tried.add(point);
        }
    this.#isConfirming = true;
    for (const run of quickestFirst(runs)) {
      const { failure } = run;
      if (!cluster || !failure?.isWanted || !shows(run, failure.kind) || findings.isSettled()) continue;
      if (this.#seen.size < this.#seen.add(failure.kind).size) onSeen(run);
      const confirmed = yield* provePartition(this.#inquiryInto(failure, 'new'), run, cluster);
      const found = confirmed && findings.add(confirmed, failure.kind, undefined);
      if (found) onFound(found);
      if (history.left.maxMs <= 0) break;
    }
    this.#isConfirming = false;
  }

  #inquiryInto({ kind }: Failure, start: Start): Inquiry {
    return { history: this.history, kind, start, nameOf: this.#nameOf, random: this.#random };
  }

  *#try(batch: Batch, coverage: Coverage): Steps {
    // The last run is kept for the check of what the preloads have missed.
    const needsCheck = this.#options.isInstrumented && this.findings.found.length === 0;
    if (needsCheck && this.history.left.maxRuns <= 1) throw new SearchEnded('budget');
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

  #noteTried(candidate: Candidate, { tried }: Coverage): void {
    tried.add(candidate.point);
    this.#unmasked.getOrInsertComputed(candidate.point, () => new Set()).add(variantOf(candidate));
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
    const [{ findings }, inquiry] = [this, this.#inquiryInto(failure, start)];
    const timed = candidates.filter(({ fault }) => fault.quiet_ms === undefined);
    const result = yield* followUp(inquiry, run, this.#options.isNamed ? undefined : timed);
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

/** The faults at one point that make each other needless. */
function variantOf({ fault: { action, reply, target } }: Candidate): string {
  return `${action} ${reply} ${target}`;
}

/** A hold until things are quiet has none if nothing passed it. */
function hasEffect(firing: Firing, run: Run): boolean {
  return firing.fault.quiet_ms === undefined || wasOvertaken(firing, run);
}

function wasOvertaken(firing: Firing, { events }: Run): boolean {
  return effectOf(firing, events)?.during.some(({ meaning }) => meaning.access !== 'none') ?? true;
}
