import { renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { isAllowed } from '#common/safety/allowed-paths';
import { readLines } from '#formats/files/read-lines';
import { findFiles } from '#formats/logs/find-files';
import { fileHead, fileTail } from '#formats/logs/parsers/probe/file-ends';
import { temporaryFolder } from './temporary-folder.ts';

async function foundThenChanged(change: (allowed: string, outside: string) => void) {
  const allowed = temporaryFolder({ 'n1/app.log': 'public\n', 'other.log': 'other\n' });
  const outside = temporaryFolder({ 'app.log': 'private\n' });
  const { files } = await findFiles(['n1'], { baseFolder: allowed, mayRead: isAllowed([allowed]) });
  change(allowed, outside);
  const lines: string[] = [];
  const warnings: string[] = [];
  for (const file of files)
    warnings.push(...(await readLines(file, (line) => void lines.push(line))).warnings);
  return { lines, warnings, ends: files.flatMap((file) => [fileHead(file), fileTail(file)]) };
}

describe('a file that was found earlier', () => {
  const refused = {
    lines: [],
    ends: ['', ''],
    warnings: [expect.stringMatching(/^app\.log .*outside the allowed folders/)],
  };

  it('is not read after it has become a link out of the allowed folders', async () => {
    const result = await foundThenChanged((allowed, outside) => {
      rmSync(join(allowed, 'n1/app.log'));
      symlinkSync(join(outside, 'app.log'), join(allowed, 'n1/app.log'));
    });
    expect(result).toEqual(refused);
  });

  it('is not read after its folder has become such a link', async () => {
    const result = await foundThenChanged((allowed, outside) => {
      renameSync(join(allowed, 'n1'), join(allowed, 'moved'));
      symlinkSync(outside, join(allowed, 'n1'));
    });
    expect(result).toEqual(refused);
  });

  it('is read through a link that stays inside', async () => {
    const result = await foundThenChanged((allowed) => {
      rmSync(join(allowed, 'n1/app.log'));
      symlinkSync(join(allowed, 'other.log'), join(allowed, 'n1/app.log'));
    });
    expect(result).toMatchObject({ lines: ['other'], warnings: [] });
  });
});

describe('the ends of a file', () => {
  const text = Array.from({ length: 2000 }, (_, i) => `record ${i} of the log\n`).join('');
  const fileOf = (bytes: Buffer) => ({ path: join(temporaryFolder({ a: bytes }), 'a'), bytes: bytes.length });

  it.each([
    ['UTF-8 of odd length', Buffer.from(`${text} `)],
    ['UTF-8 of even length', Buffer.from(text)],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['CR line ends', Buffer.from(text.replaceAll('\n', '\r'))],
  ])('are complete lines of plain text for %s', (_name, bytes) => {
    expect(fileHead(fileOf(bytes))).toMatch(/^record 0 of the log\nrecord 1 /);
    expect(fileTail(fileOf(bytes))).toMatch(/^\nrecord \d+ of the log\n.*record 1999 of the log\n ?$/s);
  });

  it('are only a head for a compressed file', () => {
    expect(fileHead(fileOf(gzipSync(text)))).toMatch(/^record 0 of the log\n/);
    expect(fileTail(fileOf(gzipSync(text)))).toBe('');
  });
});
