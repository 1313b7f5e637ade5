/**
 * Finds the release of Go that a command uses, which its `go.mod` may have chosen, and a `GOROOT` to which `-overlay`
 * can add the gates. Gates are calls, compiled into Go's standard library, that log an operation and can delay it.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { makePrivateFolder } from '#common/cache/private-folder';
import { cacheSettings } from '#common/cache/settings';
import { orUndefined } from '../../../machine/or-undefined.ts';
import { type Flag, flagsIn } from '../arguments.ts';
import { type Place, run } from './processes.ts';

const NAMES = ['GOROOT', 'GOMODCACHE', 'GOVERSION', 'GOFLAGS', 'GOOS', 'GOHOSTOS'] as const;

export interface Toolchain {
  readonly version: string;
  /** `ownRoot` is the `GOROOT` that Go reports. `root` is the same folder, or a link to it, for the overlay. */
  readonly ownRoot: string;
  readonly root: string;
  /** The program and variables that start Go with `root` as its `GOROOT`. */
  readonly go: string;
  readonly variables: NodeJS.ProcessEnv;
  readonly flags: readonly Flag[];
}

/** @param spare a folder for a link, if the cache is off @returns undefined if Go cannot start, or builds for another system */
export async function findToolchain(go: string, place: Place, spare: string): Promise<Toolchain | undefined> {
  const { output, status } = await run([go, 'env', ...NAMES], place);
  if (status !== 0) return undefined;
  // A download may be announced first.
  const [ownRoot = '', modules, version = '', flags = '', system, host] = output
    .split('\n')
    .slice(-NAMES.length - 1);
  if (system !== host) return undefined;
  const found = { version, ownRoot, flags: flagsIn(flags) };
  if (!ownRoot.startsWith(`${modules}/`)) return { ...found, root: ownRoot, go, variables: {} };
  // Go refuses to overlay the cache of modules, which has the toolchains that it downloads.
  const root = orUndefined(() => linkTo(ownRoot, cacheFolder())) ?? linkTo(ownRoot, spare);
  return { ...found, root, go: join(root, 'bin/go'), variables: { GOROOT: root, GOTOOLCHAIN: 'local' } };
}

/**
 * A lasting folder for the links, since Go's cache keeps a build only while its paths stay the same.
 * @throws if the cache is off
 */
function cacheFolder(): string {
  const { folder, limitBytes } = cacheSettings();
  if (folder === undefined || limitBytes === 0) throw new Error('the cache is off');
  makePrivateFolder(folder);
  makePrivateFolder(join(folder, 'go-toolchains'));
  return join(folder, 'go-toolchains');
}

function linkTo(target: string, folder: string): string {
  const link = join(folder, createHash('sha256').update(target).digest('hex').slice(0, 16));
  if (!existsSync(link)) symlinkSync(target, link);
  return link;
}

/**
 * Pairs of an import path and its folder, with which the gates resolve the file names that `-trimpath` has shortened.
 */
export async function rootsOf({ go, root }: Toolchain, place: Place): Promise<string> {
  const { output, status } = await run([go, 'list', '-m', '-f', '{{.Path}}\t{{.Dir}}'], place);
  const modules = (status === 0 ? output.split('\n') : [])
    .map((line) => line.split('\t'))
    .filter(([, folder]) => folder)
    .sort(([a = ''], [b = '']) => b.length - a.length);
  const standard = readdirSync(join(root, 'src')).map((name) => [name, join(root, 'src', name)]);
  return [...modules, ...standard].map(([path, folder]) => `${path}/\n${folder}/\n`).join('');
}
