/** Finds the settings of this thread: see `../settings.ts`. */

import { dirname } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { codesIn, isLive, type Preload, PUT_BACK, VARIABLES, withoutPreload } from '../settings.ts';
import { PRELOAD_FILE } from './wrap.ts';

/** A worker inherits this, whatever its environment is. */
const INHERITED = 'dsdebug';

/** Undefined if its core has gone. What a parent has put back is taken out of the program's sight. */
export function takeSettings(): Preload | undefined {
  const { env, execArgv } = process;
  const home = dirname(PRELOAD_FILE);
  const inherited = getEnvironmentData(INHERITED);
  const codes = typeof inherited === 'string' ? [inherited] : codesIn(env.NODE_OPTIONS ?? '');
  const code = codes.find(isLive)?.replace(PUT_BACK, '');
  if (code === undefined) return undefined;
  setEnvironmentData(INHERITED, code);
  const isPutBack = (value = ''): boolean => codesIn(value).includes(code + PUT_BACK);
  if (isPutBack(execArgv[1])) execArgv.splice(0, 2);
  for (const variable of VARIABLES.filter((name) => isPutBack(env[name]))) {
    env[variable] = withoutPreload(variable, env[variable] ?? '', home);
    if (env[variable] === '') delete env[variable];
  }
  return { home, code };
}
