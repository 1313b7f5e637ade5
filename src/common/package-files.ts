/**
 * Locates the files of the installed package. This module is always one folder below `src/` or `dist/`, bundled or
 * not, so it is the only module that locates files relative to itself.
 */

import { readFileSync } from 'node:fs';

/** A file or folder of the package, by its path from the package's root. */
export function packageFile(path: string): URL {
  return new URL(`../../${path}`, import.meta.url);
}

/** A result of the build, by its path in `dist/`. In a run from source there is no file at this URL. */
export function builtFile(path: string): URL {
  return new URL(`../${path}`, import.meta.url);
}

/** The version in the package's own package.json. */
export function packageVersion(): string {
  return JSON.parse(readFileSync(packageFile('package.json'), 'utf8')).version;
}
