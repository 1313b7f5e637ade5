/**
 * Lets a fault delay the moment at which a server accepts a connection. The connection waits before Node.js has made
 * a socket of it, so none of its bytes are read. This file is part of the preload, which dsdebug loads into a Node.js
 * program to report and delay its operations.
 */

import { Server } from 'node:net';
import { type Caller, findCaller } from './callers.ts';
import { askingFor, newLane } from './steps.ts';
import { isWatching } from './unwatched.ts';
import { after, apply, callThrough, field, isCallable, wrap } from './wrap.ts';

/**
 * The code that called `listen` on each server. It is saved because a host lookup may come between `listen` and
 * `_listen2`.
 */
const callers = new WeakMap<object, Caller | undefined>();

export function watchAccepts(): void {
  wrap(Server.prototype, 'listen', (real, server, args) => {
    if (server instanceof Server && isWatching()) callers.set(server, findCaller());
    return callThrough(real, server, args);
  });
  after(Server.prototype, '_listen2', (_result, server) => {
    const caller = server instanceof Server && callers.get(server);
    if (caller) watchListener(server, caller);
  });
}

function watchListener(server: Server, caller: Caller): void {
  const listener = field(server, '_handle');
  const accept = askingFor({ kind: 'connection', name: 'accept connection' }, caller);
  const mustWait = newLane();
  wrap(listener, 'onconnection', (real, self, args) => {
    const [error, connection] = args;
    const resume = (): unknown =>
      field(server, '_handle') === listener ? apply(real, self, args) : refuse(connection);
    return !error && mustWait(accept, resume) ? undefined : apply(real, self, args);
  });
}

/** Resets a held connection whose server has closed, as the kernel does with connections that were not accepted. */
function refuse(connection: unknown): void {
  const close = field(connection, 'reset') ?? field(connection, 'close');
  if (isCallable(close)) apply(close, connection, []);
}
