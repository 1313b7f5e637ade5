import { existsSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig } from 'vitest/config';

/** No test reads or writes the memory of whoever runs it. */
const env = { DSDEBUG_DB: join(tmpdir(), `dsdebug-test-${process.pid}`, 'memory.db') };

const SRC = resolve(import.meta.dirname, 'src');
const DIST = resolve(import.meta.dirname, 'dist');

/**
 * With `--mode built`, tests import the compiled module in place of each source file, and Node loads it natively.
 * Vitest's own loader turns every imported name into a property lookup, which slows the analysis.
 */
const compiledModules = {
  name: 'compiled-modules',
  enforce: 'pre' as const,
  resolveId(id: string, importer?: string) {
    const path = resolve(dirname(importer ?? '.'), id);
    const compiled = join(DIST, relative(SRC, path)).replace(/\.ts$/, '.js');
    return path.startsWith(SRC) && existsSync(compiled) ? compiled : undefined;
  },
};

export default defineConfig(({ mode }) => {
  const plugins = mode === 'built' ? [compiledModules] : [];
  const common = { env, server: { deps: { external: [new RegExp(`^${DIST.replace(/\W/g, '\\$&')}/`)] } } };
  const reporting = {
    globalSetup: './test/temporary-cache.ts',
    reporters: ['default', './test/closing-line-reporter.ts'],
  };
  // `npm test` leaves out the tests that need real servers or a browser. One of those runs at a time.
  if (mode === 'servers' || mode === 'pages') {
    const folder = mode === 'pages' ? 'browser' : mode;
    const limits = { testTimeout: 300_000, hookTimeout: 900_000, fileParallelism: false };
    return { test: { ...common, ...reporting, ...limits, include: [`test/${folder}/*.test.ts`] } };
  }
  return {
    test: {
      ...reporting,
      // By default Vitest leaves one core unused, which is half of a small machine.
      maxWorkers: availableParallelism(),
      projects: [
        {
          plugins,
          test: {
            ...common,
            name: 'unit',
            // No test replaces a module, so the files share them, and the catalog is read once.
            isolate: false,
            include: ['test/**/*.test.ts'],
            exclude: ['test/e2e/**', 'test/servers/**', 'test/browser/**'],
            testTimeout: 30_000,
            hookTimeout: 30_000,
          },
        },
        {
          plugins,
          test: { ...common, name: 'e2e', include: ['test/e2e/**/*.test.ts'], testTimeout: 60_000 },
        },
      ],
    },
  };
});
