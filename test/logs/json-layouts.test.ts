import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JsonLayouts, JsonValues } from '../../src/logs/formats/json/layouts.ts';

function leavesOf(value: unknown): unknown[] {
  if (typeof value === 'object') return Object.values(value ?? {}).flatMap(leavesOf);
  return value === '' || typeof value === 'boolean' ? [] : [value];
}

function valuesOf(line: string, learned: readonly string[]): unknown[] | undefined {
  const layouts = new JsonLayouts<readonly unknown[]>();
  for (const each of learned) layouts.add(each, (paths) => paths);
  const values = new JsonValues();
  const paths = layouts.find(Buffer.from(`${line}\n${line}\n`), 0, Buffer.byteLength(line), values);
  return paths?.map((_, place) => values.at(place));
}

const anyLine = fc
  .dictionary(fc.constantFrom('a', 'b', '"'), fc.jsonValue({ maxDepth: 1, stringUnit: 'binary' }))
  .map((object) => JSON.stringify(object));

describe('layouts of JSON', () => {
  it('give the values that JSON.parse gives, whatever else was learned', () => {
    fc.assert(
      fc.property(anyLine, fc.array(anyLine), (line, others) => {
        expect(valuesOf(line, [...others, line])).toEqual(leavesOf(JSON.parse(line)));
      }),
      { numRuns: 1000 },
    );
  });

  it('reject a truncated line', () => {
    fc.assert(
      fc.property(anyLine, fc.nat(), (line, cut) => {
        expect(valuesOf(line.slice(0, cut % line.length), [line])).toBeUndefined();
      }),
      { numRuns: 1000 },
    );
  });
});
