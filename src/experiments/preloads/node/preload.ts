/** The preload for Node.js. It only reports and waits: see `../protocol.ts`. */

import { syncBuiltinESMExports } from 'node:module';
import { isInternalThread, threadId } from 'node:worker_threads';
import { ANSWERS, GATE_VARIABLE, SERVICE_VARIABLE } from '../protocol.ts';
import { traceCallers } from './callers.ts';
import { watchFiles } from './files.ts';
import { ask, closeGate, openGate } from './gate.ts';
import { withLaunchers } from './launchers.ts';
import { watchPrograms } from './programs.ts';
import { watchTests } from './running-test.ts';
import { watchSockets } from './sockets.ts';
import { watchSqlite } from './sqlite.ts';

function start(gate: string): void {
  openGate(gate);
  const service = process.env[SERVICE_VARIABLE];
  const answer = ask({
    type: 'hello',
    pid: process.pid,
    parent: process.ppid,
    thread: threadId,
    argv: process.argv,
    folder: process.cwd(),
    setting: process.env.NODE_OPTIONS ?? '',
    ...(service === undefined ? {} : { service }),
  });
  if (answer === ANSWERS.ignore) {
    closeGate();
    // A package manager, whose scripts are shell lines.
    if (process.env.PATH) process.env.PATH = withLaunchers(process.env.PATH);
    return;
  }
  if (answer === ANSWERS.trace) traceCallers();
  watchTests();
  watchFiles();
  watchSockets();
  watchSqlite();
  watchPrograms();
  syncBuiltinESMExports();
}

const gate = process.env[GATE_VARIABLE];
try {
  // An internal thread runs the hooks of the module loader.
  if (gate && !isInternalThread) start(gate);
} catch {
  // The core has gone, or this runtime lacks something or forbids it. The program runs unwatched.
  closeGate();
}
