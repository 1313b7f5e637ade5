/**
 * Finds the programs that ran without their *preload*, the module that dsdebug loads into each Node.js and Python
 * process to report and delay its operations. The user is told about these programs, because no race can be found in
 * them. A preload is loaded through an environment variable: `NODE_OPTIONS` or `PYTHONPATH`.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { programName } from '#formats/files/program-name';
import type { ProcessSample } from '../events/source.ts';
import type { UnseenProgram } from '../events/unseen.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { nameOfSample } from '../machine/process-census.ts';
import { preloadsHome } from './environment.ts';
import { languageOf, NODE, PYTHON } from './languages.ts';
import { NOTE_PREFIX } from './protocol.ts';
import { obstacleOf, runsProgram, STARTER } from './runtimes.ts';
import { loadsPreload } from './settings.ts';

/**
 * Says why a sampled process ran without its preload. Returns undefined if nothing kept the preload from loading, or if
 * the process needs none. The `cause` is:
 * - `isolated` or `permission`: an option such as `python -I` or `node --permission` blocks the preload
 * - `user`: the process runs as another user
 * - `removed`: the variable is unset or empty
 * - absent, which means `replaced`: the variable has a value that does not load the preload
 */
export function whyUnloaded(sample: ProcessSample): UnseenProgram | undefined {
  const { file, argv, env, uid } = sample;
  const language = languageOf(file);
  const isOurs = argv[1]?.startsWith(preloadsHome());
  if (language === undefined || isOurs || !runsProgram([file, ...argv.slice(1)])) return undefined;
  const { variable } = language;
  const [program, value] = [{ from: nameOfSample(sample), variable }, env[variable] ?? ''];
  const cause = obstacleOf(language, language === NODE ? [...argv, ...value.split(' ')] : argv);
  if (cause) return { ...program, cause };
  if (uid && uid !== process.geteuid?.()) return { ...program, cause: 'user' };
  // `STARTER` is the end of the path of dsdebug's script that loads the preload into a Python run with `-I`.
  if (loadsPreload(language, value) || argv.some((word) => word.endsWith(STARTER))) return undefined;
  return value === '' ? { ...program, cause: 'removed' } : program;
}

/**
 * Reads the *notes* of a run. A runtime that is too old (`version`), or whose preload throws (`failed`), cannot report
 * and leaves a note instead: a file with the cause, a detail and the command line, separated by NUL.
 * @param folder the folder of the Unix socket on which dsdebug receives the preloads' reports
 */
export function readNotes(folder: string): UnseenProgram[] {
  const names = (orUndefined(() => readdirSync(folder)) ?? []).filter((name) => name.startsWith(NOTE_PREFIX));
  return names.flatMap((name) => {
    const [cause, detail = '', ...argv] =
      orUndefined(() => readFileSync(join(folder, name), 'utf8'))?.split('\0') ?? [];
    if (cause !== 'version' && cause !== 'failed') return [];
    const { variable } = detail.startsWith(NODE.name) ? NODE : PYTHON;
    return { from: programName(argv), variable, cause, detail };
  });
}
