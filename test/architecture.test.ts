import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

/**
 * For each folder, its parts from the highest to the lowest. A part imports only from parts in later rows, so those
 * in one row are independent. Folders that are not listed have no inner order.
 */
const LAYERS = {
  '.': [
    ['cli.ts', 'index.ts'],
    ['app'],
    ['analysis'],
    ['memory'],
    ['experiments'],
    ['telemetry'],
    ['catalog'],
    ['sources'],
    ['formats'],
    ['reports'],
    ['common'],
  ],
  analysis: [
    ['diagnosis', 'sql'],
    ['differences'],
    ['query', 'traces', 'metrics', 'objects', 'state', 'histories', 'match'],
    ['requests'],
  ],
  app: [['launch'], ['commands', 'library'], ['server.ts'], ['service'], ['tools', 'resources', 'prompts']],
  'analysis/diagnosis': [
    ['restore-analysis.ts'],
    ['diagnose.ts'],
    ['observe.ts', 'verify.ts', 'report'],
    ['answer'],
    ['memory'],
    ['problems'],
    ['observed.ts'],
    ['comparisons.ts'],
    ['changes', 'facts'],
    ['run', 'arguments.ts', 'answer-schema.ts'],
  ],
  'analysis/sql': [
    ['query-sql.ts'],
    ['answer.ts'],
    ['load'],
    ['run'],
    ['engine', 'arguments.ts', 'tables.ts', 'values.ts'],
  ],
  experiments: [
    ['tool', 'race', 'start-system.ts', 'record-once.ts'],
    ['provoke.ts', 'library-types.ts', 'test-runner.ts'],
    ['answers', 'experiment.ts'],
    ['strategies', 'runs'],
    ['suite'],
    ['verdicts', 'system'],
    ['run.ts', 'pool.ts', 'arguments.ts', 'processes', 'preloads'],
    ['faults', 'recording'],
    ['taps'],
    ['protocols', 'machine'],
    ['events'],
    ['clock.ts'],
  ],
  catalog: [['project'], ['tests'], ['signals'], ['patterns']],
  formats: [['logs'], ['captures', 'objects'], ['files', 'json', 'tables'], ['otlp']],
};
/** The entry points: the command line, the library, worker threads, and the steps of the build. */
const ENTRY_POINTS = [
  'cli.ts',
  'index.ts',
  'app/launch/program.ts',
  'app/launch/worker.ts',
  'app/launch/compile-program.ts',
  'analysis/sql/run/sql-worker.ts',
  'experiments/preloads/node/preload.ts',
  'experiments/preloads/node/too-old.ts',
  'experiments/preloads/node/local.ts',
  'experiments/preloads/go/program/build-tests.ts',
  'experiments/race/race-functions.ts',
  'catalog/patterns/compile-catalog.ts',
  'analysis/match/compile-terms.ts',
];
/** Restricted imports: the module, the files that may import it, and the reason. */
const RESTRICTED: readonly [RegExp, RegExp, string][] = [
  [/^@modelcontextprotocol\//, /^app\/server\.ts$/, 'the SDK is behind one adapter'],
  [/^commander$/, /^app\/commands\/program\.ts$/, 'commands are described as data'],
  [/^pino$/, /^(cli\.ts|app\/(server\.ts|commands\/|tools\/))/, 'only the entry layers log'],
  [/^cli-progress$/, /^app\/commands\//, 'a progress bar is for terminals'],
  [/^@observablehq\//, /^reports\/browser\//, 'charts are drawn in the browser'],
  [
    /^js-yaml$/,
    /^(catalog\/patterns\/read-yaml|analysis\/state\/read\/yaml|formats\/objects\/documents|sources\/visible-sources)\.ts$/,
    'only catalog sources, snapshots, objects and kubeconfigs are YAML',
  ],
  [/^better-sqlite3$/, /^memory\/store\//, 'the drivers are behind one interface'],
  [/^@sqlite\.org\//, /^analysis\/sql\/engine\/engine\.ts$/, 'it is bundled, and loaded in one place'],
  [/^env-paths$/, /^common\/user-folders\.ts$/, 'the folders of the user are found in one place'],
  [
    /^(minimatch|unbzip2-stream\/.*|xz-decompress|yauzl|tar\/.*)$/,
    /^formats\/files\//,
    'bytes are read in one place',
  ],
  [/^@secretlint\//, /^common\/safety\/secrets\/secretlint-rules\.ts$/, 'its rules are loaded on demand'],
  [/^node:readline/, /^$/, 'too slow for logs: src/formats/files reads lines'],
  [
    /^(node:child_process|cross-spawn)$/,
    /^(sources\/kinds\/containers\/program|experiments\/(processes\/(\w+-tree|terminal)|machine\/(programs|windows-processes)|preloads\/go\/program\/processes))\.ts$/,
    'only kubectl, docker and the processes of a recording are started',
  ],
  [/^hpack\.js$/, /^experiments\/protocols\/http2\.ts$/, 'header blocks are decoded in one place'],
  [/^(ws|ioredis|pg)$/, /^$/, 'these clients are for the tests of taps'],
  [/^undici$/, /^sources\/(http|dispatcher)\.ts$/, 'all requests go through one client'],
  [/^protobufjs\b/, /^formats\/otlp\/protobuf\.ts$/, 'protobuf is decoded in one place'],
  [/^node:http2?$/, /^experiments\/recording\/receiver\//, 'only a recording listens'],
  [/^node:(https|dgram|tls)$/, /^$/, 'all requests go through one client'],
  [
    /^node:net$/,
    /^(telemetry\/system\/address|sources\/proxy|experiments\/(recording\/(recorder|receiver\/shared-port)|taps\/[\w-]+|preloads\/(preloads|receivers|node\/(socket-core|connecting|link|sender|pipes|accepts|sockets|earlier-sockets))))\.ts$/,
    'only a recording uses sockets',
  ],
  [/^typescript$/, /^$/, 'TypeScript 7 has no API for JavaScript'],
];

interface SourceFile {
  /** Relative to `src`. */
  name: string;
  text: string;
  /** The specifiers of `import`, `export ... from` and `import()`. */
  imports: string[];
}

const source = fileURLToPath(new URL('../src/', import.meta.url));
const files: SourceFile[] = readdirSync(source, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts') && !name.endsWith('.d.ts'))
  .map((name) => {
    const text = readFileSync(join(source, name), 'utf8');
    return { name, text, imports: findImports(text) };
  });

function findImports(text: string): string[] {
  const found: string[] = [];
  for (const match of text.matchAll(/^(?:import|(?:import|export|\})[^;'"]*? from) ['"]([^'"]+)['"];?$/gm))
    found.push(match[1] ?? '');
  for (const match of text.matchAll(/\bimport\(\s*['"]([^'"]+)['"]/g)) found.push(match[1] ?? '');
  return found;
}

/** The file of `src` that an import names; undefined for a package. */
function resolveImport(file: SourceFile, specifier: string): string | undefined {
  if (specifier.startsWith('#')) return `${specifier.slice(1)}.ts`;
  return specifier.startsWith('.') ? normalize(join(dirname(file.name), specifier)) : undefined;
}

/** The part of a folder that a file is in; undefined for a file outside it. */
function partOf(folder: string, name: string): string | undefined {
  if (folder === '.') return name.split('/')[0];
  return name.startsWith(`${folder}/`) ? name.slice(folder.length + 1).split('/')[0] : undefined;
}

describe.each(Object.entries(LAYERS))('the parts of %s', (folder, rows) => {
  const rowOf = (part: string): number => rows.findIndex((row) => row.includes(part));

  it('are those in the table', () => {
    const parts = new Set(files.flatMap((file) => partOf(folder, file.name) ?? []));
    expect([...parts].sort()).toEqual(rows.flat().sort());
  });

  it('import only from the parts below them', () => {
    const wrong = files.flatMap((file) =>
      file.imports.flatMap((specifier) => {
        const target = resolveImport(file, specifier);
        const [from, to] = [partOf(folder, file.name), target && partOf(folder, target)];
        if (from === undefined || to === undefined || from === to) return [];
        return rowOf(from) < rowOf(to) ? [] : `${file.name} imports ${target}`;
      }),
    );
    expect(wrong).toEqual([]);
  });
});

describe('imports', () => {
  it('name files that exist', () => {
    const names = new Set(files.map((file) => file.name));
    const missing = files.flatMap((file) =>
      file.imports.flatMap((specifier) => {
        const target = resolveImport(file, specifier);
        return target === undefined || names.has(target) ? [] : `${file.name} imports ${specifier}`;
      }),
    );
    expect(missing).toEqual([]);
  });

  it('are subpath imports between folders, and relative within one', () => {
    const wrong = files.flatMap((file) =>
      file.imports.flatMap((specifier) => {
        const target = resolveImport(file, specifier);
        if (target === undefined) return [];
        const leavesFolder = partOf('.', target) !== partOf('.', file.name);
        return leavesFolder === specifier.startsWith('#') ? [] : `${file.name} imports ${specifier}`;
      }),
    );
    expect(wrong).toEqual([]);
  });

  it.each(RESTRICTED)('of %s occur only where allowed', (what, where, why) => {
    const wrong = files.filter(
      (file) => file.imports.some((name) => what.test(name)) && !where.test(file.name),
    );
    expect(
      wrong.map((file) => file.name),
      why,
    ).toEqual([]);
  });

  it('reach every file from an entry point', () => {
    const byName = new Map(files.map((file) => [file.name, file]));
    const pageScripts = [...byName.keys()].filter((name) => name.startsWith('reports/browser/pages/'));
    const reached = new Set<string>();
    const visit = (name: string): void => {
      const file = byName.get(name);
      if (!file || reached.has(name)) return;
      reached.add(name);
      for (const specifier of file.imports) visit(resolveImport(file, specifier) ?? '');
    };
    for (const entry of [...ENTRY_POINTS, ...pageScripts]) visit(entry);
    expect(files.map((file) => file.name).filter((name) => !reached.has(name))).toEqual([]);
  });
});

describe('output', () => {
  it('goes to stdout only from the command line', () => {
    const wrong = files.filter(
      (file) =>
        /\bprocess\.stdout\b|from 'node:process'/.test(withoutComments(file.text)) &&
        !/^(cli\.ts|app\/commands\/)/.test(file.name),
    );
    expect(wrong.map((file) => file.name)).toEqual([]);
  });
});

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');
}

describe('files', () => {
  it('are named in kebab case', () => {
    expect(
      files.map((file) => file.name).filter((name) => !/^([a-z0-9]+(-[a-z0-9]+)*[/.])+ts$/.test(name)),
    ).toEqual([]);
  });

  it('have named exports only', () => {
    expect(files.filter((file) => /^export default\b/m.test(file.text)).map((file) => file.name)).toEqual([]);
  });
});
