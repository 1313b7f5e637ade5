/**
 * Checks a recalled *memory* (a stored note on an earlier incident) against the current logs: which of its stored lines
 * they have, and whether they share only an *effect*, such as a timeout, and not the cause. The stored lines are the
 * *evidence* that the author cited, and the *fingerprint*: the log templates that marked the incident in its analysis.
 */

import { extname } from 'node:path';
import type { RecalledMemory } from '#common/answer-fields';
import { firstOfEach } from '#common/collections';
import { truncateText } from '#common/shorten';
import type { LineRole, RecordFinder } from '#formats/logs/templates/fingerprint';
import { isErrorLine } from './fingerprint-lines.ts';
import type { MemoryRecord } from './store/record.ts';
import { lineOfChange, lineOfEvidence, type StoredLine } from './stored-lines.ts';

/** The input of an analysis. */
export interface SearchedLogs {
  find: RecordFinder;
  /** Its files of spans and metrics, which `find` does not search. */
  otherFiles: readonly string[];
}

export type Comparison = Pick<RecalledMemory, 'present' | 'absent' | 'more_present' | 'more_absent'> & {
  isEffectOnly: boolean;
  lacksEvidence: boolean;
};

interface ComparedLine extends StoredLine {
  isEvidence: boolean;
  /** Whether the line was among the errors of the memory's linked analysis. */
  wasError: boolean;
  /** Whether the line may come from a file of spans or metrics, which is not searched. */
  mayBeElsewhere: boolean;
}

/** Besides the evidence, this many leading lines of a fingerprint are compared. */
const MAX_FINGERPRINT_LINES = 8;
const MAX_LISTED = 3;
const MAX_LINE_CHARS = 140;

/**
 * Compares each memory with the logs. A line that was not found is listed as absent only if the search was complete.
 */
export async function compareLines(
  memories: readonly MemoryRecord[],
  logs: SearchedLogs,
): Promise<Comparison[]> {
  const linesByMemory = memories.map((memory) => linesOf(memory, logs));
  const records = linesByMemory.flat().flatMap((line) => line.records);
  const results = await logs.find(records);
  const resultOf = new Map(records.map((record, i) => [record, results[i] ?? 'unknown']));
  return linesByMemory.map((lines) => {
    const present: (ComparedLine & { roles: LineRole[] })[] = [];
    const absent: ComparedLine[] = [];
    for (const line of lines) {
      const found = line.records.map((record) => resultOf.get(record));
      const roles = found.filter((result) => typeof result === 'object');
      if (roles.length === found.length) present.push({ ...line, roles });
      else if (found.includes('absent') && !line.mayBeElsewhere) absent.push(line);
    }
    return {
      present: listed(present),
      absent: listed(absent),
      ...(present.length > MAX_LISTED && { more_present: present.length - MAX_LISTED }),
      ...(absent.length > MAX_LISTED && { more_absent: absent.length - MAX_LISTED }),
      isEffectOnly: isEffectOnly(present, absent),
      lacksEvidence: absent.some(({ isEvidence }) => isEvidence),
    };
  });
}

/** The evidence, then the lines of the fingerprint that it does not quote. */
function linesOf({ evidence, fingerprint }: MemoryRecord, { otherFiles }: SearchedLogs): ComparedLine[] {
  const logged = (fingerprint?.incident ?? []).flatMap((change): ComparedLine | [] => {
    const line = lineOfChange(change);
    return line ? { ...line, isEvidence: false, wasError: isErrorLine(change), mayBeElsewhere: false } : [];
  });
  const cited = evidence.flatMap((item): ComparedLine | [] => {
    const line = lineOfEvidence(item);
    if (line === undefined) return [];
    return {
      ...line,
      isEvidence: true,
      wasError: logged.some((other) => other.wasError && isSameLine(line, other)),
      mayBeElsewhere: otherFiles.some((path) => extname(path) === extname(item.file)),
    };
  });
  const uncited = logged.filter((line) => !cited.some((other) => isSameLine(line, other)));
  return firstOfEach([...cited, ...uncited.slice(0, MAX_FINGERPRINT_LINES)], ({ text }) => text);
}

function isSameLine(a: StoredLine, b: StoredLine): boolean {
  const isIn = ({ records }: StoredLine, { text }: StoredLine): boolean =>
    records.every(({ test }) => test(text));
  return isIn(a, b) || isIn(b, a);
}

/**
 * Whether the logs share only an effect with a memory, given that they have some of its lines and lack others. With
 * none of the evidence present, they do, and with all of it, they do not. Otherwise, and for a memory without evidence,
 * they do if each present line is either one that nearly any fault leads to, or a complaint while the cited cause (a
 * line that is not an error) is missing.
 */
function isEffectOnly(
  present: readonly (ComparedLine & { roles: LineRole[] })[],
  absent: readonly ComparedLine[],
): boolean {
  const roles = present.flatMap((line) => line.roles);
  if (roles.length === 0 || absent.length === 0) return false;
  const cited = present.filter(({ isEvidence }) => isEvidence);
  const lacking = absent.filter(({ isEvidence }) => isEvidence);
  if (cited.length === 0 && lacking.length > 0) return true;
  if (cited.length > 0 && lacking.length === 0) return false;
  const lacksCause = cited.every(({ wasError }) => wasError) && lacking.some(({ wasError }) => !wasError);
  return roles.every(({ isEffect, isComplaint }) => isEffect || (isComplaint && lacksCause));
}

function listed(lines: readonly StoredLine[]): string[] {
  return lines.slice(0, MAX_LISTED).map(({ text }) => truncateTemplate(text));
}

/** Truncates without leaving a part of the wildcard `<*>`, which would read as text of the log. */
function truncateTemplate(template: string): string {
  const text = truncateText(template, MAX_LINE_CHARS);
  const part = ['<…', '<*…'].find((end) => text.endsWith(end));
  return part === undefined ? text : `${text.slice(0, -part.length)}…`;
}
