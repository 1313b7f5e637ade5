/**
 * Lets a fault delay reads and writes on the pipes to a child process, in whatever language the child is written.
 * Each read, write and end is reported with the source line that started the child, and without the bytes. This file
 * is part of the preload, which dsdebug loads into a Node.js program to report and delay its operations.
 */

import { Socket } from 'node:net';
import { ANSWERS } from '../protocol.ts';
import { type Caller, findCaller } from './callers.ts';
import { closeAsIfEmpty } from './empty-pipe.ts';
import { AFTER_SPAWN } from './lives.ts';
import { writeWithReceipt } from './outbox.ts';
import { newSender } from './sender.ts';
import { askingFor, newLane, stall } from './steps.ts';
import { isWatching } from './unwatched.ts';
import { after, apply, field, wrap } from './wrap.ts';

type ChildProcess = Record<'pid' | 'stdin' | 'stdout' | 'stderr' | 'exitCode' | 'signalCode', unknown>;

/** @param exports the exports of `node:child_process` */
export function watchPipes(exports: unknown): void {
  after(field(field(exports, 'ChildProcess'), 'prototype'), 'spawn', (_result, self) => {
    const child = self as ChildProcess;
    const caller = child.pid !== undefined && isWatching() && findCaller();
    if (!caller) return;
    if (child.stdin instanceof Socket) watchInput(child, child.stdin, caller);
    for (const name of ['stdout', 'stderr'] as const)
      if (child[name] instanceof Socket) watchOutput(child, child[name], name, caller);
    // A fault may also block the parent here, which gives the child a head start.
    stall(AFTER_SPAWN, caller);
  });
}

/**
 * Reports each chunk of a child's output and its end, and delivers them in order once no fault holds (delays) them.
 * Nothing more is read during a hold, so the pipe fills as it would for a slow reader. The child's `close` event waits
 * too, since Node.js emits it only after the stream's end.
 */
function watchOutput(child: ChildProcess, socket: Socket, name: string, caller: Caller): void {
  const read = askingFor({ kind: 'pipe', name: `read ${name}` }, caller);
  const end = askingFor({ kind: 'pipe', name: `end ${name}` }, caller);
  const mustWait = newLane();
  // The number of chunks, the end included, that wait for delivery.
  let late = 0;
  wrap(socket, 'push', (real, self, args) => {
    const isEnd = args[0] === null;
    const resume = (): void => {
      late--;
      if (socket.destroyed) return;
      apply(real, self, args);
      // Node.js also reads 0 bytes here, so that the stream emits `end` even if nobody reads from it.
      if (isEnd) socket.read(0);
    };
    if (!mustWait(isEnd ? end : read, resume)) return apply(real, self, args);
    late++;
    return false;
  });
  wrap(socket, '_destroy', (real, self, args) => {
    const close = (): unknown => apply(real, self, args);
    return late > 0 ? closeAsIfEmpty(child, socket, close) : close();
  });
}

/** Reports each write to a child's input and its end. The `sender` queues them in order while a fault holds one. */
function watchInput(child: ChildProcess, socket: Socket, caller: Caller): void {
  const write = askingFor({ kind: 'pipe', name: 'write stdin' }, caller);
  const end = askingFor({ kind: 'pipe', name: 'end stdin' }, caller);
  // The end is reported only while the child runs. After the child's exit it passes at once (`go`).
  const sender = newSender(socket, (later) =>
    child.exitCode === null && child.signalCode === null ? end(later) : ANSWERS.go,
  );
  // The receipt postpones the write's callback until held bytes are really written.
  wrap(socket, 'write', (real, _self, args) => writeWithReceipt(socket, real, args, sender.outbox.receipt));
  wrap(socket, '_writeGeneric', (real, self, args) =>
    field(socket, '_handle') ? sender.write(real, args, write) : apply(real, self, args),
  );
  wrap(socket, '_final', (real, _self, args) => sender.end(real, args));
  wrap(socket, '_destroy', (real, _self, args) => sender.destroy(real, args));
}
