import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { race } from 'distributed-systems-debugging';
import { claim, doneBy, reset } from './board.mjs';

test('two agents may claim one task at once', async (t) => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'board-'));
  const board = join(folder.path, 'board');
  const { text } = await race({
    setup: () => reset(board),
    operations: { ada: () => claim(board, 'lint', 'ada'), ben: () => claim(board, 'lint', 'ben') },
    observe: () => doneBy(board, 'lint'),
  });
  t.diagnostic(text);
});
