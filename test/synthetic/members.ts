import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { log4j } from './write-log.ts';

/** The log of a quiet member: its start, some `blocks`, and a line two minutes on. */
export const member = (...blocks: string[]): string =>
  log4j(
    '0 INFO Starting server version 3.1.0',
    '1 INFO ready to accept connections',
    ...blocks,
    '120 INFO compaction done',
  );

/** The root causes of some logs, as `pattern culprit,culprit`. */
export const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
