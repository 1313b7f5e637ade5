import { matchesIn } from '../logs/matches-in.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from './node.ts';
import type { NamingLine } from './place-addresses.ts';

const PORT = /(?:[\w\]]:|port[= ])(\d{4,5})(?!\d)/g;

/** Notes of each client and proxy which of the servers that share machines it calls: the one whose ports it names most. */
export function noteCalledServers(nodes: readonly Node[], lines: Iterable<NamingLine>): void {
  const housed = nodes.filter((node) => node.colocated && node.server?.role !== 'proxy');
  if (housed.length === 0) return;
  const callers = [...lines].filter(
    ({ observer: { server, colocated: housed } }) =>
      server?.role === 'proxy' || (server ?? housed) === undefined,
  );
  for (const [caller, own] of groupBy(callers, ({ observer }) => observer)) {
    const called = own
      .flatMap(({ text }) => matchesIn(text, PORT))
      .flatMap(([, port]) => housed.find(({ ports }) => ports.has(Number(port)))?.server ?? []);
    const [most] = [...groupBy(called, (server) => server)].sort(([, a], [, b]) => b.length - a.length);
    if (most) [caller.calls] = most;
  }
}
