/**
 * For when dsdebug starts watching a program that is already running, as `race` does: finds the sockets and the pipes
 * to children that are open already, and makes them links. A link is a connection whose bytes are reported and can be
 * delayed. A task is the number of the raced operation that is running.
 */

import { Server, Socket } from 'node:net';
import { basename } from 'node:path';
import { linkOf, watchLink } from './link.ts';
import { currentTask, inTask } from './tasks.ts';
import { isWatching } from './unwatched.ts';
import { after, apply, type Callable, field, isObject, wrap } from './wrap.ts';

/** The child processes, by their standard input streams. */
const children = new WeakMap<object, object>();
/** The sockets that have written, by their local ports. */
const clients = new Map<unknown, WeakRef<Socket>>();

/** A socket becomes a link at its next write, since a protocol can be recognized at the start of a request. */
export function adoptSockets(childProcess: unknown): void {
  // Only the handles that keep the process alive are listed.
  for (const handle of apply(Reflect.get(process, '_getActiveHandles') as Callable, process, []) as unknown[])
    noteChild(handle);
  after(field(field(childProcess, 'ChildProcess'), 'prototype'), 'spawn', (_result, child) =>
    noteChild(child),
  );
  wrap(Socket.prototype, '_writeGeneric', (real, socket, args) => {
    // A link writes its delayed bytes through an object derived from the socket, which must not be adopted again.
    if (!isClient(socket) || !Object.hasOwn(socket, '_writableState')) return apply(real, socket, args);
    if (!linkOf(socket) && isWatching() && adopt(socket))
      return apply(Reflect.get(socket, '_writeGeneric'), socket, args);
    return apply(real, socket, args);
  });
  after(Socket.prototype, 'write', (_result, socket) => {
    if (isClient(socket) && !socket.connecting) noteClient(socket);
    else if (isClient(socket)) socket.prependOnceListener('connect', () => noteClient(socket));
  });
}

/** Attributes the work of a server in this thread to the task whose request the server has read. */
export function followRequests(): void {
  const taskOf = (socket: unknown): number | undefined =>
    linkOf(clients.get(field(socket, 'remotePort'))?.deref())?.task() ?? currentTask();
  wrap(Socket.prototype, 'push', (real, socket, args) =>
    isClient(socket) ? apply(real, socket, args) : inTask(taskOf(socket), () => apply(real, socket, args)),
  );
  // The parser of HTTP reads without the stream.
  wrap(Server.prototype, 'emit', (emit, server, args) => {
    const [name, request] = args;
    if (name !== 'request') return apply(emit, server, args);
    const task = taskOf(field(request, 'socket'));
    wrap(request, 'emit', (real, self, given) => inTask(task, () => apply(real, self, given)));
    return inTask(task, () => apply(emit, server, args));
  });
}

function isClient(socket: unknown): socket is Socket {
  return socket instanceof Socket && !['server', '_server', '_isStdio'].some((name) => field(socket, name));
}

function noteClient(socket: Socket): void {
  if (socket.localPort !== undefined) clients.set(socket.localPort, new WeakRef(socket));
}

function noteChild(child: unknown): void {
  const input = field(child, 'stdin');
  if (isObject(child) && isObject(input) && 'spawnfile' in child) children.set(input, child);
}

function adopt(socket: Socket): boolean {
  const child = children.get(socket);
  const output = field(child, 'stdout');
  // Neither a pipe nor a Unix socket tells where it leads.
  const path = socket.remoteAddress ? undefined : basename(String(field(child, 'spawnfile') ?? 'socket'));
  if (socket.connecting) return false;
  watchLink(socket, {}, path, { input: output instanceof Socket ? output : socket });
  return true;
}
