/** The temporary folders of a cluster. */

import { randomUUID } from 'node:crypto';
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A server that refuses to run as root, such as PostgreSQL, is started as another user, who must be able to write. As in `/tmp`, nobody can then replace another's files. */
const IS_ROOT = process.getuid?.() === 0;

const open = new Set<Scratch>();

function removeAll(): void {
  for (const scratch of open) scratch[Symbol.dispose]();
}

export class Scratch implements Disposable {
  readonly #root = mkdtempSync(join(tmpdir(), 'dsdebug-'));
  /** Others can enter the root if we are root, but cannot list it to learn this name. */
  readonly path: string = join(this.#root, randomUUID().slice(0, 8));

  constructor() {
    if (IS_ROOT) chmodSync(this.#root, 0o711);
    this.folder('');
    // A server may exit while an experiment waits to be resumed.
    if (open.size === 0) process.on('exit', removeAll);
    open.add(this);
  }

  /** Creates a folder in it, if that is missing. */
  folder(name: string): string {
    const path = join(this.path, name);
    if (mkdirSync(path, { recursive: true }) !== undefined && IS_ROOT) chmodSync(path, 0o1777);
    return path;
  }

  [Symbol.dispose](): void {
    open.delete(this);
    if (open.size === 0) process.off('exit', removeAll);
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 3 });
  }
}
