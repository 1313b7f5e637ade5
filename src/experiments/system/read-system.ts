/** Reads the description of a system, from a file or from an object with the same keys. */

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { keysOf, parseSettings, parseValue } from '#catalog/patterns/parse-settings';
import { errorReason } from '#common/errors';
import { UserError } from '#common/user-error';
import { faultSchema } from '../faults/actions.ts';
import { adviceOnCompose } from './compose.ts';
import { serviceSchema, systemSchema } from './schema.ts';
import { type CommandSpec, NO_SYSTEM, type SystemSpec } from './spec.ts';

const KEYS = `A system has ${keysOf(systemSchema)}; a service ${keysOf(serviceSchema)}; and a fault ${keysOf(faultSchema)}.`;

/** @throws UserError if the file cannot be read, or names the line and key that are wrong */
export function readSystemFile(path: string): SystemSpec {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw new UserError(`cannot read the system file ${path}: ${errorReason(error)}.`);
  }
  const advice = adviceOnCompose(path, parseSettings(z.unknown().default({}), path, text, KEYS));
  if (advice !== undefined) throw new UserError(advice);
  return specOf(parseSettings(systemSchema, path, text, KEYS), dirname(resolve(path)));
}

/**
 * Reads a system whose commands and paths are relative to the working directory.
 * @throws UserError that names the key that is wrong
 */
export function readSystemObject(given: unknown): SystemSpec {
  return specOf(parseValue(systemSchema, given, 'the system', KEYS), process.cwd());
}

function specOf(file: z.output<typeof systemSchema>, home: string): SystemSpec {
  const folder = resolve(home, file.cwd ?? '.');
  const commandOf = (run: CommandSpec['run'] | undefined): CommandSpec | undefined =>
    run === undefined ? undefined : { run, folder, env: file.env };
  return {
    services: Object.entries(file.services ?? {}).flatMap(
      ([name, { run, ready, tap, env, cwd, stop_timeout, ports, replicas }]) =>
        Array.from({ length: replicas ?? 1 }, (_, i) => ({
          name: replicas === undefined ? name : `${name}${i + 1}`,
          replica: ports && { group: name, index: i + 1, ports },
          command: run,
          folder: cwd === undefined ? folder : resolve(home, cwd),
          env: { ...file.env, ...env },
          ready: typeof ready === 'string' && /^\d{1,5}$/.test(ready) ? Number(ready) : ready,
          tap,
          stopTimeoutMs: stop_timeout && 1_000 * stop_timeout,
        })),
    ),
    home,
    command: commandOf(file.command),
    setup: commandOf(file.setup),
    reset: commandOf(file.reset),
    check: commandOf(file.check),
    env: file.env,
    instrument: file.instrument,
    fresh: file.fresh === true || Object.values(file.services ?? {}).some(({ ports }) => ports),
    faults: file.faults ?? [],
    follow: [file.follow ?? []].flat().map((name) => resolve(home, name)),
    timeoutMs: file.timeout && 1_000 * file.timeout,
    readyTimeoutMs: file.ready_timeout ? 1_000 * file.ready_timeout : NO_SYSTEM.readyTimeoutMs,
    actions: file.actions,
  };
}
