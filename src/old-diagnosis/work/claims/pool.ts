import { sumBy } from '../../../common/counting.ts';
import type { KeptRecord } from '../../records/statements/kept-record.ts';

/** How firmly the wording of a claim excludes other workers. With `finish`, the workers log only results. */
export type Verb = 'claim' | 'take' | 'start' | 'finish';
/** What a record does to the claims on its task. */
export type Action = Verb | 'fail' | 'release' | 'expire' | 'reject' | 'retry' | 'mention';

/** A record about a task. */
export interface Mention {
  readonly stream: string;
  /** The kind of record: its wording, or its template if the wording says nothing. */
  readonly slot: string;
  readonly timeMs: number;
  readonly record: KeptRecord;
  readonly action: Action;
}

/** One attempt of a worker at a task. */
export interface Attempt {
  /** The name of a stream, or the name that the records give the worker. */
  readonly worker: string;
  readonly id: string;
  /** How many attempts it stands for. Above 1 only for the usual ones of a long log. */
  readonly weight: number;
  readonly taken: Mention;
  /** The record that ended the attempt, or else its last step. */
  last: Mention;
  /** `open`: the last record is a step that normally has a successor. */
  outcome: 'done' | 'failed' | 'expired' | 'open' | 'other';
  /** The records say that it replaces an earlier attempt, or runs beside one on purpose. */
  readonly isIntended: boolean;
  /** The worker's records of the task from the claim until its next attempt, also those after the claim ended. */
  readonly steps: Mention[];
  /** Those of the steps that report something done which a task normally does once. */
  readonly effects: Mention[];
  /** All records of the task, whoever logged them. */
  readonly history: readonly Mention[];
}

/** Workers that share tasks, and all their attempts in time order. */
export interface WorkerPool {
  readonly workers: readonly string[];
  readonly attempts: readonly Attempt[];
  /** The median task duration. */
  readonly usualMs: number;
  readonly verb: Verb;
  /** Only the order of the records shows that these are tasks. */
  readonly isInferred: boolean;
  /** Up to when all records were read. Undefined if some are missing throughout. */
  readonly untilMs: number | undefined;
  /** The times at which a stream logs about any of the tasks, in order. */
  timesIn(stream: string): number[];
}

/** The number of attempts that some stand for. */
export function countAttempts(attempts: readonly Pick<Attempt, 'weight'>[]): number {
  return Math.round(sumBy(attempts, ({ weight }) => weight));
}
