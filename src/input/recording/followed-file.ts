/** Saves what is appended to a log file, as `tail -F` shows it. */

import { closeSync, fstatSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { errorReason } from '../../common/problems.ts';
import { MIB } from '../../common/quantity.ts';
import { UserError } from '../../common/user-error.ts';
import { readRotation } from '../files/rotation.ts';
import type { Sink } from './folders.ts';

/** A longer line is saved in parts. */
const CHUNK_BYTES = MIB;
/** A file is taken for the same as before if it has this many of the same bytes before the position. */
const TAIL_BYTES = 256;
const COMPRESSED = /\.(?:gz|zst|zstd|bz2|xz|zip)$/i;
const LINE_FEED = 10;
const chunk = Buffer.allocUnsafe(CHUNK_BYTES);

/** An open file, and how far it was saved. */
interface Cursor {
  readonly fd: number;
  readonly id: string;
  position: number;
  /** The bytes before the position. */
  tail: Buffer;
}

export class FollowedFile {
  readonly path: string;
  /** Whether the file has existed at some time. */
  wasFound = false;
  readonly #name: string;
  readonly #sink: Sink;
  /** The rotated files that were there before, or that were saved. */
  readonly #known: Set<string>;
  #current: Cursor | undefined;
  /** A writer goes on in a file that was renamed until it is told to reopen its log. */
  #previous: Cursor | undefined;

  /** Starts at the end of the file, or at its start if it appears later. @throws UserError if it cannot be read */
  constructor(path: string, name: string, sink: Sink) {
    this.path = path;
    this.#name = name;
    this.#sink = sink;
    try {
      this.#current = this.#open(path);
      this.#known = new Set(this.#rotated().map(({ stats }) => idOf(stats)));
    } catch (error) {
      throw new UserError(`cannot follow ${path}: ${errorReason(error)}. Pass a log file as --follow.`);
    }
    if (this.#current) moveTo(this.#current, fstatSync(this.#current.fd).size);
  }

  /** Saves the whole lines that were appended since the last call. */
  poll(): void {
    if (this.#previous) this.#save(this.#previous);
    const cursor = this.#current;
    const stats = statSync(this.path, { throwIfNoEntry: false });
    const isIntact = cursor !== undefined && hasTail(cursor.fd, cursor);
    const isSame = isIntact && (stats === undefined || idOf(stats) === cursor.id);
    // A file of which nothing was read yet does not show that it was emptied.
    if (isSame && cursor.position === 0) this.#saveMissed(undefined);
    if (isIntact) this.#save(cursor);
    if (isSame) return;
    const next = this.#open(this.path);
    if (next === undefined) return;
    if (this.#previous) this.#finish(this.#previous);
    this.#previous = isIntact ? cursor : undefined;
    if (cursor && !isIntact) closeSync(cursor.fd);
    this.#current = next;
    this.#saveMissed(isIntact ? undefined : cursor);
    this.#save(next);
  }

  close(): void {
    for (const cursor of [this.#previous, this.#current]) if (cursor) this.#finish(cursor);
    [this.#previous, this.#current] = [undefined, undefined];
  }

  /**
   * Saves the files that were rotated since the last poll, the oldest first.
   * @param truncated of the file before it was emptied. Its copy has the lines that were appended just before.
   */
  #saveMissed(truncated: Cursor | undefined): void {
    const isNew = (id: string): boolean =>
      !this.#known.has(id) && id !== this.#previous?.id && id !== this.#current?.id;
    for (const { path, stats } of this.#rotated().sort((a, b) => a.stats.mtimeMs - b.stats.mtimeMs)) {
      const cursor = isNew(idOf(stats)) ? this.#open(path) : undefined;
      if (cursor === undefined) continue;
      moveTo(cursor, fstatSync(cursor.fd).size);
      // A copy is made before the log is emptied, and until then the log has its lines too.
      if (!isNew(cursor.id) || (this.#current && hasTail(this.#current.fd, cursor))) closeSync(cursor.fd);
      else {
        moveTo(cursor, truncated && hasTail(cursor.fd, truncated) ? truncated.position : 0);
        this.#finish(cursor);
      }
    }
  }

  /** The uncompressed files beside the log that have its name with a number or a date. */
  #rotated(): { path: string; stats: Stats }[] {
    const [folder, name] = [dirname(this.path), basename(this.path)];
    const names = statSync(folder, { throwIfNoEntry: false }) ? readdirSync(folder) : [];
    return names.flatMap((other) => {
      const isRotated =
        other !== name &&
        !COMPRESSED.test(other) &&
        readRotation(other, (each) => each === name).source === name;
      const path = join(folder, other);
      const stats = isRotated ? statSync(path, { throwIfNoEntry: false }) : undefined;
      return stats?.isFile() ? { path, stats } : [];
    });
  }

  /** Undefined if there is no such file. */
  #open(path: string): Cursor | undefined {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return undefined;
    if (!stats.isFile()) throw new Error('it is not a regular file');
    const fd = openSync(path, 'r');
    this.wasFound = true;
    return { fd, id: idOf(fstatSync(fd)), position: 0, tail: Buffer.alloc(0) };
  }

  /** @param isLast whether a line without its end is saved too */
  #save(cursor: Cursor, isLast = false): void {
    const { size } = fstatSync(cursor.fd);
    while (cursor.position < size) {
      const bytes = chunk.subarray(0, readSync(cursor.fd, chunk, 0, CHUNK_BYTES, cursor.position));
      const whole = bytes.lastIndexOf(LINE_FEED) + 1;
      const end = whole || (isLast || bytes.length === CHUNK_BYTES ? bytes.length : 0);
      if (end === 0) return;
      const isCut = whole === 0 && bytes.length < CHUNK_BYTES;
      this.#sink.appendLog(
        this.#name,
        isCut ? Buffer.concat([bytes, Buffer.of(LINE_FEED)]) : bytes.subarray(0, end),
      );
      cursor.position += end;
      cursor.tail = Buffer.from(bytes.subarray(Math.max(0, end - TAIL_BYTES), end));
    }
  }

  #finish(cursor: Cursor): void {
    this.#save(cursor, true);
    this.#known.add(cursor.id);
    closeSync(cursor.fd);
  }
}

/** The number of a deleted file's inode is soon used again. */
function idOf({ ino, birthtimeMs }: Stats): string {
  return `${ino} ${birthtimeMs}`;
}

function moveTo(cursor: Cursor, position: number): void {
  cursor.position = position;
  cursor.tail = bytesBefore(cursor.fd, position, Math.min(position, TAIL_BYTES));
}

function hasTail(fd: number, { position, tail }: Cursor): boolean {
  return bytesBefore(fd, position, tail.length).equals(tail);
}

function bytesBefore(fd: number, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  return bytes.subarray(0, readSync(fd, bytes, 0, length, position - length));
}
