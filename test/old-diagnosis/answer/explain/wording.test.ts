import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeNote, describePair } from '../../../../src/old-diagnosis/answer/explain/notes.ts';
import { describePhrase } from '../../../../src/old-diagnosis/answer/explain/phrases.ts';

const DIAGNOSIS = new URL('../../../../src/old-diagnosis/', import.meta.url);

/** The string literals with two words in a row, except the messages of errors that report a bug. */
function proseIn(source: string): string[] {
  const code = source.replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$|new Error\([^;]*;/gm, '');
  return (code.match(/'[^'\n]*'|`[^`]*`/g) ?? []).filter((literal) =>
    /[a-z] [a-z]/i.test(literal.replace(/\$\{[^}]*\}/g, '_')),
  );
}

describe('prose', () => {
  it.each(['causes/detectors', 'causes/ranking', 'causes/timeline', 'work'])(
    'is absent from %s',
    (folder) => {
      const names = readdirSync(new URL(folder, DIAGNOSIS), { recursive: true, encoding: 'utf8' });
      const found = names
        .filter((name) => name.endsWith('.ts'))
        .flatMap((name) =>
          proseIn(readFileSync(new URL(`${folder}/${name}`, DIAGNOSIS), 'utf8')).map((text) => [name, text]),
        );
      expect(found).toEqual([]);
    },
  );

  it('is told from ids, keys and comments', () => {
    expect(proseIn("cite(line, 'last line'); /** A node's or a peer's. */")).toEqual(["'last line'"]);
    expect(proseIn(`const note = \`never reached \${name}\`;`)).toHaveLength(1);
    expect(proseIn(`cite(line, 'last-line'); const key = \`\${name} \${signal}\`;`)).toEqual([]);
  });
});

describe('a note', () => {
  it.each([
    ['before-gap', 'last line before the gap'],
    [{ kind: 'never-reached', receiver: 'db2' }, 'never reached db2'],
  ] as const)('%j is worded', (note, words) => expect(describeNote(note)).toBe(words));

  it('on the later line of a pair names the writer of the earlier one only if the files differ', () => {
    const line = (stream: string) => ({ stream, file: `${stream}.log`, line: 7, timeMs: 0, text: '' });
    const notes = (later: string) => describePair({ kind: 'duplicate', lines: [line('a'), line(later)] });
    expect(notes('a')).toEqual(['first occurrence', 'duplicate of line 7']);
    expect(notes('b')).toEqual(['first occurrence', 'duplicate of line 7 of a']);
  });
});

describe('a phrase', () => {
  it.each([
    [{ phrase: 'term', term: 'reload' }, 'configuration reload'],
    [{ phrase: 'ids', ids: ['a', 'b', 'a', 'c', 'd', 'free text'] }, 'a, b, c and 2 more'],
    [{ phrase: 'ids', ids: ['free text'] }, ''],
    [{ phrase: 'ids', ids: ['free text'], otherwise: 'unnamed-field' }, 'value'],
  ] as const)('%j is worded', (phrase, words) => expect(describePhrase(phrase)).toBe(words));
});
