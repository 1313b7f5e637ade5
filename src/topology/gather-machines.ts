import { groupBy } from '../statistics/collections.ts';
import { familyOf } from './family-of.ts';
import type { HintedStream } from './group-streams.ts';
import { type KnownServer, serverCalled } from './known-servers.ts';
import type { Node } from './node.ts';
import type { Streams } from './part-machines.ts';

const PROGRAM = '[a-z]{3,20}(?:[-_](?:server|sentinel|keeper|access|error))?';
/** `db1-etcd`; `etcd-db1` and `etcd/db1`. */
const SHAPES = [
  new RegExp(`^(?<host>.{2,80}?)[-_./](?<program>${PROGRAM})$`, 'i'),
  new RegExp(`^(?<program>${PROGRAM})[-_./](?<host>.{2,80})$`, 'i'),
];
const OF_MACHINE = /^(?:syslog|journal|messages|kern|kernel|auth|cron)$/i;

/** The logs of a node whose name may be that of a host and one of its programs. */
interface Logs {
  node: Node;
  streams: readonly HintedStream[];
  host: string;
  program: string;
}

/**
 * The streams by machine, where logs are called after a host and one of its programs (`db1-etcd.log`, `etcd/db1.log`);
 * undefined where no host is known to have several.
 */
export function gatherMachines(members: ReadonlyMap<Node, readonly HintedStream[]>): Streams | undefined {
  for (const shape of SHAPES) {
    const all = [...members].map(([node, streams]): Logs => {
      const { host = node.name, program = '' } = shape.exec(node.name)?.groups ?? {};
      return { node, streams, host, program };
    });
    const machines = [...groupBy(all, ({ host }) => host).values()].filter(hasSeveral);
    if (areMachines(machines)) return byMachine(all, machines.flat());
  }
  return undefined;
}

/** Whether a known server stands beside another, or beside the log of a machine. */
function hasSeveral(logs: readonly Logs[]): boolean {
  const servers = new Set(logs.flatMap(({ program }) => serverCalled(program) ?? []));
  return servers.size > (logs.some(({ program }) => OF_MACHINE.test(program)) ? 0 : 1);
}

/**
 * Containers are called alike too (`shop-redis`, `shop-etcd`; `redis-01`, `etcd-01`). No two logs of a machine may tell
 * different addresses, and something must speak for it: one address, what records call their host, hosts that are numbered.
 */
function areMachines(machines: readonly Logs[][]): boolean {
  const agree = machines.flatMap((logs) => {
    const [first, ...others] = logs.filter(({ node }) => node.hosts.size > 0);
    return others.map(({ node }) => [...node.hosts].some((host) => first?.node.hosts.has(host)));
  });
  const isCalledSo = ({ streams, host }: Logs): boolean => streams.some(({ rawNode }) => rawNode === host);
  const families = machines.map(([first]) => familyOf(first?.host ?? '')).filter((family) => family !== '');
  return (
    !agree.includes(false) &&
    (agree.length > 0 || machines.flat().some(isCalledSo) || new Set(families).size < families.length)
  );
}

function byMachine(all: readonly Logs[], housed: readonly Logs[]): Streams {
  const servers = new Map<string, KnownServer>();
  for (const { program } of housed)
    if (program !== '' && !OF_MACHINE.test(program))
      servers.set(program, serverCalled(program) ?? ownServer(program));
  const gathered = new Map<string, HintedStream[]>();
  for (const logs of all) {
    const { node, streams, host, program } = logs;
    const server = servers.get(program);
    const name = server || housed.includes(logs) ? host : node.name;
    const own = server ? streams.map((one) => ({ ...one, server, calledAs: node.name })) : streams;
    gathered.set(name, [...(gathered.get(name) ?? []), ...own]);
  }
  return gathered;
}

/** A service of the house. `name`: letters, and at most one hyphen or underscore. */
function ownServer(name: string): KnownServer {
  return { name, called: new RegExp(`^${name}`, 'i'), ports: [], role: undefined };
}
