/** Collects the records of each id, and groups the ids that can be compared. */

import { connectedComponents, distinct, groupBy, memoize, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { isProblem } from '../../../logs/event.ts';
import { compareExcerpts } from '../../read/excerpt.ts';
import type { ChosenId } from './choose-ids.ts';
import type { IdRecord, RecordKind } from './id-records.ts';

/** One record of an id. */
export interface Step {
  /** Equal for records that say the same about different ids. */
  readonly kind: string;
  /** Who took the step: a named worker or agent, a logger in a shared file, or else the node. */
  readonly actor: string;
  readonly entry: IdRecord;
}

/** The records of one id, in time order. */
export interface Story extends Pick<ChosenId, 'weight'> {
  readonly steps: readonly Step[];
  readonly first: Step;
  readonly last: Step;
}

/** Ids that began with the same step, and so can be compared. */
export interface Cohort {
  /** In the order in which they began. */
  readonly stories: readonly Story[];
  /** Up to this time, no record of them is missing. */
  readonly untilMs: number;
}

/** The fewest ids that show what is usual. */
export const MIN_IDS = 20;

/** The ids of one form that can be compared, by the step with which they began. */
export function cohortsOf(
  ids: readonly ChosenId[],
  untilMs: number,
  templateText: (id: number) => string,
): Cohort[] {
  const all = ids
    .map(({ weight, records }) => ({ weight, records: inOrder(records) }))
    .sort(({ records: [a] }, { records: [b] }) => (a && b ? compareExcerpts(a, b) : 0));
  const actorOf = actorsOf(ids.map(({ records }) => records));
  const stages = stagesOf(all.slice(0, MIN_IDS).map(({ records }) => records));
  const nameOf = memoize(
    (kind: RecordKind) =>
      kindOf(kind, templateText) + stages.map((name) => `,${kind.parts.get(name) ?? ''}`).join(''),
  );
  const stories = all.flatMap(({ weight, records }): Story | [] => {
    const steps = records.map((entry): Step => ({ kind: nameOf(entry.kind), actor: actorOf(entry), entry }));
    const [first, last] = [steps[0], steps.at(-1)];
    return first && last ? { weight, steps, first, last } : [];
  });
  const openingOf = openingsOf(stories);
  const deploymentOf = deploymentsOf(stories);
  const cohortOf = ({ first: { kind, entry } }: Story): string =>
    `${deploymentOf.get(entry.stream)} ${entry.idName} ${openingOf(kind)}`;
  return [...groupBy(stories, cohortOf).values()]
    .filter(({ length }) => length >= MIN_IDS)
    .map((own) => ({ stories: own, untilMs }));
}

/**
 * Numbers the groups of nodes that pass ids to each other. Groups that share no id may run the same software with other
 * steps. Nodes that keep their ids to themselves have no number, and are compared with each other.
 */
function deploymentsOf(stories: readonly Story[]): Map<string, number> {
  const links = stories
    .map(({ steps }) => distinct(steps.map(({ entry }) => entry.stream)))
    .filter(({ length }) => length > 1);
  const groups = connectedComponents(distinct(links.flat()), links);
  return new Map(groups.flatMap((nodes, i) => nodes.map((node): [string, number] => [node, i])));
}

/** The id of a story as its first record has it. This parses the record. */
export function idOf({ first }: Story): string {
  return first.entry.id;
}

/** The number of ids that some stories stand for. */
export function countIds(stories: readonly Story[]): number {
  return Math.round(sumBy(stories, ({ weight }) => weight));
}

/** Sorts records by time, and drops the second copy of a line that was collected twice. */
function inOrder(records: readonly IdRecord[]): IdRecord[] {
  return records.toSorted(compareExcerpts).filter((one, i, sorted) => {
    const previous = sorted[i - 1];
    if (previous?.timeMs !== one.timeMs || previous.kind !== one.kind) return true;
    return previous.record.event.raw !== one.record.event.raw;
  });
}

/** Two first steps are the same if they share this many leading words, and most of the shorter one. */
const MIN_OPENING_WORDS = 3;
const MAX_OPENINGS = 100;

/** Joins the first steps that differ only in a detail at their end, such as the channel through which the work came. */
function openingsOf(stories: readonly Story[]): (kind: string) => string {
  const later = new Set<string>();
  for (const { steps, first } of stories)
    for (const { kind } of steps) if (kind !== first.kind) later.add(kind);
  const known = distinct(stories.map(({ first }) => first.kind))
    .filter((kind) => !later.has(kind))
    .slice(0, MAX_OPENINGS);
  const areAlike = (a: readonly string[], b: readonly string[]): boolean => {
    const shared = a.findIndex((word, i) => word !== b[i]);
    return shared < 0 || shared >= Math.max(MIN_OPENING_WORDS, (Math.min(a.length, b.length) + 1) / 2);
  };
  return memoize(
    (kind: string) =>
      known.find((other) => !later.has(kind) && areAlike(kind.split(' '), other.split(' '))) ?? kind,
  );
}

/** The kind of a record: its template and its events, because a template like `job <*> <*>` covers several events. */
export function kindOf(
  { templateId, events }: Pick<RecordKind, 'templateId' | 'events'>,
  templateText: (id: number) => string,
): string {
  return `${templateText(templateId)} ${[...events].sort().join()}`;
}

/** The names, such as `queue`, that tell the steps of one id apart: those with several values in most first ids. */
function stagesOf(first: readonly (readonly IdRecord[])[]): string[] {
  const varying = first.flatMap((records) => {
    const pairs = records.flatMap(({ kind }) => [...kind.parts]);
    return [...groupBy(pairs, ([name]) => name)].flatMap(([name, own]) =>
      own.some(([, value]) => value !== own[0]?.[1]) ? name : [],
    );
  });
  return [...tally(varying)].flatMap(([name, count]) => (count * 2 > first.length ? name : []));
}

function actorsOf(stories: Iterable<readonly IdRecord[]>): (record: IdRecord) => string {
  const streams = new Map<string | undefined, Set<string>>();
  for (const records of stories)
    for (const { writer, stream } of records)
      streams.set(writer, (streams.get(writer) ?? new Set<string>()).add(stream));
  const own = groupBy(
    [...streams].filter(([name, { size }]) => name !== undefined && size === 1),
    ([, [stream]]) => stream,
  );
  // A name that several nodes use is a module of their program, and a node with one name is that actor.
  const shared = new Set(
    [...own.values()].flatMap((names) => (names.length > 1 ? names.map(([name]) => name) : [])),
  );
  return ({ writer, stream }) => (writer !== undefined && shared.has(writer) ? writer : stream);
}

/** Whether a step reports that something went wrong or is tried again. */
export function isSetback({ entry }: Step): boolean {
  const { level, events } = entry.kind;
  return isProblem(level) || events.has('fail') || events.has('retry') || events.has('expire');
}
