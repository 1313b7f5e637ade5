/**
 * The entry point for watching a program that is already running, as the library's `race` does. It wraps files,
 * sockets, SQLite and child processes like the preload, and undoes that at the end. The core, which gets the reports
 * and decides on delays, runs in the same thread. The modules here keep state, so each watch loads this script anew.
 */

import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { LocalCore, LocalWatch } from '../protocol.ts';
import { builtin } from './builtins.ts';
import { setCoreFolder, traceCallers } from './callers.ts';
import { changeSpawns } from './children.ts';
import { watchEarlierFunctions } from './earlier-functions.ts';
import { adoptSockets, followRequests } from './earlier-sockets.ts';
import { watchFiles } from './files.ts';
import { closeGate, openGate, release } from './gate.ts';
import { isDiverted } from './http2.ts';
import { setPolicy } from './places.ts';
import { watchPrograms } from './programs.ts';
import { watchSockets } from './sockets.ts';
import { watchAddon, watchEarlierStatements, watchSqlite } from './sqlite.ts';
import { setTasks } from './tasks.ts';
import { onUndo, recordChanges, undoChanges } from './undo.ts';
import { unwatched } from './unwatched.ts';
import { field, PRELOAD_FILE } from './wrap.ts';

const NEW_STREAM = 'http2.client.stream.created';

export function watch(core: LocalCore): LocalWatch {
  const undo = (): void => {
    setTasks(undefined);
    undoChanges();
    syncBuiltinESMExports();
  };
  recordChanges();
  try {
    begin(core);
  } catch (error) {
    closeGate();
    undo();
    throw error;
  }
  return {
    trace: traceCallers,
    async stop() {
      closeGate();
      // Held operations resume in this turn of the event loop, and later writes must not overtake them.
      await nextTurn();
      undo();
    },
  };
}

function begin(core: LocalCore): void {
  // These modules are loaded now, because waiting for them with `whenLoaded` would leave a change in the loader.
  for (const name of ['http2', 'tls', 'sqlite']) builtin(`node:${name}`);
  const programs = builtin('node:child_process');
  setPolicy(core.policy);
  setCoreFolder(core.folder);
  setTasks(core.tasks);
  openGate({
    exchange: (report) =>
      unwatched(() => core.hear(report, (answer) => release(Number(field(report, 'id')), answer))),
    // The core, in this thread, keeps the process alive while it holds an operation.
    keepAlive() {},
    close() {},
  });
  changeSpawns(programs, (argv, env) => unwatched(() => core.launch(argv, env)));
  watchPrograms(programs);
  watchFiles();
  watchEarlierFunctions();
  watchSockets();
  adoptSockets(programs);
  followRequests();
  watchSqlite();
  for (const [file, module] of Object.entries(createRequire(PRELOAD_FILE).cache))
    if (file.endsWith('.node')) watchAddon(file, module);
  watchEarlierStatements();
  watchUnseen(core);
  syncBuiltinESMExports();
}

function watchUnseen(core: LocalCore): void {
  const onStream = (message: unknown): void => {
    if (!isDiverted(field(field(message, 'stream'), 'session'))) core.onUnseen('http2');
  };
  const onWorker = (): void => core.onUnseen('worker');
  subscribe(NEW_STREAM, onStream);
  subscribe('worker_threads', onWorker);
  onUndo(process, () => {
    unsubscribe(NEW_STREAM, onStream);
    unsubscribe('worker_threads', onWorker);
  });
}
