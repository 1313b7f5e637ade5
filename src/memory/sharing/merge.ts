/**
 * A three-way merge of the user's unsynced edits (*ours*) into a shared memory whose file (*theirs*) may have changed
 * since. A field's *base* is the value that the edit started from. `CLAIM` names the fields that state an explanation,
 * and `JUDGMENT` those that confirm or refute it.
 */

import { isDeepStrictEqual } from 'node:util';
import { firstOfEach } from '#common/collections';
import { isObject, membersOf, parseJson } from '#common/json';
import type { HistoryEntry } from '../store/memories.ts';
import { CLAIM, isRefuted, JUDGMENT, type NewRecord } from '../store/record.ts';
import { BASES } from '../store/shared-files.ts';

export interface Merged {
  record: NewRecord;
  /**
   * The edited fields that conflict with the file's changes. They keep the file's value, and the user's value is noted
   * in the content.
   */
  conflicts: string[];
}

/** An update only appends to these. */
const APPENDED = new Set(['evidence', 'links', 'ruled_out']);
/** The items of these lists work only together, so two versions are never mixed. */
const INDIVISIBLE = new Set(['fault']);
/** Values that a person cannot read. Linking the analysis again restores them. */
const LEARNED = new Set(['fingerprint', 'baseline']);
const CONFLICT = 'Conflicting edit';

/**
 * @param edits the user's unsynced edits, as JSON from `editsOf`
 * @param history gives the former values, for edits that were stored without their bases
 */
export function mergeEdits(
  file: NewRecord,
  edits: string | undefined,
  history: () => HistoryEntry[],
): Merged {
  const { [BASES]: bases, ...edited } = membersOf(parseJson(edits ?? '{}'));
  const theirs = membersOf(JSON.parse(JSON.stringify(file)));
  const merged: Record<string, unknown> = {};
  const conflicts: string[] = [];
  const isChanged = (name: string): boolean =>
    name in membersOf(bases) &&
    ![membersOf(bases)[name], ...(name in edited ? [edited[name]] : [])].some((value) =>
      isSame(name, value, theirs[name] ?? null),
    );
  // A refutation holds only for the claim that it was about, whichever side made it.
  const disputed = [
    ...(isRefuted(edited) && CLAIM.some(isChanged) ? JUDGMENT : []),
    ...(isRefuted(theirs) && JUDGMENT.some(isChanged) ? CLAIM : []),
  ];
  for (const [name, ours] of Object.entries(edited)) {
    const other = theirs[name] ?? null;
    const known = name in membersOf(bases) ? [membersOf(bases)[name]] : formerValues(history(), name);
    const seen = disputed.includes(name) ? [ours] : [ours, ...known];
    if (Array.isArray(ours) && Array.isArray(other) && !INDIVISIBLE.has(name))
      merged[name] = mergeLists(APPENDED.has(name) ? [] : known.flat(), ours, other);
    else if (name === 'is_json' || seen.some((value) => isSame(name, value, other)))
      merged[name] = ours ?? undefined;
    else conflicts.push(name);
  }
  if (conflicts.includes('content')) merged.is_json = file.is_json;
  const record: NewRecord = { ...file, ...merged };
  for (const name of conflicts)
    if (!LEARNED.has(name)) record.content = withConflict(record, name, edited[name]);
  return { record, conflicts };
}

/** Whether a value that the user saw or wrote is the file's. */
function isSame(name: string, value: unknown, other: unknown): boolean {
  return isDeepStrictEqual(value, other) || (name === 'content' && withoutConflicts(String(value)) === other);
}

function formerValues(history: readonly HistoryEntry[], name: string): unknown[] {
  return [null, ...history.map(({ details }) => membersOf(membersOf(details).was)[name] ?? null)];
}

/** The items of both lists, less those that either side removed. */
function mergeLists(
  base: readonly unknown[],
  ours: readonly unknown[],
  theirs: readonly unknown[],
): unknown[] {
  const isKept = (item: unknown): boolean =>
    !base.includes(item) || (ours.includes(item) && theirs.includes(item));
  return firstOfEach([...theirs, ...ours], (item) => JSON.stringify(item)).filter(isKept);
}

function withConflict({ content, is_json }: NewRecord, name: string, value: unknown): string {
  const shown = formatValue(name, value);
  const label = `${CONFLICT} of ${name.replace(/_ms$/, '_at')}`;
  const data = is_json ? parseJson(content) : undefined;
  if (isObject(data)) return JSON.stringify({ ...data, [label]: shown });
  if (is_json) return JSON.stringify([data, { [label]: shown }]);
  const note = `\n\n${label}: ${shown}`;
  return content.includes(note) ? content : content + note;
}

function formatValue(name: string, value: unknown): string {
  if (name.endsWith('_ms') && typeof value === 'number') return new Date(value).toISOString();
  return Array.isArray(value) ? JSON.stringify(value) : String(value ?? 'none');
}

/** The content without its notes on conflicts, so that an edit of merged content can be compared with the file. */
function withoutConflicts(content: string): string {
  const data = parseJson(content);
  if (!isObject(data)) return content.split(`\n\n${CONFLICT} of `, 1)[0] ?? '';
  return JSON.stringify(
    Object.fromEntries(Object.entries(data).filter(([key]) => !key.startsWith(CONFLICT))),
  );
}
