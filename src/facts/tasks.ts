import { isProblem } from '../logs/event.ts';
import { median } from '../statistics/quantile.ts';
import type { FactCollector } from './fact-collector.ts';
import { isRequestName, isWorkName, roleOfField } from './fields/names.ts';
import { type KeptRecord, recordValues } from './fields/values.ts';

/** Who had which task when, and what else the logs say of each. */
export interface TaskLedger {
  pools: readonly WorkerPool[];
  /** By stream; only those of whom every record was kept. */
  mentions: ReadonlyMap<string, Mentions>;
}

/** Beyond so many records in all, only a closer look at some minutes follows tasks. */
const MAX_RECORDS = 60_000;

/** The ledger of some streams; empty where their logs are too long to follow each task. */
export function taskLedger(collectors: readonly FactCollector[]): TaskLedger {
  const mentions = new Map<string, Mentions>();
  const isShort = collectors.reduce((sum, { activity }) => sum + activity.total, 0) <= MAX_RECORDS;
  for (const collector of isShort && collectors.length > 1 ? collectors : []) {
    const own = collectMentions(collector);
    if (own !== undefined) mentions.set(collector.stream, own);
  }
  return { pools: workerPools(mentions), mentions };
}

/** A record that names something by an id. */
export interface Mention {
  /** Where the id stands: the kind of record and the name of the value. */
  slot: string;
  timeMs: number;
  isProblem: boolean;
  record: KeptRecord;
}

/** All that one stream says of each id, in order of time. */
export type Mentions = ReadonlyMap<string, readonly Mention[]>;

/** What may be a task in the records of a stream; undefined where not all of these were kept. */
export function collectMentions({ templates }: FactCollector): Mentions | undefined {
  if ([...templates.values()].some(({ kept, count }) => kept.length < count)) return undefined;
  const mentions = new Map<string, Mention[]>();
  for (const [templateId, { kept, level }] of templates)
    for (const record of kept) {
      const { timeMs } = record.event;
      if (timeMs === undefined) continue;
      for (const [id, name] of idsIn(record)) {
        const mention = { slot: `${templateId} ${name}`, timeMs, isProblem: isProblem(level), record };
        const known = mentions.get(id);
        if (known) known.push(mention);
        else mentions.set(id, [mention]);
      }
    }
  for (const own of mentions.values())
    own.sort((a, b) => a.timeMs - b.timeMs || a.record.event.line - b.record.event.line);
  return mentions;
}

/** One word with a digit in it: ids are told in titles, where no sentence of a log may stand. */
const ID = /^(?=\D*\d)[\w:./@-]{1,64}$/;

/** Each id of a record with its name. */
function idsIn({ event }: KeptRecord): Map<string, string> {
  const ids = new Map<string, string>();
  for (const [name, value] of recordValues(event)) {
    const isId = typeof value === 'string' ? ID.test(value) : isWorkName(name);
    if (isId && roleOfField(name).kind !== 'ignored' && !isRequestName(name)) ids.set(String(value), name);
  }
  return ids;
}

/** One time that a worker had a task in hand. */
export interface Attempt {
  worker: string;
  id: string;
  taken: Mention;
  /** The worker's last word of it, until it takes it again. */
  last: Mention;
  /** `open`: its last word is one after which more usually comes. */
  outcome: 'done' | 'failed' | 'open' | 'other';
}

/** Streams that share tasks among them, and all their attempts in order of time. */
export interface WorkerPool {
  workers: readonly string[];
  attempts: readonly Attempt[];
  /** Median time from taking a task to its end. */
  usualMs: number;
}

const MIN_DONE = 15;
/** Of the tasks that end in the usual record, so many were begun in another and are not spoken of again. */
const MIN_REGULAR_SHARE = 0.8;
/** Where more have no end, they are things that are meant to stay. */
const MAX_OPEN_SHARE = 0.1;
/** Replicas each do all; workers each a share. */
const MIN_EXCLUSIVE_SHARE = 0.6;
/** What is over sooner is a request. */
const MIN_USUAL_MS = 50;

/**
 * Finds workers and their tasks without knowing their words: several streams that each name an id in one kind of record,
 * later for the last time in another, and mostly not the ids of the others.
 */
export function workerPools(streams: ReadonlyMap<string, Mentions>): WorkerPool[] {
  const pools: WorkerPool[] = [];
  for (const [slot, trails] of [...trailsBySlot(streams)].sort((a, b) => b[1].length - a[1].length)) {
    const workers = [...new Set(trails.map(({ worker }) => worker))];
    if (workers.length < 2 || pools.some((pool) => pool.workers.some((one) => workers.includes(one))))
      continue;
    const done = trails.filter(({ history }) => history.at(-1)?.slot === slot && history[0]?.slot !== slot);
    const isRegular = done.length >= Math.max(MIN_DONE, trails.length * MIN_REGULAR_SHARE);
    const once = done.filter(({ history }) => history.filter((one) => one.slot === slot).length === 1);
    if (!isRegular || new Set(once.map(({ id }) => id)).size < done.length * MIN_EXCLUSIVE_SHARE) continue;
    const usualMs = median(
      done.map(({ history }) => (history.at(-1)?.timeMs ?? 0) - (history[0]?.timeMs ?? 0)),
    );
    if (usualMs < MIN_USUAL_MS) continue;
    const attempts = findAttempts(streams, workers, learnLifecycle(slot, done));
    const ids = new Set(attempts.map(({ id }) => id));
    const open = attempts.filter(({ outcome }) => outcome === 'open');
    if (open.length <= ids.size * MAX_OPEN_SHARE) pools.push({ workers, usualMs, attempts });
  }
  return pools;
}

/** All that one stream says of one id. */
interface Trail {
  worker: string;
  id: string;
  history: readonly Mention[];
}

function trailsBySlot(streams: ReadonlyMap<string, Mentions>): Map<string, Trail[]> {
  const trails = new Map<string, Trail[]>();
  for (const [worker, mentions] of streams)
    for (const [id, history] of mentions)
      for (const slot of new Set(history.flatMap((one) => (one.isProblem ? [] : one.slot)))) {
        const known = trails.get(slot);
        if (known) known.push({ worker, id, history });
        else trails.set(slot, [{ worker, id, history }]);
      }
  return trails;
}

/** The slots of a task that goes well: where it begins, all before its end, and its end. */
interface Lifecycle {
  begins: ReadonlySet<string>;
  middle: ReadonlySet<string>;
  ends: string;
}

function learnLifecycle(ends: string, done: readonly Trail[]): Lifecycle {
  const slotsOf = (history: readonly Mention[]): string[] =>
    history.flatMap((one) => (one.isProblem ? [] : one.slot));
  const later = new Set(
    done.flatMap(({ history }) => slotsOf(history).filter((slot) => slot !== history[0]?.slot)),
  );
  return {
    begins: new Set(
      done.flatMap(({ history }) => slotsOf(history.slice(0, 1))).filter((slot) => !later.has(slot)),
    ),
    middle: new Set(done.flatMap(({ history }) => slotsOf(history.slice(0, -1)))),
    ends,
  };
}

function findAttempts(
  streams: ReadonlyMap<string, Mentions>,
  workers: readonly string[],
  lifecycle: Lifecycle,
): Attempt[] {
  const attempts: Attempt[] = [];
  for (const worker of workers)
    for (const [id, history] of streams.get(worker) ?? []) {
      let attempt: Attempt | undefined;
      for (const mention of history) {
        if (lifecycle.begins.has(mention.slot)) {
          attempt = { worker, id, taken: mention, last: mention, outcome: 'open' };
          attempts.push(attempt);
        } else if (attempt && continuesAttempt(attempt, outcomeOf(mention, lifecycle))) {
          attempt.last = mention;
          attempt.outcome = outcomeOf(mention, lifecycle);
        }
      }
    }
  return attempts.sort((a, b) => a.taken.timeMs - b.taken.timeMs);
}

/** Whether a further record is still of an attempt: after a failure only a usual step is, or another failure; not its clearing up. */
function continuesAttempt({ outcome }: Attempt, next: Attempt['outcome']): boolean {
  return outcome !== 'done' && !(outcome === 'failed' && next === 'other');
}

function outcomeOf({ slot, isProblem }: Mention, { middle, ends }: Lifecycle): Attempt['outcome'] {
  if (slot === ends) return 'done';
  if (isProblem) return 'failed';
  return middle.has(slot) ? 'open' : 'other';
}
