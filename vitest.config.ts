import { existsSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig } from 'vitest/config';

/** No test reads or writes the memory of whoever runs it. */
const env = { DSDEBUG_DB: join(tmpdir(), `dsdebug-test-${process.pid}`, 'memory.db') };

// Vitest does not pass this flag on to projects, and the test of the SQLite fallback needs it.
const execArgv = process.argv.includes('--execArgv=--no-addons') ? ['--no-addons'] : [];

const SRC = resolve(import.meta.dirname, 'src');
const DIST = resolve(import.meta.dirname, 'dist');

/**
 * With `--mode built` or `full`, tests import the compiled module in place of each source file, and Node loads it
 * natively. Vitest's own loader turns every imported name into a property lookup, which slows the analysis.
 */
const compiledModules = {
  name: 'compiled-modules',
  enforce: 'pre' as const,
  resolveId(id: string, importer?: string) {
    const path = id.startsWith('#') ? join(SRC, `${id.slice(1)}.ts`) : resolve(dirname(importer ?? '.'), id);
    const compiled = join(DIST, relative(SRC, path)).replace(/\.ts$/, '.js');
    return path.startsWith(SRC) && existsSync(compiled) ? compiled : undefined;
  },
};

/** The generator of telemetry computes a lot and needs nothing of Vitest, so Node runs it too. */
const SIMULATOR = /\/test\/.*\/(?:telemetry\/(?:generate|scenarios|simulator)|arrivals)\.ts$/;

/** Timeouts only end a test that hangs. They are far above what a slow, busy machine needs. */
const timeouts = (minutes: number) => ({ testTimeout: minutes * 60_000, hookTimeout: minutes * 60_000 });

/** `npm test` leaves these files to `test:full`. They take seconds, or depend on the timing of real processes. */
const SLOW = 'test/**/*.slow.test.ts';

const testsIn = (...folders: string[]): string[] => folders.map((folder) => `test/${folder}/**/*.test.ts`);

export default defineConfig(({ mode }) => {
  const plugins = mode === 'built' || mode === 'full' ? [compiledModules] : [];
  const external = [new RegExp(`^${RegExp.escape(DIST)}/`), SIMULATOR];
  const common = { env, execArgv, provide: { mode }, server: { deps: { external } } };
  const running = {
    globalSetup: './test/temporary-cache.ts',
    reporters: ['default', './test/closing-line-reporter.ts'],
    // By default Vitest leaves one core unused. The tests of `npm test` wait for a third of their time, so they get a worker more.
    maxWorkers: availableParallelism() + Number(mode === 'built'),
  };
  // Of the tests that need real servers or a browser, one runs at a time.
  if (mode === 'servers' || mode === 'pages') {
    const include = testsIn(mode === 'pages' ? 'browser' : mode);
    return { test: { ...common, ...running, ...timeouts(15), include, fileParallelism: false } };
  }
  // No test replaces a module, so the files share them, and the catalog is read once.
  const shared = { ...common, ...timeouts(5), isolate: false };
  const unit = { ...shared, name: 'unit', include: ['test/**/*.test.ts'] };
  // It records the expressions that modules build while they load, so none may be loaded before.
  const regex = { ...common, ...timeouts(60), name: 'regex', include: testsIn('regex') };
  const apart = testsIn('regex', 'full', 'servers', 'browser');
  const projects =
    mode === 'full'
      ? [
          { ...shared, name: 'slow', include: [SLOW] },
          { ...common, ...timeouts(60), name: 'full', include: testsIn('full') },
          regex,
        ]
      : [{ ...unit, exclude: mode === 'built' ? [...apart, SLOW] : apart }, regex];
  return { test: { ...running, projects: projects.map((test) => ({ plugins, test })) } };
});
