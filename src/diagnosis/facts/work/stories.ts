/** Collects the rows of each id. */

import { groupIndexes } from '../../../common/group-indexes.ts';
import { isWorkName } from '../../../logs/fields/names.ts';
import { Hash, HashMap } from '../../../table/hashing.ts';
import type { Table } from '../../../table/table.ts';
import { type Rows, timedRows } from '../../run/time-order.ts';
import { type Field, prefixOf } from './fields.ts';
import type { Lines, Step } from './lines.ts';
import { means } from './vocabulary.ts';

/** The rows that name one id, and the step that each is. */
export interface Story {
  /** The id, in the first row. */
  readonly field: Field;
  readonly rows: readonly number[];
  readonly steps: readonly Step[];
}

/** Ids of one sort: those with the same label, or else with the same prefix. */
export interface Family {
  /** `order`, `task`. Not masked. */
  readonly noun: string;
  /** Whether its ids name pieces of work, which are done once, and not objects that are used again and again. */
  readonly isWork: boolean;
  /** In the order in which they begin. */
  readonly stories: readonly Story[];
}

/** Fewer ids do not show what is usual. */
export const MIN_IDS = 8;
/** Checking 100,000 mentions takes about 0.2 s. Ids of work come first, and the others only get what is left of a smaller limit. */
const MAX_MENTIONS = { work: 1_000_000, other: 100_000 };
/** Two outputs of one logger stamp a record at most this far apart. */
const COPY_MS = 2;

interface Sort {
  readonly index: number;
  readonly noun: string;
  readonly isWork: boolean;
  mentions: number;
}

/** An id field of a form, with the sort of its values. */
interface Source {
  readonly field: Field;
  readonly sort: Sort;
}

/**
 * Follows the ids through all rows with a time. A sort of id is followed whole or not at all.
 * @returns also the nouns of the pieces of work that had too many mentions
 */
export async function followIds(lines: Lines): Promise<{ families: Family[]; skipped: string[] }> {
  const { run } = lines;
  const { table } = run;
  const { sources, sorts } = sortIds(lines);
  const followed = new Set<Sort>();
  let capacity = 0;
  for (const sort of sorts.toSorted(
    (a, b) => Number(b.isWork) - Number(a.isWork) || a.mentions - b.mentions,
  )) {
    if (capacity + sort.mentions > (sort.isWork ? MAX_MENTIONS.work : MAX_MENTIONS.other)) continue;
    capacity += sort.mentions;
    followed.add(sort);
  }
  const byForm = sources.map((own) => own.filter(({ sort }) => followed.has(sort)));

  const rows = timedRows(table, run.rows);
  const [mentionRows, mentionIds] = [new Int32Array(capacity), new Int32Array(capacity).fill(-1)];
  const [hash, numbers] = [new Hash(), new HashMap<number>()];
  const firstSources: Source[] = [];
  let count = 0;
  await run.access.forEach({ first: 0, end: capacity > 0 ? rows.length : 0 }, (i) => {
    const row = rows[i] ?? 0;
    for (const source of byForm[table.form[row] ?? 0] ?? []) {
      // Order 7 is not job 7, but the same text is the same id under any label.
      hash.start(source.field.isNumber ? source.sort.index : -1);
      hash.addNumber(table.valueAt(row, source.field.position));
      mentionIds[count] = numbers.get(hash) ?? numbers.add(hash, firstSources.push(source) - 1);
      mentionRows[count++] = row;
    }
  });

  const { starts, members } = groupIndexes(mentionIds, firstSources.length);
  const mentions = members.map((mention) => mentionRows[mention] ?? 0);
  const recurring = new Set(firstSources.flatMap(({ sort }, id) => (sizeOf(starts, id) > 1 ? sort : [])));
  const stories = sorts.map((): Story[] => []);
  await run.access.forEach({ first: 0, end: firstSources.length }, (id) => {
    const source = firstSources[id];
    if (source === undefined || !recurring.has(source.sort)) return;
    const own = mentions.subarray(starts[id], starts[id + 1]);
    stories[source.sort.index]?.push(storyOf(lines, source.field, own));
  });
  return {
    families: [...recurring].map(({ noun, isWork, index }) => ({
      noun,
      isWork,
      stories: stories[index] ?? [],
    })),
    skipped: sorts.flatMap((sort) => (sort.isWork && !followed.has(sort) ? sort.noun : [])),
  };
}

function sizeOf(starts: Int32Array, id: number): number {
  return (starts[id + 1] ?? 0) - (starts[id] ?? 0);
}

/** An id without a telling label, as in `Working on TKT-7`, is of the sort that its prefix has under one. */
function sortIds({ layouts, run }: Lines): { sources: Source[][]; sorts: Sort[] } {
  const isLabeled = (field: Field): boolean =>
    field.noun !== '' && means(field, 'task', 'object', 'record', 'id');
  const labeled = layouts.flatMap((layout) => layout?.ids.filter(isLabeled) ?? []);
  const byPrefix = new Map(labeled.toReversed().map((field) => [prefixOf(field.sample), field]));
  byPrefix.delete('');
  const sorts = new Map<string, Sort>();
  const sources = layouts.map((layout, form) =>
    (layout?.ids ?? []).map((field): Source => {
      const named = isLabeled(field) ? field : byPrefix.get(prefixOf(field.sample));
      const noun = named?.noun ?? prefixOf(field.sample);
      const isWork = named !== undefined && (means(named, 'task') || isWorkName(named.label));
      const sort = sorts.get(noun) ?? { index: sorts.size, noun, isWork, mentions: 0 };
      sort.mentions += run.rowsByForm[form]?.length ?? 0;
      sorts.set(noun, sort);
      return { field, sort };
    }),
  );
  return { sources, sorts: [...sorts.values()] };
}

/** A row that names its id twice counts once, and so does a record that is logged in two formats. */
function storyOf(lines: Lines, field: Field, mentions: Rows): Story {
  const { table } = lines.run;
  const [rows, steps]: [number[], Step[]] = [[], []];
  const latest = new Map<Step, number>();
  for (const row of mentions) {
    const step = lines.stepOf(row);
    const twin = latest.get(step);
    if (twin !== undefined && isCopy(table, twin, row)) continue;
    latest.set(step, row);
    rows.push(row);
    steps.push(step);
  }
  return { field, rows, steps };
}

function isCopy(table: Table, earlier: number, row: number): boolean {
  const isSimultaneous = table.timeOf(row) - table.timeOf(earlier) <= COPY_MS;
  return row === earlier || (isSimultaneous && table.formOf(row).format !== table.formOf(earlier).format);
}

export function firstOf({ rows }: Story): number {
  return rows[0] ?? 0;
}

export function lastOf({ rows }: Story): number {
  return rows.at(-1) ?? 0;
}

/** The rows of a story that are some step. */
export function rowsAt({ rows, steps }: Story, step: Step): number[] {
  return rows.filter((_, i) => steps[i] === step);
}
