import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

/** The layers that each layer may import, besides itself. A layer is a folder or a top-level file of `src`. */
const MAY_IMPORT: Record<string, readonly string[]> = {
  'cli.ts': ['commands', 'server.ts', 'tools', 'analysis', 'safety', 'logs'],
  'server.ts': ['service', 'tools', 'resources', 'prompts', 'safety', 'logs'],
  service: ['tools', 'resources', 'analysis', 'safety', 'logs'],
  'index.ts': ['library', 'logs'],
  library: ['tools', 'sources', 'analysis', 'memory', 'store', 'logs'],
  commands: [
    'server.ts',
    'service',
    'tools',
    'sources',
    'captures',
    'analysis',
    'memory',
    'store',
    'templates',
    'patterns',
    'safety',
    'cache',
    'logs',
  ],
  resources: ['analysis', 'memory', 'patterns', 'safety', 'logs'],
  prompts: ['logs'],
  tools: [
    'analysis',
    'traces',
    'histories',
    'state',
    'sources',
    'report',
    'metrics',
    'matching',
    'memory',
    'store',
    'patterns',
    'safety',
    'logs',
  ],
  traces: ['pages', 'statistics', 'templates', 'safety', 'logs'],
  metrics: ['pages', 'statistics', 'safety', 'logs'],
  sources: ['captures', 'statistics', 'safety', 'logs'],
  captures: ['cache', 'logs'],
  report: ['analysis', 'pages', 'changes', 'statistics', 'safety', 'logs'],
  browser: ['pages'],
  pages: ['safety'],
  state: ['safety', 'logs'],
  histories: ['statistics', 'safety', 'logs'],
  indexing: ['templates', 'cache', 'statistics', 'logs'],
  analysis: [
    'indexing',
    'pages',
    'captures',
    'explain',
    'ranking',
    'detectors',
    'timeline',
    'evidence',
    'changes',
    'traces',
    'scan',
    'facts',
    'topology',
    'signals',
    'templates',
    'patterns',
    'statistics',
    'safety',
    'cache',
    'logs',
  ],
  matching: ['signals', 'patterns', 'safety', 'logs'],
  explain: [
    'ranking',
    'detectors',
    'timeline',
    'evidence',
    'changes',
    'scan',
    'facts',
    'topology',
    'templates',
    'patterns',
    'statistics',
    'safety',
    'logs',
  ],
  ranking: [
    'detectors',
    'timeline',
    'evidence',
    'changes',
    'scan',
    'topology',
    'templates',
    'patterns',
    'statistics',
    'logs',
  ],
  detectors: [
    'timeline',
    'evidence',
    'scan',
    'facts',
    'topology',
    'signals',
    'templates',
    'statistics',
    'logs',
  ],
  timeline: ['evidence', 'scan', 'facts', 'topology', 'signals', 'templates', 'statistics', 'logs'],
  evidence: ['scan', 'facts', 'topology', 'signals', 'templates', 'patterns', 'statistics', 'logs'],
  changes: ['scan', 'facts', 'statistics', 'safety', 'logs'],
  scan: ['facts', 'topology', 'signals', 'templates', 'patterns', 'statistics', 'logs'],
  facts: ['statistics', 'logs'],
  topology: ['patterns', 'statistics', 'safety', 'logs'],
  signals: ['patterns', 'logs'],
  templates: ['safety', 'logs'],
  memory: ['store', 'patterns', 'safety', 'logs'],
  store: ['logs'],
  patterns: ['logs'],
  logs: [],
  statistics: [],
  cache: ['logs'],
  safety: ['logs'],
};
/** The entry points: the command line, the library, worker threads, and the build step that compiles the catalog. */
const ENTRY_POINTS = [
  'indexing/index-worker.ts',
  'cli.ts',
  'index.ts',
  'service/worker.ts',
  'patterns/compile-catalogue.ts',
];
/** Used only by the catalog's tests, to explain why a phrase does not match. */
const TEST_ONLY = ['signals/explain-miss.ts'];
/** Restricted imports: the module, the files that may import it, and the reason. */
const RESTRICTED: readonly [RegExp, RegExp, string][] = [
  [
    /^@modelcontextprotocol\//,
    /^(server\.ts|cli\.ts|commands\/|tools\/)/,
    'only the entry layers use the protocol',
  ],
  [/^pino$/, /^(server\.ts|cli\.ts|commands\/|tools\/)/, 'only the entry layers log'],
  [/^(picocolors|cli-progress)$/, /^(cli\.ts|commands\/)/, 'color is for terminals'],
  [/^@observablehq\//, /^browser\//, 'charts are drawn in the browser'],
  [/^yaml$/, /^patterns\//, 'the built program parses no YAML'],
  [/^better-sqlite3$/, /^store\//, 'only the store uses SQL'],
  [/^env-paths$/, /^(store|cache)\//, 'only the store and the cache use the folders of the user'],
  [
    /^(fzstd|xxhash-wasm|unbzip2-stream\/.*|xz-decompress|yauzl|tar\/.*)$/,
    /^logs\/files\//,
    'bytes are read in one place',
  ],
  [/^@secretlint\//, /^safety\/secrets\/secretlint-rules\.ts$/, 'its rules are loaded on demand'],
  [/^node:readline/, /^$/, 'too slow for logs: src/input/files reads lines'],
  [/^node:child_process$/, /^sources\/kinds\/kubernetes\/kubectl\.ts$/, 'only kubectl is started'],
  [/^undici$/, /^sources\/http\.ts$/, 'all requests go through one client'],
  [/^node:(https?|dgram|tls)$/, /^$/, 'all requests go through one client'],
  [/^node:net$/, /^topology\/address\.ts$/, 'used only to parse addresses'],
  [/^typescript$/, /^$/, 'TypeScript 7 has no API for JavaScript'],
];
const MAX_LINES = 500;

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
  for (const match of text.matchAll(/^(?:import|export|\})[^;'"]*?['"]([^'"]+)['"];?$/gm))
    found.push(match[1] ?? '');
  for (const match of text.matchAll(/\bimport\(\s*['"]([^'"]+)['"]/g)) found.push(match[1] ?? '');
  return found;
}

/** The file of `src` that a relative import names; undefined for a package. */
function resolveImport(file: SourceFile, specifier: string): string | undefined {
  return specifier.startsWith('.') ? normalize(join(dirname(file.name), specifier)) : undefined;
}

const layerName = (name: string): string => name.split('/')[0] ?? name;

describe('layers', () => {
  it('are all in the table', () => {
    expect(
      [...new Set(files.map((file) => layerName(file.name)))].filter((layer) => !MAY_IMPORT[layer]),
    ).toEqual([]);
  });

  it('import only from the layers below them', () => {
    const wrong = files.flatMap((file) =>
      file.imports.flatMap((specifier) => {
        const target = resolveImport(file, specifier);
        if (target === undefined || layerName(target) === layerName(file.name)) return [];
        return MAY_IMPORT[layerName(file.name)]?.includes(layerName(target))
          ? []
          : `${file.name} imports ${target}`;
      }),
    );
    expect(wrong).toEqual([]);
  });

  it('have no cycle in the table', () => {
    const cyclic = Object.entries(MAY_IMPORT).filter(([layer, imported]) => {
      const reached = new Set(imported);
      for (const next of reached) for (const below of MAY_IMPORT[next] ?? []) reached.add(below);
      return reached.has(layer);
    });
    expect(cyclic).toEqual([]);
  });

  it('keep detectors independent: only the registry imports one', () => {
    const detectors = files
      .filter(({ text }) => /^export const \w+: Detector\b/m.test(text))
      .map(({ name }) => name);
    const importers = files.filter((file) =>
      file.imports.some((name) => detectors.includes(resolveImport(file, name) ?? '')),
    );
    expect(importers.map(({ name }) => name)).toEqual(['detectors/registry.ts']);
  });
});

describe('imports', () => {
  it('name files that exist, with their extension', () => {
    const names = new Set(files.map((file) => file.name));
    const missing = files.flatMap((file) =>
      file.imports.flatMap((specifier) => {
        const target = resolveImport(file, specifier);
        return target === undefined || names.has(target) ? [] : `${file.name} imports ${specifier}`;
      }),
    );
    expect(missing).toEqual([]);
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
    const pageScripts = [...byName.keys()].filter((name) => name.startsWith('browser/pages/'));
    const reached = new Set<string>();
    const visit = (name: string): void => {
      const file = byName.get(name);
      if (!file || reached.has(name)) return;
      reached.add(name);
      for (const specifier of file.imports) visit(resolveImport(file, specifier) ?? '');
    };
    for (const entry of [...ENTRY_POINTS, ...TEST_ONLY, ...pageScripts]) visit(entry);
    expect(files.map((file) => file.name).filter((name) => !reached.has(name))).toEqual([]);
  });
});

describe('output', () => {
  it('goes to stdout only from the command line', () => {
    const wrong = files.filter(
      (file) =>
        /\bprocess\.stdout\b|from 'node:process'/.test(withoutComments(file.text)) &&
        !/^(cli\.ts|commands\/)/.test(file.name),
    );
    expect(wrong.map((file) => file.name)).toEqual([]);
  });
});

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');
}

describe('files', () => {
  const lines = (file: SourceFile): number => file.text.split('\n').length;

  it(`have at most ${MAX_LINES} lines`, () => {
    const long = files.filter((file) => lines(file) > MAX_LINES);
    expect(long.map((file) => `${file.name}: ${lines(file)} lines`)).toEqual([]);
  });

  it('are named in kebab case', () => {
    expect(
      files.map((file) => file.name).filter((name) => !/^([a-z0-9]+(-[a-z0-9]+)*[/.])+ts$/.test(name)),
    ).toEqual([]);
  });

  it('have named exports only', () => {
    expect(files.filter((file) => /^export default\b/m.test(file.text)).map((file) => file.name)).toEqual([]);
  });
});
