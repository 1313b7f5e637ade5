/** Loads the catalog of known failures and their log phrases, once for each thread. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { builtFile, packageFile } from '#common/package-files';
import { type Catalog, catalogFromJson } from './catalog.ts';
import { sourceReader } from './source-reader.ts';

const compiled = builtFile('catalogue.json');
const sources = packageFile('patterns');

let loaded: Catalog | undefined;

/**
 * The compiled catalog or, in a run from source, the one in `/patterns`. It is read once.
 * @throws CatalogError if a source file is malformed
 */
export function loadCatalog(): Catalog {
  loaded ??=
    sourceReader === undefined
      ? catalogFromJson(readFileSync(compiled, 'utf8'))
      : sourceReader.readCatalog(fileURLToPath(sources));
  return loaded;
}
