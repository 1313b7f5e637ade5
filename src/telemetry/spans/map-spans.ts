/**
 * Adds what spans show about a system to its map. The peer of a span is the service or address that it calls.
 *
 * The map (`SystemMap`) lists the components of the system, their addresses and the calls between them.
 */

import type { SystemMap } from '../system/map.ts';
import { type Span, UNKNOWN_SERVICE } from './span.ts';
import type { SpanStore } from './span-store.ts';

/** The most spans that are examined. An even sample of this size shows every instance and call that matters. */
const MAX_SPANS = 50_000;

/**
 * Adds the services of some spans to a map, with their instances, hosts, addresses and calls. From then on the store
 * gives the peer of a span by its name in the map.
 */
export function mapSpans(store: SpanStore, map: SystemMap): void {
  store.namePeer = (peer) => peer;
  const stride = Math.ceil(store.rows / MAX_SPANS);
  const unanswered = new Map<string, Span>();
  const seen = new Set<unknown>();
  const addTrace = (spans: readonly Span[]): void => {
    const byId = new Map(spans.map((span) => [span.spanId, span]));
    for (const span of spans) {
      const { service, kind, peer, parentId = '', details } = span;
      if (service === UNKNOWN_SERVICE || span.step?.isConversation) continue;
      if (seen.size < seen.add(details?.resource ?? service).size) addInstance(span, map);
      if (peer !== undefined && kind === 'server') map.addAddress(peer, service);
      else if (peer !== undefined) unanswered.set(`${service}\n${peer}`, span);
      const caller = byId.get(parentId);
      if (caller === undefined || caller.service === service || caller.service === UNKNOWN_SERVICE) continue;
      map.addCall(caller.service, service);
      // A consumer does not own the address of its broker.
      if (caller.kind === 'client' && kind === 'server' && caller.peer !== undefined)
        map.addAddress(caller.peer, service);
    }
  };
  addTrace(store.requestedSpans());
  for (const [i, trace] of store.traceNumbers().entries())
    if (i % stride === 0) addTrace(store.getSpans(trace));
  for (const { service, peer = '' } of unanswered.values()) map.addCall(service, map.nameOf(peer));
}

function addInstance({ service, details }: Span, map: SystemMap): void {
  const get = (wanted: string): string | undefined =>
    details?.resource.find(({ name }) => name === wanted)?.value;
  const [pod = get('service.instance.id'), address] = [get('k8s.pod.name'), get('k8s.pod.ip')];
  map.add({ name: service, kind: 'service' });
  if (pod !== undefined)
    map.add({
      name: pod,
      kind: 'instance',
      service,
      host: get('k8s.node.name') ?? (get('k8s.pod.name') ? undefined : get('host.name')),
    });
  if (address !== undefined) map.addAddress(address, pod ?? service);
}
