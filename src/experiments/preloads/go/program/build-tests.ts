/**
 * A program that builds the test binaries of a `go test` command with gates, and writes the script with which
 * `go-test.sh` runs them. Gates are calls, compiled into Go's standard library, that log an operation and can delay
 * it. The program prints the script's path. In the mode `exec`, the command is that of the process PARENT, and
 * otherwise the WORDs:
 *
 *     go.cjs MODE SCRIPT PARENT WORD...
 */

import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { errorMessage } from '#common/errors';
import { orUndefined } from '../../../machine/or-undefined.ts';
import { withoutLaunchers } from '../../launchers.ts';
import { type TestArguments, testArgumentsIn } from '../arguments.ts';
import { FILES, formatRecord, VARIABLES } from '../protocol.ts';
import { build } from './build.ts';
import { AS_IT_IS, scriptOfBinary, scriptOfTests } from './scripts.ts';

/**
 * The most builds that are kept for later runs, each as a script and a folder. A command whose arguments differ in
 * each run is built each time.
 */
const MOST_KEPT = 40;

interface Command {
  readonly go: string;
  readonly words: readonly string[];
  readonly folder: string;
}

const [mode, path = '', parent, first = '', ...others] = process.argv.slice(2);
const { [VARIABLES.system]: system = '', [VARIABLES.nodeOptions]: nodeOptions, ...given } = process.env;
const env = { ...given, NODE_OPTIONS: nodeOptions || undefined, PATH: withoutLaunchers(given.PATH ?? '') };

function tell(type: string, ...fields: string[]): void {
  appendFileSync(join(system, FILES.log), formatRecord(type, fields));
}

/** Only Linux tells the exact arguments of another process. */
function commandOfParent(): Command | undefined {
  return orUndefined(() => ({
    go: readlinkSync(`/proc/${parent}/exe`),
    words: readFileSync(`/proc/${parent}/cmdline`, 'utf8').split('\0').slice(1, -1),
    folder: readlinkSync(`/proc/${parent}/cwd`),
  }));
}

/**
 * Narrows the arguments to the package of the working folder, without the profiles and traces that the parent `go
 * test` is writing.
 */
function forThisPackage({ flags, packages, rest }: TestArguments): TestArguments {
  return {
    flags: flags.filter(({ name }) => name !== 'C' && !/profile$|^trace$/.test(name)),
    packages: packages[0]?.endsWith('.go') ? packages : [process.env.PWD ?? process.cwd()],
    rest,
  };
}

/** @param out a new folder @returns whether later runs can reuse the script, and the script's text */
async function scriptFor(out: string): Promise<[isLasting: boolean, text: string]> {
  const isOfBinary = mode === 'exec';
  const command = isOfBinary ? commandOfParent() : { go: first, words: others, folder: process.cwd() };
  const args = command && testArgumentsIn(command.words);
  const built =
    args &&
    (await build({ ...command, args: isOfBinary ? forThisPackage(args) : args, env, system, out, tell }));
  const [binary] = built?.binaries ?? [];
  if (isOfBinary && binary === undefined) tell('unseen', first);
  if (!command || !built || (isOfBinary && !binary)) return [false, AS_IT_IS];
  const launch = { program: [command.go], args: command.words, folder: command.folder, variables: env };
  tell('launch', basename(path), JSON.stringify(launch));
  const text =
    isOfBinary && binary
      ? scriptOfBinary(built, binary, basename(path))
      : scriptOfTests(built, basename(path));
  return [binary !== undefined, text];
}

async function main(): Promise<void> {
  const builds = dirname(path);
  mkdirSync(builds, { recursive: true });
  const hasRoom = readdirSync(builds).length < 2 * MOST_KEPT;
  const out = mkdtempSync(join(hasRoom ? builds : join(system, FILES.run), 'build-'));
  const [isLasting, text] = await scriptFor(out);
  const draft = join(out, 'script');
  writeFileSync(draft, text);
  if (hasRoom && isLasting) renameSync(draft, path);
  writeSync(1, hasRoom && isLasting ? path : draft);
}

tell('building');
main()
  .catch((error: unknown) => {
    tell('refused', errorMessage(error));
    process.exitCode = 2;
  })
  .finally(() => tell('built'));
