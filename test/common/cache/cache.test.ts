import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readCached, writeCached } from '#common/cache/cache';
import { DiskCache } from '#common/cache/disk-cache';
import { checkCache } from '#common/cache/health-check';
import { cacheSettings } from '#common/cache/settings';
import { MIB } from '#common/quantity';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const TEXT = 'a saved call';
const TENTH = 'x'.repeat(100_000);
let folder: string;

beforeEach(() => {
  folder = join(temporaryFolder(), 'cache');
  vi.stubEnv('DSDEBUG_CACHE', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

function entryFiles(): string[] {
  const names = readdirSync(join(folder, 'dsdebug-entries')).filter((name) => name.endsWith('.dsdebug'));
  return names.map((name) => join(folder, 'dsdebug-entries', name));
}

describe('the cache', () => {
  it('returns an entry to another process', () => {
    writeCached('../a key', TEXT);
    expect(new DiskCache(folder).read('../a key')).toBe(TEXT);
    expect(readCached('other')).toBeUndefined();
  });

  it.runIf(process.platform === 'linux')('is in XDG_CACHE_HOME by default', () => {
    vi.stubEnv('DSDEBUG_CACHE', '');
    vi.stubEnv('XDG_CACHE_HOME', folder);
    expect(cacheSettings().folder).toBe(join(folder, 'dsdebug'));
  });

  it('is private to the user', () => {
    writeCached('a', TEXT);
    for (const name of ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })])
      expect(statSync(join(folder, name)).mode & 0o077, name).toBe(0);
  });

  it('leaves the mode of a folder that the user made', () => {
    mkdirSync(folder);
    chmodSync(folder, 0o755);
    writeCached('a', TEXT);
    expect(statSync(folder).mode & 0o777).toBe(0o755);
    expect(statSync(join(folder, 'dsdebug-entries')).mode & 0o777).toBe(0o700);
  });

  it.each<[string, (path: string) => void]>([
    ['empty', (path) => truncateSync(path, 0)],
    ['cut short', (path) => truncateSync(path, 12)],
    ['changed', (path) => writeFileSync(path, readFileSync(path).fill(0, 10, 11))],
  ])('ignores an entry that is %s', (_, damage) => {
    writeCached('a', TEXT);
    entryFiles().forEach(damage);
    expect(readCached('a')).toBeUndefined();
  });

  it('works after its folder was deleted', () => {
    writeCached('a', TEXT);
    rmSync(folder, { recursive: true });
    expect(readCached('a')).toBeUndefined();
    writeCached('a', TEXT);
    expect(entryFiles()).toHaveLength(1);
  });
});

describe('eviction', () => {
  it('keeps the limit across processes, and the entries in use', () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    for (let i = 0; i < 30; i++) {
      vi.advanceTimersByTime(1000);
      const disk = new DiskCache(folder);
      disk.write(`key ${i}`, TENTH, MIB);
      expect(disk.read('key 0')).toBeDefined();
      expect(disk.size().bytes).toBeLessThanOrEqual(MIB);
    }
    expect(readCached('key 1')).toBeUndefined();
    expect(readCached('key 25')).toBeDefined();
  });

  it('keeps the limit with small entries, and removes no file of anyone else', () => {
    writeCached('a', TEXT);
    const foreign = ['notes', 'dsdebug-entries/notes'].map((name) => join(folder, name));
    for (const path of foreign) writeFileSync(path, 'x');
    for (const path of foreign) utimesSync(path, 1, 1);
    for (let i = 0; i < 40; i++) new DiskCache(folder).write(`key ${i}`, 'x'.repeat(60_000), MIB);
    expect(new DiskCache(folder).size().bytes).toBeLessThanOrEqual(MIB);
    expect(foreign.filter((path) => !existsSync(path))).toEqual([]);
  });
});

describe('the fallback in memory', () => {
  function expectFallback(reason: RegExp): void {
    writeCached('a', TEXT);
    expect(readCached('a')).toEqual(TEXT);
    expect(existsSync(join(folder, 'dsdebug-entries'))).toBe(false);
    expect(checkCache()[0]?.text).toMatch(reason);
  }

  it('is used if the disk cache is off', () => {
    vi.stubEnv('DSDEBUG_CACHE_MB', '0');
    expectFallback(/cache: off/);
  });

  it('is used if the folder is a link', () => {
    symlinkSync(temporaryFolder(), folder);
    expectFallback(/is a link.*Set DSDEBUG_CACHE/);
  });

  it('is used if the folder is a file', () => {
    writeFileSync(folder, '');
    expectFallback(/is not a folder/);
  });

  it.runIf(process.getuid?.() === 0)("is used if the folder is another user's", () => {
    mkdirSync(folder);
    chownSync(folder, 65_534, 65_534);
    expectFallback(/belongs to another user/);
  });

  it('is used for an entry that is larger than the limit', () => {
    vi.stubEnv('DSDEBUG_CACHE_MB', '0.05');
    writeCached('a', TENTH);
    expect(readCached('a')).toBe(TENTH);
    expect(new DiskCache(folder).size().entries).toBe(0);
  });
});

describe('the health check', () => {
  it('shows the folder and its size, and creates nothing', () => {
    expect(checkCache()).toEqual([{ ok: true, text: `cache: ${folder} (0 files, 0.0 of 2048 MiB)` }]);
    expect(existsSync(folder)).toBe(false);
    writeCached('a', TENTH);
    expect(checkCache()[0]?.text).toContain('(1 file, 0.1 of 2048 MiB)');
  });

  it('warns about a limit that is not a number', () => {
    vi.stubEnv('DSDEBUG_CACHE_MB', '2GB');
    expect(checkCache()[1]).toMatchObject({ isWarning: true, text: expect.stringContaining('"2GB"') });
  });
});
