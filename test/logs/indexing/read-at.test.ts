import { describe, expect, it } from 'vitest';
import { bufferContent, type Located } from '../../../src/input/files/content.ts';
import { readAt } from '../../../src/logs/indexing/log-text.ts';

/** A text that notes when it is opened and closed. */
function watched(text: string, calls: string[]): Located {
  const content = bufferContent(Buffer.from(text), 0);
  return {
    path: text,
    content: {
      open() {
        calls.push(`open ${text}`);
        return { ...content.open(), close: () => calls.push(`close ${text}`) };
      },
    },
  };
}

const read = (text: Located, position: number): string => readAt(text, position, Buffer.alloc(2)).toString();

describe('readAt', () => {
  it('opens a file once for consecutive reads, and closes it when the caller yields', async () => {
    const calls: string[] = [];
    const text = watched('abcde', calls);
    expect([0, 2, 4].map((position) => read(text, position))).toEqual(['ab', 'cd', 'e']);
    await Promise.resolve();
    expect(calls).toEqual(['open abcde', 'close abcde']);
  });

  it('keeps at most one file open, also after one that cannot be opened', async () => {
    const calls: string[] = [];
    const [first, second] = [watched('ab', calls), watched('cd', calls)];
    expect(read(first, 0) + read(second, 0)).toBe('abcd');
    expect(() => read({ path: `${import.meta.url}.missing` }, 0)).toThrow('ENOENT');
    expect(read(first, 0)).toBe('ab');
    await Promise.resolve();
    expect(calls).toEqual(['open ab', 'close ab', 'open cd', 'close cd', 'open ab', 'close ab']);
  });
});
