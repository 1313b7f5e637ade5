import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isText, toUtf8, Utf8Converter } from '../../../src/input/files/encoding.ts';

const ENCODERS = {
  utf8: (text: string) => Buffer.from(text),
  utf16le: (text: string) => Buffer.from(text, 'utf16le'),
  utf16be: (text: string) => Buffer.from(text, 'utf16le').swap16(),
};

function convert(bytes: Buffer, chunkBytes: number): string {
  const converter = new Utf8Converter();
  const parts: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes)
    parts.push(converter.push(bytes.subarray(at, at + chunkBytes)));
  return Buffer.concat([...parts, converter.end()]).toString();
}

describe('Utf8Converter', () => {
  it('follows changes between UTF-8 and UTF-16 at any line, for any chunk boundaries', () => {
    const line = fc
      .constantFrom('ok', 'größer 北京 😀', 'an odd length')
      .map((message) => `2026-11-03 13:00:04,437 INFO  ${message}`);
    const part = fc.record({
      lines: fc.array(line, { minLength: 1, maxLength: 4 }),
      encoding: fc.constantFrom('utf8', 'utf16le', 'utf16be'),
      hasMark: fc.boolean(),
      end: fc.constantFrom('\n', '\r\n'),
    });
    fc.assert(
      fc.property(
        fc.array(part, { minLength: 1, maxLength: 4 }),
        fc.integer({ min: 1, max: 200 }),
        (parts, size) => {
          const textOf = ({ lines, end }: (typeof parts)[number]) => lines.join(end) + end;
          const bytes = parts.map((each) =>
            ENCODERS[each.encoding]((each.hasMark ? '\ufeff' : '') + textOf(each)),
          );
          expect(convert(Buffer.concat(bytes), size).replaceAll('\ufeff', '')).toBe(
            parts.map(textOf).join(''),
          );
        },
      ),
      { seed: 3, numRuns: 2000 },
    );
  });

  it('keeps UTF-16 lines that hold no ASCII', () => {
    const text = `start of the log\n${'数据库连接失败无法写入磁盘空间不足请检查'.repeat(3)}\nОшибка записи на диск\n上海 ਊĀ\n`;
    expect(toUtf8(ENCODERS.utf16le(text)).toString()).toBe(text);
    expect(toUtf8(ENCODERS.utf16be(text)).toString()).toBe(text);
  });

  it('stays with UTF-8 after a line that only quotes UTF-16', () => {
    const text = `first line\n${ENCODERS.utf16le('captured output').toString()}\nthe next line is plain again\n`;
    expect(toUtf8(Buffer.from(text)).toString()).toBe(text);
  });

  it.each([
    ['one\rtwo\rthree\r', 'one\ntwo\nthree\n'],
    ['one\rtwo', 'one\ntwo'],
    ['one\rtwo\rthree\r\n', 'one\ntwo\nthree\n'],
    ['a\rb\rc\rtwo\nlines\r', 'a\nb\nc\ntwo\nlines\n'],
  ])('ends lines at the lone CRs of %j', (text, expected) => {
    expect(toUtf8(Buffer.from(text)).toString()).toBe(expected);
    expect(toUtf8(ENCODERS.utf16le(`\ufeff${text}`)).toString()).toBe(`\ufeff${expected}`);
  });

  it.each([
    'start\n10%\r50%\r100%\ndone\n',
    '\r10%\r50%\r100%\ndone\n',
    'one\r\r\ntwo\r\r\n',
    'a\rbc\nd\ne\n',
  ])('leaves the CRs in %j, so that line numbers are those of grep', (text) =>
    expect(toUtf8(Buffer.from(text)).toString()).toBe(text),
  );

  it('takes any bytes', () => {
    const bytes = fc.array(fc.constantFrom(0, 10, 13, 65, 0xff, 0xfe, 0xef, 0xbb, 0xbf, 0xd8), {
      maxLength: 200,
    });
    fc.assert(
      fc.property(bytes, fc.integer({ min: 1, max: 50 }), (values, size) => {
        expect(convert(Buffer.from(values), size).length).toBeLessThanOrEqual(values.length);
      }),
      { seed: 4, numRuns: 1000 },
    );
  });
});

describe('isText', () => {
  it('accepts a head that is half UTF-8 and half UTF-16, and refuses binary data', () => {
    const lines = '2026-11-03 13:00:04 INFO started\n'.repeat(40);
    expect(isText(Buffer.concat([ENCODERS.utf8(lines), ENCODERS.utf16le(lines)]))).toBe(true);
    expect(isText(Buffer.from(Array.from({ length: 4096 }, (_, i) => (i * 37) % 256)))).toBe(false);
  });
});
