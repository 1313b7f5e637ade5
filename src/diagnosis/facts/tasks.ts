import { sumBy } from '../../common/counting.ts';
import { median } from '../../common/statistics/quantile.ts';
import { isProblem } from '../../logs/event.ts';
import { isRequestName, isWorkName, roleOfField } from '../../logs/fields/names.ts';
import type { FactCollector } from './fact-collector.ts';
import { identifiersOf, type KeptRecord } from './fields/values.ts';

/** Which worker held which task when, and all records that mention each task. */
export interface TaskLedger {
  pools: readonly WorkerPool[];
  /** By stream. Only streams whose records were all kept are included. */
  mentions: ReadonlyMap<string, Mentions>;
}

/** Above this many records in total, tasks are tracked only when a short window is read again. */
const MAX_RECORDS = 60_000;

/** Builds the ledger of some streams. It is empty if the logs are too long to track every task. */
export function taskLedger(collectors: readonly FactCollector[]): TaskLedger {
  const mentions = new Map<string, Mentions>();
  const isShort = sumBy(collectors, ({ activity }) => activity.total) <= MAX_RECORDS;
  for (const collector of isShort && collectors.length > 1 ? collectors : []) {
    const own = collectMentions(collector);
    if (own !== undefined) mentions.set(collector.stream, own);
  }
  return { pools: workerPools(mentions), mentions };
}

/** A record that contains an id. */
export interface Mention {
  stream: string;
  /** Where the id appears: the template id and the field name. */
  slot: string;
  timeMs: number;
  isProblem: boolean;
  record: KeptRecord;
}

/** One stream's mentions of each id, in time order. */
type Mentions = ReadonlyMap<string, readonly Mention[]>;

/** The possible task ids in a stream. Undefined unless all its records were kept. */
function collectMentions({ stream, templates }: FactCollector): Mentions | undefined {
  if ([...templates.values()].some(({ kept, count }) => kept.length < count)) return undefined;
  const mentions = new Map<string, Mention[]>();
  for (const [templateId, { kept, level }] of templates)
    for (const record of kept) {
      const { timeMs } = record.event;
      if (timeMs === undefined) continue;
      for (const [id, name] of idsIn(record)) {
        const mention = {
          stream,
          slot: `${templateId} ${name}`,
          timeMs,
          isProblem: isProblem(level),
          record,
        };
        const known = mentions.get(id);
        if (known) known.push(mention);
        else mentions.set(id, [mention]);
      }
    }
  for (const own of mentions.values())
    own.sort((a, b) => a.timeMs - b.timeMs || a.record.event.line - b.record.event.line);
  return mentions;
}

/** A single token with a digit. Ids appear in finding titles, which must not contain free text from a log. */
const ID = /^(?=\D*\d)[\w:./@-]{1,64}$/;

/** Maps each id in a record to its field name. */
function idsIn({ event }: KeptRecord): Map<string, string> {
  const ids = new Map<string, string>();
  for (const [name, value] of identifiersOf(event)) {
    const isId = typeof value === 'string' ? ID.test(value) : isWorkName(name);
    if (isId && roleOfField(name).kind !== 'ignored' && !isRequestName(name)) ids.set(String(value), name);
  }
  return ids;
}

/** One attempt of a worker at a task. */
export interface Attempt {
  /** The name of a stream, or the name that the records give the worker. */
  worker: string;
  id: string;
  taken: Mention;
  /** The worker's last mention of the task before it takes the task again. */
  last: Mention;
  /** `open`: the last mention is a step that normally has a successor. */
  outcome: 'done' | 'failed' | 'expired' | 'open' | 'other';
  /** The records say that it replaces an earlier attempt, or runs beside one on purpose. */
  isIntended?: boolean;
}

/** Streams that share tasks, and all their attempts in time order. */
export interface WorkerPool {
  workers: readonly string[];
  attempts: readonly Attempt[];
  /** The median task duration. */
  usualMs: number;
  /** Set if the attempts were read from the wording of the records, and not inferred from their order. */
  stated?: {
    /** How firmly the wording of a claim excludes other workers, from `claim` down to `start`. */
    verb: 'claim' | 'take' | 'start';
    /** Up to when all records were read. Undefined if some are missing throughout. */
    untilMs: number | undefined;
  };
}

const MIN_DONE = 15;
/**
 * Of the tasks that reach the final template, this share must have started in another and not be mentioned
 * afterward.
 */
const MIN_REGULAR_SHARE = 0.8;
/** If more attempts stay open, the ids are long-lived entities and not tasks. */
const MAX_OPEN_SHARE = 0.1;
/** Workers each handle a share of the ids, whereas replicas each handle all of them. */
const MIN_EXCLUSIVE_SHARE = 0.6;
/** Anything faster is a request, not a task. */
export const MIN_USUAL_MS = 50;

/**
 * Finds worker pools by structure alone. Each worker first logs an id in one template and last in another, and
 * mostly does not log the ids of the other workers.
 */
function workerPools(streams: ReadonlyMap<string, Mentions>): WorkerPool[] {
  const pools: WorkerPool[] = [];
  for (const [slot, trails] of [...trailsBySlot(streams)].sort((a, b) => b[1].length - a[1].length)) {
    const involved = new Set(trails.map(({ worker }) => worker));
    if (involved.size < 2 || pools.some((pool) => pool.workers.some((one) => involved.has(one)))) continue;
    const workers = [...involved];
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

/** One stream's mentions of one id. */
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

/** The slots of a successful task: its first, all before its last, and its last. */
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

/**
 * Whether a record still belongs to an attempt. After a failure, only a normal step or another failure does;
 * cleanup does not.
 */
function continuesAttempt({ outcome }: Attempt, next: Attempt['outcome']): boolean {
  return outcome !== 'done' && !(outcome === 'failed' && next === 'other');
}

function outcomeOf({ slot, isProblem }: Mention, { middle, ends }: Lifecycle): Attempt['outcome'] {
  if (slot === ends) return 'done';
  if (isProblem) return 'failed';
  return middle.has(slot) ? 'open' : 'other';
}
