import { userCache } from '../../common/cache/cache.ts';
import { sumBy } from '../../common/counting.ts';
import type { RunContext } from '../../common/run-context.ts';
import type { LogFile } from '../event.ts';
import type { FileIndex } from '../indexing/file-index.ts';
import { type IndexOptions, indexFiles } from '../indexing/index-files.ts';
import type { LogSource } from './log-source.ts';

/** The share of a query's time in which files are indexed. The rest is for reading what was indexed. */
const INDEXING_SHARE = 0.7;

export interface QueryContext extends RunContext {
  /** For tests: overrides of how files are indexed. */
  indexing?: Partial<IndexOptions>;
}

/** The indexes of a query's files, by name, and its progress. Indexing counts as half of the work on a file. */
export interface QueryIndexes {
  byName: ReadonlyMap<string, FileIndex>;
  onRead: (file: LogFile, share: number) => void;
}

/** Opens the indexes of the large files, and builds what is missing as far as the time budget allows. */
export async function queryIndexes(
  files: readonly LogFile[],
  { timezone, kept }: LogSource,
  { signal, deadlineMs = Number.POSITIVE_INFINITY, onProgress, indexing }: QueryContext,
): Promise<QueryIndexes> {
  const totalBytes = sumBy(files, (file) => file.bytes);
  let doneBytes = 0;
  const advance = (bytes: number): void => {
    if (!(bytes > 0)) return;
    doneBytes += bytes;
    onProgress?.(Math.min(totalBytes, Math.round(doneBytes)), totalBytes);
  };
  const { byName } = await indexFiles(files, {
    cache: userCache(),
    kept,
    timezone,
    signal,
    deadlineMs: performance.now() + (deadlineMs - performance.now()) * INDEXING_SHARE,
    onShare: (file, share) => advance((file.bytes * share) / 2),
    ...indexing,
  });
  return { byName, onRead: (file, share) => advance((file.bytes * share) / (byName.has(file.name) ? 2 : 1)) };
}

/** The number of lines that an index covers. */
export function indexedLines({ blocks }: FileIndex): number {
  const last = blocks.at(-1);
  return last === undefined ? 0 : last.firstLine + last.lines - 1;
}
