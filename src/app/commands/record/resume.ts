/**
 * Joins the options of `dsdebug provoke --resume` with the stored options of the *search* that it continues. A
 * search tries injected faults until a command fails. Its earlier runs only count if the system is the same, so
 * most options must not change. Secrets are stored masked, and must be given again.
 */

import { resolve } from 'node:path';
import { errorReason } from '#common/errors';
import { shellQuote } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import { optionWords } from '#experiments/answers/command-lines';
import { COMMAND, type Origin, readSearch, type SavedSearch } from '#experiments/answers/saved-search';
import { DEFAULT_MAX_MS } from '#experiments/provoke';
import type { CommandInput } from '../define-command.ts';

/** The options that apply to one call only, and are not stored. */
const OF_ONE_CALL = ['resume', 'out', 'report', 'json', 'max-runs'];
/** The stored options that may change on resuming, since they do not alter the system under test. */
const CHANGEABLE = ['max-time', 'port', 'host', 'ready-timeout', 'seed'];

export interface Resumption {
  /** The folder that holds the search's runs, as a path that is valid in the search's working directory. */
  readonly folder: string;
  readonly saved: SavedSearch;
  /** The stored and the new options together, as if the user had typed them all. */
  readonly input: CommandInput;
  /** Whether the user started this command in the search's working directory. */
  readonly isInCwd: boolean;
}

/** The options that a search stores. */
export function optionsOf({ command, all, positionals }: CommandInput): Origin['options'] {
  const names = Object.keys(command.options).filter((name) => !OF_ONE_CALL.includes(name));
  const options = {
    ...Object.fromEntries(names.map((name) => [name, all(name)])),
    [COMMAND]: [...positionals],
  };
  return Object.fromEntries(Object.entries(options).filter(([, values]) => values.length > 0));
}

/** Changes to the working folder of the search. @throws UserError if it cannot be resumed with these options */
export function resume(name: string, input: CommandInput): Resumption {
  if (name.trim() === '') throw new UserError('--resume is empty; give the folder of a search');
  const [absolute, out] = [resolve(name), input.text('out')];
  if (out !== undefined && resolve(out) !== absolute)
    throw new UserError('a resumed search records into the folder of --resume; leave --out out');
  const { origin, masked } = readSearch(name);
  const given = optionsOf(input);
  const label = (option: string): string => (option === COMMAND ? 'the command after --' : `--${option}`);
  const missing = masked.filter((option) => given[option] === undefined);
  if (missing.length > 0)
    throw new UserError(
      `the search stored no secret, so give ${missing.map(label).join(' and ')} again, with the real values: ${wordsOf(input, origin.options, missing)}`,
    );
  const changed = Object.keys(given).find(
    (option) =>
      ![...CHANGEABLE, ...masked].includes(option) &&
      JSON.stringify(given[option]) !== JSON.stringify(origin.options[option]),
  );
  if (changed !== undefined)
    throw new UserError(
      `${label(changed)} is not that of the search in ${name}, whose runs would then show nothing. Leave it out, or start a new search.`,
    );
  const isInCwd = process.cwd() === origin.cwd;
  try {
    process.chdir(origin.cwd);
  } catch (error) {
    throw new UserError(`the search ran in ${origin.cwd}, which cannot be used: ${errorReason(error)}.`);
  }
  // A stored time limit is kept only if it is above the default. A shorter limit may be used up by the first runs,
  // which have no faults.
  const { 'max-time': times = [], ...stored } = origin.options;
  const longer = times.filter((seconds) => 1_000 * Number(seconds) > DEFAULT_MAX_MS);
  const options: Origin['options'] = { ...stored, 'max-time': longer, ...given };
  const all = (option: string): string[] =>
    OF_ONE_CALL.includes(option) ? input.all(option) : (options[option] ?? []);
  const folder = isInCwd ? name : absolute;
  return {
    folder,
    saved: readSearch(folder),
    isInCwd,
    input: {
      ...input,
      all,
      text: (option) => all(option).at(-1),
      flag: (option) => all(option).length > 0,
      positionals: all(COMMAND),
    },
  };
}

/** The named options as they would be typed in a shell. */
export function wordsOf(
  { command }: CommandInput,
  options: Origin['options'],
  names: readonly string[] = Object.keys(options),
): string {
  const words = names.flatMap((name) => {
    const values = options[name] ?? [];
    if (name === COMMAND) return [COMMAND, ...values];
    return command.options[name]?.type === 'boolean'
      ? `--${name}`
      : values.flatMap((value) => optionWords(name, value));
  });
  return words.map(shellQuote).join(' ');
}
