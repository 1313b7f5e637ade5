/**
 * Reads a file of state, which is saved output of kubectl, docker or systemctl. It splits the file into sections, one
 * for each command, and gives each to the reader for its syntax, which adds objects and events to a snapshot.
 */

import type { Located } from '../files/content.ts';
import { type LinesReport, type ReadLinesOptions, readLines } from '../files/read-lines.ts';
import type { Snapshot } from './api-object.ts';
import { readDescriptions } from './describe.ts';
import { readDocuments } from './documents.ts';
import { type Section, SectionSplitter } from './sections.ts';
import { readTable } from './tables.ts';
import { readUnit } from './units.ts';

/** A truncated line would damage its document, and an annotation can hold a whole manifest. */
const MAX_LINE_BYTES = 64 * 2 ** 20;

export function readSection(section: Section, into: Snapshot): void {
  const { syntax, hints } = section;
  if (syntax === 'table') readTable(section, hints, into);
  else if (syntax === 'describe') readDescriptions(section, hints, into);
  else if (syntax === 'unit') into.objects.push(readUnit(section));
  else readDocuments(section, syntax, hints, into);
}

/** Adds the state in a file to a snapshot. `logLines` counts the lines between its sections that belong to a log. */
export async function readState(
  file: Located & { name: string },
  into: Snapshot,
  options: ReadLinesOptions = {},
): Promise<LinesReport & { logLines: number }> {
  let logLines = 0;
  const splitter = new SectionSplitter(file.name, file.path, {
    section: (section) => readSection(section, into),
    log(_text, _line, isJournal) {
      if (!isJournal) logLines++;
      return true;
    },
  });
  const report = await readLines(file, (text, line) => void splitter.push(text, line), {
    maxLineBytes: MAX_LINE_BYTES,
    ...options,
  });
  splitter.end();
  return { ...report, logLines };
}
