/**
 * Saves the arguments of an `analyze_logs` call in the cache on disk, so that its `analysis_id` works in another
 * process.
 */

import { z } from 'zod';
import { readCached, writeCached } from '#common/cache/cache';
import { parseJson } from '#common/json';
import { dateOrderParam, nodeFromParam } from '#formats/logs/arguments';

const savedCall = z.object({
  /** The arguments, with absolute paths and times. Any argument that can hold log text must be left out. */
  request: z.looseObject({
    paths: z.array(z.string()),
    baseline_paths: z.array(z.string()).optional(),
    before_paths: z.array(z.string()).optional(),
    sinceMs: z.number().optional(),
    untilMs: z.number().optional(),
    timezone: z.string().optional(),
    date_order: dateOrderParam,
    node_from: nodeFromParam,
  }),
  /** Whether the request named nodes. The names come from the logs, so they are not saved. */
  hadNodes: z.boolean(),
  /** Whether the request had a symptom. It may quote the logs, so it is not saved either. */
  hadSymptom: z.boolean().optional(),
  /** `FileVersions.stable` of the logs. */
  version: z.string(),
  /** The same for the baseline, if there is one and it can be read again. */
  baselineVersion: z.string().optional(),
});

/** What the cache holds of an analysis: enough to run it again, and nothing from inside its logs. */
export type SavedCall = z.output<typeof savedCall>;

/** The prefix of cache keys. Its number is the version of the `SavedCall` format. */
const KEY_PREFIX = 'analysis-call/2/';

export function saveCall(id: string, call: SavedCall): void {
  writeCached(KEY_PREFIX + id, JSON.stringify(call));
}

/** The saved call of an analysis. Undefined if it is not cached or is invalid. */
export function loadCall(id: string): SavedCall | undefined {
  return savedCall.safeParse(parseJson(readCached(KEY_PREFIX + id) ?? '')).data;
}
