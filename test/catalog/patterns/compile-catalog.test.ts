import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { catalogFromJson } from '#catalog/patterns/catalog';
import { compileCatalog } from '#catalog/patterns/compile-catalog';
import { summarizePhrases } from '#catalog/patterns/phrase-summary';
import { readCatalog } from '#catalog/patterns/read-catalog';
import { patternFiles, patternText, SIGNALS, withFolder } from './catalog-fixture.ts';

it('writes a catalog that reads back the same', () => {
  const files = {
    'signals/a.yaml': SIGNALS,
    ...patternFiles('node/a', patternText('a', 'b')),
    ...patternFiles('node/b', patternText('b', 'a')),
  };
  withFolder(files, (folder) => {
    const target = join(folder, 'catalogue.json');
    compileCatalog(folder, target);
    const source = readCatalog(folder);
    expect(catalogFromJson(readFileSync(target, 'utf8'))).toEqual({
      ...source,
      phraseSummary: summarizePhrases(source.signals.values()),
    });
  });
});

it('writes nothing if a reference is dangling', () => {
  const files = {
    ...patternFiles('node/a', patternText('a', 'b')),
    ...patternFiles('node/b', patternText('b', 'a')),
  };
  withFolder(files, (folder) => {
    const target = join(folder, 'catalogue.json');
    expect(() => compileCatalog(folder, target)).toThrow(/2 problem.*\n.*no signal connection-refused/);
    expect(existsSync(target)).toBe(false);
  });
});
