import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

// A file of its own: it takes a third of all the time, and no other test should wait behind it.
describe('the recordings of the lab', () => {
  it('are diagnosed rightly, but for the known misses', { timeout: 900_000 }, async () => {
    const script = [join(ROOT, 'test/eval/misses.mjs'), join(ROOT, 'test/recordings')];
    const { stdout } = await promisify(execFile)(process.execPath, script);
    await expect(stdout).toMatchFileSnapshot('../recordings/misses.txt');
  });
});
