/**
 * A shell line such as `NODE_OPTIONS=--no-warnings jest` drops the preload. So shells get a folder at the front of `PATH`
 * with a launcher for each runtime, which puts our value back.
 */

import { accessSync, constants, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { shellQuote } from '#common/safety/command-line';
import { attempt } from '../machine/attempt.ts';
import { ourValues, SEPARATORS, type Variable, variableOf } from './environment.ts';
import { EVAL_OPTIONS, PERMISSION } from './permission.ts';
import { PACKAGE_MANAGER } from './processes.ts';
import { GATE_VARIABLE, LAUNCHERS_VARIABLE } from './protocol.ts';

/** As `refusesPreload` decides. */
const UNLESS_REFUSED = `case " $* " in *" ${PERMISSION} "*)
  case " $* " in ${EVAL_OPTIONS.map((option) => `*" ${option}"[\\ =]*`).join('|')})
    case $NODE_OPTIONS in *"$_ours"*) NODE_OPTIONS=\${NODE_OPTIONS%%"$_ours"*}\${NODE_OPTIONS#*"$_ours"} ;; esac
  esac
esac`;

/** A folder before ours may have a `sitecustomize` that hides it. */
const FIRST = '"$_ours"|"$_ours":*';

export class Launchers {
  readonly #parent: string;
  /** By the `PATH` whose programs they start. */
  readonly #folders = new Map<string, string>();

  /** @param parent a private folder, which its owner removes */
  constructor(parent: string) {
    this.#parent = parent;
  }

  /** A runtime or a package manager keeps its `PATH`: its preload gives the launchers to its shells. */
  addTo(env: NodeJS.ProcessEnv, program: string): NodeJS.ProcessEnv {
    if (!env.PATH) return env;
    const folder = this.#folders.getOrInsertComputed(env.PATH, (path) => this.#write(path));
    const path = folder + delimiter + env.PATH;
    const hasPreload = variableOf(basename(program)) !== undefined || PACKAGE_MANAGER.test(program);
    return { ...env, [LAUNCHERS_VARIABLE]: path, PATH: hasPreload ? env.PATH : path };
  }

  /** Only a program that is on the path gets a launcher. */
  #write(path: string): string {
    const folder = join(this.#parent, `bin-${this.#folders.size}`);
    mkdirSync(folder);
    // The first of a name is written last.
    for (const entry of path.split(delimiter).filter(isAbsolute).toReversed())
      for (const name of attempt(() => readdirSync(entry)) ?? []) {
        const variable = variableOf(name);
        if (variable && isProgram(join(entry, name)))
          writeFileSync(join(folder, name), launcher(folder, join(entry, name), variable), { mode: 0o700 });
      }
    return folder;
  }
}

function isProgram(file: string): boolean {
  return (
    attempt(() => {
      accessSync(file, constants.X_OK);
      return statSync(file).isFile();
    }) === true
  );
}

/**
 * It takes its folder off `PATH` before it looks for the program. So it finds what the shell would have found, and neither
 * a version manager's shim nor Python's search for its own executable leads back to it.
 * @param program what it starts if it was called by its full path, and its folder is not on `PATH`
 */
function launcher(folder: string, program: string, variable: Variable): string {
  return `#!/bin/sh
_folder=${shellQuote(folder)} _program=${shellQuote(program)} _ours=${shellQuote(ourValues()[variable])} _path=:$PATH:
while :; do
  case $_path in *:"$_folder":*) ;; *) break ;; esac
  _path=\${_path%%:"$_folder":*}:\${_path#*:"$_folder":} _program=${basename(program)}
done
_path=\${_path#:}
PATH=\${_path%:}
case $${variable} in
  ${variable === 'PYTHONPATH' ? FIRST : '*"$_ours"*'}) ;;
  *) [ -z "$${GATE_VARIABLE}" ] || export ${variable}="$_ours\${${variable}:+${SEPARATORS[variable]}$${variable}}" ;;
esac
${variable === 'NODE_OPTIONS' ? UNLESS_REFUSED : ''}
exec "$_program" "$@"
`;
}
