/** A search from its settings to its answer, as the command line, the server and the library run it. */

import { ACTION_NAMES, type Action, formatFault } from '#common/fault';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import { commandLines, type Wording } from './answers/command-lines.ts';
import { explain } from './answers/explain.ts';
import { withoutKnownSecrets } from './answers/known-secrets.ts';
import {
  discardSearch,
  type Origin,
  type Proof,
  type SavedSearch,
  saveSearch,
} from './answers/saved-search.ts';
import { answerOf, conclusionOf, proofOf, type SearchAnswer } from './answers/search-answer.ts';
import { PARTITIONS_NEED_TEXT } from './answers/search-gaps.ts';
import { describeUnsearchable } from './answers/unsearchable.ts';
import { Experiment } from './experiment.ts';
import { ACTIONS, isPartition } from './faults/actions.ts';
import { isPossible } from './faults/check.ts';
import { canPreload } from './preloads/environment.ts';
import type { Steps } from './run.ts';
import type { Found } from './strategies/findings.ts';
import type { Budget } from './strategies/history.ts';
import { Unsearchable } from './strategies/plain-runs.ts';
import type { Cluster } from './strategies/points.ts';
import { Search } from './strategies/search.ts';
import { groupsOf, hasTaps, isCluster, type SystemSpec, startedServices } from './system/spec.ts';
import { mostSlotsOf, slotsOf, type Workspace } from './system/workspace.ts';
import { DEFAULT_MARGIN_MS } from './verdicts/found.ts';
import type { Conclusion } from './verdicts/search-outcome.ts';

export const DEFAULT_MAX_MS = 300_000;
const QUOTED_STEPS = 6;

export interface ProvokeSettings extends Budget, Omit<Wording, 'cwd'> {
  readonly actions: readonly Action[];
  readonly seed: number;
  readonly failsWith: string | undefined;
  /** `--margin`: a failure that needs only a delay is reported if it needs less than this. */
  readonly marginMs?: number | undefined;
  readonly origin: Origin;
  /** The folder of the search. A resumed search records into a subfolder of it. */
  readonly folder: string;
  readonly earlier?: SavedSearch | undefined;
  /** Gets advice on the budget. */
  advise(message: string): void;
  /** Told of each failure when it is first seen, and when it is proved. */
  tell?(message: string): void;
}

export interface PreparedSearch {
  readonly experiment: Experiment;
  readonly search: Search;
  /**
   * Advances the experiment, and saves the search. If the system stops working after the plain runs, the search ends,
   * and still answers with what it has found.
   * @returns whether the search has ended
   * @throws UserError if the system cannot run
   */
  run(advance: () => Promise<boolean>): Promise<boolean>;
  conclusion(): Conclusion;
  /** What was found so far. */
  answer(): SearchAnswer;
}

/** A system without any tap is instrumented, unless its user has said otherwise. */
export function instrumented(system: SystemSpec): SystemSpec {
  return {
    ...system,
    instrument: system.instrument ?? (canPreload() && !hasTaps(system)),
  };
}

/** Why a search cannot try partitions in this system. Undefined if it can. */
function whyNoPartitions(system: SystemSpec, failsWith: string | undefined): string | undefined {
  if (!isCluster(system) || system.services.length < 2)
    return 'a search tries partitions only in a cluster: give its services "ports" and "replicas"';
  return failsWith === undefined ? PARTITIONS_NEED_TEXT : undefined;
}

/**
 * @param given the actions that the user asked for, if any
 * @throws UserError if the system cannot be searched with them
 */
export function chooseActions(
  system: SystemSpec,
  given: readonly Action[] | undefined,
  failsWith: string | undefined,
): readonly Action[] {
  if (system.command === undefined)
    throw new UserError('a search needs a test that passes: "command" in the system file, or -- COMMAND...');
  const wanted = given ?? system.actions ?? ACTION_NAMES.filter((action) => !ACTIONS[action].isHarmful);
  const unfit = whyNoPartitions(system, failsWith);
  if (unfit !== undefined && (given?.some(isPartition) || wanted.every(isPartition)))
    throw new UserError(`${unfit}.`);
  const actions = wanted.filter((action) => isPossible(action) && !(unfit && isPartition(action)));
  const [obstacle] = wanted.flatMap((action) => ACTIONS[action].obstacle?.() ?? []);
  // A system file may be shared between machines, so an action of it that this machine lacks is dropped without an
  // error.
  if (obstacle !== undefined && (given !== undefined || actions.length === 0))
    throw new UserError(`${obstacle}.`);
  // Without a tap, an action that needs one would fire and hold nothing.
  const hasTap = hasTaps(system);
  return actions.filter(
    (action) =>
      hasTap || !system.instrument || !(ACTIONS[action].hits === 'service' && ACTIONS[action].needsTap),
  );
}

function clusterOf(spec: SystemSpec): Cluster {
  const groups = groupsOf(spec);
  const replicas = new Set([...groups.values()].flat());
  for (const { name } of spec.services) if (!replicas.has(name)) groups.set(name, [name]);
  return { groups, replicas };
}

export function prepareSearch(workspace: Workspace, settings: ProvokeSettings): PreparedSearch {
  const { spec, recording, interruption } = workspace;
  const { failsWith, origin, folder, earlier } = settings;
  const lines = commandLines(spec, folder, { ...settings, cwd: origin.cwd });
  if (whyNoPartitions(spec, failsWith) === PARTITIONS_NEED_TEXT)
    settings.advise(`${PARTITIONS_NEED_TEXT}. This search tries none.`);
  const search: Search = new Search({
    ...settings,
    earlier: earlier?.progress,
    services: startedServices(spec),
    isNamed: failsWith !== undefined,
    isInstrumented: spec.instrument === true,
    marginMs: settings.marginMs ?? DEFAULT_MARGIN_MS,
    slots: slotsOf(workspace),
    mostSlots: mostSlotsOf(workspace),
    cluster: isCluster(spec) ? clusterOf(spec) : undefined,
    onShortage({ maxRuns, maxMs }) {
      const { points = [] } = search.coverage ?? {};
      const limit = maxRuns > search.history.left.maxRuns ? '--max-runs' : '--max-time';
      settings.advise(
        `a first attempt at each of the ${counted(points.length, 'point')} needs ${counted(maxRuns, 'run')} and about ${Math.ceil(maxMs / 1_000)} s, which is more than the budget. Run one test by its name, or raise ${limit}.`,
      );
    },
    onSeen: ({ number }, failure) =>
      settings.tell?.(`run ${number} failed with "${failure.line}". Looking for the cause, and for a proof.`),
    onFound(found) {
      const { trials, group, failure, faults } = found;
      experiment.file(trials, group);
      const { late, order } = explain(found);
      const cause = late?.replace('It', 'it') ?? order ?? faults.map(formatFault).join(' with ');
      if (failsWith === undefined)
        settings.tell?.(`found "${failure.line}": ${cause}. Looking for others; Ctrl-C ends that.`);
    },
  });
  let breakdown: string | undefined;
  const told = new WeakMap<Found, Proof>();
  const proofs = (): Proof[] => [
    ...(earlier?.proofs ?? []),
    ...search.findings.found.map((found) =>
      told.getOrInsertComputed(found, () => proofOf(found, search, spec, recording.path)),
    ),
  ];
  const activeMs = (): number => (earlier?.activeMs ?? 0) + experiment.activeMs;
  const conclusion = (): Conclusion =>
    conclusionOf(search, { isInterrupted: interruption.signal.aborted, breakdown });
  const save = (): void => {
    const isFinished = search.end === 'complete' && ['found', 'nothing found'].includes(conclusion().outcome);
    const saved = { origin, isFinished, activeMs: activeMs(), proofs: proofs(), progress: search.saved };
    const problem = saveSearch(folder, saved, earlier);
    if (problem !== undefined) recording.report(problem);
  };
  const experiment: Experiment = new Experiment(
    workspace,
    {
      steps: () => beforeEach(search.steps(), save),
      get progress() {
        return search.progress;
      },
    },
    { failsWith, digits: 3 },
  );
  const run = async (advance: () => Promise<boolean>): Promise<boolean> => {
    save();
    try {
      return await advance();
    } catch (error) {
      if (error instanceof Unsearchable) throw refusalOf(error, settings);
      if (!(error instanceof UserError)) throw error;
      // A signal also ends services that are just starting.
      if (interruption.signal.aborted) return true;
      if (search.coverage === undefined && search.findings.proved.length === 0) throw error;
      breakdown = error.message;
      return true;
    } finally {
      // A system that never ran leaves nothing in the way of another try with the same folder.
      if (search.history.runs === 0 && !earlier && !interruption.signal.aborted) discardSearch(folder);
      else save();
    }
  };
  const answer = (): SearchAnswer =>
    answerOf(search, {
      ...settings,
      ...lines,
      spec,
      proofs: proofs(),
      seconds: Math.round(activeMs() / 1_000),
      isInterrupted: interruption.signal.aborted,
      breakdown,
    });
  return { experiment, search, run, conclusion, answer: () => withoutKnownSecrets(answer()) };
}

/**
 * The error for a command that cannot be searched. Without `tell`, the error itself quotes a failed run's last steps.
 */
function refusalOf(error: Unsearchable, { tell }: ProvokeSettings): UserError {
  const { message, sequence } = withoutKnownSecrets(describeUnsearchable(error));
  if (sequence.length === 0) return new UserError(message);
  if (tell === undefined)
    return new UserError(`${message} Its last steps: ${sequence.slice(-QUOTED_STEPS).join('; ')}`);
  for (const line of ['the sequence of a failed run:', ...sequence.map((step) => `  ${step}`)]) tell(line);
  return new UserError(message);
}

/** The same steps, with a call before each request for runs. */
function* beforeEach(steps: Steps, call: () => void): Steps {
  for (let next = steps.next(); !next.done; next = steps.next(yield next.value)) call();
}
