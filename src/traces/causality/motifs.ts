import { type CausalOrder, nameOf } from './causal-order.ts';

/** How often a communication pattern occurs, with the events of one example. */
interface Motif {
  count: number;
  example?: string[];
}

/** The patterns that ShiViz searches for. */
export interface Motifs {
  /** A host sends to a peer and gets a reply, with no other message from it reaching the peer in between. */
  request_response: Motif;
  /** A host sends to all peers, or to at least three, and receives nothing in between. */
  broadcast: Motif;
  /** A host receives from all peers, or from at least three, and sends nothing in between. */
  gather: Motif;
}

const MANY = 3;

export function findMotifs(order: CausalOrder): Motifs {
  const sends = new Map<number, number[]>();
  const receives = new Map<number, number[]>();
  for (const { from, to } of order.messages) {
    push(sends, from, to);
    push(receives, to, from);
  }
  return {
    request_response: requestResponse(order, sends, receives),
    broadcast: runs(order, sends, receives),
    gather: runs(order, receives, sends),
  };
}

function push(map: Map<number, number[]>, key: number, value: number): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}

function requestResponse(
  { events, byHost }: CausalOrder,
  sends: ReadonlyMap<number, number[]>,
  receives: ReadonlyMap<number, number[]>,
): Motif {
  const motif: Motif = { count: 0 };
  const position = new Map<number, number>();
  for (const list of byHost.values()) for (const [i, at] of list.entries()) position.set(at, i);
  for (const [request, takers] of sends) {
    const asker = events[request]?.host ?? '';
    for (const taken of takers) {
      const list = byHost.get(events[taken]?.host ?? '') ?? [];
      for (let i = position.get(taken) ?? 0; i < list.length; i++) {
        const at = list[i] ?? 0;
        // A second request arrived first, so the response would belong to that one.
        if (at !== taken && receives.get(at)?.some((from) => events[from]?.host === asker)) break;
        const answer = sends.get(at)?.find((to) => events[to]?.host === asker);
        if (answer === undefined) continue;
        motif.count += 1;
        motif.example ??= [request, taken, at, answer].map((event) => nameOf(events[event]));
        break;
      }
    }
  }
  return motif;
}

/** Counts runs of a host's events that have messages in only one direction and involve enough distinct peers. */
function runs(
  { events, byHost, hosts }: CausalOrder,
  wanted: ReadonlyMap<number, number[]>,
  ending: ReadonlyMap<number, number[]>,
): Motif {
  const motif: Motif = { count: 0 };
  const enough = Math.max(2, Math.min(MANY, hosts.length - 1));
  for (const list of byHost.values()) {
    let partners = new Set<string>();
    let members: number[] = [];
    const settle = (): void => {
      if (partners.size >= enough) {
        motif.count += 1;
        motif.example ??= members.slice(0, 6).map((at) => nameOf(events[at]));
      }
      partners = new Set();
      members = [];
    };
    for (const at of list) {
      if (ending.has(at)) settle();
      for (const other of wanted.get(at) ?? []) {
        const partner = events[other]?.host ?? '';
        // A repeated peer starts a new round.
        if (partners.has(partner)) settle();
        partners.add(partner);
        members.push(at);
      }
    }
    settle();
  }
  return motif;
}
