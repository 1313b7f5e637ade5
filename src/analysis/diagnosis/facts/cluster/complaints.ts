/**
 * Collects what each node logs about its connection to each peer: complaints, such as `connection refused`,
 * and returns, which say that the peer is reachable. `losses.ts` joins them into outages. A signal is the
 * catalog's name for what a line states.
 */

import type { Signal } from '#catalog/patterns/names';
import { memoize } from '#common/collections';
import { inTimeOrder, type Rows } from '#common/time-order';
import type { NodeLog, Run } from '../../run/run.ts';
import type { Mentions, PeerFinder } from './peer-finder.ts';
import { hasSignal, readSignalRows } from './signal-rows.ts';

/** How a connection failed. Of several signals of a record, the first in this list counts. */
const PROBLEMS = [
  ['dns-failure', 'dns'],
  ['tls-failure', 'tls'],
  ['certificate-rejected', 'tls'],
  ['no-route', 'no route'],
  ['connection-refused', 'refused'],
  ['connect-unanswered', 'connect timeout'],
  ['read-unanswered', 'read timeout'],
  ['connection-timeout', 'timeout'],
  ['connection-reset', 'reset'],
  ['peer-unreachable', 'unreachable'],
  ['member-suspected', 'unreachable'],
] as const satisfies readonly (readonly [Signal, string])[];

export type LinkProblem = (typeof PROBLEMS)[number][1];

export const LOSS_SIGNALS: readonly Signal[] = PROBLEMS.map(([signal]) => signal);
const RETURN_SIGNALS: readonly Signal[] = ['peer-reachable', 'connection-established', 'member-joined'];

const MAX_CALL_FORMS = 200;
const ANSWERED = /(?:answered|returned|responded)(?: with)? 5\d\d/;

/** What one node logged about one peer. */
export interface Link {
  readonly from: NodeLog;
  /** A node, or a server without a log as the input spells it. */
  readonly to: string;
  readonly complaints: Rows;
  /** The records in which either of the two nodes says that it reaches the other. */
  readonly returns: Rows;
  /** False if later complaints may not have been read. */
  readonly isWhole: boolean;
}

export function problemOf(run: Run, row: number): LinkProblem | undefined {
  const signals = run.signals.of(row);
  return PROBLEMS.find(([signal]) => signals.includes(signal))?.[1];
}

/** `orders answered 500: certificate has expired` is about a connection of the peer, which itself was reached. */
function isPassedOn(run: Run, row: number): boolean {
  return hasSignal(run, row, ['upstream-failed']) && ANSWERED.test(run.table.formOf(row).message);
}

/** The links with a complaint. `isComplete` is false if there were too many different complaints to read them all. */
export async function findLinks(
  run: Run,
  peers: PeerFinder,
): Promise<{ links: Link[]; isComplete: boolean }> {
  const byWriter = memoize((node: NodeLog) => ({
    peerOf: memoize((mentions: Mentions) => peers.peerOf(mentions, node.name)),
    rows: new Map<string, { complaints: number[]; returns: number[] }>(),
  }));
  const read = peers.mentionsIn.bind(peers);
  const isComplete = await readSignalRows(run, LOSS_SIGNALS, read, (row, mentions) => {
    const { peerOf, rows } = byWriter(run.nodeOf(row));
    const to = peerOf(mentions);
    if (to === undefined || hasSignal(run, row, ['auth-failure']) || isPassedOn(run, row)) return;
    rows.getOrInsert(to, { complaints: [], returns: [] });
    rows.get(to)?.complaints.push(row);
  });
  const byName = new Map(run.nodes.map((node) => [node.name, node]));
  if (run.nodes.some((node) => byWriter(node).rows.size > 0))
    await readSignalRows(run, RETURN_SIGNALS, read, (row, mentions) => {
      const writer = run.nodeOf(row);
      const { peerOf, rows } = byWriter(writer);
      const to = problemOf(run, row) === undefined ? peerOf(mentions) : undefined;
      if (to === undefined) return;
      rows.get(to)?.returns.push(row);
      const peer = byName.get(to);
      if (peer)
        byWriter(peer)
          .rows.get(writer.name ?? '')
          ?.returns.push(row);
    });
  const sorted = (rows: number[]): Rows => inTimeOrder(run.table, Int32Array.from(rows));
  const links = run.nodes.flatMap((from) =>
    [...byWriter(from).rows].map(([to, { complaints, returns }]) => ({
      from,
      to,
      complaints: sorted(complaints),
      returns: sorted(returns),
      isWhole: isComplete && run.isWhole,
    })),
  );
  return { links, isComplete };
}

/**
 * Adds the calls that complaints prove to the map of the system, so that a caller is not suspected for passing on the
 * errors of its callee: `orders answered 503`.
 */
export function mapCalls(run: Run, peers: PeerFinder): void {
  for (const [row = 0] of run.signals.formsWith('upstream-failed').slice(0, MAX_CALL_FORMS)) {
    const caller = run.nodeOf(row).name;
    const match = run.signals.matchesOf(row).find(({ signal }) => signal === 'upstream-failed');
    const callee = peers.nodeNamed(match?.attrs.peer ?? '');
    if (caller !== undefined && callee !== undefined) run.loaded.inputs.map.addCall(caller, callee);
  }
}
