// Programs that Debian does not have, from conda-forge, each in a folder of its own.
import { execFileSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const CREATE = ['create', '-y', '-q', '--override-channels', '-c', 'conda-forge', '-p'];

/**
 * Installs a package of conda-forge once, with `micromamba`, and returns the folder it is in (programs are in `bin`).
 * `name` may hold a version: `mongodb=8.0`. Throws when the package cannot be had; nothing half-installed stays.
 */
export function installFromConda(name) {
  const folder = join(tmpdir(), `lab-conda-${name}`);
  if (existsSync(folder)) return folder;
  try {
    execFileSync('micromamba', [...CREATE, folder, name], { stdio: 'pipe' });
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    throw error;
  }
  return folder;
}
