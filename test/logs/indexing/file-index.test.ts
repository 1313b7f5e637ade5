import {
  appendFileSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Cache, userCache } from '../../../src/common/cache/cache.ts';
import type { IndexOptions } from '../../../src/logs/indexing/index-files.ts';
import { readRecords } from '../../../src/logs/indexing/read-records.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { at, BORDER, expectSameReading, indexFolder, logOf, newCache, read } from './compare-readings.ts';

const line = (i: number): string => `${at(i)} INFO shop: order ${i} packed${' with care'.repeat(40)}`;
/** Three blocks. */
const LOG = logOf(1_100, line);

/** A log in a folder, and a function that indexes it, always with the same cache. */
function setUp(content: string | Buffer = LOG, name = 'a.log') {
  const folder = temporaryFolder({ [name]: content });
  const path = join(folder, name);
  const cache = newCache();
  // Any later write changes the modification time, however coarse the file system's clock is.
  utimesSync(path, new Date('2026-04-01'), new Date('2026-04-01'));
  return {
    path,
    cache,
    index: (options: Partial<IndexOptions> = {}) => indexFolder(folder, { cache, ...options }),
  };
}

describe('a cached index', () => {
  it.each([
    ['a.log', Buffer.from(LOG)],
    ['a.log.gz', gzipSync(LOG)],
  ])('of %s is used as it is', async (name, content) => {
    const { index } = setUp(content, name);
    expect((await index()).indexedBytes).toBe(LOG.length);
    const again = await index({ kept: () => expect.fail('the vocabulary is not needed') });
    expect(again).toMatchObject({ indexedBytes: 0, parsedLines: 0, index: { isComplete: true } });
    await expectSameReading(again.file, again.index);
  });

  it('is not used for another time zone', async () => {
    const { index } = setUp(LOG.replaceAll('Z INFO', ' INFO'));
    await index();
    const again = await index({ timezone: 'Asia/Tokyo' });
    await expectSameReading(again.file, again.index, 'Asia/Tokyo');
  });

  it('is not used if the missing year is inferred differently', async () => {
    const { path, index } = setUp(logOf(50, (i) => `Mar  1 10:00:${10 + i} web1 shop: sold`));
    utimesSync(path, new Date('2024-04-01'), new Date('2024-04-01'));
    await index();
    appendFileSync(path, 'Mar  1 10:01:00 web1 shop: sold\n');
    const again = await index();
    await expectSameReading(again.file, again.index);
  });

  it.each([
    ['new records', '', logOf(500, (i) => line(2_000 + i))],
    ['the rest of a line', line(2_000).slice(0, 12), `${line(2_000).slice(12)}\n`],
    ['the rest of a record', `${line(2_000)}\n`, '\tat com.mill.Stone.turn(Stone.java:12)\n'],
    ['the last chunk of a line', `${at(2_000)} stdout P order\n`, `${at(2_000)} stdout F  packed\n`],
    ['the rest of a JSON object', `{\n  "time": "${at(2_000)}",\n`, '  "msg": "lost"\n}\n'],
  ])('is continued from its last block after %s', async (_, unfinished, appended) => {
    const { path, index } = setUp(LOG + unfinished);
    const blocks = (await index()).index?.blocks ?? [];
    expect(blocks).toHaveLength(3);
    appendFileSync(path, appended);
    const again = await index();
    expect(again.indexedBytes).toBe((blocks[2]?.bytes ?? 0) + appended.length);
    await expectSameReading(again.file, again.index);
  });

  it.each([
    ['rewritten in the middle', LOG.replace('INFO shop: order 500 ', 'WARN shop: order 500 ')],
    ['truncated', logOf(500, line)],
    [
      'edited and has grown',
      `${LOG.replace('INFO shop: order 500 ', 'WARN shop: order 500 ')}${line(2_000)}\n`,
    ],
    ['replaced by a longer one', logOf(1_200, (i) => line(i + 1))],
    ['replaced by a longer one with the same start', logOf(1_200, (i) => line(i < 100 ? i : i + 1))],
  ])('is built anew for a file that was %s', async (_, text) => {
    const { path, index } = setUp();
    await index();
    writeFileSync(path, text);
    const again = await index();
    expect(again.indexedBytes).toBe(text.length);
    await expectSameReading(again.file, again.index);
  });

  it('notices an edit that keeps the size and the modification time', async () => {
    const { path, index } = setUp();
    await index();
    writeFileSync(`${path}.new`, LOG.replace('INFO shop: order 1000 ', 'WARN shop: order 1000 '));
    utimesSync(`${path}.new`, new Date('2026-04-01'), new Date('2026-04-01'));
    renameSync(`${path}.new`, path);
    const again = await index();
    expect(again.indexedBytes).toBeLessThan(LOG.length);
    await expectSameReading(again.file, again.index);
  });

  it('is kept for a file that was only touched', async () => {
    const { path, index } = setUp();
    await index();
    utimesSync(path, new Date('2026-04-02'), new Date('2026-04-02'));
    expect((await index()).indexedBytes).toBe(0);
  });

  it('has its evicted tables rebuilt, once', async () => {
    const { cache, index } = setUp();
    const tables: string[] = [];
    const watched: Cache = {
      read: (key) => cache.read(key),
      write(key, bytes) {
        if (key.startsWith('table')) tables.push(key);
        cache.write(key, bytes);
      },
    };
    const first = await index({ cache: watched });
    const evicted = tables.splice(0).slice(1);
    for (const key of evicted) cache.delete(key);
    await expectSameReading(first.file, first.index);
    await read(first.file, first.index);
    expect(tables).toEqual(evicted);
  });

  it.each([
    ['a heading in a later block', `${LOG}==> b.log <==\n${line(0)}\n`],
    ['no header in its first megabytes', logOf(5_000, () => 'word '.repeat(200))],
  ])('records that a file with %s cannot be indexed', async (_, text) => {
    const { index } = setUp(text);
    expect((await index()).index).toBeUndefined();
    expect((await index({ kept: () => expect.fail('it is not tried again') })).index).toBeUndefined();
  });

  it('holds no word of the log', async () => {
    const folder = temporaryFolder();
    vi.stubEnv('DSDEBUG_CACHE', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const text = logOf(2_000, (i) => [
      `${at(i)} walrus${i % 3} ledgerd[7]: marmalade password=hunter2`,
      JSON.stringify({ time: at(i), host: 'narwhal', level: 'error', msg: 'quince', pelican: 'sk_live_abc' }),
    ]);
    expect((await setUp(text, 'zebra.log').index({ cache: userCache() })).index?.isComplete).toBe(true);
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) =>
      each.isFile(),
    );
    expect(files.length).toBeGreaterThan(2);
    const stored = files
      .map(({ parentPath, name }) => name + readFileSync(join(parentPath, name), 'latin1'))
      .join();
    const words = [
      'walrus',
      'ledgerd',
      'marmalade',
      'hunter2',
      'narwhal',
      'quince',
      'pelican',
      'sk_live',
      'zebra',
    ];
    expect(words.filter((word) => stored.replaceAll('\0', '').includes(word))).toEqual([]);
  });
});

describe('indexing that is stopped', () => {
  it('by its deadline leaves a prefix of every file, and the next call continues', async () => {
    const folder = temporaryFolder({
      'a.log': LOG,
      'b.log': LOG.replaceAll('shop', 'bank'),
      'c.log': LOG.replaceAll('shop', 'mill'),
    });
    const cache = newCache();
    let blocks = 0;
    // Each block takes one millisecond.
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => blocks);
    onTestFinished(() => clock.mockRestore());
    const onShare = (_: unknown, share: number): void => {
      blocks += Math.sign(share);
    };
    const first = await indexFolder(folder, { cache, deadlineMs: 2.5, onShare });
    expect([...first.byName.values()].map((index) => [index.blocks.length, index.isComplete])).toEqual(
      Array(3).fill([1, false]),
    );
    const { records } = await read(first.file, first.index);
    expect(records.length).toBeGreaterThan(0);
    expect(records).toEqual((await read(first.file, undefined)).records.slice(0, records.length));

    const second = await indexFolder(folder, { cache });
    expect(second.indexedBytes).toBe(3 * LOG.length - first.indexedBytes);
    for (const file of second.files) await expectSameReading(file, second.byName.get(file.name));
  });

  it('by a signal keeps what it has indexed', async () => {
    const { index } = setUp();
    const controller = new AbortController();
    const onShare = (_: unknown, share: number): void =>
      share > 0 ? controller.abort(new Error('stop')) : undefined;
    await expect(index({ signal: controller.signal, onShare })).rejects.toThrow('stop');
    expect((await index()).indexedBytes).toBeLessThan(LOG.length - BORDER / 2);
  });
});

describe.each<[string, (path: string) => void]>([
  ['shrinks', (path) => truncateSync(path, 1_000)],
  ['vanishes', (path) => rmSync(path)],
  [
    'is replaced',
    (path) =>
      writeFileSync(
        path,
        logOf(1_200, (i) => `${line(i)} again`),
      ),
  ],
])('a file that %s', (what, change) => {
  it.each([1, 100])('at record %i of a reading gives a warning', async (changeAt) => {
    const { path, index } = setUp();
    const indexed = await index();
    const messages: string[] = [];
    const report = await readRecords(indexed.file, indexed.index, ({ message }) => {
      if (messages.push(message) === changeAt) change(path);
    });
    expect(messages.length).toBeLessThan(400);
    expect(report.isIncomplete).toBe(true);
    expect(report.warnings[0]).toMatch(/^a\.log (shrank|could not be read completely)/);
  });

  it.skipIf(what === 'is replaced')(
    'while it is indexed is read in sequence, and indexed later',
    async () => {
      const { path, index } = setUp();
      let isChanged = false;
      const onShare = (_: unknown, share: number): void => {
        if (share > 0 && !isChanged) change(path);
        isChanged ||= share > 0;
      };
      const first = await index({ onShare });
      expect(first.index).toBeUndefined();
      const { report } = await read(first.file, undefined);
      expect(report).toMatchObject(what === 'shrinks' ? { bytes: 1_000 } : { isIncomplete: true });
      writeFileSync(path, `${LOG}${line(2_000)}\n`);
      expect((await index()).index?.isComplete).toBe(true);
    },
  );
});
