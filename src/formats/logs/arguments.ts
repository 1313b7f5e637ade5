/** The parameters shared by the tools that read files with timestamps. */
import { z } from 'zod';
import { flag } from '#common/flags';
import { DATE_ORDERS } from './times/numeric-date.ts';

export const pathsParam = z.array(z.string().min(1)).min(1);

export const logPathsParam = pathsParam
  .describe('Log files, folders, archives or globs')
  .optional()
  .register(flag, {
    name: 'logs',
    value: 'GLOB',
    form: 'repeated',
    help: 'Files, folders, archives, globs or - for standard input',
  });

/** For tools that can take the date of a time of day from the logs. */
export const logSinceParam = z
  .string()
  .describe('ISO time (default UTC); 1h (ago), yesterday; 13:00 (day of the logs)')
  .optional()
  .register(flag, {
    value: 'TIME',
    help: 'Start time: ISO 8601, 1h, "10 minutes ago", yesterday, or 13:00 (on the date of the logs)',
  });

export const untilParam = z
  .string()
  .describe('Like since; inclusive')
  .optional()
  .register(flag, { value: 'TIME', help: 'End time, inclusive; same formats as --since' });

export const timezoneParam = z
  .string()
  .describe('IANA zone or offset of bare times; default UTC')
  .optional()
  .register(flag, {
    value: 'ZONE',
    help: 'Zone or offset (-08:00) of timestamps that have none (default: UTC)',
  });

export const nodeFromParam = z
  .string()
  .describe('Regex on the line, then the path; group 1 names the node')
  .optional()
  .register(flag, {
    value: 'REGEX',
    help: "Its first group names a record's node; tried on the line, then on the path",
  });

export const dateOrderParam = z
  .enum(DATE_ORDERS)
  .describe('For dates like 03/11/26; default inferred')
  .optional()
  .register(flag, { help: 'How to read dates like 03/11/26; inferred by default' });
