/**
 * Finds out how the files of an earlier `analyze_logs` call have changed, so that a query by `analysis_id` can follow
 * rotated logs and warn that line numbers may differ. A file that has only grown counts as unchanged.
 */

import { readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import type { RunContext } from '#common/run-context';
import { listAndCount } from '#common/shorten';
import { ignoreUserError } from '#common/user-error';
import { fileContent } from '#formats/files/content';
import { readRotation } from '#formats/files/rotation';
import type { LogFile } from '#formats/logs/event';
import { fileVersions, stillHolds } from '#formats/logs/file-versions';
import { tryReading } from '#formats/logs/parsers/probe/file-ends';
import type { AnalysisInputs } from './analysis-store.ts';
import type { QuerySource } from './query-source.ts';

export const STALE =
  'Stale analysis: its files have changed. This answer is from their current content, so line numbers may differ (see "warnings").';
const CHANGES_SHOWN = 5;

/** The paths that now hold the logs of an analysis, including the files that the logs were rotated to. */
export async function currentFiles(
  analyzed: readonly LogFile[],
  inputs: AnalysisInputs,
  context: RunContext,
): Promise<{ paths: string[] } & Pick<QuerySource, 'describeChanges'>> {
  const { paths, changed } = await findChanges(inputs, context);
  const isChanged = ({ path }: LogFile): boolean => {
    // The path of an archive's member starts with that of the archive.
    for (let end = path.length; end > 0; end = path.lastIndexOf(sep, end - 1))
      if (changed.has(path.slice(0, end))) return true;
    return false;
  };
  const replaced = analyzed.filter(isChanged);
  const rotated = replaced
    .filter(({ path }) => inputs.stamps.has(path))
    .flatMap((file) => rotatedSince(file, context));
  return {
    // If no file is left, return the original paths: opening them gives the error that says why.
    paths: paths.length + rotated.length === 0 ? [...inputs.paths] : [...paths, ...rotated],
    describeChanges(files) {
      const fresh = files.filter((file) => isChanged(file) || rotated.includes(file.path));
      if (replaced.length === 0 && fresh.length === 0) return undefined;
      const changes = listAndCount(describeChanges(replaced, fresh, inputs), CHANGES_SHOWN, String);
      const warning = `Files have changed since the analysis: ${changes}. Call analyze_logs again for current findings.`;
      return { notice: STALE, warning };
    },
  };
}

/** The paths of an analysis that still exist, and the files that are new, gone, or changed other than by growing. */
async function findChanges(
  { paths: given, stamps }: AnalysisInputs,
  context: RunContext,
): Promise<{ paths: string[]; changed: Set<string> }> {
  const paths: string[] = [];
  const changed = new Set(stamps.keys());
  for (const pattern of given) {
    const versions = await fileVersions([pattern], context).catch(ignoreUserError);
    if (versions !== undefined) paths.push(pattern);
    for (const [path, now] of versions?.stamps ?? []) {
      const then = stamps.get(path);
      const hasGrown = then !== undefined && then.inode === now.inode && then.bytes < now.bytes;
      const file = { path, content: fileContent(path, context.mayRead) };
      if (then?.version === now.version || (hasGrown && stillHolds(file, then))) changed.delete(path);
      else changed.add(path);
    }
  }
  return { paths, changed };
}

/** The files next to a log that it may have been rotated to. A path such as `*.log` does not cover them. */
function rotatedSince({ path, modifiedMs }: LogFile, { mayRead }: RunContext): string[] {
  const [folder, name] = [dirname(path), basename(path)];
  const isRecent = (other: string): boolean =>
    // Compressors may round the modification time down to a second.
    (tryReading({ path: other, content: fileContent(other, mayRead) }, (opened) => opened.modifiedMs) ?? 0) >
    modifiedMs - 1_000;
  try {
    return readdirSync(folder)
      .filter((other) => other !== name && readRotation(other, (stem) => stem === name).source === name)
      .map((other) => join(folder, other))
      .filter(isRecent);
  } catch {
    return [];
  }
}

function describeChanges(
  replaced: readonly LogFile[],
  fresh: readonly LogFile[],
  { stamps }: AnalysisInputs,
): string[] {
  const added = new Set(fresh);
  const changes = replaced.map(({ name, path, source }) => {
    const stamp = stamps.get(path);
    const same = fresh.find((file) => file.path === path);
    const moved =
      stamp && fresh.find((file) => file !== same && file.source === source && stillHolds(file, stamp));
    for (const file of [same, moved]) if (file !== undefined) added.delete(file);
    if (moved !== undefined) return `${name} was rotated (the analyzed lines are now in ${moved.name})`;
    return same === undefined ? `${name} is gone` : `${name} was modified or replaced`;
  });
  return [...changes, ...Array.from(added, ({ name }) => `${name} is new`)];
}
