/** Reads the counts files of the reduced captures that some logs belong to. */

import { join } from 'node:path';
import { errorReason } from '../../common/problems.ts';
import type { RunContext } from '../../common/run-context.ts';
import { UserError } from '../../common/user-error.ts';
import { findCaptureFolders, META_FOLDER } from '../files/capture-layout.ts';
import { fileContent, type OpenContent } from '../files/content.ts';
import type { StepCounts } from './counts.ts';

const CHUNK_BYTES = 2 ** 20;
/** The size limit of a line, which holds the counts of one node in one step. */
const MAX_LINE_BYTES = 64 * 2 ** 20;
const LINE_FEED = 0x0a;

/**
 * What the logs of reduced captures omit, by file name.
 * @throws UserError if the counts cannot be read, because the logs would look silent without them
 */
export async function readCounts(
  files: readonly { path: string; name: string }[],
  { mayRead, signal }: RunContext,
): Promise<Map<string, StepCounts[]>> {
  const counts = new Map<string, StepCounts[]>();
  const folders = findCaptureFolders(files.map(({ path }) => path));
  if (folders.length === 0) return counts;
  const { readManifest } = await import('../files/capture-manifest.ts');
  const { COUNTS_FILE, parseCounts } = await import('./counts.ts');
  const names = new Map(files.map(({ path, name }) => [path, name]));
  for (const folder of folders) {
    const manifest = readManifest(folder, mayRead);
    if (manifest?.reduced === undefined || manifest.records === 0) continue;
    const nameOf = new Map(manifest.files.map(({ key, name }) => [key, names.get(join(folder, name))]));
    const path = join(folder, META_FOLDER, COUNTS_FILE);
    const bytes = manifest.files.find(({ name }) => join(folder, name) === path)?.bytes;
    // Only its spans were reduced.
    if (bytes === undefined) continue;
    let content: OpenContent | undefined;
    try {
      content = fileContent(path, mayRead).open();
      if (content.size !== bytes) throw new Error('its size differs from that in the manifest');
      for await (const line of linesOf(content)) {
        signal?.throwIfAborted();
        const step = parseCounts(line);
        if (step === undefined) throw new Error('a line is damaged');
        const name = nameOf.get(JSON.stringify(step.file));
        if (name !== undefined) counts.set(name, [...(counts.get(name) ?? []), step]);
      }
    } catch (error) {
      signal?.throwIfAborted();
      throw new UserError(
        `${path} cannot be read (${errorReason(error)}). The capture is reduced, and its logs mislead without these counts. Fetch it again.`,
      );
    } finally {
      content?.close();
    }
  }
  return counts;
}

async function* linesOf(content: OpenContent): AsyncGenerator<string> {
  let rest = Buffer.alloc(0);
  for (let position = 0; position < content.size; position += CHUNK_BYTES) {
    rest = Buffer.concat([rest, await content.read(Buffer.allocUnsafe(CHUNK_BYTES), position)]);
    for (let end = rest.indexOf(LINE_FEED); end >= 0; end = rest.indexOf(LINE_FEED)) {
      yield rest.toString('utf8', 0, end);
      rest = rest.subarray(end + 1);
    }
    if (rest.length > MAX_LINE_BYTES) throw new Error('a line is too long');
  }
  if (rest.length > 0) yield rest.toString('utf8');
}
