/** Finds the loopback connections of a run that were not recorded, from samples of the machine's sockets. */

import type { UnseenConnection } from '../events/unseen.ts';
import {
  ESTABLISHED,
  LISTENING,
  listSocketsNow,
  type SocketRow,
  socketsOf,
  TIME_WAIT,
} from '../machine/sockets.ts';

const SENDERS_SHOWN = 3;

/** Whether a connection is recorded, or is the recorder's own. */
type IsSeen = (localPort: number, remotePort: number) => boolean;

export class UnseenConnections {
  /** The processes of the run that listen. */
  readonly servers = new Set<number>();
  readonly #isSeen: IsSeen;
  /** The ports on which those processes listen. */
  readonly #ports = new Set<number>();
  /** The connections from before the run, and the connections whose sender is known. */
  readonly #known = new Set(listSocketsNow().map(connectionOf));
  readonly #open = new Map<string, UnseenConnection & { localPort: number }>();

  constructor(isSeen: IsSeen) {
    this.#isSeen = isSeen;
  }

  /** @param pids the processes of the run */
  sample(pids: readonly number[], nameOf: (pid: number) => string): void {
    const rows = listSocketsNow();
    const owners = new Map(pids.flatMap((pid) => socketsOf(pid).map((inode) => [inode, pid])));
    const listening = new Set(rows.flatMap(({ state, localPort }) => (state === LISTENING ? localPort : [])));
    for (const row of rows) {
      const { state, localPort, remotePort: port, inode } = row;
      const pid = owners.get(inode);
      if (state === LISTENING && pid !== undefined) {
        this.servers.add(pid);
        this.#ports.add(localPort);
      }
      if (state !== ESTABLISHED || !listening.has(port) || pid === undefined) continue;
      this.#known.add(connectionOf(row));
      if (!this.#isSeen(localPort, port))
        this.#open.getOrInsertComputed(inode, () => ({ from: nameOf(pid), port, localPort }));
    }
  }

  /**
   * The unrecorded connections that a sample found open. Each is checked again, because a preload reports a connection
   * only just after it is made.
   */
  get sampled(): UnseenConnection[] {
    const unseen = [...this.#open.values()].filter(({ localPort, port }) => !this.#isSeen(localPort, port));
    return unseen.map(({ from, port }) => ({ from, port }));
  }

  /**
   * Finds the connections that opened and closed between two samples. The kernel lists them for a minute, but without
   * their sender. So a connection counts only if it went to a server of the run, and a program of the run may have made
   * it.
   * @param senders the names of the programs that may have made such a connection
   */
  findShort(senders: readonly string[]): UnseenConnection[] {
    const names = [...new Set(senders)];
    if (names.length === 0) return [];
    const from = names.length > SENDERS_SHOWN ? 'a program without a preload' : names.join(' or ');
    return listSocketsNow().flatMap((row) => {
      const { state, localPort, remotePort } = row;
      const [port, other] = this.#ports.has(remotePort) ? [remotePort, localPort] : [localPort, remotePort];
      const isNew = state === TIME_WAIT && this.#ports.has(port) && !this.#known.has(connectionOf(row));
      return isNew && !this.#isSeen(other, port) ? { from, port } : [];
    });
  }
}

/** An id that is the same for both ends of a connection. */
export function connectionOf({ localPort, remotePort }: SocketRow): string {
  return [localPort, remotePort].sort().join();
}
