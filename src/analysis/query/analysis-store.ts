/**
 * Keeps the latest analyses of this process in memory, so that a later call can name their files by `analysis_id`. An
 * *analysis* is one call of `analyze_logs`.
 */

import { LRUCache } from 'lru-cache';
import { UserError } from '#common/user-error';
import type { LogFile } from '#formats/logs/event';
import type { FileStamp } from '#formats/logs/file-versions';
import type { OtherFile } from '#formats/logs/find-files';
import type { DateOrder } from '#formats/logs/times/numeric-date';

/** What an analysis was given, and the state of those files when it began. */
export interface AnalysisInputs {
  /** The requested paths, made absolute. */
  paths: readonly string[];
  dateOrder: DateOrder | undefined;
  /** The state of each file, by path. */
  stamps: ReadonlyMap<string, FileStamp>;
}

/** What later calls need to read the records of an analysis again. */
export interface AnalyzedFiles {
  id: string;
  /** The folder that file names are relative to. */
  root: string;
  files: LogFile[];
  /** The spans and metrics of pasted text and pipes. */
  others?: OtherFile[] | undefined;
  timezone?: string;
  nodeFrom?: string | undefined;
  /** Absent for pasted text and pipes. */
  inputs?: AnalysisInputs | undefined;
}

export interface AnalysisStore<Analysis extends AnalyzedFiles> {
  put(analysis: Analysis): void;
  get(id: string): Analysis | undefined;
  /** Newest first. */
  list(): Analysis[];
}

/** Keeps the newest `limit` analyses. */
export function createAnalysisStore<Analysis extends AnalyzedFiles>(
  limit: number = 16,
): AnalysisStore<Analysis> {
  const byId = new LRUCache<string, Analysis>({ max: limit });
  return {
    put: (analysis) => void byId.set(analysis.id, analysis),
    get: (id) => byId.peek(id),
    list: () => [...byId.values()],
  };
}

export function unknownAnalysis(id: string, store: Pick<AnalysisStore<AnalyzedFiles>, 'list'>): UserError {
  const known = store.list().slice(0, 5);
  return new UserError(
    `unknown analysis_id "${id.slice(0, 60)}"${known.length === 0 ? '' : `: this session has ${known.map((analysis) => analysis.id).join(', ')}`}. ` +
      'An analysis of pasted text or piped input is not saved, and others last until they leave the cache. ' +
      'Call analyze_logs to create one, or pass "paths" instead.',
  );
}
