/**
 * The tool `run_experiment`: repeats the command of a system, or searches for injected faults that make it fail. A
 * system is a file that describes services and a command, and only those that the user named can run. A process runs
 * one experiment at a time. An experiment that outlasts a call is suspended, and a later call can resume it.
 */

import { join } from 'node:path';
import { ACTION_NAMES, type Action } from '#common/fault';
import { unknownValue } from '#common/nearest-name';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { HOW_TO_ALLOW } from '#common/safety/allowed-paths';
import { UserError } from '#common/user-error';
import type { ExperimentAnswer, ExperimentArguments } from '../arguments.ts';
import { ACTIONS, isPartition } from '../faults/actions.ts';
import { isPossible } from '../faults/check.ts';
import { instrumented } from '../provoke.ts';
import { checkSystem } from '../system/check-system.ts';
import type { SystemSpec } from '../system/spec.ts';
import type { NamedSystem } from './named-systems.ts';
import { type Prepared, prepare } from './prepare.ts';
import { readResumed } from './resume.ts';

const SEARCH_ARGUMENTS = ['actions', 'fails_with', 'seed', 'max_time_s'] as const;

/** `current` is the suspended experiment, if any. `busy` is the call that is running an experiment now. */
let current: Prepared | undefined;
let busy: { signal: AbortSignal | undefined; answer: Promise<unknown> } | undefined;

/** @throws UserError if the arguments are not allowed, another experiment is running, or the system cannot run */
export async function runExperiment(
  args: ExperimentArguments,
  systems: readonly NamedSystem[],
  context: RunContext,
): Promise<ExperimentAnswer> {
  if (Object.keys(args).length === 0) return listSystems(systems);
  // A canceled call is about to end, so wait for it instead of refusing.
  while (busy?.signal?.aborted) await busy.answer.catch(() => {});
  if (busy)
    throw new UserError(
      'Another experiment is running, and two would disturb each other. Wait for its answer.',
    );
  const answer = run(args, systems, context).finally(() => {
    busy = undefined;
  });
  busy = { signal: context.signal, answer };
  return answer;
}

async function run(
  args: ExperimentArguments,
  systems: readonly NamedSystem[],
  context: RunContext,
): Promise<ExperimentAnswer> {
  // A suspended experiment continues in memory. Any other search is resumed from its folder.
  const prepared =
    current && current.folder === args.resume ? current : await replace(args, systems, context);
  current = undefined;
  context.signal?.throwIfAborted();
  const isFinished = await prepared.advance(context);
  context.signal?.throwIfAborted();
  if (!isFinished) current = prepared;
  return prepared.answer(isFinished);
}

async function replace(
  given: ExperimentArguments,
  systems: readonly NamedSystem[],
  context: RunContext,
): Promise<Prepared> {
  const { args, saved } =
    given.resume === undefined ? { args: given } : readResumed(given.resume, given, context);
  const names = systems.map(({ name }) => name);
  const named = systems.find(({ name }) => name === args.system);
  if (args.system === undefined)
    throw new UserError(`"system" is missing; expected one of ${names.join(', ')}.`);
  if (named === undefined) throw new UserError(unknownValue('"system"', args.system, names));
  if ('problem' in named) throw new UserError(named.problem);
  checkArguments(args, named.system, named.file);
  const base = args.search || args.faults ? instrumented(named.system) : named.system;
  const system = { ...base, faults: [...named.system.faults, ...(args.faults ?? [])] };
  await checkSystem(system);
  const time = new Date().toISOString().slice(0, -1).replace(/[-:.]/g, '').replace('T', '-');
  const folder = given.resume ?? `recording-${time}`;
  if (!saved && context.mayRead?.(join(context.roots?.[0] ?? context.baseFolder, folder)) === false)
    throw new UserError(`The server has no allowed folder, so it cannot save a recording. ${HOW_TO_ALLOW}`);
  current?.experiment.close();
  current = undefined;
  return prepare({ ...named, system }, args, context.baseFolder, folder, saved);
}

function checkArguments(args: ExperimentArguments, system: SystemSpec, file: string): void {
  const misplaced = SEARCH_ARGUMENTS.find((name) => args[name] !== undefined);
  if (misplaced && !args.search)
    throw new UserError(`"${misplaced}" belongs to a search: add "search": true.`);
  if (args.search && args.repeat !== undefined)
    throw new UserError('A search chooses its own runs: leave out "repeat" or "search".');
  const wanted = [...(args.actions ?? []), ...(args.faults ?? []).map(({ action }) => action)];
  const refused = wanted.find((action) => !allowedActions(system).includes(action));
  if (refused)
    throw new UserError(
      `${refused} can harm data, so it runs only if "actions" in ${file} has it. Ask the user to add it, and to restart the server.`,
    );
}

function allowedActions({ actions = [] }: SystemSpec): Action[] {
  return ACTION_NAMES.filter((action) => !ACTIONS[action].isHarmful || actions.includes(action));
}

function listSystems(systems: readonly NamedSystem[]): ExperimentAnswer {
  return {
    verdict: `The user named ${counted(systems.length, 'system')}. Pass one as "system", with "search": true or with "faults".`,
    systems: systems.map((named) =>
      'problem' in named
        ? named
        : {
            name: named.name,
            file: named.file,
            services: named.system.services.map(({ name, tap, replica }) =>
              (tap ?? replica) ? `${name} (tapped)` : name,
            ),
            actions: allowedActions(named.system).filter(
              (action) => isPossible(action) && (!isPartition(action) || named.system.services.length > 1),
            ),
          },
    ),
  };
}
