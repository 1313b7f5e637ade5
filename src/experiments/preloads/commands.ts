/**
 * Rewrites a command where environment variables alone would not load the preload, as for `python -I` or `env
 * PYTHONPATH=. pytest`. Both the `dsdebug` process and the preload for Node.js use this file. A preload is the module
 * that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { basename } from 'node:path';
import { LANGUAGES, type Language, languageOf } from './languages.ts';
import { withStarter } from './runtimes.ts';
import { BEFORE_CODE, type Preload, PUT_BACK, withPreload } from './settings.ts';

const SHELLS = new Set(['sh', 'bash', 'dash', 'zsh']);
/** Quotes and similar characters. Past the first of them, only a shell can tell a command from quoted text. */
const QUOTING = /["'`\\(<#]/;

/**
 * Returns the arguments with which a program loads its preload.
 * @param argv begins with the name under which `file` is started
 */
export function wordsFor(file: string, argv: readonly string[], preload: Preload): readonly string[] {
  if (languageOf(file)) return withStarter(file, argv, preload);
  const [name, line] = [basename(file), argv[2]];
  if (SHELLS.has(name) && argv[1] === '-c' && line) return argv.toSpliced(2, 1, lineFor(line, preload));
  if (name !== 'env') return argv;
  const end = argv.findIndex((word, at) => at > 0 && !word.includes('='));
  return argv.map((word, at) => {
    const [language, value = ''] = (at < end && assignmentIn(word)) || [];
    return language ? `${language.variable}=${withOurs(language, value, preload)}` : word;
  });
}

/**
 * Adds the preload to each `NODE_OPTIONS=` and `PYTHONPATH=` in a shell line. `PYTHONPATH=. .venv/bin/pytest` needs
 * this, because a program that is started by its path passes no launcher.
 */
export function lineFor(line: string, preload: Preload): string {
  if (line.includes(BEFORE_CODE)) return line;
  const plainEnd = QUOTING.exec(line)?.index ?? line.length;
  let canAssign = true;
  // After the split, words are at even indexes and separators at odd indexes.
  const parts = line.slice(0, plainEnd).split(/([ ;&|\n])/);
  const changed = parts.map((part, at) => {
    if (at % 2 === 1) canAssign ||= part !== ' ';
    else canAssign &&= ['', 'export', 'env'].includes(part) || part.includes('=');
    const [language, value = ''] = (canAssign && assignmentIn(part)) || [];
    const quoted = at === parts.length - 1 ? line.slice(plainEnd) : '';
    if (!language?.values.test(value + quoted)) return part;
    const ours = withOurs(language, '', preload) + language.separator;
    return `${language.variable}='${ours.replaceAll("'", "'\\''")}'${value}`;
  });
  return changed.join('') + line.slice(plainEnd);
}

function assignmentIn(word: string): [Language, value: string] | undefined {
  const language = LANGUAGES.find(({ variable }) => word.startsWith(`${variable}=`));
  return language && [language, word.slice(language.variable.length + 1)];
}

function withOurs(language: Language, value: string, { home, code }: Preload): string {
  return withPreload(language, value, { home, code: code + PUT_BACK });
}
