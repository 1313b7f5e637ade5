/**
 * Reads the systems on which the MCP server may run experiments. A system is a file that describes services and a
 * command to run. Only the user names these files, as in `DSDEBUG_SYSTEMS`, and they are read once, so that a model
 * cannot choose what runs.
 */

import { delimiter, resolve } from 'node:path';
import { UserError } from '#common/user-error';
import { checkSystem } from '../system/check-system.ts';
import { readSystemFile } from '../system/read-system.ts';
import { SERVICE_NAME, type SystemSpec } from '../system/spec.ts';

export type NamedSystem = { readonly name: string; readonly file: string } & (
  | { readonly system: SystemSpec }
  /** Why the system cannot be used. */
  | { readonly problem: string }
);

/** @param list `NAME=FILE`, separated as in `PATH`. An entry that cannot be used has a `problem`. */
export function readNamedSystems(list: string): Promise<NamedSystem[]> {
  const entries = list.split(delimiter).filter((entry) => entry.trim() !== '');
  const names = entries.map((entry) => entry.split('=', 1)[0]?.trim() ?? '');
  return Promise.all(
    entries.map(async (entry, i) => {
      const [name = '', file] = [names[i], entry.slice(entry.indexOf('=') + 1).trim()];
      if (!entry.includes('=') || !SERVICE_NAME.test(name) || file === '')
        return { name, file, problem: `DSDEBUG_SYSTEMS has "${entry}", but needs NAME=FILE.` };
      if (names.indexOf(name) !== names.lastIndexOf(name))
        return { name, file, problem: `DSDEBUG_SYSTEMS names ${name} twice.` };
      return readNamedSystem(name, resolve(file));
    }),
  );
}

export async function readNamedSystem(name: string, file: string): Promise<NamedSystem> {
  try {
    const system = readSystemFile(file);
    await checkSystem(system);
    if (system.command === undefined) throw new UserError(`${file} has no "command" to run.`);
    return { name, file, system };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { name, file, problem: error.message };
  }
}
