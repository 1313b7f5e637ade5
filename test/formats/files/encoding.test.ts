import { describe, expect, it } from 'vitest';
import { toUtf8, Utf8Converter } from '#formats/files/encoding';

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
  it.each(Object.entries(ENCODERS))(
    'reads %s by its byte order mark, for any chunk boundaries',
    (_, encode) => {
      const text = `${'数据库连接失败无法写入磁盘'.repeat(3)}\r\ngrößer 😀\nОшибка записи\n上海 ਊĀ\n`;
      for (const size of [1, 2, 3, 5, 64]) expect(convert(encode(`\ufeff${text}`), size)).toBe(text);
    },
  );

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
    expect(toUtf8(ENCODERS.utf16le(`\ufeff${text}`)).toString()).toBe(expected);
  });

  it.each([
    'start\n10%\r50%\r100%\ndone\n',
    '\r10%\r50%\r100%\ndone\n',
    'one\r\r\ntwo\r\r\n',
    'a\rbc\nd\ne\n',
  ])('leaves the CRs in %j, so that line numbers are those of grep', (text) =>
    expect(toUtf8(Buffer.from(text)).toString()).toBe(text),
  );
});
