/** A search from its settings to its answer, as the command line, the server and the library run it. */

import { ACTIONS, type Action, type Fault, formatFault } from '#common/fault';
import { shellQuote } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import { answerOf, type SearchAnswer } from './answers/search-answer.ts';
import { Experiment } from './experiment.ts';
import { KINDS } from './faults/actions.ts';
import { isPossible } from './faults/check.ts';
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
  /** Told of each failure once it is confirmed. */
  onFound?(failure: string): void;
}

export interface PreparedSearch {
  readonly experiment: Experiment;
  readonly search: Search;
  /** What was found so far. */
  answer(): SearchAnswer;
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
  return actions;
}

export function prepareSearch(site: Site, settings: ProvokeSettings): PreparedSearch {
  const { spec, recording, interruption } = site;
  const { failsWith, options, operands } = settings;
  const search = new Search({
    ...settings,
    services: startedServices(spec),
    isNamed: failsWith !== undefined,
    say: settings.advise,
    onFound({ trials, group, failure }) {
      experiment.file(trials, group);
      settings.onFound?.(failure.line);
    },
  });
  const experiment = new Experiment(site, search, { failsWith, digits: 3 });
  const commandOf = (faults: readonly Fault[], isFresh: boolean): string =>
    [
      ...['dsdebug', 'record', ...options, ...(isFresh && !spec.fresh ? ['--fresh'] : [])],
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
    });
  return { experiment, search, answer };
}
