/**
 * Reads the counts files that belong to some logs. A capture is a folder of fetched logs. A reduced capture
 * stores only some of the records, and its counts file says how many were omitted.
 */

import { join } from 'node:path';
import { errorReason } from '#common/errors';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { findCaptureFolders, META_FOLDER } from '../files/capture-layout.ts';
import { fileContent } from '../files/content.ts';
import { readLines } from '../files/read-lines.ts';
import type { StepCounts } from './counts.ts';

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
    // A reduced capture without a counts file has had only its spans reduced.
    if (bytes === undefined) continue;
    const addStep = (line: string): void => {
      const step = parseCounts(line);
      if (step === undefined) throw new Error('a line is damaged');
      const name = nameOf.get(JSON.stringify(step.file));
      if (name !== undefined) counts.getOrInsert(name, []).push(step);
    };
    try {
      const file = { path, name: COUNTS_FILE, content: fileContent(path, mayRead) };
      const read = await readLines(file, addStep, { ...(signal && { signal }) });
      if (read.bytes !== bytes)
        throw new Error(read.warnings[0] ?? 'its size differs from that in the manifest');
    } catch (error) {
      signal?.throwIfAborted();
      throw new UserError(
        `${path} cannot be read (${errorReason(error)}). The capture is reduced, and its logs mislead without these counts. Fetch it again.`,
      );
    }
  }
  return counts;
}
