/** Changes the words of a command where its variables alone would not load the preload. The core and the preload for Node.js share this file. */

import { basename } from 'node:path';
import { variableOf, withStarter } from './runtimes.ts';
import { BEFORE_CODE, type Preload, PUT_BACK, withPreload } from './settings.ts';

const SHELLS = new Set(['sh', 'bash', 'dash', 'zsh']);
const ASSIGNMENT = 'PYTHONPATH=';
/** A value that cannot be empty. After ours, an empty one would add the working folder. */
const VALUE = /^["']?(?:[\w./~]|\$\{?PWD\b|\$\(pwd\))/;
/** After one of these, only a shell can tell a command from text. */
const QUOTING = /["'`\\(<#]/;

/** @param argv begins with the name under which `file` is started */
export function wordsFor(file: string, argv: readonly string[], preload: Preload): readonly string[] {
  if (variableOf(file)) return withStarter(file, argv, preload);
  const [name, line] = [basename(file), argv[2]];
  if (SHELLS.has(name) && argv[1] === '-c' && line) return argv.toSpliced(2, 1, lineFor(line, preload));
  if (name !== 'env') return argv;
  const end = argv.findIndex((word, at) => at > 0 && !word.includes('='));
  return argv.map((word, at) =>
    at < end && word.startsWith(ASSIGNMENT)
      ? ASSIGNMENT + withOurs(word.slice(ASSIGNMENT.length), preload)
      : word,
  );
}

/** `PYTHONPATH=. .venv/bin/pytest` passes no launcher, so ours goes in front of the value that the line sets. */
export function lineFor(line: string, preload: Preload): string {
  const at = line.indexOf(ASSIGNMENT);
  if (at < 0 || line.includes(BEFORE_CODE)) return line;
  const [before, value] = [line.slice(0, at), line.slice(at + ASSIGNMENT.length)];
  const words = (before.split(/[;&|\n]/).at(-1) ?? '').split(' ');
  const isSet =
    words.pop() === '' && words.every((word) => ['', 'export', 'env'].includes(word) || word.includes('='));
  if (!isSet || QUOTING.test(before) || !VALUE.test(value)) return line;
  return `${before}${ASSIGNMENT}'${withOurs('', preload).replaceAll("'", "'\\''")}':${value}`;
}

function withOurs(value: string, { home, code }: Preload): string {
  return withPreload('PYTHONPATH', value, { home, code: code + PUT_BACK });
}
