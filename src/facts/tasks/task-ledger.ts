import type { FactCollector } from '../fact-collector.ts';
import { type Mentions, mentionsOf } from './mentions.ts';
import { type WorkerPool, workerPools } from './worker-pools.ts';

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
    const own = mentionsOf(collector);
    if (own !== undefined) mentions.set(collector.stream, own);
  }
  return { pools: workerPools(mentions), mentions };
}
