/**
 * The variables, files and log records through which four parts communicate: the core (the dsdebug process),
 * `go-test.sh`, the program that builds the tests, and the gate, which is dsdebug's code inside Go's standard
 * library. A step is an operation such as a channel send, and a stop is a step at which a goroutine waits. Steps are
 * too frequent to ask about, so the gate gets a plan in its environment and appends to a log, and the core answers
 * by creating files.
 */

import { join } from 'node:path';

export const VARIABLES = {
  /** The folder of the system. Unset below a `go test` that has its gates. `launcher.sh` reads it too. */
  system: 'DSDEBUG_GO',
  /** For the gate. */
  plan: 'DSDEBUG_GO_PLAN',
  roots: 'DSDEBUG_GO_ROOTS',
  /** Where the test binaries are to be kept. */
  kept: 'DSDEBUG_GO_KEPT',
  nodeOptions: 'DSDEBUG_GO_NODE_OPTIONS',
} as const;

export const FILES = {
  /** In the folder of the experiment: three scripts, a link to Node.js, and a copy of Go's settings. */
  test: 'test',
  exec: 'exec',
  keep: 'keep',
  node: 'node',
  settings: 'env',
  /** Beside a kept binary: its folder and its arguments. */
  call: 'call',
  /**
   * In the folder of a system, which is one start of the services. `run` is a folder that is emptied for each run.
   */
  plan: 'plan',
  log: 'log',
  run: 'run',
} as const;

/** The value of `-exec` for a script. */
export function execOf(script: string): string {
  return /\s/.test(script) ? `"${script}"` : script;
}

/** The `-exec` flag, quoted for `GOFLAGS`. @param folder the experiment's temporary folder */
export function execFlagOf(folder: string): string {
  const flag = `-exec=${execOf(join(folder, FILES.exec))}`;
  return /\s/.test(flag) ? `'${flag}'` : flag;
}

/** One line of the log. NUL separates its fields, and `fields` are those after the first five. */
export interface LogRecord {
  /**
   * From the gate, with their fields:
   * - `process`: the binary. `pid`: its id and folder. `test`: the name of one that begins or goes on.
   * - `step`: name, line, the library's line, count, number of the stop or 0, index of its fault, detail, objects.
   * - `resume`: number of the stop. `destroy`: number of the stop, operation, paths. `destroyed` follows it.
   * - `failure`: a test, and the first line of a message with which it fails. `end`: all tests have ended.
   * - `change`, `temporary`: a path. `socket`: its own address, and the one that was asked for.
   *
   * From the program: `building`, `compiled`, `built`, `launch` with the key of a build and JSON, `unseen` with a binary,
   * and `refused` with a message. From the script of a build: `runner` with its key.
   */
  readonly type: string;
  readonly process: string;
  readonly goroutine: number;
  readonly parent: number;
  readonly timeMs: number;
  readonly fields: readonly string[];
}

export function parseRecord(line: string): LogRecord {
  const [type = '', process = '', goroutine, parent, micros, ...fields] = line.split('\0');
  return {
    type,
    process,
    goroutine: Number(goroutine),
    parent: Number(parent),
    timeMs: Number(micros) / 1_000,
    fields,
  };
}

/** A record of the program that builds. */
export function formatRecord(type: string, fields: readonly string[]): string {
  return `${[type, process.pid, 0, 0, 1_000 * Date.now(), ...fields].join('\0').replaceAll('\n', ' ')}\n`;
}
