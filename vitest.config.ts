import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

/** No test reads or writes the memory of whoever runs it. */
const env = { DSDEBUG_DB: join(tmpdir(), `dsdebug-test-${process.pid}`, 'memory.db') };

export default defineConfig({
  test: {
    reporters: ['default', './test/closing-line-reporter.ts'],
    // Vitest keeps one core for itself, which of two is half.
    maxWorkers: availableParallelism(),
    projects: [
      {
        test: {
          name: 'unit',
          // No test replaces a module, so the files share them, and the catalogue is read from its sources once.
          isolate: false,
          env,
          include: ['test/**/*.test.ts'],
          exclude: ['test/e2e/**'],
          testTimeout: 30_000,
          hookTimeout: 30_000,
        },
      },
      { test: { name: 'e2e', env, include: ['test/e2e/**/*.test.ts'], testTimeout: 60_000 } },
    ],
  },
});
