import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { locateElements, splitObjects } from '#formats/json/locate';

it('locates the elements of an array, also behind text that is not ASCII', async () => {
  const elements = fc.array(fc.jsonValue({ maxDepth: 2, stringUnit: 'grapheme' }), { maxLength: 4 });
  await fc.assert(
    fc.property(elements, fc.constantFrom(0, 2), (list, indent) => {
      const text = JSON.stringify({ größe: ['日本😀', { list }], other: [1] }, null, indent);
      const root = JSON.parse(text);
      const wanted = root.größe[1].list;
      const found = locateElements(text, root, new Set([wanted]));
      expect(found.size).toBe(1);
      expect(found.get(wanted).map(({ start, end }) => JSON.parse(text.slice(start, end)))).toEqual(wanted);
    }),
  );
});

it('splits objects, but not at a brace in a string', () => {
  expect(splitObjects('{"a":"}{é"}{"b":{}} {"c":')).toEqual(['{"a":"}{é"}', '{"b":{}}', '{"c":']);
});
