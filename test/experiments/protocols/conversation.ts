// Feeds a dissector, from bytes that a test gives or from a relay on loopback, and writes what it finds as lines.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { expect, onTestFinished } from 'vitest';
import { beginLearning } from '#experiments/events/run-secrets';
import { dissect } from '#experiments/protocols/dissect';
import type { Message, Side } from '#experiments/protocols/dissector';

export type Turn = readonly [Side, Buffer];

const bytesOf = (parts: (string | Buffer)[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
export const client = (...parts: (string | Buffer)[]): Turn => ['client', bytesOf(parts)];
export const server = (...parts: (string | Buffer)[]): Turn => ['server', bytesOf(parts)];

/** `> words {operation}` for the client, and `< words (outcome) @operation of the request` for the server. */
function lineOf(side: Side, { words, operation, request, outcome }: Message): string {
  const parts = [
    operation && `{${operation}}`,
    outcome && `(${outcome})`,
    request && `@${request.operation}`,
  ];
  return [side === 'client' ? '>' : '<', words, ...parts].filter(Boolean).join(' ');
}

/** The lines of a whole connection, in a run of its own. Each chunk is overwritten after it is read, as a reused buffer would be. */
export function transcript(turns: readonly Turn[]): string[] {
  beginLearning({})();
  const dissector = dissect();
  const lines = turns.flatMap(([side, bytes]) => {
    const chunk = Buffer.from(bytes);
    const messages = dissector.read(side, chunk);
    if (!chunk.equals(bytes)) throw new Error('The dissector changed a chunk');
    const starts = messages.map(({ start }) => start);
    if (starts.some((start, index) => start < (starts[index - 1] ?? 0) || start >= chunk.length))
      throw new Error(`The starts ${starts} are out of order, or not in a chunk of ${chunk.length} bytes`);
    chunk.fill('#');
    return messages.map((message) => lineOf(side, message));
  });
  for (const side of ['client', 'server'] as const)
    lines.push(...dissector.end(side).map((message) => lineOf(side, message)));
  return lines;
}

/** Cuts the turns into chunks of the given sizes, used in rotation. */
export function split(turns: readonly Turn[], sizes: readonly number[]): Turn[] {
  const chunks: Turn[] = [];
  for (const [side, bytes] of turns)
    for (let at = 0; at < bytes.length;) {
      const size = sizes[chunks.length % sizes.length] ?? 1;
      chunks.push([side, bytes.subarray(at, at + size)]);
      at += size;
    }
  return chunks;
}

/** Listens on loopback until the test ends. */
export async function listen(listener: Server): Promise<number> {
  listener.on('connection', (socket: Socket) => onTestFinished(() => void socket.destroy()));
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  return (listener.address() as AddressInfo).port;
}

export interface Relay {
  readonly port: number;
  /** The messages so far. Also checks that the same bytes in other chunks give the same. */
  lines(): string[];
}

export async function relayTo(port: number): Promise<Relay> {
  const lines: string[] = [];
  const connections: Turn[][] = [];
  const relay = createServer({ noDelay: true }, (inner) => {
    const outer = connect({ port, host: '127.0.0.1', noDelay: true });
    const dissector = dissect();
    const turns: Turn[] = [];
    connections.push(turns);
    const forward = (side: Side, from: Socket, to: Socket): void => {
      from.on('data', (chunk: Buffer) => {
        turns.push([side, chunk]);
        for (const message of dissector.read(side, chunk)) lines.push(lineOf(side, message));
      });
      from.on('end', () => lines.push(...dissector.end(side).map((message) => lineOf(side, message))));
      from.on('error', () => to.destroy()).pipe(to);
    };
    forward('client', inner, outer);
    forward('server', outer, inner);
    inner.on('close', () => outer.destroy());
  });
  return {
    port: await listen(relay),
    lines() {
      for (const turns of connections)
        for (const sizes of [[1], [7, 2, 300]])
          expect(transcript(split(turns, sizes))).toEqual(transcript(turns));
      return lines;
    },
  };
}
