/**
 * One interface for reading the bytes of a log, whether they are in a file, in an unpacked archive or in memory. It is
 * also where a file's real path is checked against the allowed folders, each time that the file is opened.
 */
import {
  closeSync,
  constants,
  fstatSync,
  openSync,
  read,
  readlinkSync,
  readSync,
  realpathSync,
  type Stats,
} from 'node:fs';
import { promisify } from 'node:util';

/** Bytes that can be read more than once and at any position: a file, an unpacked archive member, pasted text. */
export interface Content {
  /** @throws the error of the file system, or why the file may not be read */
  open(): OpenContent;
}

export interface OpenContent extends Disposable {
  /** The size when it was opened. */
  readonly size: number;
  readonly modifiedMs: number;
  /** Changes when the file is replaced or modified; absent for content that is not a file on disk. */
  readonly version?: string;
  /** Fills the buffer from a position, as far as there are bytes; returns the filled part. */
  read(buffer: Buffer, position: number): Promise<Buffer>;
  readSync(buffer: Buffer, position: number): Buffer;
}

/** What the readers need of a log file. Without `content` the path is opened. */
export interface Located {
  path: string;
  content?: Content;
}

const readAsync = promisify(read);
/** Without O_NONBLOCK, opening a FIFO waits for a writer. */
const READ_FLAGS = constants.O_RDONLY | (constants.O_NONBLOCK ?? 0);

/** Opens a log file. The caller disposes of it. */
export function openContent({ path, content }: Located): OpenContent {
  return (content ?? fileContent(path)).open();
}

/** At most `length` bytes from a position. Synchronous: for a few KiB the thread pool costs ten times the read. */
export function readPart(content: OpenContent, position: number, length: number): Buffer {
  const available = Math.max(0, content.size - position);
  return content.readSync(Buffer.allocUnsafe(Math.min(length, available)), position);
}

/** A regular file. `mayRead` checks its real path at every open, because a path can become a link at any time. */
export function fileContent(path: string, mayRead?: (realPath: string) => boolean): Content {
  return {
    open() {
      const fd = mayRead === undefined ? openSync(path, READ_FLAGS) : openAllowed(path, mayRead);
      const stats = fstatSync(fd);
      if (!stats.isFile()) {
        closeSync(fd);
        throw new Error('it is not a regular file');
      }
      return {
        ...fileRange(fd, 0, stats.size),
        modifiedMs: stats.mtimeMs,
        version: fileVersion(stats),
        [Symbol.dispose]: () => closeSync(fd),
      };
    },
  };
}

/** Changes when a file is replaced or modified. */
export function fileVersion({ dev, ino, size, mtimeMs, ctimeMs }: Stats): string {
  return `${dev}:${ino}:${size}:${mtimeMs}:${ctimeMs}`;
}

/** Bytes in memory. */
export function bufferContent(bytes: Buffer, modifiedMs: number): Content {
  const copy = (buffer: Buffer, position: number): Buffer =>
    buffer.subarray(0, bytes.subarray(position).copy(buffer));
  return {
    open: () => ({
      size: bytes.length,
      modifiedMs,
      read: async (buffer, position) => copy(buffer, position),
      readSync: copy,
      [Symbol.dispose]: () => {},
    }),
  };
}

/** Reads `size` bytes of an open file, beginning at `start`, as if they were the whole file. */
export function fileRange(
  fd: number,
  start: number,
  size: number,
): Pick<OpenContent, 'size' | 'read' | 'readSync'> {
  const lengthAt = (buffer: Buffer, position: number): number =>
    Math.max(0, Math.min(buffer.length, size - position));
  return {
    size,
    async read(buffer, position) {
      const { bytesRead } = await readAsync(fd, buffer, 0, lengthAt(buffer, position), start + position);
      return buffer.subarray(0, bytesRead);
    },
    readSync: (buffer, position) =>
      buffer.subarray(0, readSync(fd, buffer, 0, lengthAt(buffer, position), start + position)),
  };
}

/** Checks before opening, so that nothing outside is touched, and after, in case a folder was swapped in between. */
function openAllowed(path: string, mayRead: (realPath: string) => boolean): number {
  const realPath = realpathSync.native(path);
  if (mayRead(realPath)) {
    const fd = openSync(realPath, READ_FLAGS | (constants.O_NOFOLLOW ?? 0));
    const opened = pathOfOpenFile(fd);
    if (opened === undefined || opened === realPath || mayRead(opened)) return fd;
    closeSync(fd);
  }
  throw new Error('it resolves to a path outside the allowed folders');
}

/** Available on Linux only. */
function pathOfOpenFile(fd: number): string | undefined {
  try {
    return process.platform === 'linux' ? readlinkSync(`/proc/self/fd/${fd}`) : undefined;
  } catch {
    return undefined;
  }
}
