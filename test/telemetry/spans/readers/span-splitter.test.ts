import { describe, expect, it } from 'vitest';
import { SpanSplitter } from '#telemetry/spans/readers/span-splitter';

interface Split {
  elements: unknown[];
  envelopes: unknown[];
  broken: number;
}

/** The output of a splitter that receives the text in chunks of `size` bytes. */
function split(text: string, bare = false, size = 7): Split {
  const found: Split = { elements: [], envelopes: [], broken: 0 };
  let opened = 0;
  const splitter = new SpanSplitter(
    {
      element: (value) => void found.elements.push(value),
      open: () => opened++,
      close: (_mark, envelope) => {
        opened -= 1;
        if (envelope !== undefined) found.envelopes.push(envelope);
      },
    },
    bare,
  );
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += size) splitter.push(Buffer.from(bytes.subarray(at, at + size)));
  splitter.end();
  expect(opened).toBe(0);
  return { ...found, broken: splitter.broken + Number(splitter.truncated) };
}

const TRACE = {
  data: [
    {
      id: 'x{"]',
      spans: [
        { n: 1, s: 'a"}\\' },
        { n: 2, deep: [{ x: [] }] },
      ],
      processes: { p: 'é' },
    },
  ],
};

describe('splitting JSON into spans', () => {
  it.each([1, 2, 3, 7, 64, 10_000])('emits spans and envelopes from chunks of %d bytes', (size) => {
    const { elements, envelopes, broken } = split(JSON.stringify(TRACE), false, size);
    expect(elements).toEqual(TRACE.data[0]?.spans);
    expect(envelopes[0]).toEqual({ id: 'x{"]', spans: [], processes: { p: 'é' } });
    expect(broken).toBe(0);
  });

  it.each([1, 2, 3, 7, 64, 10_000])(
    'finds a document inside a broken span, in chunks of %d bytes',
    (size) => {
      const { elements, broken } = split(`{"spans":[{"n":3,"deep":[\n${JSON.stringify(TRACE)}`, false, size);
      expect(elements).toEqual(TRACE.data[0]?.spans);
      expect(broken).toBe(1);
    },
  );

  it('keeps a span with a flaw in an attribute, but not one with broken syntax', () => {
    const flawed = '{"n":1,"a":NaN,"b":"x\ty","c":"C:\\dir\\\\n"}';
    expect(split(`{"spans":[${flawed},{"n":2,,"a":1},{"n":yes}]}`)).toMatchObject({
      elements: [{ n: 1, a: 'NaN', b: 'x y', c: 'C:\\dir\\n' }],
      broken: 2,
    });
  });

  it('counts an invalid envelope once, and reads its spans', () => {
    const text = '{"data":[{"a":{"b":oops "c":1},"spans":[{"n":1}]},{"spans":[],"p":2}]}';
    expect(split(text)).toEqual({
      elements: [{ n: 1 }],
      envelopes: [{ spans: [], p: 2 }, { data: [] }],
      broken: 1,
    });
  });

  it('counts a span that lost its opening brace, and reads the next one', () => {
    expect(split('{"spans":["n":1},{"n":2}]}')).toMatchObject({ elements: [{ n: 2 }], broken: 1 });
  });

  it('calls an unclosed list of documents truncated, but not one of bare spans', () => {
    expect(split('[{"spans":[]},').broken).toBe(1);
    expect(split('[{"n":1},', true).broken).toBe(0);
  });

  it('reads JSON lines and pretty-printed documents', () => {
    const line = JSON.stringify({ spans: [{ n: 1 }] });
    expect(split(`${line}\n${line}\n`).elements).toHaveLength(2);
    expect(split(JSON.stringify(TRACE, null, 2)).elements).toHaveLength(2);
    expect(split(JSON.stringify({ spans: [] })).elements).toEqual([]);
  });

  it('treats top-level elements and documents as spans in bare mode', () => {
    expect(split('[[{"a":1},{"a":2}],[{"a":3}]]', true).elements).toEqual([{ a: 1 }, { a: 2 }, { a: 3 }]);
    expect(split('{"a":1}\n{"a":2}', true).elements).toEqual([{ a: 1 }, { a: 2 }]);
  });

  it('resumes at the next document after a truncated one', () => {
    const complete = JSON.stringify({ spans: [{ n: 2 }] });
    for (const half of [
      '{"spans":[{"n":1},{"n":',
      '{"spans":[{"n":1,"s":"abc',
      '{"resource":{"a":[1,',
      '{"reso',
      '{"spans":[{"n":1}',
    ]) {
      const { elements, broken } = split(`${half}\n${complete}`);
      expect(elements.at(-1), half).toEqual({ n: 2 });
      expect(broken, half).toBeGreaterThan(0);
    }
  });

  it('skips and counts invalid JSON', () => {
    const { elements, broken } = split('hello\n{"spans":[{"n":1}]}\n]}\n{"spans":[{"n":2}]}');
    expect(elements).toEqual([{ n: 1 }, { n: 2 }]);
    expect(broken).toBe(3);
  });

  it('reports a truncated document but not a complete one', () => {
    expect(split('{"spans":[{"n":1},{"n"').broken).toBe(1);
    expect(split('{"spans":[{"n":1}]}').broken).toBe(0);
  });
});
