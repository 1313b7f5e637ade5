/**
 * A temporary folder of an experiment that is removed in every case: on disposal, when this process exits, or by a
 * watcher shell soon after this process is killed.
 */

import { TemporaryFolder } from '#common/temporary-folder';
import { orUndefined } from './or-undefined.ts';
import { runAfterExit } from './programs.ts';

/**
 * The watcher's script. It removes the folder twice, after 2 and 5 seconds, because processes that are still being
 * ended may write to it.
 */
const REMOVE = 'for pause in 2 3; do sleep $pause; rm -rf -- "$1"; done';

const open = new Set<TemporaryFolder>();

/**
 * Removes the open folders at exit. Their watchers keep running, since the services outlive this process by a moment.
 */
function removeAll(): void {
  for (const folder of open) orUndefined(() => folder[Symbol.dispose]());
}

export class WatchedFolder implements Disposable {
  readonly path: string;
  readonly #folder: TemporaryFolder;
  readonly #callOff: () => void;

  /** @param parent by default the system's folder for temporary files */
  constructor(parent?: string) {
    this.#folder = new TemporaryFolder(parent);
    this.path = this.#folder.path;
    this.#callOff = runAfterExit(REMOVE, this.path);
    // A server may exit while an experiment waits to be resumed.
    if (open.size === 0) process.on('exit', removeAll);
    open.add(this.#folder);
  }

  [Symbol.dispose](): void {
    open.delete(this.#folder);
    if (open.size === 0) process.off('exit', removeAll);
    this.#folder[Symbol.dispose]();
    this.#callOff();
  }
}
