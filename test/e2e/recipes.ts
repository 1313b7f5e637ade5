// Runs a copy of a recipe with the fault that its documentation gives.
import { chmodSync, cpSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { shellWords } from '../app/run-command.ts';
import { fencedBlocks } from '../fenced-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';
import { manifestIn, RECORD } from './recording.ts';

export const RECIPES = fileURLToPath(new URL('../../sessions/clusters', import.meta.url));

/** The values of `--fails-with` and `--fault` in a recipe's section of the index. */
export function documented(recipe: string): { sentence: string; fault: string } {
  const [, section = ''] = readFileSync(join(RECIPES, 'README.md'), 'utf8').split(`\n## ${recipe}\n`);
  const words = shellWords(fencedBlocks(section)[0]?.lines.join(' ') ?? '', RECIPES);
  const after = (option: string): string => {
    expect(words, recipe).toContain(option);
    return words[words.indexOf(option) + 1] as string;
  };
  return { sentence: after('--fails-with'), fault: after('--fault') };
}

interface Settings {
  safe: boolean;
  /** The folder of the server's programs. */
  bin?: string;
}

/** Expects that the fault fires, that all links are tapped, and that only the unsafe setting has the bug. */
export function expectRecipeWorks(recipe: string, settings: Settings): void {
  const { safe } = settings;
  const { sentence, fault } = documented(recipe);
  const { status, printed, cwd } = recordRecipe(recipe, ['--fault', fault], settings);
  expect(manifestIn(cwd).faults, printed).toMatchObject([{ action: 'partition', fired: true }]);
  expect(printed).not.toMatch(/go around the taps|No partition cuts UDP/);
  expect({ status, hasBug: printed.includes(sentence) }, printed).toEqual({
    status: safe ? 0 : 1,
    hasBug: !safe,
  });
}

export function recordRecipe(recipe: string, args: string[], { safe, bin }: Settings) {
  const cwd = temporaryFolder();
  cpSync(join(RECIPES, recipe), cwd, { recursive: true });
  const installed = temporaryFolder({ dsdebug: '#!/bin/sh\nexec "$NODE" "$CLI" "$@"\n' });
  chmodSync(join(installed, 'dsdebug'), 0o755);
  const PATH = [installed, bin ?? [], process.env.PATH].flat().join(delimiter);
  const { status, stdout, stderr } = spawnCommand([...RECORD, '--system', 'system.yaml', ...args], {
    cwd,
    env: { PATH, NODE: process.execPath, CLI, SAFE: safe ? '1' : '' },
  });
  return { status, printed: stdout + stderr, cwd };
}
