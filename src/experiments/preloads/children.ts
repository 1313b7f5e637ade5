/**
 * Computes the environment variables that a child program needs so that it and its descendants load their preloads.
 * Both the `dsdebug` process and the preload for Node.js use this file. A preload is the module that dsdebug loads into
 * each Node.js and Python process to report and delay its operations.
 */

import { basename } from 'node:path';
import { LANGUAGES, languageOf, NODE } from './languages.ts';
import { withLaunchers } from './launchers.ts';
import { refusesPreload } from './runtimes.ts';
import {
  codesIn,
  type Environment,
  isLive,
  loadsPreload,
  type Preload,
  PUT_BACK,
  withoutPreload,
  withPreload,
} from './settings.ts';

const SHELLS = new Set(['sh', 'bash', 'dash', 'zsh', 'make']);

/** Returns the variables to change for a program that is about to start, restoring any that its parent dropped. */
export function changesFor(
  argv: readonly string[],
  env: Environment,
  preload: Preload,
): Record<string, string> {
  const changes: Record<string, string> = {};
  const putBack = { ...preload, code: preload.code + PUT_BACK };
  for (const language of LANGUAGES) {
    const value = env[language.variable] ?? '';
    if (!loadsPreload(language, value)) changes[language.variable] = withPreload(language, value, putBack);
  }
  const { NODE_OPTIONS = '', PATH } = env;
  if (languageOf(argv[0] ?? '') === NODE && refusesPreload([...argv, ...NODE_OPTIONS.split(' ')]))
    changes.NODE_OPTIONS = withoutPreload(NODE, NODE_OPTIONS, preload.home);
  // A program that a nested `dsdebug` starts keeps the settings of the nested `dsdebug`.
  const code = [PATH ?? '', NODE_OPTIONS].flatMap(codesIn).find(isLive) ?? preload.code;
  if (PATH && needsLaunchers(argv, env))
    changes.PATH = withLaunchers(PATH, { ...preload, code: code.replace(PUT_BACK, '') });
  return changes;
}

/**
 * Whether a program needs launchers on `PATH`. Node.js and Python do not, since their preloads see what they start,
 * except for `node --run`. Any other program may run a shell line, as pnpm does.
 */
function needsLaunchers([file = '', ...words]: readonly string[], env: Environment): boolean {
  if (languageOf(file)) return words.some((word) => word === '--run' || word.startsWith('--run='));
  // `#!/usr/bin/env node` leads to a launcher, and dash drops a variable such as `a.b`.
  return (
    SHELLS.has(basename(file)) || file.endsWith('.sh') || Object.keys(env).every((name) => /^\w+$/.test(name))
  );
}
