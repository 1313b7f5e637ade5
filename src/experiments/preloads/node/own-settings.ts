/**
 * Finds the settings of the preload, the script that dsdebug loads into a program to report its operations. They come
 * as a code, in `NODE_OPTIONS` or from the parent thread; see `../settings.ts`.
 */

import { dirname } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { codesIn, isLive, type Preload, PUT_BACK, withoutPutBack } from '../settings.ts';
import { PRELOAD_FILE } from './wrap.ts';

/** The key of the environment data through which a worker inherits the code, whatever its variables are. */
const INHERITED = 'dsdebug';

/**
 * Undefined if the dsdebug process has gone. A preload that the parent added to a filtered environment is removed
 * from the variables and options, so that the program does not see it.
 */
export function takeSettings(): Preload | undefined {
  const { env, execArgv } = process;
  const home = dirname(PRELOAD_FILE);
  const inherited = getEnvironmentData(INHERITED);
  const codes = typeof inherited === 'string' ? [inherited] : codesIn(env.NODE_OPTIONS ?? '');
  const code = codes.find(isLive)?.replace(PUT_BACK, '');
  if (code === undefined) return undefined;
  setEnvironmentData(INHERITED, code);
  if (codesIn(execArgv[1] ?? '').includes(code + PUT_BACK)) execArgv.splice(0, 2);
  for (const [variable, value] of withoutPutBack(env, { home, code }))
    if (value === '') delete env[variable];
    else env[variable] = value;
  return { home, code };
}
