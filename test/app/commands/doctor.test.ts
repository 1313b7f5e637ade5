import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { hostConfiguration, stableNodePath } from '#app/commands/doctor';

// Letters only: digits in the name would make every path under it look versioned.
const base = join(
  tmpdir(),
  `host-${crypto.randomUUID().replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)))}`,
);
afterAll(() => rmSync(base, { recursive: true }));

function nodeIn(folder: string, target?: string): string {
  const path = join(base, folder, 'node');
  mkdirSync(join(base, folder), { recursive: true });
  if (target === undefined) writeFileSync(path, '');
  else symlinkSync(target, path);
  return path;
}

describe('stableNodePath', () => {
  const versioned = nodeIn('cellar/22.1.0');
  const linked = nodeIn('bin', versioned);
  nodeIn('other');
  nodeIn('shells/4711_1700000000', versioned);
  const searchPath = (...folders: string[]) => folders.map((folder) => join(base, folder)).join(delimiter);

  it('prefers a link without a version to the same binary', () => {
    expect(stableNodePath(versioned, searchPath('missing', 'other', 'bin'))).toBe(linked);
  });

  it('ignores another binary and a link that belongs to one shell', () => {
    expect(stableNodePath(versioned, searchPath('other', 'shells/4711_1700000000'))).toBe(versioned);
  });
});

it('quotes paths for the shell', () => {
  expect(hostConfiguration('/my tools/node', ["/it's"])).toMatch(
    /-- '\/my tools\/node' .+ serve '\/it'\\''s'$/,
  );
});
