import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/** Ids of requests and traces: long enough not to meet by chance. */
const REQUEST_ID = /(?<![\w-])(?=[\d-]{0,35}[a-f])[\da-f][\da-f-]{9,35}(?![\w-])/g;
const AT_LEAST = 4;
/** A request that was tried at two upstreams stands in the logs of both. */
const CLEAR_SHARE = 0.9;

/**
 * Finds whose the addresses are that a proxy spreads requests over: that of the one node which logs the ids of the requests
 * sent there, and not of those sent elsewhere. `linesOf`: some lines of each node, of about the same time.
 */
export function placeUpstreams(
  directory: NodeDirectory,
  linesOf: ReadonlyMap<Node, readonly string[]>,
): void {
  const sentTo = new Map<string, Node>();
  for (const [proxy, lines] of linesOf) {
    for (const line of lines) {
      const upstream = directory.upstreamIn(line, proxy);
      if (upstream !== undefined) for (const id of line.match(REQUEST_ID) ?? []) sentTo.set(id, upstream);
    }
  }
  const upstreams = new Set(sentTo.values());
  if (upstreams.size < 2) return;
  const served = [...linesOf].map(([node, lines]) => {
    const ids = new Set(lines.flatMap((line) => line.match(REQUEST_ID) ?? []));
    return { node, at: [...ids].flatMap((id) => sentTo.get(id) ?? []) };
  });
  for (const ghost of [...upstreams].filter(({ streams }) => streams.length === 0)) {
    const [only, ...more] = served.filter(
      ({ at }) => at.filter((each) => each === ghost).length >= Math.max(AT_LEAST, at.length * CLEAR_SHARE),
    );
    if (only?.node.hosts.size === 0 && more.length === 0) directory.absorb(ghost, only.node);
  }
}
