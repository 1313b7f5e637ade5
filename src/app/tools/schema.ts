import { z } from 'zod';
import { nearestName, unknownValue } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import type { Level } from '../../logs/event.ts';
import { DATE_ORDERS } from '../../logs/times/numeric-date.ts';

/** Default and maximum size of structuredContent, in bytes. */
export const DEFAULT_MAX_BYTES = 16_000;
const MAX_ANSWER_BYTES = 40_000;

/** Parameters that several tools share. */
export const pathsParam = z
  .array(z.string().min(1))
  .min(1)
  .describe('Log files, folders (recursive), archives or globs');
export const sinceParam = z
  .string()
  .describe('ISO time (default UTC), or relative: 1h, yesterday')
  .optional();
/** For tools that can take the date of a time of day from the logs. */
export const logSinceParam = z
  .string()
  .describe('ISO time (default UTC); 1h or yesterday (from now); 13:00 (day of the logs)')
  .optional();
export const untilParam = z.string().describe('Like since; inclusive').optional();
export const dateOrderParam = z
  .enum(DATE_ORDERS)
  .describe('For dates like 03/11/26; default inferred')
  .optional();
export const timezoneParam = z.string().describe('IANA zone for logs without one; default UTC').optional();
export const maxBytesParam = z
  .int()
  .min(2000)
  .default(DEFAULT_MAX_BYTES)
  .describe('Answer size, up to 40000');

/** The JSON Schema of an object with any keys. */
export const OBJECT = { type: 'object', additionalProperties: true };

/**
 * A parameter that takes one of several JSON types. The handler checks the value, because it can give a more specific
 * error than a union would.
 */
export function anyOfParam<Value>(...anyOf: object[]): z.ZodType<Value, Value> {
  return z.custom<Value>().meta({ anyOf });
}

/** The requested answer size, capped at the maximum. */
export function clampMaxBytes(maxBytes: number): number {
  return Math.min(maxBytes, MAX_ANSWER_BYTES);
}

/** Throws a `UserError` unless the name is a time zone that this machine knows. */
export function checkTimezone(name: string): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    const shown = name.slice(0, 60);
    const near = nearestName(shown, Intl.supportedValuesOf('timeZone'));
    throw new UserError(
      `"timezone" is not an IANA zone: "${shown}"; ${near ? `did you mean ${near}?` : 'expected one such as Europe/Berlin or UTC'}`,
    );
  }
}

const LEVEL_NAMES: Readonly<Record<string, Level>> = {
  trace: 'trace',
  debug: 'debug',
  info: 'info',
  information: 'info',
  notice: 'info',
  warn: 'warn',
  warning: 'warn',
  error: 'error',
  err: 'error',
  fatal: 'fatal',
  critical: 'fatal',
  panic: 'fatal',
};

/** Parses level names. Throws a `UserError` that lists the valid ones. */
export function parseLevels(names: readonly string[]): Level[] {
  const levels = new Set<Level>();
  for (const name of names.flatMap((list) => list.split(','))) {
    const level = LEVEL_NAMES[name.trim().toLowerCase()];
    if (level === undefined)
      throw new UserError(unknownValue('"levels"', name, [...new Set(Object.values(LEVEL_NAMES))]));
    levels.add(level);
  }
  return [...levels];
}
