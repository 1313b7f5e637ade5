/**
 * Gives a file's text as UTF-8 that can be read at any offset. Records are read again by offset, so a compressed or
 * UTF-16 file is first converted into a spool, which is temporary storage.
 */

import { errorMessage } from '#common/errors';
import { UserError } from '#common/user-error';
import { detectCompression } from '#formats/files/compression';
import { type Content, openContent } from '#formats/files/content';
import { endsLinesWithCr, markedUtf16 } from '#formats/files/encoding';
import { readHead } from '#formats/files/inspect-file';
import { readText } from '#formats/files/read-bytes';
import { type Spool, SpoolError } from '#formats/files/spool';
import { leastUnpackedBytes } from '#formats/files/unpacked-size';
import type { LogFile } from '#formats/logs/event';

const HEAD_BYTES = 4096;

/** Whether a file that starts with these bytes is UTF-8 with line feeds. */
export function isPlain(head: Buffer): boolean {
  return detectCompression(head) === undefined && markedUtf16(head) === undefined && !endsLinesWithCr(head);
}

/** @throws UserError if the text of a file is sure not to fit into a spool */
export async function checkRoomFor(file: LogFile, spool: Spool): Promise<void> {
  const bytes = await leastUnpackedBytes(file, spool.room);
  if (bytes <= spool.room) return;
  using content = openContent(file);
  // As UTF-8, a UTF-16 text may be half as long.
  const isUtf16 = markedUtf16(readHead(content, HEAD_BYTES).head) !== undefined;
  try {
    spool.checkRoom(isUtf16 ? bytes / 2 : bytes);
  } catch (error) {
    throw new UserError(`Cannot read ${file.name}: ${errorMessage(error)}.`);
  }
}

/** Decompresses and converts a file into a spool. `problem` says why the text is incomplete, and follows the file's name. */
export async function spoolText(
  file: LogFile,
  spool: Spool,
  signal: AbortSignal | undefined,
): Promise<{ text: Content; problem: string | undefined }> {
  const start = spool.size;
  const append = (chunk: Buffer): boolean => {
    spool.append(chunk);
    return true;
  };
  const problem = await readText(file, append, { ...(signal && { signal }) }).catch((error: unknown) => {
    if (error instanceof SpoolError) return `was only partly unpacked: ${errorMessage(error)}`;
    spool.truncate(start);
    throw error;
  });
  return { text: spool.contentFrom(start, file.modifiedMs), problem };
}
