/**
 * Loads the built program as one script, with the code that V8 compiled for it during the build. A small analysis
 * then takes two thirds of the time that it takes with separate modules. Node's own compile cache would hold only
 * the code that runs at the top of a module.
 */

import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { builtFile } from '#common/package-files';
import type * as Program from './program.ts';

const SCRIPT = fileURLToPath(builtFile('chunks/program.js'));
const COMPILED = `${SCRIPT}.cache`;

interface LoadedProgram {
  program: typeof Program;
  /** Stores the code that has been compiled so far. */
  saveCompiled(): void;
}

/** V8 ignores the compiled code if it is from another version or other flags, and then compiles the script. */
export function loadProgram(): LoadedProgram {
  const source = readFileSync(SCRIPT, 'latin1');
  const compiled = existsSync(COMPILED) && { cachedData: readFileSync(COMPILED) };
  const script = new Script(source, { filename: SCRIPT, ...compiled });
  const program = {} as typeof Program;
  script.runInThisContext()(program, createRequire(SCRIPT), SCRIPT);
  return {
    program,
    saveCompiled() {
      writeFileSync(`${COMPILED}.new`, script.createCachedData());
      renameSync(`${COMPILED}.new`, COMPILED);
    },
  };
}
