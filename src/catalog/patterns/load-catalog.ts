import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { builtFile, packageFile } from '../../common/package-files.ts';
import { type Catalogue, catalogueFromJson } from './catalog.ts';

export type { Catalogue } from './catalog.ts';

const compiled = builtFile('catalogue.json');
const sources = packageFile('patterns');
/** Only a run from source needs the YAML parser. The built program starts without it. */
const fromSources = existsSync(compiled) ? undefined : await import('./read-catalog.ts');

let loaded: Catalogue | undefined;

/**
 * The compiled catalog or, in a run from source, the one in `/patterns`. It is read once.
 * @throws CatalogueError if a source file is malformed
 */
export function loadCatalogue(): Catalogue {
  loaded ??=
    fromSources === undefined
      ? catalogueFromJson(readFileSync(compiled, 'utf8'))
      : fromSources.readCatalogue(fileURLToPath(sources));
  return loaded;
}
