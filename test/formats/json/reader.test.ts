import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JsonReader } from '#formats/json/reader';

const SEED = 20_270_103;

/** Reads a text in chunks of `size` bytes. Places are paths, and `enters` selects those to stream. */
function read(text, { size = 1 << 20, enters = /^\/\*(\/list)?$/, skips = false, ...options } = {}) {
  const found = { values: [], lines: [], defects: [], left: [] };
  const reader = new JsonReader(
    {
      root: '',
      enter: (parent, key) => (enters.test(`${parent}/${key}`) ? `${parent}/${key}` : undefined),
      value: (parent, key, value) => {
        found.values.push([`${parent}/${key}`, value]);
        found.lines.push(reader.line);
      },
      leave: (place, isComplete) => found.left.push([place, isComplete]),
      defect: (_, defect) => {
        found.defects.push(defect);
        if (skips) reader.skipLine();
      },
    },
    { maxValueBytes: Infinity, ...options },
  );
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += size) reader.push(bytes.subarray(at, at + size));
  reader.end();
  return { ...found, plain: found.values.map(([, value]) => value) };
}

/** Enters everything and builds the documents again. */
function rebuild(text) {
  const documents = [];
  let defects = 0;
  const add = (parent, key, value) => {
    if (Array.isArray(parent)) parent.push(value);
    else Object.defineProperty(parent, key, { value, enumerable: true, configurable: true });
    return value;
  };
  const reader = new JsonReader(
    {
      root: documents,
      enter: (parent, key, isArray) => add(parent, key, isArray ? [] : {}),
      value: add,
      leave: () => {},
      defect: () => defects++,
    },
    { maxValueBytes: Infinity },
  );
  reader.push(Buffer.from(text));
  reader.end();
  return { documents, defects };
}

const json = fc
  .tuple(fc.jsonValue({ stringUnit: 'grapheme' }), fc.constantFrom(undefined, 1, '\t'))
  .map(([value, indent]) => JSON.stringify([value], null, indent));
const damaged = fc
  .tuple(json, fc.nat(), fc.nat(2), fc.constantFrom(...'{}[]",:\\\n\0-x', '\n{', ''))
  .map(([text, place, length, added]) => {
    const at = 1 + (place % (text.length - 1));
    return text.slice(0, at) + added + text.slice(at + length);
  });

describe('valid JSON', () => {
  it.each([1, 2, 7, 1000])('gives the values at the chosen paths, from chunks of %d bytes', (size) => {
    const text = String.raw`{"a\"":{"b":"}\\"},"list":[1,"]é",[2],null],"z":true}`;
    expect(read(text, { size })).toMatchObject({
      values: [
        ['/*/a"', { b: '}\\' }],
        ...[1, ']é', [2], null].map((value) => ['/*/list/*', value]),
        ['/*/z', true],
      ],
      left: [
        ['/*/list', true],
        ['/*', true],
      ],
      defects: [],
    });
  });

  it('is read as JSON.parse reads it', async () => {
    await fc.assert(
      fc.property(json, (text) => {
        expect(JSON.stringify(rebuild(text))).toBe(
          JSON.stringify({ documents: [JSON.parse(text)], defects: 0 }),
        );
        expect(read(text, { enters: /^$/, size: 3 }).plain).toEqual([JSON.parse(text)]);
      }),
      { seed: SEED, numRuns: 300 },
    );
  });

  it('may be several documents, with or without line breaks', () => {
    expect(read('{"a":1}{"a":2}\r\n{"a":3} 4\n')).toMatchObject({ plain: [1, 2, 3, 4], defects: [] });
  });

  it.each([1, 1000])('has the line on which each value starts, in chunks of %d bytes', (size) => {
    expect(read('\n{"list": [\n {\n "a": 1\n },\n\n 2]}\n{"b":3}', { size }).lines).toEqual([3, 7, 8]);
  });

  it('goes through the given parser, except for strings', () => {
    const parse = (text) => BigInt(text);
    expect(read('{"a":9007199254740993,"b":"1"}', { parse }).plain).toEqual([9007199254740993n, '1']);
  });
});

describe('damaged JSON', () => {
  it.each([
    ['{"list":[{oops},2]}', [2], ['container']],
    ['{"list":[01,"\\x",2]}', [2], ['scalar', 'scalar']],
    ['{"list":[1 2,]}', [1, 2], ['punctuation', 'punctuation']],
    ['{"list":[1},2]}]', [1, 2], ['unmatched', 'unmatched']],
    ['\ufeff{"a":1}', [1], ['punctuation', 'punctuation', 'punctuation']],
    ['"open\n{"a":1}', [1], ['scalar']],
    ['{"a":1}200', [1], ['scalar']],
    ['{"list":[1,23', [1], ['truncated']],
    ['[{"a":1},{"a"', [{ a: 1 }], ['truncated']],
    ['[{"a":1},', [{ a: 1 }], ['unclosed']],
  ])('%j gives what is intact, and its defects', (text, plain, defects) => {
    expect(read(text)).toMatchObject({ plain, defects });
  });

  it('has a defect exactly if JSON.parse rejects it', async () => {
    const isValid = (text) => {
      try {
        return JSON.parse(text) !== undefined;
      } catch {
        return false;
      }
    };
    await fc.assert(
      fc.property(damaged, (text) => {
        const { documents, defects } = rebuild(text);
        expect(defects === 0 && documents.length === 1).toBe(isValid(text));
      }),
      { seed: SEED, numRuns: 500 },
    );
  });

  it.each(['{"a', '{"a":"b', '{"list":[]', '{"a":{"b":1', '{"a":{"b":', '{"a":[[1],'])(
    'resumes with the document after %j',
    (half) => {
      const { values, lines, defects, left } = read(`${half}\n{"next":1}\n`, { size: 1 });
      expect({ values, lines, defects }).toEqual({ values: [['/*/next', 1]], lines: [2], defects: ['cut'] });
      expect(left.slice(-2)).toEqual([
        ['/*', false],
        ['/*', true],
      ]);
    },
  );

  it('does not take an element at the start of a line for a document', () => {
    expect(read('{"list":[\n{"a":\n{}},\n{}]}')).toMatchObject({ plain: [{ a: {} }, {}], defects: [] });
  });

  it.each([1, 1000])('resumes only at a known start of a document, in chunks of %d bytes', (size) => {
    const options = { size, documentStart: /^\{"status"/ };
    expect(read('{"list":[\n{"status":1}', options)).toMatchObject({
      values: [['/*/status', 1]],
      defects: ['cut'],
    });
    expect(read('{"list":["a\nb",2]}', options)).toMatchObject({ plain: [2], defects: ['scalar'] });
  });

  it('skips a value that is too long', () => {
    const text = `{"list":[1,["${'x'.repeat(200_000)}"],2]}`;
    expect(read(text, { maxValueBytes: 1000 })).toMatchObject({ plain: [1, 2], defects: ['container'] });
    expect(read(text, { maxValueBytes: 300_000 }).plain).toHaveLength(3);
  });

  it('skips the rest of a line on request', () => {
    const text = 'INFO {"a":1}\n{"a":2}';
    expect(read(text, { skips: true, size: 2 }).plain).toEqual([2]);
    expect(read(text).plain).toEqual([1, 2]);
  });

  it('is read the same way wherever the chunks end', async () => {
    await fc.assert(
      fc.property(damaged, json, fc.integer({ min: 1, max: 9 }), (first, second, size) => {
        const options = { enters: /^(\/[^/]*){1,2}$/ };
        expect(read(`${first}\n${second}`, { ...options, size })).toEqual(
          read(`${first}\n${second}`, options),
        );
      }),
      { seed: SEED, numRuns: 300 },
    );
  });
});
