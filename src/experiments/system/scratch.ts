/** A temporary folder in which services keep their data. */

import { randomUUID } from 'node:crypto';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { WatchedFolder } from '../machine/watched-folder.ts';

/**
 * Under root, the folders are writable for all, because a server such as PostgreSQL refuses to run as root and is
 * started as another user. As in `/tmp`, the sticky bit keeps users from replacing each other's files.
 */
const IS_ROOT = process.getuid?.() === 0;

export class Scratch implements Disposable {
  readonly #root = new WatchedFolder();
  /** Under root, other users can enter the parent folder, but cannot list it to learn this random name. */
  readonly path: string = join(this.#root.path, randomUUID().slice(0, 8));

  constructor() {
    if (IS_ROOT) chmodSync(this.#root.path, 0o711);
    this.folder('');
  }

  /** Returns a subfolder, and creates it if it is missing. */
  folder(name: string): string {
    const path = join(this.path, name);
    if (mkdirSync(path, { recursive: true }) !== undefined && IS_ROOT) chmodSync(path, 0o1777);
    return path;
  }

  [Symbol.dispose](): void {
    this.#root[Symbol.dispose]();
  }
}
