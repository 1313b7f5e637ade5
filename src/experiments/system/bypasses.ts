/** Finds the links of a cluster that go around its taps, and that no partition therefore cuts. */

import { listFirst } from '#common/shorten';
import type { Groups } from '../faults/targets.ts';
import { ESTABLISHED, LISTENING, listSockets, socketsOf } from '../machine/sockets.ts';
import type { PortPair } from './layout.ts';

const SAMPLE_MS = 1_000;
const SHOWN = 12;

interface Member {
  readonly name: string;
  /** Undefined for the command. */
  readonly group?: string;
  /** It is slow, and holds up all taps. */
  pids(): readonly number[];
}

export interface WatchedCluster {
  readonly ports: readonly PortPair[];
  /** The services, and the command while it runs. */
  members(): readonly Member[];
}

/** Short connections escape the samples. If all of a service's do, its taps at least stay silent. */
export function describeSilent(
  groups: Groups,
  services: readonly string[],
  partnersOf: (name: string) => string[],
): string[] {
  const hasPeer = (name: string): boolean =>
    partnersOf(name).some((other) => other !== name && services.includes(other));
  const silent = [...groups].flatMap(([group, replicas]) => (replicas.some(hasPeer) ? [] : group));
  return services.length > 1 && silent.length > 0
    ? [
        `No connection of ${silent.join(' or ')} with another replica or service passed a tap, so a partition has nothing to cut there. Give peers addresses without .listen`,
      ]
    : [];
}

/**
 * Samples the open sockets, so it may miss a short connection.
 * @returns a function that ends this, and gives sentences without a full stop
 */
export function watchBypasses(cluster: WatchedCluster): () => Promise<string[]> {
  if (process.platform !== 'linux')
    return async () => [
      'Only Linux can tell whether each link passes a tap, so look for all of them in wire.log',
    ];
  const listMembers = () => cluster.members().map((member) => ({ member, pids: member.pids() }));
  let members = listMembers();
  const ownersNow = (): Map<string, Member> =>
    new Map(members.flatMap(({ member, pids }) => pids.flatMap(socketsOf).map((inode) => [inode, member])));
  const examined = new Set(['0']);
  /** The links, by what to do about them. */
  const found = new Map<string, Set<string>>();
  const note = (advice: string, link: string): void => void found.getOrInsert(advice, new Set()).add(link);
  const sample = async (): Promise<void> => {
    for (const inode of socketsOf(process.pid)) examined.add(inode);
    const [tcp, udp] = await Promise.all([listSockets('tcp'), listSockets('udp')]);
    for (const inode of socketsOf(process.pid)) examined.add(inode);
    let owners = ownersNow();
    const listeners = new Map(
      tcp.flatMap(({ state, localPort, inode }) =>
        state === LISTENING ? [[localPort, owners.get(inode)]] : [],
      ),
    );
    const links = tcp.filter(
      ({ state, remotePort, inode }) =>
        state === ESTABLISHED && listeners.get(remotePort)?.group && !examined.has(inode),
    );
    if (links.some(({ inode }) => !owners.has(inode))) {
      members = listMembers();
      owners = ownersNow();
    }
    for (const { inode, remotePort } of links) {
      examined.add(inode);
      const [from, to] = [owners.get(inode), listeners.get(remotePort)];
      if (from === undefined || to === undefined || from.name === to.name) continue;
      const port = cluster.ports.find(({ listen }) => listen === remotePort)?.name;
      note(
        port === undefined
          ? `Give that port a name in the "ports" of ${to.group}`
          : `Let ${to.group} announce {{${port}}} to its peers and clients, and only listen on {{${port}.listen}}`,
        `${from.name} to ${port === undefined ? `port ${remotePort} of ${to.name}` : `${to.name}.${port}`}`,
      );
    }
    for (const { inode, remotePort } of udp) {
      const owner = owners.get(inode);
      if (remotePort === 0 && owner?.group !== undefined) note('', owner.name);
    }
  };
  const timer = setInterval(sample, SAMPLE_MS);
  return async () => {
    clearInterval(timer);
    await sample();
    return Array.from(found, ([advice, links]) => {
      const names = listFirst([...links].sort(), SHOWN, String);
      return advice === ''
        ? `No partition cuts UDP, on which these services listen: ${names}. If they gossip over it, turn that off or move it to TCP`
        : `These links go around the taps, so no fault touches them: ${names}. ${advice}`;
    });
  };
}
