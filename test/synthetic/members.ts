import { log4j } from './write-log.ts';

/** The log of a quiet member: its start, some `blocks`, and a last line after two minutes. */
export const member = (...blocks: string[]): string =>
  log4j(
    '0 INFO Starting server version 3.1.0',
    '1 INFO ready to accept connections',
    ...blocks,
    '120 INFO compaction done',
  );
