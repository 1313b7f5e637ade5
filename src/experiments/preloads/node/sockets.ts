/**
 * Finds the client sockets that a program opens, and makes each a link, whose bytes are reported and can be delayed
 * (`link.ts`). Also reports the addresses on which the program listens. This file is part of the preload, which
 * dsdebug loads into a Node.js program to report and delay its operations.
 */

import { Server, Socket } from 'node:net';
import { whenLoaded } from './builtins.ts';
import { findCaller } from './callers.ts';
import { watchConnecting } from './connecting.ts';
import { ask } from './gate.ts';
import { watchHttp2 } from './http2.ts';
import { linkOf, watchLink } from './link.ts';
import { absolute } from './places.ts';
import { isWatching } from './unwatched.ts';
import { after, field } from './wrap.ts';

export function watchSockets(): void {
  after(Socket.prototype, 'connect', (_result, socket, [first]) => {
    if (!(socket instanceof Socket) || !isWatching()) return;
    const caller = findCaller();
    // `net.connect` passes its arguments on as one array.
    const options: unknown = Array.isArray(first) ? first[0] : first;
    const isPath = typeof options === 'string' && Number.isNaN(Number(options));
    if (!caller) return;
    const path = socketPath(isPath ? options : field(options, 'path'));
    watchLink(socket, caller, path);
    watchConnecting(socket, path);
  });
  // Every form of `listen` ends here, also in a cluster.
  after(Server.prototype, '_listen2', (_result, server) => {
    if (!(server instanceof Server) || !server.listening) return;
    const bound = server.address();
    const path = socketPath(bound);
    if (path !== undefined) ask({ type: 'listen', address: { path } });
    else if (typeof bound === 'object' && bound?.port)
      ask({ type: 'listen', address: { host: bound.address, port: bound.port } });
  });
  whenLoaded('http2', watchHttp2);
  // TLS may take over a socket that is already open. The decrypted traffic from then on is a new link.
  whenLoaded('tls', (tls) =>
    after(field(field(tls, 'TLSSocket'), 'prototype'), '_init', (_result, secure, [plain]) => {
      const link = linkOf(field(plain, 'stream')) ?? linkOf(plain);
      if (link === undefined || !(secure instanceof Socket)) return;
      link.handOver();
      watchLink(secure, link.caller, link.path);
    }),
  );
}

function socketPath(name: unknown): string | undefined {
  if (typeof name !== 'string') return undefined;
  // An abstract socket has no file.
  return name.startsWith('\0') ? `@${name.slice(1)}` : absolute(name);
}
