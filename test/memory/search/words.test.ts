import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { identifierParts, isStopWord, stem, tokenize } from '#memory/search/words';
import { connect } from '../store/connect.ts';

describe('words', () => {
  it.each([
    ['db-1.example:5432', ['db', '1', 'example', '5432']],
    ['max_poll_interval', ['max', 'poll', 'interval']],
    ['Zürich STRASSE', ['zurich', 'strasse']],
    ['"a" AND NEAR(b*)', ['a', 'and', 'near', 'b']],
    ['--- ***', []],
  ])('of %s are %j', (text, words) => {
    expect(tokenize(text)).toEqual(words);
  });

  it.each([
    ['TaskClaimService', ['task', 'claim', 'service']],
    ['XMLHttpRequest', ['xml', 'http', 'request']],
    ['etcd1:2379', ['etcd']],
    ['plain words stay', []],
    ['snake_case falls apart by itself', []],
  ])('parts of %s are %j', (text, parts) => {
    expect(identifierParts(text)).toEqual(parts);
  });

  it('are stop words only if they are articles, prepositions or question words', () => {
    for (const word of ['the', 'on', 'why']) expect(isStopWord(word)).toBe(true);
    for (const word of ['not', 'no', 'after', 'down', 'leader']) expect(isStopWord(word)).toBe(false);
  });
});

const TEXTS = ['patterns', 'reference', 'sessions'].map((name) =>
  fileURLToPath(new URL(`../../../${name}`, import.meta.url)),
);

/** The distinct words of the project's documents and sample logs. */
function words(): string[] {
  const found = new Set<string>();
  for (const folder of TEXTS) {
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      if (!/\.(?:md|yaml|log)$/.test(name)) continue;
      for (const word of tokenize(readFileSync(`${folder}/${name}`, 'utf8'))) found.add(word);
    }
  }
  for (const word of [
    'caresses',
    'ponies',
    'agreed',
    'plastered',
    'hopping',
    'relational',
    'naïve',
    'a',
    'ly',
    'x'.repeat(70),
  ])
    for (const folded of tokenize(word)) found.add(folded);
  return [...found];
}

describe('stem', () => {
  it("gives the terms that SQLite's porter tokenizer gives", () => {
    const db = connect(':memory:');
    db.exec(`CREATE VIRTUAL TABLE texts USING fts5(text, tokenize = 'porter unicode61');
      CREATE VIRTUAL TABLE terms USING fts5vocab(texts, instance);`);
    const all = words();
    expect(all.length).toBeGreaterThan(3000);
    for (const [i, word] of all.entries())
      db.run('INSERT INTO texts (rowid, text) VALUES (?, ?)', i + 1, word);
    const differing = db.arrays('SELECT term, doc FROM terms').flatMap(([term, doc]) => {
      const word = all[Number(doc) - 1] ?? '';
      return stem(word) === term ? [] : [`${word}: SQLite ${term}, ours ${stem(word)}`];
    });
    db.close();
    expect(differing).toEqual([]);
  });
});
