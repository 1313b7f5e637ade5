import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { defineTool } from '#app/tools/define-tool';
import { parseInput } from '#app/tools/parse-input';

const tool = defineTool({
  name: 'sample',
  title: 'Sample',
  description: 'A tool for these tests',
  input: z.strictObject({
    paths: z.array(z.string()).min(1),
    limit: z.int().min(1).max(50).default(10),
    deep: z.boolean().default(false),
    mode: z.enum(['fast', 'slow']).default('fast'),
    text: z.string().optional(),
    around: z.strictObject({ file: z.string(), line: z.int() }).optional(),
  }),
  output: z.object({}),
  annotations: { readOnlyHint: true, destructiveHint: false, idempotentHint: true, openWorldHint: false },
  handler: async () => ({ data: {}, render: () => '' }),
});

describe('parseInput', () => {
  it.each<[string, unknown, object]>([
    ['numbers given as strings', { paths: ['a'], limit: '7' }, { limit: 7 }],
    ['booleans given as strings', { paths: ['a'], deep: 'true' }, { deep: true }],
    ['one string for a list', { paths: 'a b.log' }, { paths: ['a b.log'] }],
    ['a list as its JSON text', { paths: '["a", "b"]' }, { paths: ['a', 'b'] }],
    [
      'an object as its JSON text',
      { paths: ['a'], around: '{"file":"x","line":"3"}' },
      { around: { file: 'x', line: 3 } },
    ],
    ['null for a parameter left out', { paths: ['a'], text: null, limit: null }, { limit: 10 }],
    ['digits where text is wanted', { paths: ['a'], text: '404' }, { text: '404' }],
  ])('accepts %s', (_name, given, expected) => {
    expect(parseInput(tool, given)).toMatchObject(expected);
  });

  it.each<[string, unknown, RegExp]>([
    [
      'an unknown parameter, with the nearest',
      { paths: ['a'], limits: 5 },
      /unknown parameter "limits" \(did you mean "limit"\?\)/,
    ],
    [
      'an unknown parameter, with all valid ones',
      { paths: ['a'], zzz: 5 },
      /"zzz".*Valid parameters: paths, limit, deep, mode, text, around\./,
    ],
    [
      'an unknown parameter within another',
      { paths: ['a'], around: { file: 'x', line: 1, befor: 2 } },
      /"befor" in "around"\. Valid parameters: file, line\./,
    ],
    ['a missing parameter', {}, /"paths" is required; expected a non-empty list\./],
    [
      'a number out of range',
      { paths: ['a'], limit: 51 },
      /"limit" must be an integer from 1 to 50, but got 51\./,
    ],
    ['words for a number', { paths: ['a'], limit: 'many' }, /"limit" must be an integer .*but got "many"/],
    [
      'a word that is no choice',
      { paths: ['a'], mode: 'quick' },
      /"mode": unknown value "quick"\. Expected one of: fast, slow\./,
    ],
    ['a misspelled choice', { paths: ['a'], mode: 'fsat' }, /did you mean fast\?/],
    ['a number for a choice', { paths: ['a'], mode: 1 }, /"mode" must be one of fast, slow, but got 1\./],
    ['a list item of the wrong type', { paths: ['a', {}] }, /"paths" must be a string, but got an object\./],
    [
      'a missing member',
      { paths: ['a'], around: { file: 'x' } },
      /"around.line" is required; expected an integer\./,
    ],
    ['an empty list', { paths: [] }, /"paths"/],
    ['arguments that are no object', 'paths', /must be an object/],
  ])('refuses %s', (_name, given, words) => {
    expect(() => parseInput(tool, given)).toThrow(words);
  });
});
