import { rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { GroupedWarnings } from '#common/errors';
import { collectPaths } from '#formats/files/collect-paths';
import { bufferContent, fileContent, readPart } from '#formats/files/content';
import { readBytes } from '#formats/files/read-bytes';
import { rememberEnds } from '#formats/files/remembered-ends';
import { findFiles } from '#formats/logs/find-files';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { diagnoseFiles } from '../../analysis/diagnosis/diagnose-files.ts';
import { temporaryFolder } from './temporary-folder.ts';

const MIB = 2 ** 20;

describe('a small file', () => {
  function smallFile() {
    const path = join(temporaryFolder({ 'a.log': 'one\n' }), 'a.log');
    utimesSync(path, 1, 1);
    const checked: string[] = [];
    const mayRead = (realPath: string): boolean => checked.push(realPath) > 0 && realPath.endsWith('a.log');
    return { path, content: rememberEnds(path, fileContent(path, mayRead)), checked };
  }

  it('is opened once until it changes', () => {
    const file = smallFile();
    expect([fileHead(file), fileHead(file)]).toEqual(['one\n', 'one\n']);
    expect(file.checked).toHaveLength(1);
    writeFileSync(file.path, 'two\n');
    expect(fileHead(file)).toBe('two\n');
  });

  it('is refused once it is a link to outside the allowed folders', () => {
    const file = smallFile();
    fileHead(file);
    rmSync(file.path);
    symlinkSync(join(temporaryFolder({ 'b.log': 'two\n' }), 'b.log'), file.path);
    expect(() => file.content.open()).toThrow(/outside the allowed folders/);
  });
});

describe('the ends of a file', () => {
  const record = (i: number): string =>
    `2024-05-06T10:00:00.${String(i).padStart(4, '0')}Z INFO served ${i}\n`;
  const log = (first: number, records: number): string =>
    Array.from({ length: records }, (_, i) => record(first + i)).join('');

  function settled(logs: Record<string, string>): string {
    const folder = temporaryFolder(logs);
    for (const name of Object.keys(logs)) utimesSync(join(folder, name), 1_715_000_000, 1_715_000_000);
    return folder;
  }

  it.each([0, 300, 600, 1_500])(
    'give the same bytes as a file of %i records, at any position',
    async (records) => {
      const text = log(0, records);
      const path = join(settled({ 'a.log': text }), 'a.log');
      const content = rememberEnds(path, fileContent(path));
      const edges = [0, 16_384, text.length - 16_384, text.length];
      for (const from of edges.flatMap((at) => [at - 9, at - 1, at, at + 1]).filter((at) => at >= 0))
        for (const length of [1, 9, 16_384, MIB]) {
          const opened = content.open();
          const read = [readPart(opened, from, length), await opened.read(Buffer.alloc(length), from)];
          opened[Symbol.dispose]();
          expect(read.map(String)).toEqual([0, 1].map(() => text.slice(from, from + length)));
        }
    },
  );

  it('spare an analysis all but a few opens of each file', async () => {
    // The counts must not depend on when garbage is collected.
    vi.stubGlobal('WeakRef', function hold(value: object) {
      return { deref: () => value };
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const logs = Object.fromEntries([0, 1, 2, 3, 4].map((i) => [`node-${i}.log`, log(i, 1_500)]));
    const baseFolder = settled(logs);
    const checked: string[] = [];
    const mayRead = (path: string): boolean => checked.push(path) > 0;
    const checksOf = (): number[] =>
      Object.keys(logs).map((name) => checked.filter((path) => path.endsWith(name)).length);
    // The allowed folders are asked while the paths are collected, and then at each open.
    await collectPaths(['.'], { baseFolder, mayRead, maxFiles: 9, problems: new GroupedWarnings() });
    const collecting = checksOf();
    checked.length = 0;
    await diagnoseFiles({}, {}, { baseFolder, mayRead });
    expect(Math.max(...checksOf())).toBeLessThanOrEqual(Math.max(...collecting) + 6);
  });
});

describe('finding files after the deadline', () => {
  it('opens a few and reports the others', async () => {
    const logs = Object.fromEntries(Array.from({ length: 70 }, (_, i) => [`n${i}.log`, 'x\n']));
    const found = await findFiles(['.'], { baseFolder: temporaryFolder(logs), deadlineMs: 0 });
    expect(found).toMatchObject({ isLate: true, unread: 6 });
    expect(found.warnings).toEqual([expect.stringContaining('not opened within the time budget')]);
  });
});

describe('highly compressed data', () => {
  /** A zstd frame of 8 GiB: run-length blocks of 128 KiB. */
  const zstd = Buffer.concat([
    Buffer.from([0x28, 0xb5, 0x2f, 0xfd, 0, 0x38]),
    Buffer.alloc(4 * 65_536, Buffer.from([2, 0, 0x10, 0x61])),
    Buffer.from([1, 0, 0]),
  ]);
  const gzip = Buffer.concat(new Array<Buffer>(1000).fill(gzipSync('a'.repeat(MIB))));

  async function read(bytes: Buffer, options: Parameters<typeof readBytes>[2]) {
    let total = 0;
    const count = (chunk: Buffer): boolean => {
      total += chunk.length;
      return true;
    };
    const problem = await readBytes({ path: 'x', content: bufferContent(bytes, 0) }, count, options);
    return { total, problem };
  }

  it.each(Object.entries({ zstd, gzip }))('stops at the deadline or a size: %s', async (_name, bytes) => {
    const late = await read(bytes, { deadlineMs: 0 });
    expect(late.problem).toContain('time budget');
    expect(late.total).toBeLessThanOrEqual(4 * MIB);
    expect(await read(bytes, { maxBytes: MIB })).toEqual({ total: MIB, problem: undefined });
  });
});
