/**
 * Summarizes logs with vector clocks for the answer of `reconstruct_trace`. An *execution* is one run of the system,
 * and a *motif* is a pattern of messages: request and response, broadcast, or gather.
 */

import type { ClockEvent, Execution } from '#telemetry/clocks/vector-clock';
import type { CausalityAnswer, ExecutionAnswer, ExecutionDifferences, Motif } from '../answer-schema.ts';
import { type CausalOrder, causalOrder, eventName } from './causal-order.ts';

/** Analyzes each execution. If there are several, the first two are also compared. */
export function analyzeExecutions(executions: readonly Execution[]): {
  answer: CausalityAnswer;
  orders: CausalOrder[];
} {
  const orders = executions.map(causalOrder);
  const answers = orders.map((order, i) => summarizeExecution(order, executions[i]));
  const [only, second] = answers;
  if (only !== undefined && second === undefined) return { answer: only, orders };
  const [a, b] = executions;
  return {
    answer: {
      executions: answers,
      ...(a !== undefined && b !== undefined && { differences: compareExecutions(a, b) }),
    },
    orders,
  };
}

function summarizeExecution(order: CausalOrder, execution: Execution | undefined): ExecutionAnswer {
  return {
    ...(execution !== undefined && execution.label !== '' && { label: execution.label }),
    hosts: order.hosts.length,
    events: order.events.length,
    messages: order.messages.length,
    concurrent_pairs: order.concurrent,
    longest_chain: order.longestChain,
    by_host: [...order.byHost].map(([host, list]) => ({ host, events: list.length })),
    ...(order.violations.length > 0 && { violations: order.violations }),
    ...(order.gaps.length > 0 && { gaps: order.gaps }),
    ...(execution !== undefined && execution.unreadable > 0 && { unreadable_clocks: execution.unreadable }),
    motifs: findMotifs(order),
  };
}

const MAX_DIFFERENCES = 15;

/** Compares two executions by hosts and by event text, ignoring numbers. Results are in log order. */
function compareExecutions(first: Execution, second: Execution): ExecutionDifferences {
  const [a, b] = [tally(first), tally(second)];
  const hostSet = (execution: Execution): Set<string> => new Set(execution.events.map(({ host }) => host));
  const [hostsA, hostsB] = [hostSet(first), hostSet(second)];
  return {
    between: [first.label || 'first', second.label || 'second'],
    hosts_only_in_first: [...hostsA.difference(hostsB)],
    hosts_only_in_second: [...hostsB.difference(hostsA)],
    events_only_in_first: surplus(a, b),
    events_only_in_second: surplus(b, a),
  };
}

interface EventCount {
  host: string;
  event: string;
  count: number;
}

function tally(execution: Execution): Map<string, EventCount> {
  const counts = new Map<string, EventCount>();
  for (const { host, text } of execution.events) {
    const key = `${host}\n${text.replace(/\d+/g, '#')}`;
    const known = counts.get(key);
    if (known === undefined) counts.set(key, { host, event: text.slice(0, 200), count: 1 });
    else known.count += 1;
  }
  return counts;
}

function surplus(
  these: ReadonlyMap<string, EventCount>,
  those: ReadonlyMap<string, EventCount>,
): EventCount[] {
  const more: EventCount[] = [];
  for (const [key, seen] of these) {
    const count = seen.count - (those.get(key)?.count ?? 0);
    if (count > 0) more.push({ ...seen, count });
  }
  return more.slice(0, MAX_DIFFERENCES);
}

/** A broadcast or gather involves at least this many peers, or both peers in a system of three hosts. */
const MIN_PEERS = 3;

/** For each event, the events at the other end of its messages, in one direction. */
type Partners = Map<ClockEvent, ClockEvent[]>;

/** Counts the patterns of communication that ShiViz searches for. */
function findMotifs(order: CausalOrder): ExecutionAnswer['motifs'] {
  const sends: Partners = new Map();
  const receives: Partners = new Map();
  for (const { from, to } of order.messages) {
    sends.getOrInsert(from, []).push(to);
    receives.getOrInsert(to, []).push(from);
  }
  return {
    request_response: requestResponse(order, sends, receives),
    broadcast: countRuns(order, sends, receives),
    gather: countRuns(order, receives, sends),
  };
}

function requestResponse({ byHost }: CausalOrder, sends: Partners, receives: Partners): Motif {
  const motif: Motif = { count: 0 };
  for (const hostEvents of byHost.values()) {
    /** The latest request of each client that has no response yet. */
    const open = new Map<string, ClockEvent[]>();
    for (const event of hostEvents) {
      for (const request of receives.get(event) ?? []) open.set(request.host, [request, event]);
      for (const response of sends.get(event) ?? []) {
        const request = open.get(response.host);
        if (request === undefined) continue;
        open.delete(response.host);
        motif.count += 1;
        motif.example ??= [...request, event, response].map(eventName);
      }
    }
  }
  return motif;
}

/** Counts runs of a host's events that have messages in only one direction and involve enough distinct peers. */
function countRuns({ byHost, hosts }: CausalOrder, wanted: Partners, ending: Partners): Motif {
  const motif: Motif = { count: 0 };
  const enough = Math.max(2, Math.min(MIN_PEERS, hosts.length - 1));
  for (const list of byHost.values()) {
    let peers = new Set<string>();
    let members: ClockEvent[] = [];
    const endRun = (): void => {
      if (peers.size >= enough) {
        motif.count += 1;
        motif.example ??= members.slice(0, 6).map(eventName);
      }
      peers = new Set();
      members = [];
    };
    for (const event of list) {
      if (ending.has(event)) endRun();
      for (const { host: peer } of wanted.get(event) ?? []) {
        // A repeated peer starts a new round.
        if (peers.has(peer)) endRun();
        peers.add(peer);
        members.push(event);
      }
    }
    endRun();
  }
  return motif;
}
