import { userCache } from '../../../common/cache/cache.ts';
import { type AnalyzeRequest, analyzeLogsInput } from '../../arguments.ts';

/** What the cache holds of an analysis: enough to run it again, and nothing from inside its logs. */
export interface SavedCall {
  /** With absolute paths and times. An argument that can hold text from the logs must be left out. */
  request: Omit<AnalyzeRequest, 'nodes' | 'since' | 'until'>;
  /** Whether the request named nodes. The names come from the logs, so they are not saved. */
  hadNodes: boolean;
  /** Whether the request had a symptom. It may quote the logs, so it is not saved either. */
  hadSymptom?: boolean;
  /** `FileVersions.stable` of the logs. */
  version: string;
  /** The same for the baseline, if there is one and it can be read again. */
  baselineVersion?: string;
}

/** The prefix of cache keys. Its number is the version of the `SavedCall` format. */
const KEY_PREFIX = 'analysis-call/2/';
/** The key prefix of version 1, which has argument names in camel case. */
const FIRST_KEY_PREFIX = 'analysis-call/1/';

export function saveCall(id: string, call: SavedCall): void {
  userCache().write(KEY_PREFIX + id, Buffer.from(JSON.stringify(call)));
}

/** The saved call of an analysis, with defaults for missing arguments. Undefined if it is not cached or is invalid. */
export function loadCall(id: string): SavedCall | undefined {
  const bytes = userCache().read(KEY_PREFIX + id) ?? userCache().read(FIRST_KEY_PREFIX + id);
  if (bytes === undefined) return undefined;
  const saved = JSON.parse(bytes.toString());
  const { sinceMs, untilMs, ...named } = saved.request;
  const given = Object.entries(named).map(([name, value]) => [toSnakeCase(name), value]);
  const parsed = analyzeLogsInput.safeParse(Object.fromEntries(given));
  // A later release may have saved an argument that this one does not know.
  if (!parsed.success) return undefined;
  const { detail, format, max_bytes, ...deciding } = parsed.data;
  return { ...saved, request: { ...deciding, sinceMs, untilMs } };
}

function toSnakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
