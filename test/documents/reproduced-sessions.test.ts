import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../app/start-server.ts';
import { fencedBlocks } from '../fenced-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { expectShown } from './expect-shown.ts';

const SESSIONS = fileURLToPath(new URL('../../sessions', import.meta.url));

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
