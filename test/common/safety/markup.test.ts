import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { codeBlock, codeSpan, escapeLineStart, escapeMarkdown } from '#common/safety/markup';

describe('escapeMarkdown', () => {
  it.each([
    ['<img src=x>', '\\<img src=x>'],
    ['![x](https://a.example)', '!\\[x\\](https\\://a.example)'],
    ['www.a.example', 'www\\.a.example'],
    ['a | `b` *c* _d_ ~e~ $f$', 'a \\| \\`b\\` \\*c\\* \\_d\\_ \\~e\\~ \\$f\\$'],
    ['\\<b> &lt;', '\\\\\\<b> \\&lt;'],
    ['# a', '\\# a'],
    ['- a', '\\- a'],
    ['12. a', '12\\. a'],
    ['===', '\\==='],
  ])('escapes %s', (text, escaped) => {
    expect(escapeMarkdown(text)).toBe(escaped);
  });

  it.each(['max_open_files', '10.0.0.7:2380 (db-1)', '2026-11-02T10:00:00.000Z', 'a -> b & c', 'app#2'])(
    'leaves %s as it is',
    (text) => {
      expect(escapeMarkdown(text)).toBe(text);
    },
  );

  it('can be undone, and leaves no markup unescaped', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...'a1 .\\`*_[]<>|~&#:/-') }), (text) => {
        const escaped = escapeMarkdown(text);
        expect(escaped.replace(/\\(.)/g, '$1')).toBe(text);
        expect(escaped.replace(/\\./g, '')).not.toMatch(/[\\`*[\]<|~]/);
        expect(escapeLineStart(escaped)).toBe(escaped);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });
});

describe('code', () => {
  it('has a longer fence than any run of backticks in it', () => {
    expect(codeSpan('a.log:1')).toBe('`a.log:1`');
    expect(codeSpan('a``b')).toBe('```a``b```');
    expect(codeSpan('`a')).toBe('`` `a ``');
    expect(codeBlock('a\n```', 'text')).toBe('````text\na\n```\n````');
  });
});
