/**
 * Creates the folder for the gate, which is the Unix socket to which the preloads report. A preload is the module that
 * dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { removeAbandoned } from '#common/temporary-folder';
import { UserError } from '#common/user-error';
import { orUndefined } from '../machine/or-undefined.ts';
import { WatchedFolder } from '../machine/watched-folder.ts';

/** The path of a Unix socket has at most 103 bytes on macOS, of which `/dsdebug-XXXXXX/gate` takes 20. */
const MAX_PARENT_BYTES = 83;

/**
 * Creates the folder in `TMPDIR`, or in `/tmp` or a similar place if `TMPDIR` is too long, as in a build sandbox.
 * @throws UserError if no candidate can hold the folder
 */
export function makeGateFolder(): WatchedFolder {
  const parents = [tmpdir(), '/tmp', process.env.XDG_RUNTIME_DIR, '/var/tmp', '/dev/shm'];
  for (const parent of parents.flatMap((each) => (each ? resolve(each) : []))) {
    const folder =
      Buffer.byteLength(parent) <= MAX_PARENT_BYTES && orUndefined(() => new WatchedFolder(parent));
    if (folder) return folder;
    removeAbandoned(parent);
  }
  throw new UserError(
    `the preloads need a folder for a socket, and neither ${tmpdir()} nor /tmp can have it. Set TMPDIR to a writable folder whose path has at most ${MAX_PARENT_BYTES} bytes.`,
  );
}
