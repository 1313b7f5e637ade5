import type { LogEvent } from '../logs/event.ts';

/** An error in a stack trace: `ValueError: sheet 17 has no colour`. */
const THROWN = /^\s{0,8}[\w.:]{0,100}(?:Error|Exception|Failure|Panic|Fault)\w{0,40}: \S/;

/** The line that names the error in the stack trace of a record, if it has one. */
export function thrownIn({ rest }: Pick<LogEvent, 'rest'>): string | undefined {
  return rest?.findLast((line) => THROWN.test(line));
}
