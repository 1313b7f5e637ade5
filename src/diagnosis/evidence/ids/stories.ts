/** Finds the ids in the logs by how they are used, and collects the records of each. */

import { append, distinct, groupBy, memoize, tally } from '../../../common/collections.ts';
import { isProblem } from '../../../logs/event.ts';
import { isIdName, isTopologyName } from '../../../logs/fields/names.ts';
import type { Vocabulary } from '../../scan/statements/vocabulary.ts';
import { type Entry, isNumeric, type Records } from '../coordination/records.ts';

/** One record of an id. */
export interface Step {
  /** Equal for records that say the same about different ids. */
  readonly kind: string;
  /** Who took the step: a named worker or agent, a logger in a shared file, or else the node. */
  readonly actor: string;
  readonly entry: Entry;
}

/** The records of one id, in time order. */
export interface Story {
  readonly id: string;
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

/** Fewer ids do not show what is usual. */
export const MIN_IDS = 20;
const MAX_ID_CHARS = 64;
const RANDOM_ID = /^[\da-f][\da-f-]{6,62}[\da-f]$|^[\dA-Z]{20,32}$/i;
/** `TKT-7`, `job_17`, `req-9f3c1a`. */
const PREFIXED_ID = /^([a-z]{1,24}(?:[-_:][a-z]{1,24}){0,3}[-_]|[a-z]{1,24}(?=\d{1,20}$))[\da-z_-]{1,48}$/i;

/** What the ids of one sort have in common: a prefix, a length, or for plain numbers their name. */
function formOf(name: string, value: string, vocabulary: Vocabulary): string | undefined {
  if (value.length > MAX_ID_CHARS || !/\d/.test(value) || vocabulary.means(name, 'worker')) return undefined;
  if (/^\d+$/.test(value)) {
    const isId = (vocabulary.means(name, 'id', 'task') || isIdName(name)) && !isTopologyName(name);
    const noun = vocabulary.wordsOf(name).findLast((word) => word !== 'id') ?? 'id';
    return isId && !vocabulary.means(name, 'attempt', 'position') ? `#${noun}` : undefined;
  }
  if (isNumeric(value)) return undefined;
  return RANDOM_ID.test(value) ? `?${value.length}` : PREFIXED_ID.exec(value)?.[1];
}

/** The ids of some records that can be compared, by the step with which they began. */
export function cohortsOf(records: Records, templateText: (id: number) => string): Cohort[] {
  const { vocabulary } = records;
  const idsOf = memoize(({ values }: Entry) => {
    const ids: { form: string; id: string; name: string }[] = [];
    for (const [name, id] of values) {
      const form = formOf(name, id, vocabulary);
      if (form !== undefined) ids.push({ form, id, name });
    }
    return ids;
  });
  // An id links several kinds of records, and one kind of record has many ids.
  const seen = records.probes.flatMap((probe) => idsOf(probe).map((one) => ({ ...one, probe })));
  const forms = [...groupBy(seen, ({ form }) => form)].flatMap(([form, own]) => {
    const kinds = groupBy(own, ({ probe }) => kindOf(probe, templateText));
    const varies = [...kinds.values()].some((some) => new Set(some.map(({ id }) => id)).size > 2);
    return (kinds.size > 1 && varies) || new Set(own.map(({ id }) => id)).size > 4 ? form : [];
  });
  return forms.flatMap((form) => {
    const has = (entry: Entry): boolean => idsOf(entry).some((one) => one.form === form);
    const { entries, untilMs } = records.select(has);
    const timed = entries.filter((entry) => entry.timeMs > 0 && entry.timeMs <= untilMs && has(entry));
    const actorOf = actorsOf(timed, vocabulary);
    const byId = new Map<string, Entry[]>();
    const names = new Map<string, string>();
    for (const entry of timed)
      for (const { id, name } of idsOf(entry).filter((one) => one.form === form)) {
        // A line that was collected twice is one step.
        if (byId.get(id)?.at(-1)?.record.event.raw !== entry.record.event.raw) append(byId, id, entry);
        if (!names.has(id)) names.set(id, name);
      }
    const stages = stagesOf([...byId.values()], vocabulary);
    const stepOf = (entry: Entry): Step => ({
      kind: kindOf(entry, templateText) + stages.map((name) => `,${entry.values.get(name) ?? ''}`).join(''),
      actor: actorOf(entry),
      entry,
    });
    const stories = [...byId].flatMap(([id, records]): Story | [] => {
      const own = records.map(stepOf);
      const [first, last] = [own[0], own.at(-1)];
      return first && last ? { id, steps: own, first, last } : [];
    });
    const openingOf = openingsOf(stories);
    return [...groupBy(stories, ({ id, first }) => `${names.get(id)} ${openingOf(first.kind)}`).values()]
      .filter(({ length }) => length >= MIN_IDS)
      .map((own) => ({ stories: own, untilMs }));
  });
}

/** Two first steps are the same if they share this many leading words, and most of the shorter one. */
const MIN_OPENING_WORDS = 3;
const MAX_OPENINGS = 100;

/** Joins the first steps that differ only in a detail at their end, such as the channel through which the work came. */
function openingsOf(stories: readonly Story[]): (kind: string) => string {
  const later = new Set(
    stories.flatMap(({ steps, first }) => steps.flatMap(({ kind }) => (kind === first.kind ? [] : kind))),
  );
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

/** One template may cover several events, as `job <*> <*>` does. */
function kindOf({ templateId, events }: Entry, templateText: (id: number) => string): string {
  return `${templateText(templateId)} ${[...events].sort().join()}`;
}

/** The names, such as `queue` or `stage`, that tell the steps of one id apart. Most of the first ids have several values. */
function stagesOf(stories: readonly (readonly Entry[])[], vocabulary: Vocabulary): string[] {
  const first = stories.slice(0, MIN_IDS);
  const varying = first.flatMap((entries) => {
    const pairs = entries.flatMap(({ values }) =>
      [...values].filter(([name, value]) => vocabulary.means(name, 'part') && !/\d/.test(value)),
    );
    return [...groupBy(pairs, ([name]) => name)].flatMap(([name, own]) =>
      own.some(([, value]) => value !== own[0]?.[1]) ? name : [],
    );
  });
  return [...tally(varying)].flatMap(([name, count]) => (count * 2 > first.length ? name : []));
}

function actorsOf(entries: readonly Entry[], vocabulary: Vocabulary): (entry: Entry) => string {
  const isWorker = memoize(
    (name: string) => vocabulary.means(name, 'worker') && !vocabulary.means(name, 'unrelated'),
  );
  const nameOf = memoize(({ record: { event }, values }: Entry): string | undefined => {
    for (const name of event.fields ? values.keys() : [])
      if (isWorker(name) && event.fields?.[name]) return values.get(name);
    return event.component;
  });
  const streams = new Map<string | undefined, Set<string>>();
  for (const entry of entries) {
    const name = nameOf(entry);
    streams.set(name, (streams.get(name) ?? new Set<string>()).add(entry.stream));
  }
  const own = groupBy(
    [...streams].filter(([name, { size }]) => name !== undefined && size === 1),
    ([, [stream]]) => stream,
  );
  // A name that several nodes use is a module of their program, and a node with one name is that actor.
  const shared = new Set(
    [...own.values()].flatMap((names) => (names.length > 1 ? names.map(([name]) => name) : [])),
  );
  return (entry) => {
    const name = nameOf(entry);
    return name !== undefined && shared.has(name) ? name : entry.stream;
  };
}

/** Whether a step reports that something went wrong or is tried again. */
export function isSetback({ entry: { level, events } }: Step): boolean {
  return isProblem(level) || events.has('fail') || events.has('retry') || events.has('expire');
}
