import { joinHostPort } from './address.ts';
import type { KnownServer } from './products.ts';

/** One member, client or service of the system, under all the names by which it appears. */
export interface Node {
  /** The name shown in answers. */
  name: string;
  /** The service that it is the only instance of, if others call it by that name. */
  service?: string;
  /** The services and machines that its records name. Each selects it in `nodes`. */
  partOf?: string[];
  /** Keys of its log streams; empty for a node that is only mentioned by others. */
  streams: string[];

  /** Addresses of its machine. */
  hosts: Set<string>;
  /** Ids that its software generated for it. */
  ids?: Set<string>;
  /** Ports that it reports listening on. */
  ports: Set<number>;
  /** For an outside peer that is known only by its address: the one port at which it is called. */
  peerPort?: number;
  /** Shared by the members of a cluster and the instances of a service (`redis` for `redis3`). */
  cluster: string;
  /** Shared by several clusters that run the same software. */
  software?: string;
  /** When each of its pods started, if it is a workload whose pods ran one after the other. */
  podsBeganMs?: number[];
  /** Its role, if its log shows one: `database`, `broker`, `cache`, `proxy`. */
  kind?: string;
  /** The protocol of a well-known server: `postgres`, `redis`. */
  protocol?: string | undefined;
  /** Whether it logs a request at its end with the time of its start, so that its timestamps are out of order. */
  datesByRequest?: boolean;
  /** For one of several servers on a machine: the machine, which is not in the directory, and all its servers. */
  colocated?: { machine: Node; servers: readonly Node[] };
  /** Its software, if it is a known server that shares a machine. */
  server?: KnownServer;
  /** The known server that it calls, if it is an application or a proxy. */
  calls?: KnownServer;
}

/** Whether a node wrote any of the records. */
export function hasOwnLog({ streams }: Node): boolean {
  return streams.length > 0;
}

/** Whether two different nodes belong to the same cluster or service. */
export function arePeers(a: Node, b: Node): boolean {
  return a !== b && a.cluster === b.cluster;
}

/** `a`, `a and b`, `a, b and c`, `a, b, c and 4 others`. */
export function listNames(nodes: readonly Node[], max = 4): string {
  const names = [...new Set(nodes.map(componentName))];
  if (names.length > max) return `${names.slice(0, max - 1).join(', ')} and ${names.length - max + 1} others`;
  return names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/**
 * The distinct names of some nodes as the logs have them. A machine's name stands for a generated one (`db1` for `etcd@db1`),
 * and for several of its servers.
 */
export function givenNames(nodes: readonly Node[]): string[] {
  const given = new Set(nodes);
  const givenName = ({ name, colocated }: Node): string => {
    if (colocated === undefined) return name;
    const { machine, servers } = colocated;
    const isWholeMachine = servers.filter((server) => given.has(server)).length > 1;
    return isWholeMachine || name.endsWith(`@${machine.name}`) ? machine.name : name;
  };
  return [...new Set(nodes.map(givenName))];
}

/** The name of a node as a component: an outside peer keeps its port. */
export function componentName({ name, peerPort }: Node): string {
  return peerPort === undefined ? name : joinHostPort(name, peerPort);
}
