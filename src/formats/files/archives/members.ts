/**
 * What all unpackers of archives share: the limits that stop a decompression bomb, and the writer that collects the
 * members, the files in an archive. Members are stored in the spool, a temporary file.
 */
import { MIB } from '#common/quantity';
import type { Content } from '../content.ts';
import { configuredLimitBytes, LIMIT_VARIABLE, type Spool, SpoolError } from '../spool.ts';

/** A file that came out of an archive. */
export interface Member {
  /** Its path in the archive with forward slashes; empty for the content of a single compressed file. */
  name: string;
  content: Content;
}

/** Something in an archive that was not read in full; the problem is worded to follow the name. */
export interface MemberProblem {
  name: string;
  problem: string;
}

/** Thrown when the time for unpacking is over. */
export class OutOfTime extends Error {}

/**
 * Up to this size any ratio is accepted. Beyond it, data that compresses by more than `MAX_RATIO` is unlikely to be a
 * log.
 */
const ANY_RATIO_BYTES = 64 * MIB;
const MAX_RATIO = 1000;
const MAX_MEMBERS = 100_000;
const MAX_NAME_CHARS = 1024;
/** The earliest dates of zip (1980) and tar (1970) stand for "unknown". Such a member gets the archive's date. */
const EARLIEST_REAL_MS = Date.UTC(1981, 0);

/** The limits for one archive together with the archives inside it. */
export class UnpackLimits {
  readonly #spool: Spool;
  readonly #maxBytes: number;
  readonly #signal: AbortSignal | undefined;
  readonly #deadlineMs: number;
  #bytes = 0;
  #members = 0;

  constructor(spool: Spool, archiveBytes: number, signal: AbortSignal | undefined, deadlineMs: number) {
    this.#spool = spool;
    this.#maxBytes = configuredLimitBytes() ?? Math.max(ANY_RATIO_BYTES, archiveBytes * MAX_RATIO);
    this.#signal = signal;
    this.#deadlineMs = deadlineMs;
  }

  /** Refuses by a declared size, before anything is unpacked. @throws SpoolError */
  expect(bytes: number): void {
    this.#spool.checkRoom(bytes);
    if (this.#bytes + bytes <= this.#maxBytes) return;
    throw new SpoolError(
      `it unpacks to more than ${Math.round(this.#maxBytes / MIB)} MiB, the limit for its size. If it does contain logs, unpack it yourself or set ${LIMIT_VARIABLE}`,
    );
  }

  /** Counts unpacked bytes. @throws SpoolError, OutOfTime, or the reason of the signal */
  countBytes(bytes: number): void {
    this.#signal?.throwIfAborted();
    if (performance.now() > this.#deadlineMs) throw new OutOfTime();
    this.expect(bytes);
    this.#bytes += bytes;
  }

  /** @throws SpoolError */
  countMembers(count: number): void {
    this.#members += count;
    if (this.#members > MAX_MEMBERS)
      throw new SpoolError(
        `it has more than ${MAX_MEMBERS} entries. Unpack the logs you need and pass those`,
      );
  }
}

/** Collects the files of one archive in the spool. Their names are labels only and never reach the file system. */
export class MemberWriter {
  readonly problems: MemberProblem[] = [];
  readonly #members: Member[] = [];
  readonly #spool: Spool;
  readonly #archiveModifiedMs: number;
  readonly #nameCounts = new Map<string, number>();
  #open: { name: string; start: number; modifiedMs: number } | undefined;

  constructor(spool: Spool, archiveModifiedMs: number) {
    this.#spool = spool;
    this.#archiveModifiedMs = archiveModifiedMs;
  }

  /** Begins a file and ends the one before. Without a name it is the content of a single compressed file. */
  begin(name?: string, modifiedMs: number = 0): void {
    this.#close();
    this.#open = {
      name: name === undefined ? '' : this.#unique(normalName(name)),
      start: this.#spool.size,
      modifiedMs: modifiedMs >= EARLIEST_REAL_MS ? modifiedMs : this.#archiveModifiedMs,
    };
  }

  /** @throws SpoolError */
  write(chunk: Buffer): void {
    this.#spool.append(chunk);
  }

  /** Notes a problem of a member or, without a name, of the archive. */
  report(problem: string, name?: string): void {
    this.problems.push({ name: name === undefined ? '' : normalName(name), problem });
  }

  /** Ends the last file and returns all members. */
  finish(): Member[] {
    this.#close();
    return this.#members;
  }

  #close(): void {
    if (this.#open === undefined) return;
    const { name, start, modifiedMs } = this.#open;
    this.#members.push({ name, content: this.#spool.contentFrom(start, modifiedMs) });
    this.#open = undefined;
  }

  /** An archive may hold a name twice; the later files are kept as `name~2` and so on. */
  #unique(name: string): string {
    const times = (this.#nameCounts.get(name) ?? 0) + 1;
    this.#nameCounts.set(name, times);
    return times === 1 ? name : this.#unique(`${name}~${times}`);
  }
}

/** A relative path with forward slashes and without `.` or `..`. */
function normalName(name: string): string {
  const parts = name.slice(-MAX_NAME_CHARS).split(/[\\/]/);
  return parts.filter((part) => part !== '' && part !== '.' && part !== '..').join('/') || 'unnamed';
}
