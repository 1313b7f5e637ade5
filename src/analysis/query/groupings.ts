import { millisecondsOf } from '../../logs/quantity.ts';
import { UserError } from '../../logs/user-error.ts';

/** What records are counted by. */
export type Grouping =
  | { by: 'template' | 'node' | 'level' }
  | { by: 'time' | 'minute'; bucketMs: number }
  | { by: 'field'; name: string };

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const FIELD_PREFIX = 'field:';

/**
 * Reads `group_by` and `bucket`. A bucket alone implies `time`; `time` alone has buckets of a minute.
 * @throws UserError if either is malformed or they do not go together.
 */
export function parseGrouping(groupBy: string | undefined, bucket: string | undefined): Grouping | undefined {
  if (bucket !== undefined) {
    if (groupBy === undefined || groupBy === 'time') return { by: 'time', bucketMs: parseBucket(bucket) };
    throw new UserError(`"bucket" needs group_by "time", not "${groupBy.slice(0, 60)}"`);
  }
  if (groupBy === undefined) return undefined;
  if (groupBy === 'time' || groupBy === 'minute') return { by: groupBy, bucketMs: MINUTE_MS };
  if (groupBy === 'template' || groupBy === 'node' || groupBy === 'level') return { by: groupBy };
  const name = groupBy.startsWith(FIELD_PREFIX) ? groupBy.slice(FIELD_PREFIX.length).trim() : '';
  if (name !== '') return { by: 'field', name };
  throw new UserError(
    `"group_by": cannot group by "${groupBy.slice(0, 60)}"; ` +
      'expected template, node, level, minute, time (with "bucket") or field:NAME, such as field:status',
  );
}

function parseBucket(bucket: string): number {
  const text = bucket.trim().replace(/min$/, 'm');
  const ms = /^\d{1,4}d$/.test(text) ? Number.parseInt(text, 10) * DAY_MS : millisecondsOf(text);
  if (ms !== undefined && ms >= 1 && Number.isFinite(ms)) return Math.round(ms);
  throw new UserError(
    `"bucket" must be a duration of at least 1ms with its unit, such as 500ms, 5s, 10m, 1h or 1d, not "${bucket.slice(0, 60)}"`,
  );
}
