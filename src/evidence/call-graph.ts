import { nestedCalls } from '../facts/requests/nested-calls.ts';
import type { RequestLog } from '../facts/requests/request-log.ts';
import type { Span } from '../facts/requests/request-spans.ts';
import { groupBy } from '../statistics/collections.ts';
import { familyOf } from '../topology/family-of.ts';
import type { Node } from '../topology/node.ts';
import { instancesCalled } from '../topology/service-called.ts';

/**
 * Whom each node calls, by the logs of requests: all instances of the services whose requests lie within its own, in the order
 * of its calls, and of those that it names as a client or as a proxy.
 */
export function callGraph(written: ReadonlyMap<Node, { requests: RequestLog }>): Map<Node, Node[]> {
  const nodes = [...written.keys()];
  const services = [...groupBy(nodes, ({ name }) => familyOf(name)).values()];
  const logsOf = (service: readonly Node[]): RequestLog[] =>
    service.flatMap((node) => written.get(node)?.requests ?? []);
  const sampled = services
    .map((service) => [service, spansOf(logsOf(service))] as const)
    .filter(([, spans]) => spans.size > 0);
  const nested = nestedCalls(new Map(sampled));
  return new Map(
    services.flatMap((service) => {
      const names = new Set(logsOf(service).flatMap((log) => log.services()));
      const named = [...names].flatMap((name) => instancesCalled(name, nodes));
      const callees = new Set([...(nested.get(service) ?? []).flat(), ...named]);
      for (const node of service) callees.delete(node);
      return callees.size === 0 ? [] : service.map((node): [Node, Node[]] => [node, [...callees]]);
    }),
  );
}

function spansOf(logs: readonly RequestLog[]): Map<number, Span[]> {
  const all = new Map<number, Span[]>();
  for (const { spans } of logs)
    for (const [id, own] of spans.byId) all.set(id, [...(all.get(id) ?? []), ...own]);
  return all;
}
