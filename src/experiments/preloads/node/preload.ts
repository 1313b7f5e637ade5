/**
 * The entry point of the preload for Node.js: the script that dsdebug loads into a program before the program's own
 * code. It wraps files, sockets, timers and more, reports each operation to the core (the dsdebug process), and waits
 * for the answer. The core makes all decisions; see `../protocol.ts`.
 */

import { syncBuiltinESMExports } from 'node:module';
import { isInternalThread, threadId } from 'node:worker_threads';
import { ANSWERS, type Policy } from '../protocol.ts';
import { decode, type Preload } from '../settings.ts';
import { watchAccepts } from './accepts.ts';
import { whenLoaded } from './builtins.ts';
import { traceCallers } from './callers.ts';
import { keepInExecve, keepInPrograms, keepInWorkers } from './children.ts';
import { watchClocks } from './clocks.ts';
import { watchFiles } from './files.ts';
import { ask, closeGate, openGate } from './gate.ts';
import { watchEnds } from './link.ts';
import { watchOwnLife, watchWorkers } from './lives.ts';
import { takeSettings } from './own-settings.ts';
import { watchPipes } from './pipes.ts';
import { setPolicy } from './places.ts';
import { watchPrograms } from './programs.ts';
import { watchTests } from './running-test.ts';
import { addShardOption, restartForShard } from './shard.ts';
import { connectCore, inquire } from './socket-core.ts';
import { watchSockets } from './sockets.ts';
import { watchSqlite } from './sqlite.ts';
import { watchTimers } from './timers.ts';

function start(preload: Preload): void {
  const { gate, service } = decode(preload.code);
  keepInExecve(preload);
  restartForShard();
  keepInWorkers(preload);
  whenLoaded('child_process', (exports) => {
    keepInPrograms(exports, preload);
    // `watchPrograms` wraps the wrappers above, and so reports a command as the program gave it.
    watchPrograms(exports);
    watchPipes(exports);
  });
  openGate(connectCore(gate));
  const answer = ask({
    type: 'hello',
    pid: process.pid,
    parent: process.ppid,
    thread: threadId,
    argv: process.argv,
    options: process.execArgv,
    folder: process.cwd(),
    variables: Object.entries(process.env).map(([name, value = '']) => [name, value]),
    ...(service === '' ? {} : { service }),
  });
  // A package manager only passes the preloads on.
  if (answer === ANSWERS.ignore) {
    closeGate();
    return;
  }
  setPolicy(inquire({ type: 'policy', runtime: [process.execPath] }) as Policy);
  if (answer === ANSWERS.trace) traceCallers();
  addShardOption();
  watchTests();
  watchFiles();
  watchSockets();
  watchSqlite();
  watchEnds();
  watchAccepts();
  watchTimers();
  watchClocks();
  watchWorkers();
  watchOwnLife();
}

// An internal thread runs the hooks of the module loader.
const preload = isInternalThread ? undefined : takeSettings();
try {
  if (preload) start(preload);
} catch {
  // The core has gone, or this runtime lacks something or forbids it. The program runs unwatched.
  closeGate();
}
if (preload) syncBuiltinESMExports();
