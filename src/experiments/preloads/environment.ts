/** The variables with which Node.js and Python load the preloads. A program's own stay in force. */

import { basename, delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import { maskSecrets } from '#common/safety/mask-secrets';
import { refusesPreload } from './permission.ts';
import { GATE_VARIABLE } from './protocol.ts';

export const NO_PRELOADS = 'the preloads need Unix sockets that block, which Windows lacks. Use taps';

export function canPreload(): boolean {
  return process.platform !== 'win32';
}

export const SEPARATORS = { NODE_OPTIONS: ' ', PYTHONPATH: delimiter } as const;
export type Variable = keyof typeof SEPARATORS;

export function ourValues(): Record<Variable, string> {
  return {
    NODE_OPTIONS: `--require ${JSON.stringify(fileURLToPath(builtFile('preloads/node.cjs')))}`,
    PYTHONPATH: fileURLToPath(builtFile('preloads/python')),
  };
}

/** The variable that loads a program's preload. */
export function variableOf(program: string): Variable | undefined {
  if (program === 'node') return 'NODE_OPTIONS';
  return /^(?:python(?:3[\d.]*)?|pytest)$/.test(program) ? 'PYTHONPATH' : undefined;
}

/** The variable that should load a program's preload and may not, as after `PYTHONPATH=. .venv/bin/pytest` in a script. */
export function lostVariable(program: string, environment: string): string | undefined {
  const variable = variableOf(program);
  // A folder before ours may have a `sitecustomize` that hides it.
  const start = variable === 'PYTHONPATH' ? `${variable}=` : '';
  return variable && !environment.includes(start + ourValues()[variable]) ? variable : undefined;
}

/** `NAME=VALUE` without our part, and masked. Undefined if the program has only inherited it from this process. */
export function assignmentOf(variable: Variable, value: string): string | undefined {
  const [ours, separator] = [ourValues()[variable], SEPARATORS[variable]];
  const own = value === ours ? '' : value.replaceAll(ours + separator, '').replaceAll(separator + ours, '');
  return own === (process.env[variable] ?? '') ? undefined : `${variable}=${maskSecrets(own)}`;
}

export function withPreloads(
  env: NodeJS.ProcessEnv,
  gate: string,
  argv: readonly string[],
): NodeJS.ProcessEnv {
  const ours = ourValues();
  return {
    ...env,
    [GATE_VARIABLE]: gate,
    // Ours comes first, so that the program's own preloads see the functions that they would call.
    NODE_OPTIONS: [
      !(basename(argv[0] ?? '') === 'node' && refusesPreload(argv)) && ours.NODE_OPTIONS,
      env.NODE_OPTIONS,
    ]
      .filter(Boolean)
      .join(SEPARATORS.NODE_OPTIONS),
    PYTHONPATH: [ours.PYTHONPATH, env.PYTHONPATH].filter(Boolean).join(SEPARATORS.PYTHONPATH),
  };
}
