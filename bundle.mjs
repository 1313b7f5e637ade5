// The last step of the build: makes the files of dist/ that the package ships. The rest of dist/, one module per
// source file, serves the tests and the evaluation scripts.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'rolldown';

// Bundled, because Node takes a quarter of a second to load the modules of an analysis one by one. Chunks are one
// folder deep, like `src/common/package-files.ts`, which locates the package's files relative to itself.
await build({
  input: {
    cli: 'src/cli.ts',
    index: 'src/index.ts',
    'chunks/service-worker': 'src/app/service/worker.ts',
    'chunks/sql-process': 'src/sql/run/sql-process.ts',
  },
  platform: 'node',
  external: (id, importer, isResolved) => importer !== undefined && !isResolved && !id.startsWith('.'),
  output: { dir: 'dist', chunkFileNames: 'chunks/[name].js', comments: false },
});

// The scripts of the HTML pages, each with the parts of the chart libraries that it uses, and their licenses.
mkdirSync('dist/browser', { recursive: true });
copyFileSync('src/pages/browser/page.css', 'dist/browser/page.css');
for (const name of readdirSync('src/pages/browser/pages')) {
  const { output } = await build({
    input: join('src/pages/browser/pages', name),
    platform: 'browser',
    write: false,
    checks: { circularDependency: false },
    output: { format: 'iife', minify: true, comments: false },
  });
  const [{ code, modules }] = output;
  // A page holds no invisible character, so that one from a log would stand out.
  const visible = code.replace(
    /(?![\n\t])[\p{Cc}\p{Cf}]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const script = `${visible}/*\n${licenses(Object.keys(modules)).replaceAll('*/', '* /')}\n*/`;
  if (/<\/script|<!--/i.test(script)) throw new Error(`${name} cannot be put into a script element`);
  writeFileSync(join('dist/browser', name.replace(/\.ts$/, '.js')), script);
}

/** The license of each package that some modules are from. Packages with the same terms share them. */
function licenses(paths) {
  const folders = paths.flatMap(
    (path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/')) ?? [],
  );
  const byTerms = new Map();
  for (const folder of new Set(folders)) {
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
    const text = readFileSync(join(folder, file), 'utf8').replaceAll('\r', '').trim();
    const [notice, ...terms] = text.split('\n\n');
    const key = terms.join('\n\n');
    byTerms.set(key, `${byTerms.get(key) ?? ''}${folder.split('node_modules/').at(-1)}: ${notice}\n`);
  }
  return Array.from(byTerms, ([terms, notices]) => `${notices}\n${terms}`).join('\n\n');
}

// Only the declarations that the library's entry point reaches are shipped.
const declarations = new Set(['index.d.ts']);
for (const name of declarations) {
  const target = join('dist/types', name);
  mkdirSync(dirname(target), { recursive: true });
  copyFileSync(join('dist', name), target);
  for (const [, path] of readFileSync(target, 'utf8').matchAll(
    /(?:from |import\()['"](\.[^'"]+)\.[jt]s['"]/g,
  ))
    declarations.add(join(dirname(name), `${path}.d.ts`));
}
