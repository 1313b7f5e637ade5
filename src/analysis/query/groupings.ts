import { unknownValue } from '../../logs/nearest-name.ts';
import { parseDurationMs } from '../../logs/quantity.ts';
import { UserError } from '../../logs/user-error.ts';

/** What records are counted by. */
export type Grouping =
  | { by: 'template' | 'node' | 'level' }
  | { by: 'time' | 'minute'; bucketMs: number }
  | { by: 'field'; name: string };

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const FIELD_PREFIX = 'field:';
const GROUPINGS = ['template', 'node', 'level', 'minute', 'time', `${FIELD_PREFIX}NAME`];

/**
 * Reads `group_by` and `bucket`. A bucket alone implies `time`; `time` alone has buckets of a minute.
 * @throws UserError if either is malformed or they do not go together.
 */
export function parseGrouping(groupBy: string | undefined, bucket: string | undefined): Grouping | undefined {
  if (bucket !== undefined) {
    if (groupBy === undefined || groupBy === 'time') return { by: 'time', bucketMs: parseBucket(bucket) };
    throw new UserError(`"bucket" requires "group_by" to be time, but got "${groupBy.slice(0, 60)}"`);
  }
  if (groupBy === undefined) return undefined;
  if (groupBy === 'time' || groupBy === 'minute') return { by: groupBy, bucketMs: MINUTE_MS };
  if (groupBy === 'template' || groupBy === 'node' || groupBy === 'level') return { by: groupBy };
  const name = groupBy.startsWith(FIELD_PREFIX) ? groupBy.slice(FIELD_PREFIX.length).trim() : '';
  if (name !== '') return { by: 'field', name };
  throw new UserError(unknownValue('"group_by"', groupBy, GROUPINGS));
}

function parseBucket(bucket: string): number {
  const text = bucket.trim().replace(/min$/, 'm');
  const ms = /^\d{1,4}d$/.test(text) ? Number.parseInt(text, 10) * DAY_MS : parseDurationMs(text);
  if (ms !== undefined && ms >= 1 && Number.isFinite(ms)) return Math.round(ms);
  throw new UserError(
    `"bucket" must be a duration of at least 1ms with a unit, such as 500ms, 5s, 10m, 1h or 1d, but got "${bucket.slice(0, 60)}"`,
  );
}
