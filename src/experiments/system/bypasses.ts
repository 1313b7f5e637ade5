/**
 * Finds bypasses: connections in a cluster that do not pass a tap (the proxy in front of a port), so that no partition
 * cuts them.
 */

import { listFirst } from '#common/shorten';
import type { Groups } from '../faults/targets.ts';
import { ESTABLISHED, LISTENING, listSockets, socketsOf, TIME_WAIT } from '../machine/sockets.ts';
import type { PortPair } from './layout.ts';
import { connectionOf } from './unseen-connections.ts';

const SAMPLE_MS = 1_000;
const SHOWN = 12;

interface Member {
  readonly name: string;
  /** Undefined for the command. */
  readonly group?: string;
  /** Lists the member's processes. This call is slow, and blocks all taps meanwhile. */
  pids(): readonly number[];
}

export interface WatchedCluster {
  readonly ports: readonly PortPair[];
  /** The local ports from which the taps connect to the services. */
  readonly localPorts: ReadonlySet<number>;
  /** The services, and the command while it runs. */
  members(): readonly Member[];
}

/** Warns of groups whose taps saw no peer. The peers may talk in a way that no sample shows, as over Unix sockets. */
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
 * Samples the machine's sockets each second. A short connection to a replica is still listed after it has closed, but
 * without its sender.
 * @returns a function that ends the sampling, and gives warnings without a full stop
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
  /** The bypassing links, grouped by the advice for them. */
  const found = new Map<string, Set<string>>();
  const note = (advice: string, link: string): void => void found.getOrInsert(advice, new Set()).add(link);
  const announce = (group: string | undefined, port: string): string =>
    `Let ${group} announce {{${port}}} to its peers and clients, and only listen on {{${port}.listen}}`;
  /** The connections from before the command, and the connections that a sample has seen open. */
  const known = new Set<string>();
  const earlier = listSockets('tcp').then((rows) => rows.map(connectionOf));
  const sample = async (): Promise<void> => {
    for (const connection of await earlier) known.add(connection);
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
        port === undefined ? `Give that port a name in the "ports" of ${to.group}` : announce(to.group, port),
        `${from.name} to ${port === undefined ? `port ${remotePort} of ${to.name}` : `${to.name}.${port}`}`,
      );
    }
    for (const row of links) known.add(connectionOf(row));
    for (const row of tcp.filter((one) => one.state === TIME_WAIT && !known.has(connectionOf(one)))) {
      const ends = [row.localPort, row.remotePort];
      const to = cluster.ports.find(({ listen }) => ends.includes(listen));
      if (to === undefined || ends.some((port) => cluster.localPorts.has(port))) continue;
      const { group } = members.find(({ member }) => member.name === to.service)?.member ?? {};
      note(announce(group, to.name), `short connections to ${to.service}.${to.name}`);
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
      const names = listFirst([...links].sort(), SHOWN);
      return advice === ''
        ? `No partition cuts UDP, on which these services listen: ${names}. If they gossip over it, turn that off or move it to TCP`
        : `These links go around the taps, so no fault touches them: ${names}. ${advice}`;
    });
  };
}
