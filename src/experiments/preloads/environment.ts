/**
 * Builds the environment in which the programs of a system load the preloads. The user's own values are kept. A preload
 * is the module that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import { changesFor } from './children.ts';
import { LANGUAGES } from './languages.ts';
import { withoutLaunchers } from './launchers.ts';
import { type Preload, withPreload } from './settings.ts';

export const NO_PRELOADS = 'the preloads need Unix sockets that block, which Windows lacks. Use taps';

export function canPreload(): boolean {
  return process.platform !== 'win32';
}

export function preloadsHome(): string {
  return fileURLToPath(builtFile('preloads'));
}

/** Returns the environment with the preloads added. The settings of an outer `dsdebug` are replaced. */
export function withPreloads(
  argv: readonly string[],
  given: NodeJS.ProcessEnv,
  preload: Preload,
): NodeJS.ProcessEnv {
  const env = { ...given };
  if (env.PATH) env.PATH = withoutLaunchers(env.PATH);
  for (const one of LANGUAGES) env[one.variable] = withPreload(one, env[one.variable] ?? '', preload);
  return { ...env, ...changesFor(argv, env, preload) };
}
