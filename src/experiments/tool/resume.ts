/**
 * Reads the folder of an unfinished search for faults, and returns the arguments with which `run_experiment`
 * continues that search.
 */

import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { SEARCH_FILE } from '#formats/files/recording-manifest';
import { readSearch, type SavedSearch } from '../answers/saved-search.ts';
import { type ExperimentArguments, MAX_SECONDS } from '../arguments.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { DEFAULT_MAX_MS } from '../provoke.ts';

/**
 * A stored command is never run: the folder only names a system, and its arguments are checked like those of any
 * call.
 * @throws UserError if the search cannot be resumed
 */
export function readResumed(
  folder: string,
  given: ExperimentArguments,
  { baseFolder, mayRead }: RunContext,
): { args: ExperimentArguments; saved: SavedSearch } {
  const refusal = (why: string): UserError => new UserError(`"${folder}" cannot be resumed: ${why}.`);
  const path = resolve(baseFolder, folder);
  const isAllowed = (one: string): boolean =>
    mayRead?.(orUndefined(() => realpathSync.native(one)) ?? one) !== false;
  if (!isAllowed(path) || !isAllowed(join(path, SEARCH_FILE)))
    throw refusal('it is outside the allowed folders');
  const saved = readSearch(path, folder);
  const { call } = saved.origin;
  if (call === undefined)
    throw refusal(
      'the command line began it, and a call never runs a stored command. Use dsdebug provoke --resume',
    );
  if (given.system !== undefined && given.system !== call.system)
    throw refusal(`it searched "${call.system}", and not "${given.system}"`);
  const secret = { fault: 'faults', 'fails-with': 'fails_with' } as const;
  const again = Object.entries(secret).flatMap(([option, name]) =>
    saved.masked.includes(option) ? name : [],
  );
  const missing = again.find((name) => given[name] === undefined);
  if (missing) throw refusal(`its "${missing}" had a secret, which was not stored. Pass that argument again`);
  // The earlier budget may cover only the runs without faults, so a resumed search gets at least the default.
  const seconds = Math.min(MAX_SECONDS, Math.max(call.max_time_s ?? 0, DEFAULT_MAX_MS / 1_000));
  const args = {
    ...call,
    ...Object.fromEntries(again.map((name) => [name, given[name]])),
    search: true,
    max_time_s: given.max_time_s ?? seconds,
  };
  return { args, saved };
}
