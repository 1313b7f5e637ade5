// The entry point of the server's worker thread.
import { loadProgram } from './script.ts';

await loadProgram().program.runWorker();
