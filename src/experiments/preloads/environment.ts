/** The variables with which the programs of a system load the preloads. A program's own stay in force. */

import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import { maskSecrets } from '#common/safety/mask-secrets';
import { changesFor } from './children.ts';
import { withoutLaunchers } from './launchers.ts';
import {
  encode,
  type Preload,
  type Settings,
  VARIABLES,
  type Variable,
  withoutPreload,
  withPreload,
} from './settings.ts';

export const NO_PRELOADS = 'the preloads need Unix sockets that block, which Windows lacks. Use taps';
/** With this, a service names itself to `Preloads.environmentOf`. */
export const SERVICE_VARIABLE = 'DSDEBUG_SERVICE';

export function canPreload(): boolean {
  return process.platform !== 'win32';
}

export function preloadsHome(): string {
  return fileURLToPath(builtFile('preloads'));
}

/** `NAME=VALUE` without our part, and masked. Undefined if the program has only inherited it from this process. */
export function assignmentOf(variable: Variable, value: string): string | undefined {
  const own = withoutPreload(variable, value, preloadsHome());
  return own === (process.env[variable] ?? '') ? undefined : `${variable}=${maskSecrets(own)}`;
}

export function preloadOf(settings: Settings): Preload {
  return { home: preloadsHome(), code: encode(settings) };
}

/** It replaces the settings of an outer `dsdebug`. */
export function withPreloads(
  argv: readonly string[],
  given: NodeJS.ProcessEnv,
  preload: Preload,
): NodeJS.ProcessEnv {
  const env = { ...given };
  if (env.PATH) env.PATH = withoutLaunchers(env.PATH);
  for (const variable of VARIABLES) env[variable] = withPreload(variable, env[variable] ?? '', preload);
  return { ...env, ...changesFor(argv, env, preload) };
}
