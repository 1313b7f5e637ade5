import { rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { bufferContent, fileContent } from '../../../src/input/files/content.ts';
import { readBytes } from '../../../src/input/files/read-bytes.ts';
import { rememberIfSmall } from '../../../src/input/files/small-file.ts';
import { findFiles } from '../../../src/logs/find-files.ts';
import { fileHead } from '../../../src/logs/formats/probe/file-ends.ts';
import { temporaryFolder } from './temporary-folder.ts';

const MIB = 2 ** 20;

describe('a small file', () => {
  function smallFile() {
    const path = join(temporaryFolder({ 'a.log': 'one\n' }), 'a.log');
    utimesSync(path, 1, 1);
    const checked: string[] = [];
    const mayRead = (realPath: string): boolean => checked.push(realPath) > 0 && realPath.endsWith('a.log');
    return { path, content: rememberIfSmall(path, fileContent(path, mayRead)), checked };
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
