/** Collects the rows of each id. */

import { groupIndexes } from '../../../common/group-indexes.ts';
import { isWorkName } from '../../../logs/fields/names.ts';
import { Hash, HashMap } from '../../../table/hashing.ts';
import { type Rows, timedRows } from '../../run/time-order.ts';
import { prefixOf, type WorkField } from './fields.ts';
import type { Lines, WorkLayout, WorkStep } from './lines.ts';
import { means } from './vocabulary.ts';

/** The rows that name one id, and the step that each is. */
export interface Story {
  /** The id, in the first row. */
  readonly field: WorkField;
  readonly rows: readonly number[];
  readonly steps: readonly WorkStep[];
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
/** Following and checking 100,000 mentions takes about 0.2 s. */
const MAX_MENTIONS = 1_000_000;
/** Two outputs of one logger stamp a record at most this far apart. */
const COPY_MS = 2;

/** A family while its ids are collected. */
interface Sort extends Family {
  readonly index: number;
  readonly stories: Story[];
  mentions: number;
  isWanted: boolean;
}

/** An id field of a form, with the sort of its values. */
interface StorySource {
  readonly field: WorkField;
  readonly sort: Sort;
}

/**
 * Follows ids through all rows with a time. A sort of id is followed whole or not at all.
 * @param hasCounter the ids of objects are collected only if some of their lines pass this test
 * @returns also the sorts that had too many mentions
 */
export async function followIds(
  lines: Lines,
  hasCounter: (layout: WorkLayout) => boolean,
): Promise<{ families: Family[]; skipped: Pick<Sort, 'noun' | 'mentions'>[] }> {
  const { table, access } = lines.run;
  const { sources, sorts } = sortIds(lines, hasCounter);
  const followed = new Set<Sort>();
  let capacity = 0;
  // The other sorts may name the same ids under another label.
  const wanted = sorts.filter(({ isWanted }) => isWanted).sort((a, b) => a.mentions - b.mentions);
  for (const sort of new Set(wanted.length > 0 ? [...wanted, ...sorts] : [])) {
    if (capacity + sort.mentions > MAX_MENTIONS) continue;
    capacity += sort.mentions;
    followed.add(sort);
  }
  const byForm = sources.map((own) => own.filter(({ sort }) => followed.has(sort)));

  const rows = timedRows(table, lines.run.rows);
  const [mentionRows, mentionIds] = [new Int32Array(capacity), new Int32Array(capacity).fill(-1)];
  const [hash, numbers] = [new Hash(), new HashMap<number>()];
  const firstSources: StorySource[] = [];
  let count = 0;
  await access.forEach({ first: 0, end: capacity > 0 ? rows.length : 0 }, (i) => {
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
  const recurs = (id: number): boolean => (starts[id + 1] ?? 0) - (starts[id] ?? 0) > 1;
  const recurring = new Set(
    firstSources.flatMap(({ sort }, id) => (sort.isWanted && recurs(id) ? sort : [])),
  );
  await access.forEach({ first: 0, end: firstSources.length }, (id) => {
    const source = firstSources[id];
    if (source === undefined || !recurring.has(source.sort)) return;
    source.sort.stories.push(storyOf(lines, source.field, mentions.subarray(starts[id], starts[id + 1])));
  });
  return { families: [...recurring], skipped: wanted.filter((sort) => !followed.has(sort)) };
}

/** An id without a telling label, as in `Working on TKT-7`, is of the sort that its prefix has under one. */
function sortIds(
  { layouts, run }: Lines,
  hasCounter: (layout: WorkLayout) => boolean,
): { sources: StorySource[][]; sorts: Sort[] } {
  const isLabeled = (field: WorkField): boolean =>
    field.noun !== '' && means(field, 'task', 'object', 'record', 'id');
  const labeled = layouts.flatMap((layout) => layout?.ids.filter(isLabeled) ?? []);
  const byPrefix = new Map(labeled.toReversed().map((field) => [prefixOf(field.sample), field]));
  byPrefix.delete('');
  const sorts = new Map<string, Sort>();
  const sources = layouts.map(
    (layout, form) =>
      layout?.ids.map((field): StorySource => {
        const named = isLabeled(field) ? field : byPrefix.get(prefixOf(field.sample));
        const noun = named?.noun ?? prefixOf(field.sample);
        const isWork = named !== undefined && (means(named, 'task') || isWorkName(named.label));
        const sort = sorts.get(noun) ?? {
          index: sorts.size,
          noun,
          isWork,
          isWanted: isWork,
          mentions: 0,
          stories: [],
        };
        sort.isWanted ||= hasCounter(layout);
        sort.mentions += run.rowsByForm[form]?.length ?? 0;
        sorts.set(noun, sort);
        return { field, sort };
      }) ?? [],
  );
  return { sources, sorts: [...sorts.values()] };
}

/** A row that names its id twice counts once, and so does a record that is logged in two formats. */
function storyOf(lines: Lines, field: WorkField, mentions: Rows): Story {
  const { table } = lines.run;
  const [rows, steps]: [number[], WorkStep[]] = [[], []];
  for (const row of mentions) {
    const [{ step }, last = -1] = [lines.layoutOf(row), rows.at(-1)];
    const isCopy =
      step === steps.at(-1) &&
      table.timeOf(row) - table.timeOf(last) <= COPY_MS &&
      table.formOf(row).format !== table.formOf(last).format;
    if (row === last || isCopy) continue;
    rows.push(row);
    steps.push(step);
  }
  return { field, rows, steps };
}

export function firstOf({ rows }: Story): number {
  return rows[0] ?? 0;
}

export function lastOf({ rows }: Story): number {
  return rows.at(-1) ?? 0;
}

/** The rows of a story that are some step. */
export function rowsAt({ rows, steps }: Story, step: WorkStep): number[] {
  return rows.filter((_, i) => steps[i] === step);
}
