import { detectCompression } from '../../input/files/compression.ts';
import { type Located, type OpenContent, openContent, readPart } from '../../input/files/content.ts';
import { type ReadBytesOptions, readText } from '../../input/files/read-bytes.ts';
import { type Spool, SpoolError } from '../../input/files/spool.ts';
import type { LogFile } from '../event.ts';
import { tryReading } from '../formats/probe/file-ends.ts';

/** The text of a log file, readable at any position. */
export interface LogText extends Located {
  bytes: number;
  /** The size of the stored file, and its version if it is on disk. */
  stored: { bytes: number; version: string | undefined };
  /** False if decompression stopped at the deadline. */
  isComplete: boolean;
  /** Why the text ends early, worded to follow the file's name. */
  problem?: string;
}

/** Decompressed files, for as long as an analysis refers to them. */
const decompressed = new WeakMap<object, { version: string | undefined; text: LogText }>();

/** Undefined if the file cannot be opened, which a sequential reading then reports. */
export function inspect(file: Located): (Pick<OpenContent, 'size' | 'modifiedMs'> & Stored) | undefined {
  return tryReading(file, (content) => {
    const { size, modifiedMs, version } = content;
    const isCompressed = detectCompression(readPart(content, 0, 16)) !== undefined;
    return { size, modifiedMs, version, isCompressed };
  });
}

interface Stored {
  version: string | undefined;
  isCompressed: boolean;
}

/**
 * The file itself, or a temporary copy of its text if it is compressed. Undefined if it cannot be opened or the copy does
 * not fit.
 */
export async function logText(
  file: LogFile,
  spool: Spool,
  options: ReadBytesOptions & { deadlineMs: number },
): Promise<LogText | undefined> {
  const found = inspect(file);
  if (found === undefined) return undefined;
  const { path, content } = file;
  const stored = { bytes: found.size, version: found.version };
  if (!found.isCompressed)
    return { path, ...(content && { content }), bytes: found.size, stored, isComplete: true };
  const known = decompressed.get(content ?? file);
  if (known !== undefined && known.version === found.version) return known.text;
  const start = spool.size;
  let isComplete = true;
  try {
    const append = (chunk: Buffer): boolean => {
      spool.append(chunk);
      isComplete = performance.now() <= options.deadlineMs;
      return isComplete;
    };
    const problem = await readText(file, append, options);
    const text: LogText = {
      path,
      content: spool.contentFrom(start, found.modifiedMs),
      bytes: spool.size - start,
      stored,
      isComplete,
      ...(problem !== undefined && { problem }),
    };
    if (isComplete) decompressed.set(content ?? file, { version: found.version, text });
    return text;
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    spool.truncate(start);
    return undefined;
  }
}

/** The file that was read last. Opening it costs several times as much as reading one record. */
let open: { text: Located; content: OpenContent } | undefined;

function closeLast(): void {
  const last = open;
  open = undefined;
  last?.content.close();
}

/**
 * Fills a buffer from a position, as far as there are bytes. The file stays open only until another is read or the
 * caller yields, so that thousands can be read in turns.
 * @throws where the file cannot be opened
 */
export function readAt(text: Located, position: number, buffer: Buffer): Buffer {
  if (open?.text !== text) {
    if (open === undefined) queueMicrotask(closeLast);
    closeLast();
    open = { text, content: openContent(text) };
  }
  let filled = 0;
  for (let more = 1; more > 0 && filled < buffer.length; filled += more)
    more = open.content.readSync(buffer.subarray(filled), position + filled).length;
  return buffer.subarray(0, filled);
}
