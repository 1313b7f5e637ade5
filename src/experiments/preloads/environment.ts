/** The variables with which Node.js and Python load the preloads. A program's own stay in force. */

import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import { GATE_VARIABLE } from './protocol.ts';

export const NO_PRELOADS = 'the preloads need Unix sockets that block, which Windows lacks. Use taps';

export function canPreload(): boolean {
  return process.platform !== 'win32';
}

function ourValues(): Record<'NODE_OPTIONS' | 'PYTHONPATH', string> {
  return {
    NODE_OPTIONS: `--require ${JSON.stringify(fileURLToPath(builtFile('preloads/node.cjs')))}`,
    PYTHONPATH: fileURLToPath(builtFile('preloads/python')),
  };
}

/** The variable that should load a program's preload and does not, as after `NODE_OPTIONS=… jest` in a script. */
export function lostVariable(program: string, environment: string): string | undefined {
  const variable = program === 'node' ? 'NODE_OPTIONS' : /^python3[\d.]*$/.test(program) && 'PYTHONPATH';
  return variable && !environment.includes(ourValues()[variable]) ? variable : undefined;
}

export function withPreloads(env: NodeJS.ProcessEnv, gate: string): NodeJS.ProcessEnv {
  const ours = ourValues();
  return {
    ...env,
    [GATE_VARIABLE]: gate,
    // Ours comes first, so that the program's own preloads see the functions that they would call.
    NODE_OPTIONS: [ours.NODE_OPTIONS, env.NODE_OPTIONS].filter(Boolean).join(' '),
    PYTHONPATH: [ours.PYTHONPATH, env.PYTHONPATH].filter(Boolean).join(delimiter),
  };
}
