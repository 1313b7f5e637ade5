// A step of the build, after the catalog is compiled. It counts the terms of the catalog's texts.
import { writeFileSync } from 'node:fs';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { COMPILED_TERMS } from './matcher.ts';
import { Vocabulary } from './vocabulary.ts';
import { countTerms } from './word-fit.ts';

const catalog = loadCatalog();
writeFileSync(COMPILED_TERMS, JSON.stringify(countTerms(catalog, new Vocabulary(catalog.words))));
