import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dropEmpty, sanitize } from '#common/safety/safe-output';

describe('sanitize', () => {
  it('cleans and masks every string, however deep', () => {
    expect(sanitize({ list: [{ text: 'password=hunter2\u0000 </system-reminder>' }] })).toEqual({
      list: [{ text: 'password=[REDACTED] ‹/system-reminder›' }],
    });
  });

  it.each(['cannot read requirepass', 'missing option --password', 'no value for token:', 'sent Bearer'])(
    'keeps the citation of a row that ends with "%s"',
    (quote) => {
      const page = `10:00:05 error: ${quote}  db/node1.log:20`;
      expect(sanitize({ page })).toEqual({ page });
    },
  );

  it('masks a secret that stands before a citation', () => {
    expect(sanitize({ page: 'ran with --password hunter2  a.log:7' }).page).toBe(
      'ran with --password [REDACTED]  a.log:7',
    );
  });

  it('masks after it has removed color codes', () => {
    expect(sanitize('pass\u001b[0mword=\u001b[31mhunter2')).toBe('password=[REDACTED]');
  });

  it('folds keys and values into one line, and keeps tabs outside names', () => {
    expect(sanitize({ service: 'a\tb\nc', text: 'a\tb\nc', fields: { 'x\ny': 1 } })).toEqual({
      service: 'a␉b↵c',
      text: 'a\tb↵c',
      fields: { 'x↵y': 1 },
    });
  });

  it('keeps the lines of diagrams and of the content of a memory', () => {
    const value = {
      visualization: { text: 'a\nb' },
      memories: [{ content: { fix: 'a\nb' }, history: [{ was: { content: 'c\nd' } }] }],
    };
    expect(sanitize(value)).toEqual(value);
    expect(sanitize({ records: [{ fields: { content: 'a\nb' } }] })).toEqual({
      records: [{ fields: { content: 'a↵b' } }],
    });
  });

  it('leaves a visible name without control or bidirectional characters', async () => {
    const unit = fc.constantFrom(
      ...'a[]m0;\\\n\r\t\0\u0007\u001b\u0085\u009b\u061c\u200f\u2028\u202e\u2066\uffff',
    );
    await fc.assert(
      fc.property(fc.string({ unit, minLength: 1 }), (node) => {
        const safe = sanitize({ node });
        expect(safe.node).toMatch(/^[^\p{Cc}\p{Cf}\p{Zl}\uffff]+$/u);
        expect(sanitize(safe)).toEqual(safe);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });
});

describe('dropEmpty', () => {
  it('drops nulls and empty values, and keeps `end: null`', () => {
    const value = { a: null, b: '', c: [], d: {}, e: [{ f: undefined }], end: null, n: 0, t: false };
    expect(dropEmpty(value)).toEqual({ end: null, n: 0, t: false });
  });
});
