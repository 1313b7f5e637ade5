import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { type FencedBlock, fencedBlocks } from '../fenced-blocks.ts';
import { expectShown } from './expect-shown.ts';
import { CLI, temporaryFolder } from './start-server.ts';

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

describe.each(DOCUMENTS)('%s', (path) => {
  const blocks = fencedBlocks(read(path));
  const cases = blocks.flatMap((block, i) =>
    block.info === 'sh'
      ? [{ name: block.lines.join('; '), commands: block.lines, shown: shownAfter(blocks[i + 1]) }]
      : [],
  );
  it.each(cases)('$name', ({ commands, shown }) => {
    const folder = temporaryFolder();
    for (const input of ['sessions', 'test/golden'])
      cpSync(join(ROOT, input), join(folder, input), { recursive: true });
    const env = { ...process.env, DSDEBUG_DB: join(folder, '.memory', 'memory.db') };
    let printed = '';
    for (const command of commands.map(runnable).filter((line) => line !== '')) {
      const { status, stdout, stderr } = spawnSync('sh', ['-c', command], {
        cwd: folder,
        encoding: 'utf8',
        env,
      });
      expect(status, `${command}\n${stderr}`).toBe(0);
      printed = stdout;
    }
    if (shown !== undefined) expectShown(shown, printed.replaceAll(realpathSync(folder), '.').split('\n'));
  });
});

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

function shownAfter(block: FencedBlock | undefined): string[] | undefined {
  return block?.info === 'text' ? block.lines : undefined;
}

/**
 * Rewrites a documented command to run here: `dsdebug` becomes the built program, and npm scripts are expanded.
 * Install, build and test commands are dropped, since they ran before this test.
 */
function runnable(line: string): string {
  const parts = line.split(' && ').flatMap((part) => {
    const script = /^npm (?:run )?(\w+)$/.exec(part)?.[1];
    if (part.startsWith('#') || script === 'ci' || script === 'test' || script === 'build') return [];
    return script === undefined ? [part] : [runnable(scripts[script] ?? part)];
  });
  const program = `"${process.execPath}" "${CLI}"`;
  return parts
    .map((part) => part.replace(/(?<=^|\| )(?:dsdebug|node dist\/cli\.js)(?= )/, program))
    .join(' && ');
}
