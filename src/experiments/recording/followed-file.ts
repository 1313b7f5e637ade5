/**
 * Saves what is appended to a log file, as `tail -F` shows it. It also follows rotation, in which the log is either
 * renamed and created anew, or copied and then truncated.
 */

import { closeSync, fstatSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { errorReason } from '#common/errors';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import { readRotation } from '#formats/files/rotation';
import type { Sink } from './folders.ts';

/** A longer line is saved in parts. */
const CHUNK_BYTES = MIB;
/** To detect truncation, this many bytes before the read position are remembered and compared at each poll. */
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
  /** The rotated files that were there before, or that were saved, with the time of their last change. */
  readonly #known: Map<string, number>;
  #current: Cursor | undefined;
  /** The file that was last renamed. A writer continues in it until told to reopen its log. */
  #previous: Cursor | undefined;

  /** Starts at the end of the file, or at its start if it appears later. @throws UserError if it cannot be read */
  constructor(path: string, name: string, sink: Sink) {
    this.path = path;
    this.#name = name;
    this.#sink = sink;
    try {
      this.#current = this.#open(path);
      this.#known = new Map(this.#rotated().map(({ stats }) => [idOf(stats), stats.mtimeMs]));
    } catch (error) {
      throw new UserError(`cannot follow ${path}: ${errorReason(error)}. Pass a log file as --follow.`);
    }
    if (this.#current) moveTo(this.#current, fstatSync(this.#current.fd).size);
  }

  /** Saves the whole lines that were appended since the last call. @throws if some may be missing */
  poll(): void {
    if (this.#previous) this.#save(this.#previous);
    const cursor = this.#current;
    const stats = statSync(this.path, { throwIfNoEntry: false });
    const isIntact = cursor !== undefined && hasTail(cursor.fd, cursor);
    const isSame = isIntact && (stats === undefined || idOf(stats) === cursor.id);
    // A file of which nothing was read yet does not show that it was emptied.
    if (isSame && cursor.position === 0) this.#saveMissed(cursor);
    if (isIntact) this.#save(cursor);
    if (isSame) return;
    const next = this.#open(this.path);
    if (next === undefined) return;
    if (this.#previous) this.#finish(this.#previous);
    this.#previous = isIntact ? cursor : undefined;
    if (cursor && !isIntact) closeSync(cursor.fd);
    this.#current = next;
    const missed = this.#saveMissed(isIntact ? undefined : cursor);
    this.#save(next);
    if (missed > 0 && isIntact && fstatSync(cursor.fd).nlink === 0)
      throw new Error('it is rotated so fast that files may be deleted before they are read');
  }

  close(): void {
    for (const cursor of [this.#previous, this.#current]) if (cursor) this.#finish(cursor);
    [this.#previous, this.#current] = [undefined, undefined];
  }

  /**
   * Saves the files that were rotated since the last poll, the oldest first.
   * @param truncated the cursor of a log that may have been truncated. The log's copy has the lines that were
   * appended just before.
   * @returns the number of such files
   */
  #saveMissed(truncated: Cursor | undefined): number {
    const open = [this.#previous?.id, this.#current?.id];
    const bornMs = this.#current ? fstatSync(this.#current.fd).birthtimeMs : Infinity;
    // A copy may overwrite the one before it. A renamed file that is younger than the current one has its turn later.
    const isMissed = (stats: Stats): boolean =>
      !open.includes(idOf(stats)) &&
      (truncated
        ? this.#known.get(idOf(stats)) !== stats.mtimeMs
        : !this.#known.has(idOf(stats)) && stats.birthtimeMs <= bornMs);
    const missed = this.#rotated().filter(({ stats }) => isMissed(stats));
    // All are opened before any is read, since the next rotation renames them.
    const cursors = missed
      .sort((a, b) => a.stats.mtimeMs - b.stats.mtimeMs)
      .flatMap(({ path }) => this.#open(path) ?? []);
    for (const cursor of cursors) {
      const stats = fstatSync(cursor.fd);
      moveTo(cursor, stats.size);
      // A copy is made before the log is emptied, and until then the log has its lines too.
      if (!isMissed(stats) || (truncated && this.#current && hasTail(this.#current.fd, cursor)))
        closeSync(cursor.fd);
      else {
        moveTo(cursor, truncated && hasTail(cursor.fd, truncated) ? truncated.position : 0);
        this.#finish(cursor);
      }
    }
    return cursors.length;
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
    this.#known.set(cursor.id, fstatSync(cursor.fd).mtimeMs);
    closeSync(cursor.fd);
  }
}

/** Identifies a file. The inode alone would not do, since the number of a deleted file's inode is soon used again. */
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
