import { parentPort, workerData } from 'node:worker_threads';
import { BlockIndexer } from './block-indexer.ts';
import type { WorkerJob, WorkerSetup } from './index-pool.ts';

// The entry point of a thread of `IndexPool`. It answers its jobs in order.

const { kept, memory }: WorkerSetup = workerData;
const indexer = new BlockIndexer(kept);

parentPort?.on('message', ({ offset, length, settings }: WorkerJob) => {
  const block = indexer.index(Buffer.from(memory, offset, length), settings);
  parentPort?.postMessage(block, block && [block.table.buffer]);
});
