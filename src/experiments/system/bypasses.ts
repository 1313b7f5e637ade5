/** Finds the links of a cluster that go around its taps, and that no partition therefore cuts. */

import { listFirst } from '#common/shorten';
import { ESTABLISHED, LISTENING, listSockets, socketsOf } from '../machine/sockets.ts';
import type { PortPair } from './layout.ts';

const SAMPLE_MS = 500;
const SHOWN = 12;

export interface WatchedCluster {
  readonly ports: readonly PortPair[];
  /** The services, and the command while it runs. */
  members(): readonly { readonly name: string; readonly group?: string; pids(): readonly number[] }[];
  isTap(port: number): boolean;
}

/**
 * Samples the open sockets, so it may miss a short connection.
 * @returns a function that ends this, and gives sentences without a full stop
 */
export function watchBypasses(cluster: WatchedCluster): () => string[] {
  if (process.platform !== 'linux')
    return () => ['Only Linux can tell whether each link passes a tap, so look for all of them in wire.log'];
  const examined = new Set<string>();
  /** The links, by what to do about them. */
  const found = new Map<string, Set<string>>();
  const note = (advice: string, link: string): void => void found.getOrInsert(advice, new Set()).add(link);
  const sample = (): void => {
    const tcp = listSockets('tcp');
    const listeners = new Map(
      tcp.flatMap(({ state, localPort, inode }) => (state === LISTENING ? [[localPort, inode]] : [])),
    );
    for (const inode of socketsOf(process.pid)) examined.add(inode);
    const links = tcp.filter(
      ({ state, remotePort, inode }) =>
        state === ESTABLISHED &&
        listeners.has(remotePort) &&
        !cluster.isTap(remotePort) &&
        !examined.has(inode),
    );
    const datagrams = listSockets('udp').filter(
      ({ remotePort, inode }) => remotePort === 0 && !examined.has(inode),
    );
    if (links.length + datagrams.length === 0) return;
    const owners = new Map(
      cluster.members().flatMap((member) =>
        member
          .pids()
          .flatMap(socketsOf)
          .map((inode) => [inode, member] as const),
      ),
    );
    for (const { inode } of [...links, ...datagrams]) examined.add(inode);
    for (const { inode, remotePort } of links) {
      const [from, to] = [owners.get(inode), owners.get(listeners.get(remotePort) ?? '')];
      if (from === undefined || to?.group === undefined || from.name === to.name) continue;
      const port = cluster.ports.find(({ listen }) => listen === remotePort)?.name;
      note(
        port === undefined
          ? `Give that port a name in the "ports" of ${to.group}`
          : `Let ${to.group} announce {{${port}}} to its peers and clients, and only listen on {{${port}.listen}}`,
        `${from.name} to ${port === undefined ? `port ${remotePort} of ${to.name}` : `${to.name}.${port}`}`,
      );
    }
    for (const { inode } of datagrams) {
      const owner = owners.get(inode);
      if (owner?.group !== undefined) note('', owner.name);
    }
  };
  const timer = setInterval(sample, SAMPLE_MS);
  return () => {
    clearInterval(timer);
    sample();
    return Array.from(found, ([advice, links]) => {
      const names = listFirst([...links].sort(), SHOWN, String);
      return advice === ''
        ? `No partition cuts UDP, on which these services listen: ${names}. If they gossip over it, turn that off or move it to TCP`
        : `These links go around the taps, so no fault touches them: ${names}. ${advice}`;
    });
  };
}
