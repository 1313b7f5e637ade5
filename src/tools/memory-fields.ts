import { parseTime } from '../analysis/query/parse-time.ts';
import { UserError } from '../logs/user-error.ts';
import type { MemoryFields } from '../memory/memory-draft.ts';

interface GivenFields extends Omit<MemoryFields, 'ruledOut' | 'startedMs' | 'endedMs' | 'expiresMs'> {
  ruled_out?: string[] | undefined;
  started_at?: string | undefined;
  ended_at?: string | undefined;
  expires_at?: string | undefined;
  ttl_hours?: number | undefined;
}

/** Converts tool arguments to memory fields. Throws a `UserError` for a malformed time, or both of expires_at and ttl_hours. */
export function fieldsOf(args: GivenFields, nowMs: number): MemoryFields {
  const { ruled_out, started_at, ended_at, expires_at, ttl_hours, ...same } = args;
  if (expires_at !== undefined && ttl_hours !== undefined)
    throw new UserError('give either "expires_at" or "ttl_hours"; only one of the two is allowed');
  const time = (text: string | undefined, name: string): number | undefined =>
    text === undefined ? undefined : Math.floor(parseTime(text, name, 'start'));
  return {
    ...same,
    ruledOut: ruled_out,
    startedMs: time(started_at, 'started_at'),
    endedMs: time(ended_at, 'ended_at'),
    expiresMs:
      ttl_hours === undefined ? time(expires_at, 'expires_at') : nowMs + Math.ceil(ttl_hours * 3_600_000),
  };
}
