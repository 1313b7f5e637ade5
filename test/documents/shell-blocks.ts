import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { z } from 'zod';
import type { ProcessSettings } from '../app/process-settings.ts';
import { CLI } from '../e2e/built-program.ts';
import { type FencedBlock, fencedBlocks } from '../fenced-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { expectShown } from './expect-shown.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/**
 * Every `sh` block in these documents is run, unless marked `no-run`. A `text` block after it must match the output of
 * its last command: `...` stands for omitted lines, and a trailing `…` for the rest of a line.
 */
const DOCUMENTS = [
  'README.md',
  'SKILL.md',
  ...readdirSync(join(ROOT, 'docs')).map((name) => `docs/${name}`),
  ...readdirSync(join(ROOT, 'sessions'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `sessions/${name}`)
    .sort(),
].filter((path) => read(path).includes('```sh\n'));
const { scripts } = z
  .object({ scripts: z.record(z.string(), z.string()) })
  .parse(JSON.parse(read('package.json')));

/** A `sh` block: its commands, and the output that the document shows for the last one. */
interface ShellBlock {
  name: string;
  commands: string[];
  shown: string[] | undefined;
}

export const SHELL_BLOCKS: ShellBlock[] = DOCUMENTS.flatMap((path) =>
  fencedBlocks(read(path)).flatMap(({ info, lines }, i, blocks) => {
    if (info !== 'sh') return [];
    const commands = lines.map(runnable).filter((line) => line !== '');
    return { name: `${path}: ${lines.join('; ')}`, commands, shown: shownAfter(blocks[i + 1]) };
  }),
);

/** Runs a line in a shell, in which `dsdebug` is the built program. */
export function runInShell(command: string, { cwd, env }: ProcessSettings) {
  const script = `dsdebug() { "$NODE" "$CLI" "$@"; }; ${command}`;
  const variables = { ...process.env, ...env, NODE: process.execPath, CLI };
  return spawnSync('sh', ['-c', script], { cwd, encoding: 'utf8', env: variables });
}

/** Runs each command of a block with `run`, in a folder that has copies of the recordings that the block names. */
export async function expectBlockWorks({ commands, shown }: ShellBlock, run): Promise<void> {
  const cwd = temporaryFolder();
  for (const input of new Set(commands.join('\n').match(/\b(?:sessions|test\/golden)\/[\w-]*/g)))
    cpSync(join(ROOT, input), join(cwd, input), { recursive: true });
  // The demo finds the program from its own place.
  if (commands.some((command) => command.includes('demo.mjs')))
    symlinkSync(join(ROOT, 'dist'), join(cwd, 'dist'));
  const env = { DSDEBUG_DB: join(cwd, '.memory', 'memory.db') };
  let printed = '';
  for (const command of commands) {
    const { status, stdout, stderr } = await run(command, { cwd, env });
    expect(status, `${command}\n${stderr}`).toBe(0);
    printed = stdout;
  }
  if (shown !== undefined) expectShown(shown, printed.replaceAll(cwd, '.').split('\n'));
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

function shownAfter(block: FencedBlock | undefined): string[] | undefined {
  return block?.info === 'text' ? block.lines : undefined;
}

/**
 * Rewrites a documented command to run here: npm scripts are expanded, and the built program is called `dsdebug`.
 * Install, build and test commands are dropped, since they ran before this test.
 */
function runnable(line: string): string {
  const parts = line.split(' && ').flatMap((part) => {
    const script = /^npm (?:run )?(\w+)$/.exec(part)?.[1];
    if (part.startsWith('#') || script === 'ci' || script === 'test' || script === 'build') return [];
    return script === undefined ? [part] : [runnable(scripts[script] ?? part)];
  });
  return parts.map((part) => part.replace(/^node dist\/cli\.js(?= )/, 'dsdebug')).join(' && ');
}
