/** Finds the programs that ran without their preload. */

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

/** Says why a sampled process ran without its preload. Returns undefined if nothing kept the preload from loading. */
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
  if (loadsPreload(language, value) || argv.some((word) => word.endsWith(STARTER))) return undefined;
  return value === '' ? { ...program, cause: 'removed' } : program;
}

/** A runtime that is too old, or whose preload fails, leaves a file beside the gate: the cause, a detail and its command line, separated by NUL. */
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
