import { realpathSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { builtFile, packageFile } from '../../common/package-files.ts';
import { catalogueToJson } from './catalog.ts';
import { CatalogueError, checkReferences, readCatalogue } from './read-catalog.ts';

/**
 * Validates the catalog in a folder and writes it to one JSON file.
 * @throws CatalogueError with all problems, without writing anything
 */
export function compileCatalogue(folder: string, target: string): void {
  const catalogue = readCatalogue(folder);
  const problems = checkReferences(catalogue);
  if (problems.length > 0) throw new CatalogueError(problems);
  writeFileSync(target, catalogueToJson(catalogue));
}

/** `node dist/catalog/patterns/compile-catalog.js [FOLDER]`: a step of the build. */
function main(): void {
  const folder = process.argv[2] ?? fileURLToPath(packageFile('patterns'));
  try {
    compileCatalogue(folder, fileURLToPath(builtFile('catalogue.json')));
  } catch (error) {
    if (!(error instanceof CatalogueError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}

const script = process.argv[1];
if (script !== undefined && realpathSync(script) === fileURLToPath(import.meta.url)) main();
