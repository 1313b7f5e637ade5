/**
 * Creates the temporary folder with the scripts and settings that route `go test` through dsdebug, which builds the
 * tests with gates. Gates are calls, compiled into Go's standard library, that log an operation and can delay it.
 */

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '#common/safety/command-line';
import type { RunnerLaunch } from '../../events/runner-launch.ts';
import { preloadsHome } from '../environment.ts';
import { makeGateFolder } from '../gate-folder.ts';
import { execFlagOf, FILES } from './protocol.ts';
import { readGoSettings } from './settings.ts';

export class GoFolder implements Disposable {
  readonly #folder = makeGateFolder();
  readonly path: string = this.#folder.path;
  /** How the command of each build was started, by its key. */
  readonly launches = new Map<string, RunnerLaunch>();
  #systems = 0;

  constructor() {
    const script = shellQuote(join(preloadsHome(), 'go-test.sh'));
    for (const mode of [FILES.test, FILES.exec, FILES.keep])
      writeFileSync(join(this.path, mode), `#!/bin/sh\nexec /bin/sh ${script} ${mode} "$@"\n`, {
        mode: 0o700,
      });
    symlinkSync(process.execPath, join(this.path, FILES.node));
    const { text, flags } = readGoSettings(process.env);
    writeFileSync(join(this.path, FILES.settings), `${text}\nGOFLAGS=${flags} ${execFlagOf(this.path)}\n`);
  }

  newSystemFolder(): string {
    const path = join(this.path, `system-${++this.#systems}`);
    mkdirSync(path);
    return path;
  }

  /**
   * The variables that add `-exec` to `go test`, so that even a command that bypasses dsdebug's `go` launcher starts
   * its binaries through dsdebug. The flag also keeps Go from using cached results.
   * The flag goes into Go's file of settings where it can, since a Makefile may use `GOFLAGS` as its own variable.
   */
  variablesFor({ GOFLAGS = '' }: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    return !process.env.GOFLAGS && GOFLAGS === `${readGoSettings(process.env).flags} -count=1`.trim()
      ? { GOFLAGS: undefined, GOENV: join(this.path, FILES.settings) }
      : { GOFLAGS: `${execFlagOf(this.path)} ${GOFLAGS}` };
  }

  [Symbol.dispose](): void {
    this.#folder[Symbol.dispose]();
  }
}
