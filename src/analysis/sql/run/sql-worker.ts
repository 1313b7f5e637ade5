// The entry point of the thread that runs one job. SQLite starts while the tables are still being loaded.
import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { Engine } from '../engine/engine.ts';
import { execute } from './execute.ts';

if (parentPort === null) throw new Error('this module must run in a worker thread');
const [engine, [job]] = await Promise.all([
  Engine.start(workerData.maxMemoryBytes),
  once(parentPort, 'message'),
]);
parentPort.postMessage(execute(engine, job));
