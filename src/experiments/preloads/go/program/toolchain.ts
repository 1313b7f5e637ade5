/** The release of Go that a command uses, which its `go.mod` may have chosen. */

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
  /** As Go has it, and the one to lay the gate over. */
  readonly ownRoot: string;
  readonly root: string;
  /** How to start it so that it has that root. */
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

/** A link that stays lets Go's cache keep the build. @throws if there is none */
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

/** For the gate: the folder of each start of an import path, by which `-trimpath` names files. */
export async function rootsOf({ go, root }: Toolchain, place: Place): Promise<string> {
  const { output, status } = await run([go, 'list', '-m', '-f', '{{.Path}}\t{{.Dir}}'], place);
  const modules = (status === 0 ? output.split('\n') : [])
    .map((line) => line.split('\t'))
    .filter(([, folder]) => folder)
    .sort(([a = ''], [b = '']) => b.length - a.length);
  const standard = readdirSync(join(root, 'src')).map((name) => [name, join(root, 'src', name)]);
  return [...modules, ...standard].map(([path, folder]) => `${path}/\n${folder}/\n`).join('');
}
