/**
 * Simulates an outage after a fault has cut a connection: new sockets stay in the connecting state until the core
 * lets them continue. The core is the part of dsdebug that gets the reports of a watched program and decides on
 * faults.
 */

import type { Socket } from 'node:net';
import { type Address, ANSWERS, type ReportOf } from '../protocol.ts';
import { askOrWait, release } from './gate.ts';
import { apply, wrap } from './wrap.ts';

/** The path of each socket that is watched, if it has one. */
const paths = new WeakMap<Socket, string | undefined>();
let hasSeenCut = false;

/** Notes that a connection was cut. Before the first cut no new connection can have to wait, so none is reported. */
export function noteCut(): void {
  hasSeenCut = true;
}

export function watchConnecting(socket: Socket, path: string | undefined): void {
  if (!hasSeenCut) return;
  const isWatched = paths.has(socket);
  paths.set(socket, path);
  if (isWatched) return;
  /** While the current connection waits: its report, and the events that announce it. */
  let withheld: { report: ReportOf<'connecting'>; events: unknown[][] } | undefined;
  wrap(socket, 'emit', (real, _self, args) => {
    const [name] = args;
    if (name === 'close' && withheld) {
      // A connection that was given up must not keep the process alive.
      release(withheld.report.id ?? 0, ANSWERS.go);
      withheld = undefined;
    }
    if (name === 'ready' && withheld) return withheld.events.push(args) > 0;
    const address = name === 'connect' && addressOf(socket);
    if (!address) return apply(real, socket, args);
    const [report, events] = [{ type: 'connecting', address } as const, [args]];
    const answer = askOrWait(report, () => {
      if (withheld?.report !== report || socket.destroyed) return;
      withheld = undefined;
      Reflect.set(socket, 'connecting', false);
      for (const event of events) apply(real, socket, event);
    });
    if (answer !== ANSWERS.wait) return apply(real, socket, args);
    withheld = { report, events };
    // Node.js then defers reads, writes and `end` until the `connect` event comes.
    return Reflect.set(socket, 'connecting', true);
  });
}

function addressOf(socket: Socket): Address | undefined {
  const [path, { remoteAddress: host, remotePort: port }] = [paths.get(socket), socket];
  return path === undefined ? (host && port ? { host, port } : undefined) : { path };
}
