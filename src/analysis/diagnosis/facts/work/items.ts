/**
 * Collects the rows (log records) that name each id, such as `order 17`, and groups the ids by type. The
 * other checks of this folder compare the ids of one type. A mention is one occurrence of an id in a row, and
 * a step is the type of line that the row is.
 */

import { groupIndexes } from '#common/group-indexes';
import { type Rows, timedRows } from '#common/time-order';
import { isWorkName } from '#formats/logs/fields/names';
import { Hash, HashMap } from '#telemetry/table/hashing';
import { prefixOf, type WorkField } from './fields.ts';
import type { Lines, WorkLayout, WorkStep } from './lines.ts';
import { means } from './vocabulary.ts';

/** The rows that name one id, and the step that each is. */
export interface WorkItem {
  /** The id, in the first row. */
  readonly field: WorkField;
  readonly rows: readonly number[];
  readonly steps: readonly WorkStep[];
}

/** Ids of one type: those with the same label, or else with the same prefix. */
export interface Family {
  /** `order`, `task`. Not masked. */
  readonly noun: string;
  /** Whether its ids name pieces of work, which are done once, and not objects that are used again and again. */
  readonly isWork: boolean;
  /** In the order in which they begin. */
  readonly items: readonly WorkItem[];
}

/** Fewer ids do not show what is usual. */
export const MIN_IDS = 8;
/** Following and checking 100,000 mentions takes about 0.2 s. */
const MAX_MENTIONS = 1_000_000;
/** Ids that are not known to name work are followed only if that costs next to nothing. */
const MAX_OTHER_MENTIONS = 20_000;
/** Two outputs of one logger stamp a record at most this far apart. */
const COPY_MS = 2;

/** A family while its ids are collected. */
interface IdType extends Family {
  readonly index: number;
  readonly items: WorkItem[];
  mentions: number;
  isWanted: boolean;
}

/** An id field of a form, with the type of its values. */
interface ItemSource {
  readonly field: WorkField;
  readonly idType: IdType;
}

/**
 * Follows ids through all rows with a time. A type of id is followed whole or not at all.
 * @param hasCounter the ids of objects are collected however many they are if some of their lines pass this test
 * @returns also the types that had too many mentions
 */
export async function followIds(
  lines: Lines,
  hasCounter: (layout: WorkLayout) => boolean,
): Promise<{ families: Family[]; skipped: Pick<IdType, 'noun' | 'mentions'>[] }> {
  const { table, access } = lines.run;
  const { sources, idTypes } = classifyIds(lines, hasCounter);
  const followed = new Set<IdType>();
  let capacity = 0;
  // The other types may name the same ids under another label.
  const wanted = idTypes.filter(({ isWanted }) => isWanted).sort((a, b) => a.mentions - b.mentions);
  const isCheap = ({ mentions }: IdType): boolean => mentions <= MAX_OTHER_MENTIONS;
  for (const idType of new Set([...wanted, ...(wanted.length > 0 ? idTypes : idTypes.filter(isCheap))])) {
    if (capacity + idType.mentions > MAX_MENTIONS) continue;
    capacity += idType.mentions;
    followed.add(idType);
  }
  const byVariant = sources.map((formSources) => formSources.filter(({ idType }) => followed.has(idType)));

  const rows = timedRows(table, lines.run.rows);
  const [mentionRows, mentionIds] = [new Int32Array(capacity), new Int32Array(capacity).fill(-1)];
  const [hash, numbers] = [new Hash(), new HashMap<number>()];
  const firstSources: ItemSource[] = [];
  let count = 0;
  await access.forEach({ first: 0, end: capacity > 0 ? rows.length : 0 }, (i) => {
    const row = rows[i] ?? 0;
    for (const source of byVariant[lines.run.variant[row] ?? 0] ?? []) {
      // Order 7 is not job 7, but the same text is the same id under any label.
      hash.start(source.field.isNumber ? source.idType.index : -1);
      hash.addNumber(table.valueAt(row, source.field.position));
      mentionIds[count] = numbers.get(hash) ?? numbers.add(hash, firstSources.push(source) - 1);
      mentionRows[count++] = row;
    }
  });

  const { starts, members } = groupIndexes(mentionIds, firstSources.length);
  const mentions = members.map((mention) => mentionRows[mention] ?? 0);
  const recurs = (id: number): boolean => (starts[id + 1] ?? 0) - (starts[id] ?? 0) > 1;
  const recurring = new Set(
    firstSources.flatMap(({ idType }, id) =>
      (idType.isWanted || isCheap(idType)) && recurs(id) ? idType : [],
    ),
  );
  await access.forEach({ first: 0, end: firstSources.length }, (id) => {
    const source = firstSources[id];
    if (source === undefined || !recurring.has(source.idType)) return;
    source.idType.items.push(itemOf(lines, source.field, mentions.subarray(starts[id], starts[id + 1])));
  });
  return { families: [...recurring], skipped: wanted.filter((idType) => !followed.has(idType)) };
}

/**
 * An id without a telling label, as in `Working on TKT-7`, is of the type that its prefix has in lines that
 * do label it, as in `ticket=TKT-3`.
 */
function classifyIds(
  { layouts, run }: Lines,
  hasCounter: (layout: WorkLayout) => boolean,
): { sources: ItemSource[][]; idTypes: IdType[] } {
  const isLabeled = (field: WorkField): boolean =>
    field.noun !== '' && means(field, 'task', 'object', 'record', 'id');
  const labeled = layouts.flatMap((layout) => layout?.ids.filter(isLabeled) ?? []);
  const byPrefix = new Map(labeled.toReversed().map((field) => [prefixOf(field.sample), field]));
  byPrefix.delete('');
  const idTypes = new Map<string, IdType>();
  const sources = layouts.map(
    (layout, variant) =>
      layout?.ids.map((field): ItemSource => {
        const named = isLabeled(field) ? field : byPrefix.get(prefixOf(field.sample));
        const noun = named?.noun ?? prefixOf(field.sample);
        const isWork = named !== undefined && (means(named, 'task') || isWorkName(named.label));
        const idType = idTypes.get(noun) ?? {
          index: idTypes.size,
          noun,
          isWork,
          isWanted: isWork,
          mentions: 0,
          items: [],
        };
        idType.isWanted ||= hasCounter(layout);
        idType.mentions += run.rowsByVariant[variant]?.length ?? 0;
        idTypes.set(noun, idType);
        return { field, idType };
      }) ?? [],
  );
  return { sources, idTypes: [...idTypes.values()] };
}

/** A row that names its id twice counts once, and so does a record that is logged in two formats. */
function itemOf(lines: Lines, field: WorkField, mentions: Rows): WorkItem {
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

export function firstOf({ rows }: WorkItem): number {
  return rows[0] ?? 0;
}

export function lastOf({ rows }: WorkItem): number {
  return rows.at(-1) ?? 0;
}

/** The rows of an item that are some step. */
export function rowsAt({ rows, steps }: WorkItem, step: WorkStep): number[] {
  return rows.filter((_, i) => steps[i] === step);
}
