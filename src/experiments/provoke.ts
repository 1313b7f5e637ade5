/** A search from its settings to its answer, as the command line, the server and the library run it. */

import { ACTIONS, type Action, type Fault, formatFault } from '#common/fault';
import { counted } from '#common/plural';
import { shellQuote } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import { explain } from './answers/explain.ts';
import { narrowerSearches } from './answers/narrower.ts';
import { answerOf, describeTests, type SearchAnswer } from './answers/search-answer.ts';
import { Experiment } from './experiment.ts';
import { KINDS } from './faults/actions.ts';
import { isPossible } from './faults/check.ts';
import { canPreload } from './preloads/environment.ts';
import type { Budget } from './strategies/history.ts';
import { REPEATS } from './strategies/repeat.ts';
import { Search } from './strategies/search.ts';
import type { Site } from './system/site.ts';
import { type SystemSpec, startedServices } from './system/spec.ts';

export const DEFAULT_MAX_MS = 300_000;

export interface ProvokeSettings extends Budget {
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly seed: number;
  /** The words of `dsdebug record` before the faults, and those after them. */
  readonly options: readonly string[];
  readonly operands: readonly string[];
  /** Gets advice on the budget. */
  advise(message: string): void;
  /** Told of each failure when it is first seen, and when it is proved. */
  tell?(message: string): void;
}

export interface PreparedSearch {
  readonly experiment: Experiment;
  readonly search: Search;
  /** What was found so far. */
  answer(): SearchAnswer;
}

/** A system without any tap is instrumented, unless its user has said otherwise. */
export function instrumented(system: SystemSpec): SystemSpec {
  return {
    ...system,
    instrument: system.instrument ?? (canPreload() && system.services.every(({ tap }) => !tap)),
  };
}

/** @param given those that were asked for, if any @throws UserError if the system cannot be searched with them */
export function chooseActions(system: SystemSpec, given: readonly Action[] | undefined): readonly Action[] {
  if (system.command === undefined)
    throw new UserError('a search needs a test that passes: "command" in the system file, or -- COMMAND...');
  const wanted = given ?? system.actions ?? ACTIONS.filter((action) => !KINDS[action].isHarmful);
  const actions = wanted.filter(isPossible);
  const [obstacle] = wanted.flatMap((action) => KINDS[action].obstacle?.() ?? []);
  // A system file may be shared with other machines, so it only loses the action.
  if (obstacle !== undefined && (given !== undefined || actions.length === 0))
    throw new UserError(`${obstacle}.`);
  // It would fire, and hold nothing.
  const hasTap = system.services.some(({ tap }) => tap);
  return actions.filter(
    (action) => hasTap || !system.instrument || !(KINDS[action].hits === 'service' && KINDS[action].needsTap),
  );
}

export function prepareSearch(site: Site, settings: ProvokeSettings): PreparedSearch {
  const { spec, recording, interruption } = site;
  const { failsWith, options, operands } = settings;
  const searchOf = (command: readonly string[]): string =>
    [
      'dsdebug',
      'provoke',
      ...options,
      ...(failsWith === undefined ? [] : ['--fails-with', failsWith]),
      '--',
      ...command,
    ]
      .map(shellQuote)
      .join(' ');
  const search: Search = new Search({
    ...settings,
    services: startedServices(spec),
    isNamed: failsWith !== undefined,
    isInstrumented: spec.instrument === true,
    onShortage({ maxRuns, maxMs }) {
      const { points = [] } = search.coverage ?? {};
      const tests = describeTests(narrowerSearches(points, searchOf));
      const limit = maxRuns > search.history.left.maxRuns ? '--max-runs' : '--max-time';
      const remedy =
        tests.length > 0
          ? `Raise ${limit}, or narrow it.`
          : `If the command is a whole suite, run one test by its name; otherwise raise ${limit}.`;
      settings.advise(
        `a first attempt at each of the ${counted(points.length, 'point')} needs ${counted(maxRuns, 'run')} and about ${Math.ceil(maxMs / 1_000)} s, which is more than the budget. ${remedy}`,
      );
      for (const line of tests) settings.tell?.(line);
    },
    onSeen: ({ number, failure }) =>
      settings.tell?.(
        `run ${number} failed with "${failure?.line}". Looking for the cause, and for a proof.`,
      ),
    onFound({ trials, group, failure, example, faults }) {
      experiment.file(trials, group);
      const cause = explain(example).orders[0] ?? faults.map(formatFault).join(' with ');
      if (failsWith === undefined)
        settings.tell?.(`found "${failure.line}": ${cause}. Looking for others; Ctrl-C ends that.`);
    },
  });
  const experiment = new Experiment(site, search, { failsWith, digits: 3 });
  const commandOf = (faults: readonly Fault[], isFresh: boolean): string =>
    [
      ...[
        'dsdebug',
        'record',
        ...options,
        ...(spec.instrument && !options.includes('--instrument') ? ['--instrument'] : []),
        ...(isFresh && !spec.fresh ? ['--fresh'] : []),
      ],
      ...[
        '--repeat',
        String(REPEATS),
        ...faults.flatMap((fault) => ['--fault', formatFault(fault)]),
        ...operands,
      ],
    ]
      .map(shellQuote)
      .join(' ');
  const answer = (): SearchAnswer =>
    answerOf(search, {
      ...settings,
      spec,
      out: recording.path,
      seconds: Math.round(experiment.activeMs / 1_000),
      stoppedBy: interruption.signal.aborted ? 'was interrupted' : 'is not finished',
      commandOf,
      searchOf,
    });
  return { experiment, search, answer };
}
