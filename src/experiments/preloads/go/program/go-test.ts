/**
 * Stands in for `go test`. It builds the test binaries with the gate once in an experiment, and then only runs them.
 *
 *     go.cjs test GO ARGUMENT...        in place of Go
 *     go.cjs exec BINARY ARGUMENT...    in place of a binary without the gate, which a `go test` has built that passed no launcher
 */

import { appendFileSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '#common/errors';
import { orUndefined } from '../../../machine/or-undefined.ts';
import { withoutLaunchers } from '../../launchers.ts';
import { testArgumentsIn } from '../arguments.ts';
import { FILES, formatRecord, VARIABLES } from '../protocol.ts';
import { buildOnce, type Request } from './build.ts';
import { replaceWith } from './processes.ts';
import { runBinaries } from './run-binaries.ts';

const { [VARIABLES.system]: system = '', [VARIABLES.nodeOptions]: nodeOptions, ...given } = process.env;
const env = { ...given, NODE_OPTIONS: nodeOptions || undefined, PATH: withoutLaunchers(given.PATH ?? '') };

function tell(type: string, field?: string): void {
  appendFileSync(join(system, FILES.log), formatRecord(type, field));
}

function withPlan(roots: string): NodeJS.ProcessEnv {
  return {
    ...env,
    [VARIABLES.plan]: readFileSync(join(system, FILES.plan), 'utf8'),
    [VARIABLES.roots]: roots,
  };
}

/** Undefined if the command is not `test`. */
function requestOf(go: string, args: readonly string[], folder: string): Request | undefined {
  const parsed = testArgumentsIn(args);
  if (parsed) tell('runner', JSON.stringify({ program: [go], args, folder, variables: env }));
  return parsed && { go, args: parsed, folder, env, system, tell };
}

async function inPlaceOfGo([go = '', ...args]: readonly string[]): Promise<void> {
  const request = requestOf(go, args, process.cwd());
  const build = request && (await buildOnce(request));
  if (build === undefined) replaceWith(go, args, env);
  else if (build.canRepeat) process.exitCode = await runBinaries(build, withPlan(build.roots));
  else replaceWith(build.go, build.args, { ...withPlan(build.roots), ...build.variables });
}

/** Only Linux tells the exact arguments of the parent. Elsewhere the binary runs as it is, and the core hears of that. */
async function inPlaceOfBinary([binary = '', ...args]: readonly string[]): Promise<void> {
  const parent = `/proc/${process.ppid}`;
  const request = orUndefined(() =>
    requestOf(
      readlinkSync(`${parent}/exe`),
      readFileSync(`${parent}/cmdline`, 'utf8').split('\0').slice(1, -1),
      readlinkSync(`${parent}/cwd`),
    ),
  );
  const folder = process.env.PWD ?? process.cwd();
  const { flags = [], packages = [], rest = [] } = request?.args ?? {};
  const own = {
    flags: flags.filter(({ name }) => name !== 'C' && !/profile$|^trace$/.test(name)),
    packages: packages[0]?.endsWith('.go') ? packages : [folder],
    rest,
  };
  const build = request && (await buildOnce({ ...request, args: own }));
  const [kept] = build?.binaries ?? [];
  if (build && kept) replaceWith(kept.path, args, withPlan(build.roots));
  else {
    tell('unseen', binary);
    replaceWith(binary, args, env);
  }
}

const [mode, ...words] = process.argv.slice(2);
(mode === 'exec' ? inPlaceOfBinary : inPlaceOfGo)(words).catch((error: unknown) => {
  tell('refused', errorMessage(error));
  process.exitCode = 2;
});
