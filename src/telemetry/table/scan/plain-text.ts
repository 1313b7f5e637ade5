/** Gives a file's text as UTF-8 that can be read at any offset. */

import { errorMessage } from '#common/errors';
import { detectCompression } from '#formats/files/compression';
import type { Content } from '#formats/files/content';
import { endsLinesWithCr, markedUtf16 } from '#formats/files/encoding';
import { readText } from '#formats/files/read-bytes';
import { type Spool, SpoolError } from '#formats/files/spool';
import type { LogFile } from '#formats/logs/event';

/** Whether a file that starts with these bytes is UTF-8 with line feeds. */
export function isPlain(head: Buffer): boolean {
  return detectCompression(head) === undefined && markedUtf16(head) === undefined && !endsLinesWithCr(head);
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
