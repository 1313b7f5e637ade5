import { userCache } from '../../common/cache/cache.ts';
import type { AnalyzeRequest } from '../types.ts';

/** What the cache holds of an analysis: enough to run it again, and nothing from inside its logs. */
export interface SavedCall {
  /** With absolute paths and times. */
  request: Pick<
    AnalyzeRequest,
    'paths' | 'baselinePaths' | 'check' | 'sinceMs' | 'untilMs' | 'timezone' | 'dateOrder' | 'maxFindings'
  >;
  /** Whether the request named nodes. The names come from the logs, so they are not saved. */
  hadNodes: boolean;
  /** `FileVersions.stable` of the logs. */
  version: string;
  /** The same for the baseline, if there is one and it can be read again. */
  baselineVersion?: string;
}

/** The number changes with the format of `SavedCall`. */
const KEY_PREFIX = 'analysis-call/1/';

export function saveCall(id: string, call: SavedCall): void {
  userCache().write(KEY_PREFIX + id, Buffer.from(JSON.stringify(call)));
}

/** Undefined if the id is unknown or was evicted. */
export function loadCall(id: string): SavedCall | undefined {
  const bytes = userCache().read(KEY_PREFIX + id);
  return bytes && JSON.parse(bytes.toString());
}
