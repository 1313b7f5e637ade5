/** Temporary files for data that must not stay on disk. */

import { randomUUID } from 'node:crypto';
import { openSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Opens a temporary file that loses its name before anything is written, so no other user can open it and nothing is
 * left after a crash. Its space is freed when the descriptor is closed, or the thread that opened it ends.
 */
export function openUnlinkedFile(): number {
  const path = join(tmpdir(), `dsdebug-${randomUUID()}`);
  const fd = openSync(path, 'wx+', 0o600);
  unlinkSync(path);
  return fd;
}
