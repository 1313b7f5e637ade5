/** Lists the sockets of this machine from Linux's `/proc`. On other systems the lists are empty. */

import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { memoize } from '#common/collections';
import { orUndefined } from './or-undefined.ts';
import { readProc, readProcLink } from './proc-files.ts';
import { sharedReading } from './programs.ts';

/** The codes of TCP states in `/proc/net/tcp`. A closed connection stays in `TIME_WAIT` for a minute. */
export const [ESTABLISHED, TIME_WAIT, LISTENING] = ['01', '06', '0A'];

export interface SocketRow {
  readonly localPort: number;
  readonly remotePort: number;
  readonly state: string;
  /** `0` once its process has closed it. */
  readonly inode: string;
}

function parseSockets(table: string): SocketRow[] {
  return table
    .split('\n')
    .slice(1, -1)
    .map((line) => {
      const [, local = '', remote = '', state = '', , , , , , inode = ''] = line.trim().split(/ +/, 10);
      const [localPort = 0, remotePort = 0] = [local, remote].map((address) =>
        Number.parseInt(address.slice(-4), 16),
      );
      return { localPort, remotePort, state, inode };
    });
}

/**
 * Reads a table of sockets asynchronously, because the kernel may be slow and messages must keep flowing. Concurrent
 * callers share a read.
 */
const readerOf = memoize((name: string) =>
  sharedReading(async () => parseSockets(await readFile(`/proc/net/${name}`, 'latin1').catch(() => ''))),
);

export function readSockets(table: 'tcp' | 'tcp6' | 'udp' | 'udp6'): Promise<SocketRow[]> {
  return readerOf(table)();
}

/** The sockets of both IPv4 and IPv6. */
export async function listSockets(protocol: 'tcp' | 'udp'): Promise<SocketRow[]> {
  return (await Promise.all([readSockets(protocol), readSockets(`${protocol}6`)])).flat();
}

/** Lists the TCP sockets synchronously, so that this process forwards nothing meanwhile. */
export function listSocketsNow(): SocketRow[] {
  return ['tcp', 'tcp6'].flatMap((name) => parseSockets(readProc(`net/${name}`)));
}

/** The inodes of the sockets that a process has open. */
export function socketsOf(pid: number | string): string[] {
  return (orUndefined(() => readdirSync(`/proc/${pid}/fd`)) ?? []).flatMap(
    (fd) => /^socket:\[(\d+)\]$/.exec(readProcLink(`${pid}/fd/${fd}`) ?? '')?.[1] ?? [],
  );
}
