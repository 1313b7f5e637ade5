/** Keeps a socket in the state of connecting for as long as a cut lets new connections wait. */

import type { Socket } from 'node:net';
import { type Address, ANSWERS } from '../protocol.ts';
import { askOrWait } from './gate.ts';
import { apply, wrap } from './wrap.ts';

/** The path of each socket that is watched, if it has one. */
const paths = new WeakMap<Socket, string | undefined>();
let hasSeenCut = false;

/** Until then no connection can have to wait, so none is asked about. */
export function noteCut(): void {
  hasSeenCut = true;
}

export function watchConnecting(socket: Socket, path: string | undefined): void {
  if (!hasSeenCut) return;
  const isWatched = paths.has(socket);
  paths.set(socket, path);
  if (isWatched) return;
  /** The events that announce the current connection, while it waits. */
  let withheld: unknown[][] | undefined;
  wrap(socket, 'emit', (real, _self, args) => {
    const [name] = args;
    if (name === 'close') withheld = undefined;
    if (name === 'ready' && withheld) return withheld.push(args) > 0;
    const address = name === 'connect' && addressOf(socket);
    if (!address) return apply(real, socket, args);
    const events = [args];
    const answer = askOrWait({ type: 'connecting', address }, () => {
      if (withheld !== events || socket.destroyed) return;
      withheld = undefined;
      Reflect.set(socket, 'connecting', false);
      for (const event of events) apply(real, socket, event);
    });
    if (answer !== ANSWERS.wait) return apply(real, socket, args);
    withheld = events;
    // Node.js then keeps reads, writes and the end until the event comes.
    return Reflect.set(socket, 'connecting', true);
  });
}

function addressOf(socket: Socket): Address | undefined {
  const [path, { remoteAddress: host, remotePort: port }] = [paths.get(socket), socket];
  return path === undefined ? (host && port ? { host, port } : undefined) : { path };
}
