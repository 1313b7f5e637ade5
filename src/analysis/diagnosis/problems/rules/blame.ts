/**
 * Decides which nodes are at fault when log lines state a problem. The writer of a line need not be the
 * culprit: a client that logs "disk full" may only relay the error of a server. `stated.ts` reads a sample of
 * the lines with `readReports`, and passes the reports to `culpritsOf` with the pattern's rule from the
 * catalog.
 *
 * A signal is a meaning that the catalog recognizes in a line, such as `peer-unreachable`.
 */

import type { Signal } from '#catalog/patterns/names';
import type { Stated } from '#catalog/patterns/pattern-schema';
import type { SignalMatch } from '#catalog/signals/signal';
import { distinct, firstOfEach } from '#common/collections';
import type { Rows } from '#common/time-order';
import type { LogEvent } from '#formats/logs/event';
import type { PeerFinder } from '../../facts/cluster/peer-finder.ts';
import type { Run } from '../../run/run.ts';

/** What one line says about who is involved. */
export interface Report {
  readonly row: number;
  readonly writer: string | undefined;
  /** The other node that the line names, if any. */
  readonly peer: string | undefined;
  /** Whether the writer only passes on the error of a server. */
  readonly isRelayed: boolean;
  readonly signals: readonly Signal[];
}

/**
 * At most 48 rows are parsed: 24 evenly chosen rows, and 24 that are the first of their form in their stream.
 */
const SAMPLE = 24;

export function readReports(run: Run, peers: PeerFinder, rows: Rows, stated: readonly Signal[]): Report[] {
  const { form, stream, forms } = run.table;
  const step = Math.ceil(rows.length / SAMPLE);
  const firsts = firstOfEach(Array.from(rows), (row) => (stream[row] ?? 0) * forms.length + (form[row] ?? 0));
  const spread = Array.from(rows.filter((_, i) => i % step === 0));
  return distinct(firsts.slice(0, SAMPLE), spread).map((row) => {
    const event = run.access.reader.event(row);
    const matches = run.signals.matchesIn(event);
    const { name: writer } = run.nodeOf(row);
    const stating = matches.filter(({ signal }) => stated.includes(signal));
    const peer = peers.peerOf(peers.mentionsIn(event, stating), writer);
    const isRelayed = matches.some((match) => showsRelay(event, match));
    return { row, writer, peer, isRelayed, signals: matches.map(({ signal }) => signal) };
  });
}

/**
 * Whether a line relays another server's error. A server logs its own answer as the whole message, and a
 * client puts its own words before the answer.
 */
function showsRelay({ raw, message }: LogEvent, { signal, start, end, lineOffset }: SignalMatch): boolean {
  if (signal === 'server-answer') return lineOffset > 0 || !message.startsWith(raw.slice(start, end));
  return signal === 'server-quoted' || signal === 'upstream-failed';
}

/**
 * The nodes at fault, by the catalog's rule:
 * - `writer`: the nodes that wrote the lines or, if they all relay the problem, the peers that they name
 * - `peer`: the peers that the lines name
 * - `common`: the node that is paired with the most others, as a writer or as a peer
 * - `none`: no node
 */
export function culpritsOf(reports: readonly Report[], rule: Stated['culprit']): string[] {
  switch (rule) {
    case 'writer':
      return ownWriters(reports) ?? namedPeers(reports);
    case 'peer':
      return namedPeers(reports);
    case 'common':
      return commonParty(reports);
    case 'none':
      return [];
  }
}

/**
 * The writers that have the problem themselves. A writer that relays an error, or names another writer, only
 * reports the problem. Undefined if all writers only report it.
 */
function ownWriters(reports: readonly Report[]): string[] | undefined {
  const writers = new Set(reports.map(({ writer }) => writer));
  const direct = reports.filter(({ isRelayed, peer }) => !isRelayed && !(peer && writers.has(peer)));
  return direct.length > 0 ? distinct(direct.flatMap(({ writer }) => writer ?? [])) : undefined;
}

/**
 * The peers that the most writers name. A peer that logs the same problem itself is only passing the problem
 * on.
 */
function namedPeers(reports: readonly Report[]): string[] {
  const writers = new Set(reports.map(({ writer }) => writer));
  const ends = reports.filter(({ peer }) => !writers.has(peer));
  return mostConnected(ends.map(({ peer, writer }) => [peer, writer]));
}

/**
 * The node that is paired with the most others. In a tie, as between only two nodes, the named peer is at
 * fault, unless that peer complains too.
 */
function commonParty(reports: readonly Report[]): string[] {
  const pairs = reports.flatMap(({ peer, writer }): NodePair[] =>
    peer === undefined
      ? []
      : [
          [peer, writer],
          [writer, peer],
        ],
  );
  const common = mostConnected(pairs);
  return common.length === 1 ? common : namedPeers(reports);
}

type NodePair = readonly [node: string | undefined, other: string | undefined];

/** The nodes that are paired with the most others. */
function mostConnected(pairs: readonly NodePair[]): string[] {
  const counts = [...Map.groupBy(pairs, ([node]) => node)].flatMap(([node, nodePairs]) =>
    node === undefined ? [] : { node, others: new Set(nodePairs.map(([, other]) => other)).size },
  );
  const most = Math.max(...counts.map(({ others }) => others));
  return counts.filter(({ others }) => others === most).map(({ node }) => node);
}
