import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { builtFile, packageFile } from '../../common/package-files.ts';
import { type Catalog, catalogFromJson } from './catalog.ts';

const compiled = builtFile('catalogue.json');
const sources = packageFile('patterns');
/** Only a run from source needs the YAML parser. The built program starts without it. */
const fromSources = existsSync(compiled) ? undefined : await import('./read-catalog.ts');

let loaded: Catalog | undefined;

/**
 * The compiled catalog or, in a run from source, the one in `/patterns`. It is read once.
 * @throws CatalogError if a source file is malformed
 */
export function loadCatalog(): Catalog {
  loaded ??=
    fromSources === undefined
      ? catalogFromJson(readFileSync(compiled, 'utf8'))
      : fromSources.readCatalog(fileURLToPath(sources));
  return loaded;
}
