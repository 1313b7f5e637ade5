/** A temporary folder in which services keep their data. */

import { randomUUID } from 'node:crypto';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { WatchedFolder } from '../machine/watched-folder.ts';

/** A server that refuses to run as root, such as PostgreSQL, is started as another user, who must be able to write. As in `/tmp`, nobody can then replace another's files. */
const IS_ROOT = process.getuid?.() === 0;

export class Scratch implements Disposable {
  readonly #root = new WatchedFolder();
  /** Others can enter the root if we are root, but cannot list it to learn this name. */
  readonly path: string = join(this.#root.path, randomUUID().slice(0, 8));

  constructor() {
    if (IS_ROOT) chmodSync(this.#root.path, 0o711);
    this.folder('');
  }

  /** Creates a folder in it, if that is missing. */
  folder(name: string): string {
    const path = join(this.path, name);
    if (mkdirSync(path, { recursive: true }) !== undefined && IS_ROOT) chmodSync(path, 0o1777);
    return path;
  }

  [Symbol.dispose](): void {
    this.#root[Symbol.dispose]();
  }
}
