/** Whose problem it is that some lines state. */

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
  readonly peer: string | undefined;
  /** Whether the writer only passes on the error of a server. */
  readonly isRelayed: boolean;
  readonly signals: readonly Signal[];
}

/** This many evenly chosen rows are parsed, and as many first rows of a form on a node. */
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

/** A server logs its own answer as the whole message, and a client puts words of its own before it. */
function showsRelay({ raw, message }: LogEvent, { signal, start, end, lineOffset }: SignalMatch): boolean {
  if (signal === 'server-answer') return lineOffset > 0 || !message.startsWith(raw.slice(start, end));
  return signal === 'server-quoted' || signal === 'upstream-failed';
}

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

/** Of two nodes that state a problem, one that names the other only reports it. Undefined if all only report it. */
function ownWriters(reports: readonly Report[]): string[] | undefined {
  const writers = new Set(reports.map(({ writer }) => writer));
  const direct = reports.filter(({ isRelayed, peer }) => !isRelayed && !(peer && writers.has(peer)));
  return direct.length > 0 ? distinct(direct.flatMap(({ writer }) => writer ?? [])) : undefined;
}

/** A peer that says the same of another is not where the problem is. */
function namedPeers(reports: readonly Report[]): string[] {
  const writers = new Set(reports.map(({ writer }) => writer));
  const ends = reports.filter(({ peer }) => !writers.has(peer));
  return mostConnected(ends.map(({ peer, writer }) => [peer, writer]));
}

/** Between only two nodes it is the one that is named, unless both complain. */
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
