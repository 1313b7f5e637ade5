/** Finds Mocha's runner, which no global variable leads to. */

import { EventEmitter } from 'node:events';
import { field, isObject } from './wrap.ts';

/** Its program, the process that this starts for options of Node.js, and the workers of `--parallel`. */
export const MOCHA = /\/node_modules\/(?:\.bin\/_?mocha$|mocha\/)/;

/** Calls `use` as each runner is constructed: after its files are loaded, and before any test runs. */
export function onMochaRunner(use: (runner: object) => void): void {
  // A new property is first offered to the prototype, so no call of the program is intercepted.
  const name = '_defaultGrep';
  Object.defineProperty(EventEmitter.prototype, name, {
    configurable: true,
    set(this: object, value: unknown) {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      if (isObject(field(this, 'suite'))) use(this);
    },
  });
}
