import type { StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import type { KindSigns } from '../topology/node-kinds.ts';
import { serverBySignature } from '../topology/products.ts';

/** Names, formats and start banners of each node, and the server that its records look like. */
export function kindSigns(streamsOf: ReadonlyMap<Node, StreamScan[]>): KindSigns[] {
  const servers = new Map<string, string>();
  for (const [{ cluster }, streams] of streamsOf)
    servers.set(cluster, servers.get(cluster) || (detectServer(streams) ?? ''));
  // The few lines of a quiet member may bear no mark: its fellow is not the only database for that.
  const peerServer = ({ cluster }: Node, streams: readonly StreamScan[]): string =>
    bannersOf(streams).length === 0 ? (servers.get(cluster) ?? '') : '';
  return [...streamsOf].map(([node, streams]) => ({
    node,
    signs: [
      ...streams.flatMap(usualFormats),
      // A machine is called after one of its servers at most, and its name stands in the banners of all.
      ...(node.colocated && node.server
        ? [node.server.name]
        : [node.name, ...bannersOf(streams), detectServer(streams) ?? peerServer(node, streams)]),
    ],
  }));
}

function bannersOf(streams: readonly StreamScan[]): string[] {
  return streams
    .flatMap((stream) => stream.excerpts.all())
    .filter((excerpt) => excerpt.signal === 'process-started')
    .slice(0, 4)
    .map((excerpt) => excerpt.text);
}

/** A smaller share of a log may be quoted: a client's traceback ends with the `DETAIL:` or `HINT:` of its database. */
const MIN_FORMAT_SHARE = 0.25;

function usualFormats({ formats }: StreamScan): string[] {
  const max = Math.max(...formats.values());
  return [...formats].filter(([, records]) => records >= max * MIN_FORMAT_SHARE).map(([format]) => format);
}

const MAX_TEMPLATES = 60;

/** The known server that wrote some logs. */
export function detectServer(streams: readonly StreamScan[]): string | undefined {
  const kinds = streams.flatMap(({ facts }) => [...facts.kinds.values()]).slice(0, MAX_TEMPLATES);
  return serverBySignature(
    kinds.flatMap(({ kept, openings }) => kept[0]?.event.raw ?? openings[0]?.text ?? []),
  );
}
