import { groupBy, memoize } from '../common/collections.ts';
import { allMatches } from '../common/text-search.ts';
import type { Node } from './node.ts';

/** A line that may mention other nodes, and the node that wrote it. */
export interface ObservedLine {
  observer: Node;
  text: string;
}

const PORT = /(?:[\w\]]:|port[= ])(\d{4,5})(?!\d)/g;

/** Sets `calls` of each client and proxy to the co-located server whose ports it mentions most often. */
export function assignCalledServers(nodes: readonly Node[], lines: Iterable<ObservedLine>): void {
  const colocated = nodes.filter((node) => node.colocated && node.server?.role !== 'proxy');
  if (colocated.length === 0) return;
  const callers = [...lines].filter(
    ({ observer: { server, colocated } }) => server?.role === 'proxy' || (server ?? colocated) === undefined,
  );
  const serverOn = memoize((port: number) => colocated.find(({ ports }) => ports.has(port))?.server);
  for (const [caller, own] of groupBy(callers, ({ observer }) => observer)) {
    const called = own
      .flatMap(({ text }) => allMatches(text, PORT))
      .flatMap(([, port]) => serverOn(Number(port)) ?? []);
    const [top] = [...groupBy(called, (server) => server)].sort(([, a], [, b]) => b.length - a.length);
    if (top) [caller.calls] = top;
  }
}
