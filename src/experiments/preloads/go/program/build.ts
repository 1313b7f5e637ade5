/**
 * Builds the test binaries of a `go test` command with gates, and keeps them, so that later runs need not start Go.
 * Gates are calls, compiled into Go's standard library, that log an operation and can delay it. To get the binaries,
 * `go test` runs with an `-exec` script that saves each one instead of running it.
 */

import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { orUndefined } from '../../../machine/or-undefined.ts';
import { type TestArguments, wordsOf } from '../arguments.ts';
import { writeOverlay } from '../overlay.ts';
import { execOf, FILES, VARIABLES } from '../protocol.ts';
import { type Place, run } from './processes.ts';
import { findToolchain, rootsOf, type Toolchain } from './toolchain.ts';

/** The oldest release that the gates support. Older releases differ too much. */
const OLDEST = { minor: 21, name: 'Go 1.21' };
/** With these flags no ordinary test runs, or the binary is the user's to keep, so the command runs unchanged. */
const LEFT_ALONE = new Set(['c', 'n', 'o', 'h', 'help', 'list', 'fuzz']);
/** With these arguments, Go converts the output of a binary or collects its files. */
const NEEDS_GO = /^-test\.(?:v=test2json|gocoverdir|coverprofile|outputdir|bench=)/;

export interface Request extends Place {
  readonly go: string;
  readonly args: TestArguments;
  /** The folder of the system. */
  readonly system: string;
  /** A new folder, for all that is built. */
  readonly out: string;
  tell(type: string): void;
}

export interface Binary {
  readonly path: string;
  readonly args: readonly string[];
  /** The folder of the binary's package. */
  readonly folder: string;
  readonly importPath: string;
}

export interface Build extends Pick<Toolchain, 'go' | 'variables' | 'ownRoot'> {
  /** The arguments with which Go itself runs the tests with the gates. */
  readonly args: readonly string[];
  readonly roots: string;
  /** Whether running the kept binaries can replace running Go. */
  readonly canRepeat: boolean;
  readonly binaries: readonly Binary[];
  /** Go's lines about the packages without tests. */
  readonly untested: string;
  readonly showsPasses: boolean;
  readonly hasList: boolean;
  readonly stopsAtFailure: boolean;
  readonly parallel: number;
}

/** @returns undefined if the command is to run as it is @throws if the gate does not fit this release */
export async function build(request: Request): Promise<Build | undefined> {
  const { args, system, out, tell } = request;
  if (args.flags.some(({ name, value }) => LEFT_ALONE.has(name) && value !== 'false')) return undefined;
  const home = dirname(system);
  const folder = resolve(request.folder, args.flags.find(({ name }) => name === 'C')?.value ?? '');
  const toolchain = await findToolchain(request.go, { ...request, folder }, home);
  if (toolchain === undefined) return undefined;
  const { go, variables, ownRoot } = toolchain;
  const env = { ...request.env, ...variables };
  const flag = (wanted: string): string | undefined =>
    [...toolchain.flags, ...args.flags].findLast(({ name }) => name === wanted)?.value;
  const overlay = `-overlay=${layOver(toolchain, out, flag('overlay'), folder)}`;
  // `go vet` reads the files on disk, which lack the gate.
  const withExec = (exec: string, ...more: string[]): string[] =>
    wordsOf(args, overlay, '-vet=off', `-exec=${exec}`, ...more);
  const kept = join(out, 'binaries');
  mkdirSync(kept);
  const { output, status } = await run(
    [go, ...withExec(execOf(join(home, FILES.keep)), '-x')],
    { folder: request.folder, env: { ...env, [VARIABLES.kept]: kept } },
    (text) => {
      for (const _ of text.matchAll(/\/compile"? -o /g)) tell('compiled');
    },
  );
  if (status !== 0) await checkGate(toolchain, overlay, { folder, env });
  const binaries = await binariesIn(kept, go, { folder, env });
  const ours = execOf(join(home, FILES.exec));
  const exec = flag('exec') || ours;
  const lines = output.split('\n');
  const canRepeat =
    status === 0 && exec === ours && !binaries.some((one) => one.args.some((word) => NEEDS_GO.test(word)));
  const placeOf = ({ importPath }: Binary): number => output.indexOf(`ok  \t${importPath}\t`);
  if (status !== 0) rmSync(kept, { recursive: true });
  return {
    go,
    variables,
    ownRoot,
    args: withExec(exec),
    roots: flag('trimpath') === 'true' ? await rootsOf(toolchain, { folder, env }) : '',
    canRepeat: canRepeat && binaries.length > 0,
    binaries: status === 0 ? binaries.sort((a, b) => placeOf(a) - placeOf(b)) : [],
    untested: lines.flatMap((line) => (line.startsWith('?   \t') ? `${line}\n` : [])).join(''),
    showsPasses: lines.includes(VARIABLES.kept),
    hasList: args.packages.length > 0,
    stopsAtFailure: flag('failfast') === 'true',
    parallel: Number(flag('p')) || availableParallelism(),
  };
}

/** @param own the user's overlay, which stays in force @returns the path of the file for `-overlay` */
function layOver({ root, version }: Toolchain, out: string, own: string | undefined, folder: string): string {
  if (Number(/^go1\.(\d{1,4})/.exec(version)?.[1] ?? Infinity) < OLDEST.minor)
    throw new Error(`the gates need ${OLDEST.name} or later, and the tests use ${version}`);
  const gate = join(dirname(process.argv[1] ?? ''), 'go');
  const { replacements, missing } = writeOverlay(root, gate, join(out, 'overlay'));
  if (missing.length > 0)
    throw new Error(`the gates do not fit ${version}: it has no ${missing.join(', no ')}`);
  const given = own ? JSON.parse(readFileSync(resolve(folder, own), 'utf8')).Replace : {};
  const path = join(out, 'overlay.json');
  writeFileSync(path, JSON.stringify({ Replace: { ...given, ...replacements } }));
  return path;
}

/** @throws if a build has failed because of the gate, and not of the user's code */
async function checkGate({ go, version }: Toolchain, overlay: string, place: Place): Promise<void> {
  const build = (...flags: string[]): ReturnType<typeof run> =>
    run([go, 'build', ...flags, 'testing', 'net/http'], place);
  const { output, status } = await build(overlay);
  if (status === 0 || (await build()).status !== 0) return;
  const error = output.split('\n').find((line) => !line.startsWith('#')) ?? '';
  throw new Error(
    `the gates do not fit ${version}: ${error.replace(/^\S{0,500}\/(?=[^/ ]{1,100}\.go:)/, '')}`,
  );
}

async function binariesIn(kept: string, go: string, place: Place): Promise<Binary[]> {
  const calls = readdirSync(kept).flatMap((name) => {
    const call = orUndefined(() => readFileSync(join(kept, name, FILES.call), 'utf8'));
    const [folder = '', built = '', ...args] = call?.split('\0').slice(0, -1) ?? [];
    return call ? { path: join(kept, name, basename(built)), args, folder } : [];
  });
  if (calls.length === 0) return [];
  const format = '{{.Dir}}\t{{.ImportPath}}';
  const { output } = await run(
    [go, 'list', '-e', '-find', '-f', format, ...calls.map(({ folder }) => folder)],
    place,
  );
  const paths = new Map(output.split('\n').map((line) => [line.split('\t')[0], line.split('\t')[1]]));
  return calls.map((call) => {
    const importPath = paths.get(call.folder) ?? 'command-line-arguments';
    // A process is named after its binary, so binaries with the same name are renamed after their import paths.
    const isUnique = calls.every((other) => other === call || basename(other.path) !== basename(call.path));
    const path = isUnique
      ? call.path
      : join(dirname(call.path), `${importPath.split('/').slice(-3).join('-')}.test`);
    renameSync(call.path, path);
    return { ...call, path, importPath };
  });
}
