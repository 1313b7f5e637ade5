import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { builtFile } from '../../common/package-files.ts';
import type { KeptTokens } from '../templates/shape.ts';
import { BlockIndexer, type IndexedBlock } from './block-indexer.ts';
import type { ParserSettings } from './block-parser.ts';

export const MAX_BLOCK_BYTES = 4 * 2 ** 20;
/** A thread takes about as long to start and warm up as half this many bytes take to index. */
const BYTES_PER_THREAD = 128 * 2 ** 20;
/** The scan that follows is sequential, so more threads gain little. Each takes about 50 MB. */
const MAX_THREADS = 4;
const MAX_CONFIGURED_THREADS = 32;
/** With further jobs waiting, a worker does not idle while this thread indexes. */
const JOBS_PER_WORKER = 3;
/** The bundle of `index-worker.ts`. */
const WORKER_ENTRY = builtFile('chunks/index-worker.js');

export interface WorkerSetup {
  kept: KeptTokens;
  /** Holds the bytes of its jobs. Workers open no files. */
  memory: SharedArrayBuffer;
}

export interface WorkerJob {
  offset: number;
  length: number;
  settings: ParserSettings;
}

type Receiver = (block: IndexedBlock | undefined) => void;

interface Member {
  worker: Worker;
  memory: SharedArrayBuffer;
  /** Oldest first. */
  jobs: (WorkerJob & { receive: Receiver })[];
  results: (IndexedBlock | undefined)[];
  sent: number;
  hasFailed: boolean;
}

/** The number of threads, this one included, for indexing some bytes. `DSDEBUG_THREADS` overrides it. */
export function threadsFor(bytes: number): number {
  const configured = Math.floor(Number(process.env.DSDEBUG_THREADS));
  if (configured >= 1) return Math.min(configured, MAX_CONFIGURED_THREADS);
  return Math.max(1, Math.min(MAX_THREADS, availableParallelism(), Math.floor(bytes / BYTES_PER_THREAD)));
}

/** Indexes blocks in worker threads, and in this thread when they are busy or have failed. */
export class IndexPool {
  /** The number of blocks that workers have indexed. */
  delegated = 0;
  readonly #indexer: BlockIndexer;
  readonly #members: Member[];
  #onProgress = (): void => {};

  constructor(kept: KeptTokens, threads: number) {
    this.#indexer = new BlockIndexer(kept);
    this.#members = Array.from({ length: threads - 1 }, () => this.#start(kept) ?? []).flat();
  }

  /** `bytes` may be overwritten when this returns. `receive` is called during this or a later call of the pool. */
  submit(bytes: Buffer, settings: ParserSettings, receive: Receiver): void {
    this.#collect();
    const member = this.#members.find(({ jobs, hasFailed }) => !hasFailed && jobs.length < JOBS_PER_WORKER);
    if (member === undefined || bytes.length > MAX_BLOCK_BYTES) {
      receive(this.#indexer.index(bytes, settings));
      return;
    }
    const offset = (member.sent++ % JOBS_PER_WORKER) * MAX_BLOCK_BYTES;
    new Uint8Array(member.memory).set(bytes, offset);
    const job = { offset, length: bytes.length, settings };
    member.jobs.push({ ...job, receive });
    member.worker.postMessage(job);
  }

  /** Waits for all jobs. */
  async drain(): Promise<void> {
    for (this.#collect(); this.#members.some(({ jobs }) => jobs.length > 0); this.#collect())
      await new Promise<void>((resolve) => {
        this.#onProgress = resolve;
      });
  }

  async close(): Promise<void> {
    await Promise.all(this.#members.map(({ worker }) => worker.terminate()));
  }

  /** Delivers the workers' results, and does the jobs of those that failed. */
  #collect(): void {
    for (const { jobs, results, hasFailed, memory } of this.#members) {
      for (const block of results.splice(0)) {
        this.delegated++;
        jobs.shift()?.receive(block);
      }
      for (const { offset, length, settings, receive } of hasFailed ? jobs.splice(0) : [])
        receive(this.#indexer.index(Buffer.from(memory, offset, length), settings));
    }
  }

  /** Undefined if this process may not start threads. */
  #start(kept: KeptTokens): Member | undefined {
    const memory = new SharedArrayBuffer(JOBS_PER_WORKER * MAX_BLOCK_BYTES);
    const workerData: WorkerSetup = { kept, memory };
    let worker: Worker;
    try {
      worker = new Worker(WORKER_ENTRY, { workerData, resourceLimits: { maxYoungGenerationSizeMb: 12 } });
    } catch {
      return undefined;
    }
    const member: Member = { worker, memory, jobs: [], results: [], sent: 0, hasFailed: false };
    const fail = (): void => {
      member.hasFailed = true;
      this.#onProgress();
    };
    worker.on('error', fail).on('exit', fail);
    worker.on('message', (block: IndexedBlock | undefined) => {
      member.results.push(block);
      this.#onProgress();
    });
    return member;
  }
}
