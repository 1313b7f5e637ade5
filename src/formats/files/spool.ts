/**
 * The spool: a temporary file, limited in size, that holds piped and unpacked input so that it can be read like any
 * other file.
 */
import { close, ftruncateSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { errorReason } from '#common/errors';
import { MIB } from '#common/quantity';
import { openUnlinkedFile } from '#common/safety/unlinked-file';
import { type Content, fileRange } from './content.ts';

/** The spool cannot take more: a limit was reached or the disk is full. The message follows the input's name. */
export class SpoolError extends Error {}

/** The environment variable that replaces the limits on unpacked size. */
export const LIMIT_VARIABLE = 'DSDEBUG_MAX_UNPACKED_MB';
const DEFAULT_LIMIT_BYTES = 4096 * MIB;

const closer = new FinalizationRegistry<number>((fd) => close(fd, () => {}));

/** The limit that the user set, if any. */
export function configuredLimitBytes(): number | undefined {
  const megabytes = Number(process.env.DSDEBUG_MAX_UNPACKED_MB);
  return megabytes > 0 ? megabytes * MIB : undefined;
}

/**
 * Temporary storage for input that can be read only once or only slowly: pipes and unpacked archives. It is one unlinked
 * file, whose space is freed when the last `Content` in it has been garbage collected.
 */
export class Spool {
  /** Bytes written so far. */
  size = 0;
  readonly #limitBytes = configuredLimitBytes() ?? DEFAULT_LIMIT_BYTES;
  #fd: number | undefined;

  /** The bytes that are still within the limit. */
  get room(): number {
    return this.#limitBytes - this.size;
  }

  /** @throws SpoolError unless that many more bytes are within the limit */
  checkRoom(bytes: number): void {
    if (bytes <= this.room) return;
    throw new SpoolError(
      `the limit of ${this.#limitBytes / MIB} MiB of unpacked or piped data in one call is exceeded. Save or unpack the logs you need to a folder and pass that, or raise ${LIMIT_VARIABLE}`,
    );
  }

  /** @throws SpoolError */
  append(chunk: Buffer): void {
    this.checkRoom(chunk.length);
    try {
      const fd = this.#file();
      for (let done = 0; done < chunk.length;)
        done += writeSync(fd, chunk, done, chunk.length - done, this.size + done);
    } catch (error) {
      throw new SpoolError(
        `the temporary folder ${tmpdir()} cannot store the data (${errorReason(error)}). Free some space or set TMPDIR to another folder`,
      );
    }
    this.size += chunk.length;
  }

  /** Drops what was written from `start` on. */
  truncate(start: number): void {
    if (this.#fd !== undefined) ftruncateSync(this.#fd, start);
    this.size = start;
  }

  /** What was written from `start` until now. */
  contentFrom(start: number, modifiedMs: number): Content {
    const size = this.size - start;
    // Both closures refer to the spool, which keeps its file open while anything can still read it.
    return {
      open: () => ({
        ...fileRange(this.#file(), start, size),
        modifiedMs,
        [Symbol.dispose]: () => void this,
      }),
    };
  }

  #file(): number {
    if (this.#fd === undefined) {
      this.#fd = openUnlinkedFile();
      closer.register(this, this.#fd);
    }
    return this.#fd;
  }
}
