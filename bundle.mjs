// The command is bundled: Node takes a quarter of a second to load the 370 modules of an analysis one by one.
// Chunks lie one folder deep, as do the modules that find the package's files from their own place.
// A script, since rolldown's own command lists every chunk: a hundred lines before the answer of the demo.
import { build } from 'rolldown';

await build({
  input: 'src/cli.ts',
  platform: 'node',
  external: (id, importer, isResolved) => importer !== undefined && !isResolved && !id.startsWith('.'),
  output: { dir: 'dist', chunkFileNames: 'chunks/[name].js', comments: false },
});
