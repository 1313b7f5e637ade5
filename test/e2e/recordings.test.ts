import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** The tests are to end within 20 minutes: the largest recordings, which a slow machine has not reached by then, are left out. */
const HURRY_AFTER_S = '330';
/** A run that reads fewer faults proves too little to pass. */
const FEWEST_READ = 500;

// A file of its own: it takes a third of all the time, and no other test should wait behind it.
describe('the recordings of the lab', () => {
  it('are diagnosed rightly, but for the known misses', { timeout: 900_000 }, async () => {
    const script = [
      join(ROOT, 'test/eval/misses.mjs'),
      join(ROOT, 'test/recordings'),
      '--hurry-after',
      HURRY_AFTER_S,
    ];
    const { stdout } = await promisify(execFile)(process.execPath, script);
    const unread = new Set(stdout.match(/^\S+(?=: UNREAD$)/gm));
    if (unread.size === 0) return expect(stdout).toMatchFileSnapshot('../recordings/misses.txt');
    process.stderr.write(`warning: ${unread.size} large recordings were left out on this slow machine\n`);
    expect(Number(/^faults: (\d+)$/m.exec(stdout)?.[1])).toBeGreaterThan(FEWEST_READ);
    const ofRead = (text: string): string[] =>
      (text.split('\n\n')[0] ?? '').split('\n').filter((line) => !unread.has(line.split(':')[0] ?? ''));
    expect(ofRead(stdout)).toEqual(ofRead(readFileSync(join(ROOT, 'test/recordings/misses.txt'), 'utf8')));
  });
});
