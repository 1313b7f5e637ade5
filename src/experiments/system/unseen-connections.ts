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
  /** The ports on which they do. */
  readonly #ports = new Set<number>();
  /** Those from before the run, and those whose sender is known. */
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

  /** Those that a sample found open. A preload reports a connection just after it is made, so each is checked again. */
  get sampled(): UnseenConnection[] {
    const unseen = [...this.#open.values()].filter(({ localPort, port }) => !this.#isSeen(localPort, port));
    return unseen.map(({ from, port }) => ({ from, port }));
  }

  /**
   * Those that came and went between two samples. The kernel lists them for a minute, but without their sender. So only
   * those to a server of the run count, and only if the run had a program that can have made them.
   * @param senders the names of those programs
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

/** The same for both ends of a connection. */
export function connectionOf({ localPort, remotePort }: SocketRow): string {
  return [localPort, remotePort].sort().join();
}
