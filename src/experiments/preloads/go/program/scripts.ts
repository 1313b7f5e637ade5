/**
 * Generates the shell scripts with which `go-test.sh` runs built test binaries and prints what `go test` would. The
 * scripts use the variables of `go-test.sh` and its function `_run`. Gates are calls, compiled into Go's standard
 * library, that log an operation and can delay it.
 */

import { writeFileSync } from 'node:fs';
import { FILES, VARIABLES } from '../protocol.ts';
import type { Binary, Build } from './build.ts';

export const AS_IT_IS = 'exec "$@"\n';

function quote(...words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
}

/** The first lines of a script: they log which command runs, and give the gates their plan of where to wait. */
function opening({ roots }: Build, key: string): string[] {
  return [
    `printf 'runner\\0\\0\\0\\0\\0%s\\n' ${quote(key)} >>"$_system/${FILES.log}"`,
    `${VARIABLES.plan}=$(cat "$_system/${FILES.plan}") ${VARIABLES.roots}=${quote(roots)}`,
    `export ${VARIABLES.plan} ${VARIABLES.roots}`,
  ];
}

/** A script that runs a kept binary with the arguments that Go gave to the binary without gates. */
export function scriptOfBinary(build: Build, { path }: Binary, key: string): string {
  return [...opening(build, key), 'shift', `exec ${quote(path)} "$@"`, ''].join('\n');
}

/**
 * A script that stands in for the whole `go test`. Also writes a `.sh` file with the folder and arguments of each
 * binary.
 */
export function scriptOfTests(build: Build, key: string): string {
  const { binaries, parallel, showsPasses, hasList } = build;
  if (!build.canRepeat) {
    const assignments = Object.entries(build.variables).map((pair) => pair.join('='));
    return [...opening(build, key), `exec env ${quote(...assignments, build.go, ...build.args)}`, ''].join(
      '\n',
    );
  }
  const files = binaries.map(({ path, args, folder, importPath }) => {
    writeFileSync(
      `${path}.sh`,
      `_folder=${quote(folder)} _package=${quote(importPath)}\nset -- ${quote(path, ...args)}\n`,
    );
    return `${path}.sh`;
  });
  const flag = (isSet: boolean): string => quote(isSet ? '1' : '');
  const isInTurn = files.length === 1 || parallel === 1 || build.stopsAtFailure;
  const runs = isInTurn
    ? files.map(
        (file) => `${build.stopsAtFailure ? '[ $_failed = 1 ] || ' : ''}_run ${quote(file)} || _failed=1`,
      )
    : [
        `printf '%s\\0' ${quote(...files)} | xargs -0 -n 1 -P ${parallel} /bin/sh "$_script" run "$_logs" "$_shown" || _failed=1`,
      ];
  return [
    ...opening(build, key),
    `PATH=${quote(`${build.ownRoot}/bin`)}:$PATH`,
    `_shown=${flag(showsPasses)} _streamed=${flag(showsPasses && isInTurn)} _listed=${flag(hasList)} _failed=0`,
    `printf %s ${quote(build.untested)}`,
    ...runs,
    ...(hasList ? ['[ $_failed = 0 ] || echo FAIL'] : []),
    'exit $_failed',
    '',
  ].join('\n');
}
