/** Drops oversized requests from the input of a server, and recovers their ids. */

import { Transform } from 'node:stream';

/** Largest request that the server accepts: bytes of one JSON-RPC line, without its line feed. */
export const MAX_REQUEST_BYTES = 10 * 1024 * 1024;

/** Bytes at each end of an oversized request that are searched for its id. */
const EDGE_BYTES = 1024;
const LINE_FEED = 0x0a;

/** A request that was dropped. `id` is undefined if no id was found near the start or the end of the request. */
export interface OversizedRequest {
  id: string | number | undefined;
  bytes: number;
}

/**
 * A stream that passes on each line of at most `maxBytes` as one chunk and reports longer lines instead. It never holds
 * more than `maxBytes` and one input chunk.
 */
export function limitRequests(
  onOversized: (request: OversizedRequest) => void,
  maxBytes = MAX_REQUEST_BYTES,
): Transform {
  let parts: Buffer[] = [];
  let bytes = 0;
  let head: string | undefined;
  const append = (part: Buffer): void => {
    parts.push(part);
    bytes += part.length;
    if (bytes <= maxBytes) return;
    const held = Buffer.concat(parts);
    head ??= held.toString('utf8', 0, EDGE_BYTES);
    parts = [Buffer.from(held.subarray(-EDGE_BYTES))];
  };
  return new Transform({
    readableObjectMode: true,
    transform(chunk: Buffer, _encoding, done): void {
      let start = 0;
      for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
        append(chunk.subarray(start, end));
        const line = Buffer.concat([...parts, chunk.subarray(end, end + 1)]);
        if (head === undefined) this.push(line);
        else onOversized({ id: recoverId(head, line.toString('utf8')), bytes });
        parts = [];
        bytes = 0;
        head = undefined;
        start = end + 1;
      }
      append(chunk.subarray(start));
      done();
    },
  });
}

/**
 * The top-level `id` of a JSON object of which only the start and the end are known. Each part is cut at a comma
 * and completed with one brace. That parses only if the comma is at the top level, so an `id` inside the parameters
 * is never taken.
 */
function recoverId(head: string, tail: string): OversizedRequest['id'] {
  const candidates = [
    ...[...head.matchAll(/,/g)].map(({ index }) => `${head.slice(0, index)}}`),
    ...[...tail.matchAll(/,/g)].map(({ index }) => `{${tail.slice(index + 1)}`),
  ];
  for (const candidate of candidates) {
    try {
      const { id }: { id?: unknown } = JSON.parse(candidate);
      if (typeof id === 'string' || typeof id === 'number') return id;
    } catch {
      // This comma is inside a member.
    }
  }
  return undefined;
}
