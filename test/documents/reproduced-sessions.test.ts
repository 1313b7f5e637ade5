import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { fencedBlocks } from '../fenced-blocks.ts';
import { expectShown } from './expect-shown.ts';
import { startServer, temporaryFolder, textOf } from './start-server.ts';

const SESSIONS = fileURLToPath(new URL('../../sessions', import.meta.url));
const PROGRAM = fileURLToPath(new URL('../../eval/lab/agents/run.mjs', import.meta.url));

const read = (name: string): string => readFileSync(join(SESSIONS, name, 'README.md'), 'utf8');
const reproduced = readdirSync(SESSIONS).filter(
  (name) => !name.endsWith('.md') && read(name).includes('\n## As reported\n'),
);

describe('the reproduced sessions', () => {
  it('are four', () => {
    expect(reproduced).toHaveLength(4);
  });

  it.each(reproduced)('%s shows what the server answers to its calls', async (name) => {
    const folder = temporaryFolder();
    cpSync(join(SESSIONS, name), folder, { recursive: true });
    const { call } = await startServer(folder);
    const blocks = fencedBlocks(read(name));
    const calls = blocks.flatMap(({ info, lines }, i) =>
      info.startsWith('json ') ? [{ tool: info.slice(5), text: lines.join('\n'), shown: blocks[i + 1] }] : [],
    );
    expect(calls.some(({ text }) => text.includes('"fixed/'))).toBe(true);
    for (const { tool, text, shown } of calls) {
      const result = await call(tool, JSON.parse(text));
      expect(result.isError, textOf(result)).not.toBe(true);
      expect(shown?.info, text).toBe('text');
      expectShown(shown.lines, textOf(result).split('\n'));
    }
  });
});

describe('the program that recorded them', () => {
  it.each([
    ['quadratic', [], ['4,24', '8,80']],
    ['linear when fixed', ['--fixed'], ['4,16', '8,32']],
  ])('sends a number of messages that is %s', (_, flags, expected) => {
    const folder = temporaryFolder();
    execFileSync(process.execPath, [
      PROGRAM,
      'consensus-timeouts-at-scale',
      folder,
      '--sizes',
      '4,8',
      ...flags,
    ]);
    const [, ...rows] = readFileSync(join(folder, 'metrics.csv'), 'utf8').trim().split('\n');
    expect([...new Set(rows.map((row) => row.slice(0, row.lastIndexOf(','))))]).toEqual(expected);
  });
});
