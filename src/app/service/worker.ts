// What the server's worker thread runs.
import { parentPort, workerData } from 'node:worker_threads';
import { log } from '../tools/logger.ts';
import { answerCalls } from './answer-calls.ts';
import { createService } from './service.ts';
import { warmUp } from './warm-up.ts';

if (parentPort === null) throw new Error('this module must run in a worker thread');
process.on('unhandledRejection', (reason) => void log('error', 'unhandled rejection', { err: reason }));
answerCalls(parentPort, createService(workerData.allowed, workerData.sources), warmUp);
