/**
 * The build step that validates the catalog of known failures (YAML in `patterns/`) and writes it as one JSON file,
 * which loads faster.
 */

import { realpathSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { builtFile, packageFile } from '#common/package-files';
import { catalogToJson } from './catalog.ts';
import { CatalogError, checkReferences, readCatalog } from './read-catalog.ts';

/**
 * Validates the catalog in a folder and writes it to one JSON file.
 * @throws CatalogError with all problems, without writing anything
 */
export function compileCatalog(folder: string, target: string): void {
  const catalog = readCatalog(folder);
  const problems = checkReferences(catalog);
  if (problems.length > 0) throw new CatalogError(problems);
  writeFileSync(target, catalogToJson(catalog));
}

/** `node dist/catalog/patterns/compile-catalog.js [FOLDER]`: a step of the build. */
function main(): void {
  const folder = process.argv[2] ?? fileURLToPath(packageFile('patterns'));
  try {
    compileCatalog(folder, fileURLToPath(builtFile('catalogue.json')));
  } catch (error) {
    if (!(error instanceof CatalogError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}

const script = process.argv[1];
if (script !== undefined && realpathSync(script) === fileURLToPath(import.meta.url)) main();
