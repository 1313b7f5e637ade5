/** Checks whether the runs after a fix used the command that failed before. */

import { basename } from 'node:path';
import { distinct } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { programWord } from '#formats/files/program-name';
import type { Trial } from './trial.ts';

const COMMAND_CHARS = 80;

/** Why the later runs may not be of the same test. Either command may have a wrapper that the other lacks. */
export function otherProgram(failed: readonly Trial[], later: readonly Trial[]): string | undefined {
  const [old = [], now = []] = [failed, later].map((trials) =>
    distinct(trials.map(({ commandLine }) => commandLine)).map((line) =>
      line.split(/[\s;'"]/).filter(Boolean),
    ),
  );
  const runs = (words: string[], other: string[]): boolean => {
    const program = basename(programWord(other));
    return program === '' ? programWord(words) === '' : words.some((word) => basename(word) === program);
  };
  return now.every((words) => old.some((earlier) => runs(words, earlier) || runs(earlier, words)))
    ? undefined
    : 'another program ran in place of the one that failed; record the same test';
}

/** Returns a note if the command lines differ. Other arguments are allowed, since a flag may turn the fix on. */
export function otherCommand(failed: readonly Trial[], later: readonly Trial[]): string {
  const old = distinct(failed.map(({ commandLine }) => commandLine));
  const now = later.find(({ commandLine }) => !old.includes(commandLine))?.commandLine;
  const quote = (text = ''): string => `"${quoteLine(text, COMMAND_CHARS)}"`;
  return now === undefined ? '' : `. The command differs: ${quote(now)}, before ${quote(old[0])}`;
}
