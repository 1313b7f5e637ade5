/**
 * Reads from the environment where captures (folders of data fetched from sources such as Loki) are kept, and
 * their limits.
 */
import { join } from 'node:path';
import { cacheSettings } from '#common/cache/settings';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';

const HOUR_MS = 3_600_000;

/** Where captures are kept, and for how long. */
export interface CaptureSettings {
  folder: string;
  /**
   * The size of all captures together. One capture may take half, so that an incident and its baseline both
   * fit.
   */
  limitBytes: number;
  maxAgeMs: number;
}

/** @throws UserError if there is no cache folder or a limit is not a positive number */
export function captureSettings(): CaptureSettings {
  const { folder } = cacheSettings();
  if (folder === undefined)
    throw new UserError('Captures are kept in the cache folder, and this user has none. Set DSDEBUG_CACHE.');
  return {
    folder: join(folder, 'dsdebug-captures'),
    limitBytes: positive('DSDEBUG_CAPTURES_MB', process.env.DSDEBUG_CAPTURES_MB, 4096) * MIB,
    maxAgeMs: positive('DSDEBUG_CAPTURES_HOURS', process.env.DSDEBUG_CAPTURES_HOURS, 72) * HOUR_MS,
  };
}

function positive(name: string, given: string | undefined, fallback: number): number {
  const text = given?.trim() ?? '';
  const value = text === '' ? fallback : Number(text);
  if (Number.isFinite(value) && value > 0) return value;
  throw new UserError(`${name} is '${text.slice(0, 40)}'. Set it to a positive number, such as ${fallback}.`);
}
