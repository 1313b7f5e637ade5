/**
 * The schema of `patterns/coordination.yaml`: the words by which logs report work on tasks and replicas. The file lists
 * words under the categories below. With them, `analysis/diagnosis/facts/work` finds problems in any program's log,
 * such as a task with two owners, repeated work or replicas that differ.
 */

import * as z from 'zod';

const phrases = z.array(z.string().regex(/^[a-z0-9]+(?: [a-z0-9]+)?$/, 'must be one or two lowercase words'));
const words = z.array(z.string().regex(/^[a-z0-9]+$/, 'must be one lowercase word'));

/** What a log record says happened. The quoted words are examples from the YAML file. */
const EVENTS = [
  'claim', // A worker took a task in a way that excludes other workers: "locked", "leased".
  'take', // A worker took a task, but the word does not promise exclusion: "picked", "dequeued".
  'start', // Work began that other workers may do as well: "processing".
  'finish', // The work is done: "completed".
  'fail', // The work failed: "crashed".
  'release', // A worker gave the task back: "unlocked", "requeued".
  'expire', // A claim or its holder timed out: "expired".
  'reject', // A claim or an update had no effect: "refused", "stale".
  'retry', // A new attempt takes over from an earlier attempt: "redelivered".
  'reset', // A deliberate return to an earlier state: "rolled back".
  'share', // Several workers do the same work on purpose: "broadcast", "hedged".
  'merge', // The writes of several replicas were joined: "converged".
  'negate', // The record's other events did not happen, or not yet: "not", "waiting".
  'advance', // Work made progress: "downloading".
  'write', // A value was stored: "saved".
  'read', // A value was read or served: "loaded".
  'emit', // Something was passed on and cannot be taken back: "sent".
  'effect', // An action that does harm if it is done twice: "charged", "shipped".
] as const;
/** What a value in a record is, as told by its field's name or by the word before it. */
const NAMES = [
  'event', // Says what happened: "action", "status".
  'task', // Identifies a piece of work: "job".
  'deliverable', // Identifies what a task produces, and is followed like a task: "invoice".
  'lease', // Belongs to one claim and not to the task: "token".
  'worker', // Identifies who does the work: "consumer".
  'unrelated', // Identifies neither the record's writer nor what it works on: "peer", "timestamp".
  'part', // Tells apart different work under one task id: "shard".
  'attempt', // Counts the tries: "retries".
  'object', // Identifies the data that is worked on: "document", "key".
  'record', // An object that a plain number may identify: "account".
  'context', // An id that many pieces of work share: "tenant", "pid".
  'version', // The version of an object: "revision".
  'position', // A place in a log or a sequence: "offset".
  'hash', // A digest of data: "checksum".
  'progress', // The amount of work done: "processed".
  'percent', // A percentage: "pct".
  'step', // One of a task's successive parts, as in "step 3/10".
] as const;
/**
 * Words that change the meaning of a name, wherever they are in it:
 * - `state`: the hash covers all replicated data, as in `merkle_root`
 * - `other`: replicas need not agree on the hash or version, or it is not the current one, as in `config_version`
 * - `former`: the value before an update, as in `old_value`
 * - `latter`: the value after an update, as in `new_value`
 * - `gauge`: the amount rises and falls, so a fall is no loss of progress, as in `cpu_percent`
 */
const QUALIFIERS = ['state', 'other', 'former', 'latter', 'gauge'] as const;

/** Content of `patterns/coordination.yaml`. */
export const coordinationFile = z
  .strictObject({
    events: z.partialRecord(z.enum(EVENTS), phrases).describe('What happened → the words that say so'),
    names: z.partialRecord(z.enum(NAMES), words).describe('What a value is → the words that name it'),
    qualifiers: z
      .partialRecord(z.enum(QUALIFIERS), words)
      .describe('Words that change the meaning of a name'),
  })
  .describe('The vocabulary of tasks, replicas and progress in log records');

export type CoordinationEntry = z.infer<typeof coordinationFile>;
