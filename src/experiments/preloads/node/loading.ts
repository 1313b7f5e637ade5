/**
 * Distinguishes imported modules from the program's main script and the running test file. Only the top level of an
 * imported module counts as loading.
 */

import { realPathOf } from './places.ts';
import { runningTest } from './running-test.ts';
import { field } from './wrap.ts';

/** The files that call the top level of a module: those of Node.js, Jest and Vitest. */
export const LOADER = /^node:internal\/modules\/|\/(?:jest-runtime|vite-node)\/|\/module-evaluator\.js$/;

let script: string | undefined;

export function isImported(file: string): boolean {
  // A worker learns its script after its preloads have run.
  script ??= realPathOf(process.argv[1] ?? '') ?? '';
  const isScript = file === script || file === field(field(process, 'mainModule'), 'filename');
  return !isScript && file !== runningTest()?.name;
}
