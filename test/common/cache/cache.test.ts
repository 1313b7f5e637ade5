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
import { userCache } from '../../../src/common/cache/cache.ts';
import { DiskCache } from '../../../src/common/cache/disk-cache.ts';
import { checkCache } from '../../../src/common/cache/health-check.ts';
import { MemoryCache } from '../../../src/common/cache/memory-cache.ts';
import { cacheSettings } from '../../../src/common/cache/settings.ts';
import { MIB } from '../../../src/common/quantity.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';

const BYTES = Buffer.from('some bytes');
const TENTH = Buffer.alloc(100_000, 1);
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
  it('returns aligned bytes to another process, and the latest ones', () => {
    userCache().write('../a key', Buffer.from('old'));
    userCache().write('../a key', BYTES);
    userCache().write('empty', new Uint8Array());
    const read = new DiskCache(folder).read('../a key');
    expect(read).toEqual(BYTES);
    expect((read?.byteOffset ?? 1) % 8).toBe(0);
    expect(userCache().read('empty')).toHaveLength(0);
    expect(userCache().read('other')).toBeUndefined();
  });

  it.runIf(process.platform === 'linux')('is in XDG_CACHE_HOME by default', () => {
    vi.stubEnv('DSDEBUG_CACHE', '');
    vi.stubEnv('XDG_CACHE_HOME', folder);
    expect(cacheSettings().folder).toBe(join(folder, 'dsdebug'));
  });

  it('is private to the user', () => {
    userCache().write('a', BYTES);
    for (const name of ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })])
      expect(statSync(join(folder, name)).mode & 0o077, name).toBe(0);
  });

  it('leaves the mode of a folder that the user made', () => {
    mkdirSync(folder);
    chmodSync(folder, 0o755);
    userCache().write('a', BYTES);
    expect(statSync(folder).mode & 0o777).toBe(0o755);
    expect(statSync(join(folder, 'dsdebug-entries')).mode & 0o777).toBe(0o700);
  });

  it.each<[string, (path: string) => void]>([
    ['empty', (path) => truncateSync(path, 0)],
    ['cut short', (path) => truncateSync(path, 12)],
    ['changed', (path) => writeFileSync(path, readFileSync(path).fill(0, 10, 11))],
  ])('ignores an entry that is %s', (_, damage) => {
    userCache().write('a', BYTES);
    entryFiles().forEach(damage);
    expect(userCache().read('a')).toBeUndefined();
  });

  it('works after its folder was deleted', () => {
    userCache().write('a', BYTES);
    rmSync(folder, { recursive: true });
    expect(userCache().read('a')).toBeUndefined();
    userCache().write('a', BYTES);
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
    expect(userCache().read('key 1')).toBeUndefined();
    expect(userCache().read('key 25')).toBeDefined();
  });

  it('counts the entries again if the counter is lost', () => {
    const disk = new DiskCache(folder);
    for (let i = 0; i < 30; i++) {
      disk.write(`key ${i}`, TENTH, MIB);
      rmSync(join(folder, 'dsdebug-entries', 'usage'));
    }
    expect(disk.size().bytes).toBeLessThanOrEqual(MIB);
  });

  it('removes what a killed process left, and no file of anyone else', () => {
    userCache().write('a', BYTES);
    const partial = (digit: string) =>
      join(folder, 'dsdebug-entries', 'partial', `${digit.repeat(32)}.dsdebug`);
    const foreign = ['notes', 'dsdebug-entries/notes', 'dsdebug-entries/partial/notes'].map((name) =>
      join(folder, name),
    );
    for (const path of [partial('0'), partial('1'), ...foreign]) writeFileSync(path, 'x');
    for (const path of [partial('0'), ...foreign]) utimesSync(path, 1, 1);
    for (let i = 0; i < 15; i++) new DiskCache(folder).write(`key ${i}`, TENTH, MIB);
    expect([partial('0'), partial('1'), ...foreign].filter((path) => !existsSync(path))).toEqual([
      partial('0'),
    ]);
  });
});

describe('the fallback in memory', () => {
  function expectFallback(reason: RegExp): void {
    userCache().write('a', BYTES);
    expect(userCache().read('a')).toEqual(BYTES);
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

  it('replaces an entry on disk whose new bytes do not fit', () => {
    vi.stubEnv('DSDEBUG_CACHE_MB', '0.05');
    userCache().write('a', BYTES);
    userCache().write('a', TENTH);
    expect(userCache().read('a')?.equals(TENTH)).toBe(true);
    expect(entryFiles()).toEqual([]);
  });

  it('drops the least recently used entry, and shares no bytes with its callers', () => {
    const memory = new MemoryCache(25);
    const given = Buffer.from(BYTES);
    memory.write('a', given);
    memory.write('b', BYTES);
    given.fill(0);
    memory.read('a')?.fill(0);
    memory.write('c', BYTES);
    expect(['a', 'b', 'c'].map((key) => memory.read(key))).toEqual([BYTES, undefined, BYTES]);
  });
});

describe('the health check', () => {
  it('shows the folder and its size, and creates nothing', () => {
    expect(checkCache()).toEqual([{ ok: true, text: `cache: ${folder} (0 files, 0.0 of 2048 MiB)` }]);
    expect(existsSync(folder)).toBe(false);
    userCache().write('a', TENTH);
    expect(checkCache()[0]?.text).toContain('(1 file, 0.1 of 2048 MiB)');
  });

  it('warns about a limit that is not a number', () => {
    vi.stubEnv('DSDEBUG_CACHE_MB', '2GB');
    expect(checkCache()[1]).toMatchObject({ isWarning: true, text: expect.stringContaining('"2GB"') });
  });
});
