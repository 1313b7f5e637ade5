/** Loads the reader of the catalog's YAML sources, but only if the build has not compiled the catalog to JSON. */

import { existsSync } from 'node:fs';
import { builtFile } from '#common/package-files';

/** Only a run from source needs the YAML parser. The bundles replace this module, and start without it. */
export const sourceReader = existsSync(builtFile('catalogue.json'))
  ? undefined
  : await import('./read-catalog.ts');
