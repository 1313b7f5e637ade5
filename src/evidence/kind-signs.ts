import type { StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import type { KindSigns } from '../topology/node-kinds.ts';
import { serverThatWrote } from '../topology/server-that-wrote.ts';

/** Names, formats and start banners of each node, and the server that its records look like. */
export function kindSigns(streamsOf: ReadonlyMap<Node, StreamScan[]>): KindSigns[] {
  const servers = new Map<string, string>();
  for (const [{ cluster: family }, streams] of streamsOf)
    servers.set(family, servers.get(family) || (serverOf(streams) ?? ''));
  // The few lines of a quiet member may bear no mark: its fellow is not the only database for that.
  const ofFellows = ({ cluster: family }: Node, streams: readonly StreamScan[]): string =>
    bannersOf(streams).length === 0 ? (servers.get(family) ?? '') : '';
  return [...streamsOf].map(([node, streams]) => ({
    node,
    signs: [
      ...streams.flatMap(usualFormats),
      // A machine is called after one of its servers at most, and its name stands in the banners of all.
      ...(node.colocated && node.server
        ? [node.server.name]
        : [node.name, ...bannersOf(streams), serverOf(streams) ?? ofFellows(node, streams)]),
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
const OWN_FORMAT = 0.25;

function usualFormats({ formats }: StreamScan): string[] {
  const most = Math.max(...formats.values());
  return [...formats].filter(([, records]) => records >= most * OWN_FORMAT).map(([format]) => format);
}

const FIRST_KINDS = 60;

/** The known server that wrote some logs. */
export function serverOf(streams: readonly StreamScan[]): string | undefined {
  const kinds = streams.flatMap(({ facts }) => [...facts.kinds.values()]).slice(0, FIRST_KINDS);
  return serverThatWrote(
    kinds.flatMap(({ kept, openings }) => kept[0]?.event.raw ?? openings[0]?.text ?? []),
  );
}
