/** The variables with which Node.js and Python load the preloads. A program's own stay in force. */

import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import { GATE_VARIABLE } from './protocol.ts';

export const NO_PRELOADS = 'the preloads need Unix sockets that block, which Windows lacks. Use taps';

export function canPreload(): boolean {
  return process.platform !== 'win32';
}

export function withPreloads(env: NodeJS.ProcessEnv, gate: string): NodeJS.ProcessEnv {
  const node = `--require ${JSON.stringify(fileURLToPath(builtFile('preloads/node.cjs')))}`;
  return {
    ...env,
    [GATE_VARIABLE]: gate,
    // Ours comes first, so that the program's own preloads see the functions that they would call.
    NODE_OPTIONS: [node, env.NODE_OPTIONS].filter(Boolean).join(' '),
    PYTHONPATH: [fileURLToPath(builtFile('preloads/python')), env.PYTHONPATH].filter(Boolean).join(delimiter),
  };
}
