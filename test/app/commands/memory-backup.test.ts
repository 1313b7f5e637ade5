import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { textLines } from '#app/commands/memory-backup';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const RECORDS = [
  { id: 'mem-0123456789ab', content: '磁盘已满😀'.repeat(20_000) },
  { id: 'mem-0123456789ac', content: 'Zürich' },
];
const ENCODERS: Record<string, (text: string) => Buffer> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-16LE': (text) => Buffer.from(text, 'utf16le'),
  'UTF-16BE': (text) => Buffer.from(text, 'utf16le').swap16(),
};

async function linesOf(bytes: Buffer): Promise<string[]> {
  const file = join(temporaryFolder(), 'memory.jsonl');
  writeFileSync(file, bytes);
  const lines: string[] = [];
  for await (const line of textLines(file)) lines.push(line);
  return lines;
}

describe('textLines', () => {
  it.each(Object.entries(ENCODERS))(
    'reads %s with a byte order mark, and with or without CRLF',
    async (name, encode) => {
      for (const mark of name === 'UTF-8' ? ['', '\uFEFF'] : ['\uFEFF']) {
        for (const end of ['\n', '\r\n']) {
          const lines = await linesOf(
            encode(mark + RECORDS.map((record) => JSON.stringify(record) + end).join('')),
          );
          expect(lines.map((line) => JSON.parse(line))).toEqual(RECORDS);
        }
      }
    },
  );

  it('names UTF-16 without a byte order mark', async () => {
    await expect(linesOf(Buffer.from(JSON.stringify(RECORDS[1]), 'utf16le'))).rejects.toThrow(
      /UTF-16 without/,
    );
  });

  it('keeps a line of several megabytes whole', async () => {
    const lines = await linesOf(Buffer.from(`${'x'.repeat(5_000_000)}\nlast`));
    expect(lines.map((line) => line.length)).toEqual([5_000_000, 4]);
  });

  it('reads a short file and an empty one', async () => {
    expect(await linesOf(Buffer.from('\uFEFF{}', 'utf16le'))).toEqual(['{}']);
    expect(await linesOf(Buffer.alloc(0))).toEqual([]);
  });
});
