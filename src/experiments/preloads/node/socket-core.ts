/**
 * Connects this thread to the core, the dsdebug process that decides on faults, by two Unix sockets. The gate is
 * blocking: the thread writes a report and reads a one-byte answer. The bell is asynchronous, and brings the final
 * answers for operations that were told to `wait`.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { Socket } from 'node:net';
import { threadId } from 'node:worker_threads';
import { ANSWERS, type Answer, type Question, type Report } from '../protocol.ts';
import { type Core, closeGate, release } from './gate.ts';
import { codeOf } from './outcomes.ts';

interface Handle {
  readonly fd: number;
  setBlocking(isBlocking: boolean): void;
  close(): void;
}

interface Line {
  readonly socket: Socket;
  readonly fd: number;
}

// They are taken before they are wrapped, and before a test can replace them.
const { readSync, writeSync } = fs;
const { stringify } = JSON;
const { connect } = Socket.prototype;
const { pid } = process;

/** The last answer. It stays 0 if the timeout of `vm`, or a stack overflow, comes before that was read. */
const byte = Buffer.from(ANSWERS.go);
let gatePath = '';
let gate: Line | undefined;
let bell: Line | undefined;
let hello: Report | undefined;
/** The last gate socket on which `hello` was sent, followed by the attempts to replace it. */
const gates: Socket[] = [];

/** @throws if nobody listens at the path */
export function connectCore(path: string): Core {
  gatePath = path;
  dialGate();
  return {
    exchange(report) {
      if (report.type === 'hello') hello = report;
      if (byte[0] === 0 || gates.length > 1) replaceGate();
      return exchange(report);
    },
    // The bell keeps the process alive in place of the held operations.
    keepAlive(isWaiting) {
      if (isWaiting) bell ??= openBell();
      bell?.socket[isWaiting ? 'ref' : 'unref']();
    },
    close() {
      const lines = [gate, bell];
      gate = undefined;
      bell = undefined;
      for (const line of lines) line?.socket.destroy();
    },
  };
}

function dialGate(): void {
  // The socket is paused, because the event loop must never read an answer.
  const socket = new Socket().pause();
  gates.push(socket);
  const line = dial(socket);
  writeSync(line.fd, '');
  gate = line;
}

/** Asks a question whose answer is a line of JSON. @throws if the core has gone */
export function inquire(question: Question): unknown {
  const [fd, chunk] = [gate?.fd ?? -1, Buffer.alloc(2 ** 14)];
  let answer = Buffer.alloc(0);
  send(fd, lineOf(question));
  while (answer.at(-1) !== 0x0a) {
    const size = uninterrupted(() => readSync(fd, chunk, 0, chunk.length, null));
    if (size === 0) throw new Error('the gate has closed');
    answer = Buffer.concat([answer, chunk.subarray(0, size)]);
  }
  return JSON.parse(answer.toString());
}

function exchange(report: Report): Answer {
  const [fd, line] = [gate?.fd ?? -1, lineOf(report)];
  byte[0] = 0;
  send(fd, line);
  if (uninterrupted(() => readSync(fd, byte, 0, 1, null)) === 0) throw new Error('the gate has closed');
  return String.fromCharCode(byte.readUInt8()) as Answer;
}

/**
 * Replaces the gate after an interrupted exchange, which may have left half a report or an unread answer. The old
 * socket stays open until `hello` is sent on the new one, so that the core does not take the process for gone. If
 * this function is interrupted too, the next exchange calls it again.
 */
function replaceGate(): void {
  const closeAllBut = (kept: Socket | undefined): void => {
    for (const socket of gates)
      if (socket !== kept) (Reflect.get(socket, '_handle') as Handle | null)?.close();
    gates.splice(0, gates.length, ...(kept ? [kept] : []));
  };
  byte[0] = 0;
  closeAllBut(gates[0]);
  dialGate();
  if (hello) exchange(hello);
  closeAllBut(gate?.socket);
}

/** A Unix socket is connected when `connect` returns, although its event comes later. */
function dial(socket: Socket): Line {
  socket.on('error', () => [gate, bell].some((line) => line?.socket === socket) && closeGate());
  Reflect.apply(connect, socket, [{ path: gatePath }]);
  const handle: Handle = Reflect.get(socket.unref(), '_handle');
  handle.setBlocking(true);
  return { socket, fd: handle.fd };
}

function openBell(): Line {
  const line = dial(new Socket());
  send(line.fd, lineOf({ type: 'bell', pid, thread: threadId }));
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

function lineOf(report: Report | Question): Buffer {
  return Buffer.from(`${stringify(report)}\n`);
}

function send(fd: number, bytes: Buffer): void {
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
