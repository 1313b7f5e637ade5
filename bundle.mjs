// The last step of the build: makes the files of dist/ that the package ships. The rest of dist/, one module per
// source file, serves the tests and the evaluation scripts.
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'rolldown';

// Bundled, because Node takes a quarter of a second to load the modules of an analysis one by one. Chunks are one
// folder deep, like the modules that locate the package's files relative to themselves.
await build({
  input: { cli: 'src/cli.ts', index: 'src/index.ts', 'chunks/service-worker': 'src/service/worker.ts', 'chunks/index-worker': 'src/indexing/index-worker.ts' },
  platform: 'node',
  external: (id, importer, isResolved) => importer !== undefined && !isResolved && !id.startsWith('.'),
  output: { dir: 'dist', chunkFileNames: 'chunks/[name].js', comments: false },
});

// Only the declarations that the library's entry point reaches are shipped.
const declarations = new Set(['index.d.ts']);
for (const name of declarations) {
  const target = join('dist/types', name);
  mkdirSync(dirname(target), { recursive: true });
  copyFileSync(join('dist', name), target);
  for (const [, path] of readFileSync(target, 'utf8').matchAll(/(?:from |import\()['"](\.[^'"]+)\.[jt]s['"]/g))
    declarations.add(join(dirname(name), `${path}.d.ts`));
}
