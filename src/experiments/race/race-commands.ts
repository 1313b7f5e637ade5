/**
 * `dsdebug race`: runs two shell commands against each other in many orders, and compares each outcome with those of
 * running one after the other. This file wraps the commands as the operations of a `RaceSession`.
 */

import { shellQuote } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import { orUndefined } from '../machine/or-undefined.ts';
import { canPreload, NO_PRELOADS } from '../preloads/environment.ts';
import { learnCommand } from '../recording/settings-secrets.ts';
import { type Dialect, steadyPartOf } from './dialect.ts';
import { describeError } from './outcome.ts';
import { RaceSession } from './race-session.ts';
import { RaceSources } from './race-sources.ts';
import { isRefusal } from './refusals.ts';
import { Exit, Shell } from './shell.ts';
import type { RaceOptions, RaceReport } from './types.ts';

export interface CommandRace
  extends Pick<RaceOptions, 'ignore' | 'switches' | 'schedule' | 'budgetMs' | 'signal'> {
  /** The report calls the two commands `a` and `b`. */
  readonly commands: readonly [string, string];
  /** The path of a system file. */
  readonly system: string | undefined;
  readonly setup: string | undefined;
  readonly observe: string | undefined;
  /** A command that fails and has printed one of these texts has refused deliberately. */
  readonly allow: readonly string[];
  say(message: string): void;
  /** Called at the start, with a function that describes the current progress. */
  onStart(progress: () => string): void;
}

const OF_COMMANDS: Dialect = {
  name: (option) => (option === 'budgetMs' ? '--max-time' : `--${option}`),
  schedule: (text) => `--schedule ${shellQuote(text)}`,
  ignore: (paths) => paths.map((path) => `--ignore ${shellQuote(path)}`).join(' '),
  allow: (error) =>
    `--allow ${shellQuote(error instanceof Exit && error.reason ? steadyPartOf(error.reason) : describeError(error))}`,
  switches: '--switches 2',
  unheld: 'For a program in another language, give its servers taps and use dsdebug provoke',
};

/** @throws UserError if the commands fail with no race, or the reason of the signal */
export async function raceCommands(race: CommandRace): Promise<RaceReport> {
  const { commands, system, setup, observe, allow } = race;
  if (!canPreload()) throw new UserError(`cannot race two commands: ${NO_PRELOADS}.`);
  await using sources = new RaceSources();
  learnCommand([...commands, setup ?? '', observe ?? '']);
  await using services =
    system === undefined
      ? undefined
      : await (await import('./race-services.ts')).RaceServices.open(system, race.say);
  const shell = new Shell(sources, services);
  const operation = (line: string) => async (): Promise<void> => void (await shell.run(line, 'command'));
  const session = new RaceSession({
    ...race,
    async setup() {
      await services?.beginRun();
      if (setup !== undefined) await shell.runStep(setup, '--setup');
    },
    operations: { a: operation(commands[0]), b: operation(commands[1]) },
    observe: observe === undefined ? undefined : async () => dataOf(await shell.run(observe, '--observe')),
    teardown: () => shell.stop(),
    nameError: (error) => (error instanceof Exit ? `exit ${error.status}` : describeError(error)),
    allow: (error) =>
      error instanceof Exit &&
      (isRefusal({ message: error.output }) ||
        allow.some((text) => error.output.includes(text) || error.message === text)),
  });
  race.onStart(() => session.progress);
  try {
    return await session.run(sources, OF_COMMANDS);
  } finally {
    await shell.stop();
  }
}

/**
 * Parses the output of `--observe`. JSON becomes data, so that paths lead into it. Other output becomes one line or a
 * list of lines.
 */
function dataOf({ text, isWhole }: { text: string; isWhole: boolean }): unknown {
  if (!isWhole)
    throw new UserError('--observe has printed too much to compare. Let it print only what matters.');
  const parsed = (line: string): unknown => orUndefined(() => JSON.parse(line, keepDigits)) ?? line;
  const [whole, lines] = [parsed(text), text.trimEnd().split(/\r?\n/)];
  if (whole !== text) return whole;
  return lines.length === 1 ? lines[0] : lines.map(parsed);
}

/** Keeps a large integer as its text, because two different 64-bit ids may round to the same number. */
function keepDigits(_key: string, value: unknown, context?: { source?: string }): unknown {
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? context?.source : value;
}
