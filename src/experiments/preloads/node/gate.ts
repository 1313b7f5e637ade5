/** The two sockets of this thread to the core. */

import { AsyncResource } from 'node:async_hooks';
import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { Socket } from 'node:net';
import timers from 'node:timers';
import { threadId } from 'node:worker_threads';
import { ANSWERS, type Answer, type Report } from '../protocol.ts';
import { codeOf } from './outcomes.ts';

interface Handle {
  readonly fd: number;
  setBlocking(isBlocking: boolean): void;
}

interface Line {
  readonly socket: Socket;
  readonly fd: number;
}

// They are taken before they are wrapped, and before a test can replace them.
const { readSync, writeSync } = fs;
const { setImmediate } = timers;
const { stringify } = JSON;
const { connect } = Socket.prototype;
const { pid } = process;

const byte = Buffer.alloc(1);
const waiting = new Map<number, (answer: Answer) => void>();
let gatePath = '';
let gate: Line | undefined;
let bell: Line | undefined;
let count = 0;

/** A number that no other thread of this process has. */
export function nextNumber(): number {
  return threadId * 2 ** 32 + ++count;
}

export function isOpen(): boolean {
  return gate !== undefined;
}

/** It throws if nobody listens. */
export function openGate(path: string): void {
  gatePath = path;
  gate = dial();
  // The event loop must never read from it.
  gate.socket.pause();
  writeSync(gate.fd, '');
}

/** From now on every answer is `go`, also for what is waiting. */
export function closeGate(): void {
  const lines = [gate, bell];
  gate = undefined;
  bell = undefined;
  for (const line of lines) line?.socket.destroy();
  for (const id of [...waiting.keys()]) release(id, ANSWERS.go);
}

/** Blocks the thread for as long as the operation is held. */
export function ask(report: Report): Answer {
  if (gate === undefined) return ANSWERS.go;
  const { fd } = gate;
  try {
    send(fd, report);
    if (uninterrupted(() => readSync(fd, byte, 0, 1, null)) === 1)
      return String.fromCharCode(byte.readUInt8()) as Answer;
  } catch {
    // The core has gone.
  }
  closeGate();
  return ANSWERS.go;
}

/** If the answer is `wait`, then `later` gets the real one, in a later turn of the event loop. */
export function askOrWait(report: Report & { id?: number }, later: (answer: Answer) => void): Answer {
  const id = nextNumber();
  const answer = ask(Object.assign(report, { id }));
  if (answer !== ANSWERS.wait) return answer;
  try {
    bell ??= openBell();
  } catch {
    closeGate();
    return ANSWERS.go;
  }
  waiting.set(id, AsyncResource.bind(later));
  // It stands in for the operation, which would keep the process alive.
  bell.socket.ref();
  return answer;
}

/** A Unix socket is connected when `connect` returns, although its event comes later. */
function dial(): Line {
  const socket = new Socket().on('error', closeGate);
  Reflect.apply(connect, socket, [{ path: gatePath }]);
  const handle: Handle = Reflect.get(socket.unref(), '_handle');
  handle.setBlocking(true);
  return { socket, fd: handle.fd };
}

function openBell(): Line {
  const line = dial();
  send(line.fd, { type: 'bell', pid, thread: threadId });
  (Reflect.get(line.socket, '_handle') as Handle).setBlocking(false);
  let rest = '';
  line.socket.setEncoding('latin1').on('close', closeGate);
  line.socket.on('data', (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const [id, answer] of lines.map((each) => each.split(' '))) release(Number(id), answer as Answer);
  });
  return line;
}

/** Each operation goes on in a callback of its own, as it would have, so one that throws takes no other with it. */
function release(id: number, answer: Answer): void {
  const later = waiting.get(id);
  waiting.delete(id);
  if (later) setImmediate(later, answer);
  if (waiting.size === 0) bell?.socket.unref();
}

function send(fd: number, report: Report): void {
  const bytes = Buffer.from(`${stringify(report)}\n`);
  for (let at = 0; at < bytes.length;) at += uninterrupted(() => writeSync(fd, bytes, at));
}

function uninterrupted(transfer: () => number): number {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      if (codeOf(error) !== 'EINTR') throw error;
    }
  }
}
