/** Locates the user's folders for the cache and for data, by the conventions of the operating system. */

import { createRequire } from 'node:module';
import type { default as envPaths, Paths } from 'env-paths';

/**
 * The program's folders for the user: XDG on Linux, Library on macOS, AppData on Windows.
 * @throws if the user has no home folder, which is why the module is loaded late
 */
export function userFolders(): Paths {
  const module: { default: typeof envPaths } = createRequire(import.meta.url)('env-paths');
  return module.default('dsdebug', { suffix: '' });
}
