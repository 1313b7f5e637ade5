/** The temporary folder through which the Go tests of an experiment are built, and what leads `go test` to it. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '#common/safety/command-line';
import { preloadsHome } from '../environment.ts';
import { makeGateFolder } from '../gate-folder.ts';
import { execFlagOf, FILES, VARIABLES } from './protocol.ts';
import { readGoSettings } from './settings.ts';

export class GoFolder implements Disposable {
  readonly #folder = makeGateFolder();
  readonly path: string = this.#folder.path;
  #systems = 0;

  constructor() {
    // The program must not get the preload for Node.js, and the tests must.
    const start = `${VARIABLES.nodeOptions}=\${NODE_OPTIONS-} NODE_OPTIONS= exec ${shellQuote(process.execPath)} ${shellQuote(join(preloadsHome(), 'go.cjs'))}`;
    const write = (name: string, ...lines: string[]): void =>
      writeFileSync(join(this.path, name), `#!/bin/sh\n${lines.join('\n')}\n`, { mode: 0o700 });
    write(FILES.test, `${start} test "$@"`);
    write(
      FILES.exec,
      `case $1 in *.test) [ -z "\${${VARIABLES.system}-}" ] || ${start} exec "$@" ;; esac`,
      'exec "$@"',
    );
    write(
      FILES.keep,
      `kept=$(mktemp -d "$${VARIABLES.kept}/XXXXXX") || exit`,
      'ln "$1" "$kept/" 2>/dev/null || cp "$1" "$kept/" || exit',
      `printf '%s\\0' "$PWD" "$@" >"$kept/${FILES.call}"`,
      `echo ${VARIABLES.kept}`,
    );
    const { text, flags } = readGoSettings(process.env);
    writeFileSync(join(this.path, FILES.settings), `${text}\nGOFLAGS=${flags} ${execFlagOf(this.path)}\n`);
  }

  newSystemFolder(): string {
    const path = join(this.path, `system-${++this.#systems}`);
    mkdirSync(path);
    return path;
  }

  /**
   * A `go test` that passes no launcher still starts its binaries through `-exec`, which also keeps Go's cache from answering.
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
