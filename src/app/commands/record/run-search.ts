/** Runs `dsdebug provoke`. */

import { ACTIONS, type Action, type Fault, formatFault } from '../../../common/fault.ts';
import { unknownValue } from '../../../common/nearest-name.ts';
import { shellQuote } from '../../../common/safety/command-line.ts';
import { maskArguments } from '../../../common/safety/mask-secrets.ts';
import { UserError } from '../../../common/user-error.ts';
import { answerOf, renderAnswer } from '../../../experiments/search/answer.ts';
import { Lab } from '../../../experiments/search/lab.ts';
import { Search } from '../../../experiments/search/search.ts';
import type { System } from '../../../experiments/system.ts';
import type { CommandInput, Terminal } from '../define-command.ts';
import { SYSTEM_OPTIONS } from './options.ts';
import { Session } from './session.ts';
import { milliseconds, readSettings, wholeNumber } from './settings.ts';

const DEFAULT_MAX_MS = 300_000;
const MAX_NUMBER = 1_000_000_000;
const DELAYS: readonly Action[] =
  process.platform === 'win32' ? ['hold', 'isolate'] : ['hold', 'pause', 'isolate'];
/** Enough runs for a verification. */
const REPEATS = 6;

/** @returns 1 if it found a failure, and otherwise 0 @throws UserError if the system cannot run, or always fails */
export async function provoke(input: CommandInput, terminal: Terminal): Promise<number> {
  const settings = await readSettings(input);
  const { system, out } = settings;
  if (system.command.length === 0)
    throw new UserError('provoke needs a test that passes: "command" in the system file, or -- COMMAND...');
  const failsWith = input.text('fails-with');
  if (failsWith === '') throw new UserError('--fails-with is empty; give a text or leave it out');
  const actions = readActions(input, system);
  const seed = wholeNumber('--seed', input.text('seed') ?? '1', 0, MAX_NUMBER);
  const budget = {
    maxRuns: wholeNumber('--max-runs', input.text('max-runs') ?? String(MAX_NUMBER), 1, MAX_NUMBER),
    maxMs: milliseconds(input, 'max-time') ?? DEFAULT_MAX_MS,
  };
  const session = new Session({ ...settings, isRepeated: true }, terminal, () =>
    describeProgress(search, lab),
  );
  const { recorder, say } = session;
  const lab = new Lab(recorder, out, budget, failsWith);
  const services = new Set(
    system.services.flatMap(({ name, command }) => (command === undefined ? [] : name)),
  );
  const search = new Search(lab, { actions, services, seed, stopsAtFirst: failsWith !== undefined, say });
  await session.run(async () => {
    await lab.begin();
    await search.run().finally(() => lab.end());
    return { run: 0 };
  });
  const isInterrupted = recorder.interruption.aborted;
  const answer = answerOf(search, lab, {
    actions,
    failsWith,
    isInterrupted,
    commandOf: (faults) => recordCommand(input, faults),
  });
  terminal.out(input.flag('json') ? `${JSON.stringify(answer, null, 2)}\n` : renderAnswer(answer));
  return Number(answer.failures.length > 0);
}

function readActions(input: CommandInput, system: System): readonly Action[] {
  const names = input.all('actions').flatMap((list) => list.split(','));
  const given = names.map((name) => {
    const action = ACTIONS.find((own) => own === name.trim());
    if (action === undefined) throw new UserError(unknownValue('--actions', name, ACTIONS));
    return action;
  });
  const actions = given.length > 0 ? given : (system.actions ?? DELAYS);
  if (actions.includes('pause') && !DELAYS.includes('pause'))
    throw new UserError('Windows has no signal that stops a process, so leave pause out of the actions.');
  return actions;
}

function describeProgress({ tried, points, found }: Search, { runs, leftMs }: Lab): string {
  const left = `at most ${Math.max(0, Math.ceil(leftMs / 1_000))} s left`;
  return `Run ${runs + 1}: ${tried.size} of ${points.length} points tried, ${found.length} found, ${left}`;
}

function recordCommand(input: CommandInput, faults: readonly Fault[]): string {
  const options = Object.entries(SYSTEM_OPTIONS).flatMap(([name, { type }]) => {
    if (name === 'out') return [];
    if (type === 'boolean') return input.flag(name) ? `--${name}` : [];
    return input.all(name).flatMap((value) => [`--${name}`, value]);
  });
  const ofFaults = faults.flatMap((fault) => ['--fault', formatFault(fault)]);
  const command = input.positionals.length > 0 ? ['--', ...maskArguments(input.positionals)] : [];
  return ['dsdebug', 'record', ...options, '--repeat', String(REPEATS), ...ofFaults, ...command]
    .map(shellQuote)
    .join(' ');
}
