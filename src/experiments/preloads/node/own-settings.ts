/** Finds the settings of this thread: see `../settings.ts`. */

import { dirname } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { codesIn, isLive, type Preload, PUT_BACK, withoutPutBack } from '../settings.ts';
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
  if (codesIn(execArgv[1] ?? '').includes(code + PUT_BACK)) execArgv.splice(0, 2);
  for (const [variable, value] of withoutPutBack(env, { home, code }))
    if (value === '') delete env[variable];
    else env[variable] = value;
  return { home, code };
}
