/**
 * Defines `ReportDraft`, the data from which all parts of a postmortem report are built, and the helpers that
 * they share.
 */

import { duration } from '#common/format-numbers';
import { listAndCount } from '#common/shorten';
import type { Diagnosis } from '../answer/diagnosis.ts';
import type { DiagnosisAnswer, FindingRow } from '../answer-schema.ts';
import type { ContextLines } from './context-lines.ts';

export interface ReportDraft {
  /** Its text is not sanitized. */
  readonly diagnosis: Diagnosis;
  /** The fields of the diagnosis, sanitized. */
  readonly answer: DiagnosisAnswer;
  readonly lines: ContextLines;
  /** Formats an ISO time, without the date if it is on the main day of the logs. */
  clock(time: string | undefined): string;
  /** The shell commands that look further. None for pasted or piped input. */
  readonly commands: readonly { readonly command: string; readonly why: string }[];
}

const MAX_NAMES = 12;

/** Whether a finding is about something that failed. */
export function isFailure({ role }: FindingRow): boolean {
  return role === 'root-cause' || role === 'consequence';
}

/** A possible root cause that the verdict does not name as such is only a lead. */
export function roleOf({ role, confirmed }: FindingRow): FindingRow['role'] | 'lead' {
  return role === 'root-cause' && !confirmed ? 'lead' : role;
}

/** `16:32:42.302 to 16:33:07.103 (25 s)` */
export function describePeriod(
  { start, end }: Pick<FindingRow, 'start' | 'end'>,
  { clock }: ReportDraft,
): string {
  if (start === undefined) return '';
  if (end === null) return `from ${clock(start)} until the end of the logs`;
  if (end === undefined || end === start) return `at ${clock(start)}`;
  return `${clock(start)} to ${clock(end)} (${duration(Date.parse(end) - Date.parse(start))})`;
}

export function listNames(names: readonly string[]): string {
  return listAndCount(names, MAX_NAMES);
}
