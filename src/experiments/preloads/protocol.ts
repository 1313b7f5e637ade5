/**
 * What a preload and the core say to each other. A preload is the module that dsdebug loads into each Node.js and
 * Python process, and only reports and waits. The core is the dsdebug process, which decodes and decides. The gate is
 * the Unix socket on which the core listens.
 *
 * Each thread opens a Unix socket of its own, to the gate that `settings.ts` names. It writes a report as one line of JSON, and
 * then blocks until it has read one byte, the `Answer`. So all reports of a system have one order, and an operation that
 * is not held keeps its place in its event loop. If the socket cannot be opened or has closed, every answer is `go`.
 *
 * A report with `id` may be answered with `wait`: only that operation waits, and the thread goes on. Its real answer comes
 * later as the line `ID ANSWER` on the thread's bell, a second socket whose only report is `bell`. Answers for one
 * direction of a link come in the order of their reports.
 *
 * A `Question` is answered with one line of JSON instead: an object whose members are lists of strings.
 */

import type { AsyncLocalStorage } from 'node:async_hooks';

/** Begins the name of a file beside the gate in which a runtime says why it has no preload: see `unseen-programs.ts`. */
export const NOTE_PREFIX = 'unwatched-';

export const ANSWERS = {
  go: 'g',
  wait: 'w',
  /** A link is reset in place of the delivery. A call fails with an I/O error: before its work, or at `done` after it. */
  cut: 'c',
  /** To `send` and `receive`: go, and then end the link as if its peer had closed it. Any further bytes are cut. */
  last: 'l',
  /** To `hello` and `connect`: report nothing more of this thread or link. To `step`: go, and for `MUTED_MS` report no step with this name and line. */
  ignore: 'i',
  /** To `hello`: go, and spare no effort to find the `site` of each operation. */
  trace: 't',
} as const;
export type Answer = (typeof ANSWERS)[keyof typeof ANSWERS];

export const MUTED_MS = 100;

export interface Origin {
  /** The innermost line of the project's code that led to the operation: `/app/agent.mjs:14`. */
  readonly site?: string;
  /** The source lines in libraries between `site` and the operation, the innermost first. */
  readonly libraries?: readonly string[];
  /** The test that is running, as its runner's command line takes it: an absolute path, or a node id of pytest. */
  readonly test?: { readonly runner: string; readonly name: string };
  /** The thread that caused the operation, if threads share their sockets. By default, the thread that said `hello`. */
  readonly thread?: number;
  /** Set while a module is imported that is neither the program's script nor a test file. */
  readonly isLoading?: boolean;
}

interface Waiting {
  /** Set if the operation can wait while its thread goes on. The id is unique within the thread. */
  readonly id?: number;
}

/**
 * A file operation, statement or child program. Calls and links (connections) are numbered per process, so that one
 * thread can continue what another began.
 */
interface Call extends Origin, Waiting {
  readonly call: number;
}

export type Address = { readonly host: string; readonly port: number } | { readonly path: string };

export type Report =
  /** The first report of a thread, also after a fork. `argv` begins with the runtime. */
  | {
      readonly type: 'hello';
      readonly pid: number;
      readonly parent: number;
      readonly thread: number;
      readonly argv: readonly string[];
      /** The options of Node.js itself, which `argv` lacks. */
      readonly options?: readonly string[];
      readonly service?: string;
      /** The working folder of the process, and for Python the path of the interpreter. */
      readonly folder?: string;
      readonly interpreter?: string;
      /** The environment of the process, as names and values. The environment is not recorded. */
      readonly variables?: readonly (readonly [string, string])[];
    }
  /** Identifies a socket as a thread's bell. This report gets no answer. */
  | { readonly type: 'bell'; readonly pid: number; readonly thread: number }
  | { readonly type: 'listen'; readonly address: Address }
  /** Sent before the program learns that a connection is made. Needed only after a link of the process was cut. */
  | ({ readonly type: 'connecting'; readonly address: Address } & Waiting)
  /** Once the connection is made, so `host` is an IP address. Nothing else of a link is reported before the answer. */
  | ({
      readonly type: 'connect';
      readonly link: number;
      readonly address: Address;
      readonly localPort?: number;
      /** Set if the link was open before the watch began, so that its first bytes are missing. */
      readonly isUnderway?: boolean;
    } & Origin)
  /** Before bytes are sent, and before those that have come are given to the program. Under TLS they are in the clear. To send or to receive none is the end of the stream. */
  | ({ readonly type: 'send'; readonly link: number; readonly base64: string } & Origin & Waiting)
  | ({ readonly type: 'receive'; readonly link: number; readonly base64: string } & Origin & Waiting)
  | { readonly type: 'close'; readonly link: number; readonly isByServer?: boolean }
  /** Absolute paths, the source before the destination. `operation` has no `Sync`: `writeFile`, `exists`, `open`. */
  | ({
      readonly type: 'file';
      readonly operation: string;
      readonly paths: readonly string[];
      /** For `open` and `writeFile`, as the program gave them: `r+`, or the bits of the system. */
      readonly flags?: string | number;
      /** For `writeFile`, the permissions of a newly created file. */
      readonly mode?: string | number;
    } & Call)
  /**
   * An SQLite statement. `connection` tells the connections of a process apart. `database` is an absolute path. For an
   * in-memory database it is empty, or `:memory:NAME` if the database is shared.
   */
  | ({
      readonly type: 'sql';
      readonly database: string;
      readonly connection: number;
      readonly statement: string;
      readonly parameters?: readonly string[];
    } & Call)
  /** Before a program is started. It is `done` when the program has ended. */
  | ({ readonly type: 'run'; readonly argv: readonly string[] } & Call)
  /** At once after a program was started, if its id is known. */
  | { readonly type: 'started'; readonly call: number; readonly pid: number }
  /** Like `started`, for a child that no `run` has announced, such as a fork. */
  | { readonly type: 'forked'; readonly pid: number; readonly argv: readonly string[] }
  /**
   * A step that moves no data. `name` is one of a few fixed ones, such as `setInterval` or `accept connection`, and `detail` is
   * for the reader: `80 ms`. A step of the kind `life` that has no line gets that of the call which started its process.
   */
  | ({
      readonly type: 'step';
      readonly kind: 'timer' | 'clock' | 'thread' | 'life' | 'pipe' | 'connection';
      readonly name: string;
      readonly detail?: string;
    } & Origin &
      Waiting)
  /** `node:test` has begun a test or a hook while none was running, or has ended the last. */
  | { readonly type: 'tests'; readonly areRunning: boolean }
  /** A temporary folder with a random name was made. */
  | { readonly type: 'temporary'; readonly path: string }
  /**
   * After a call, before the program learns its outcome: `ok`, `true`, `false`, an error's code, `exit 0`, `2 changed`, or
   * the size and a short hash of what was read, as in `12 bytes 3fa2c1`. It never has content.
   */
  | ({ readonly type: 'done'; readonly call: number; readonly outcome: string } & Waiting);

export type Question =
  /** After the first `hello` of a runtime, with its own files and folders. The answer is a `Policy`, and the `variables` to set, of which the empty ones are removed. */
  | { readonly type: 'policy'; readonly runtime: readonly string[] }
  /** Before a program is started. The answer has the `argv` to use, and the `variables` to set, each as `NAME=VALUE`. */
  | {
      readonly type: 'launch';
      readonly file: string;
      readonly argv: readonly string[];
      readonly variables: readonly (readonly [string, string])[];
    };

/** A path is left out if the first of the `folders` that has it begins with `-`, or if below that it is in `packages`. */
export interface Policy {
  /** Such as `-/usr/lib/` and `+/app/`. The last is `+/`. */
  readonly folders: readonly string[];
  readonly packages: readonly string[];
  /** Path prefixes of the packages, such as test runners, whose own operations are left out. */
  readonly tools: readonly string[];
}

export type ReportOf<Type extends Report['type']> = Extract<Report, { readonly type: Type }>;

/**
 * A core that runs in the thread that it watches. Reports arrive as function calls, and only a report with `id` can be
 * held.
 */
export interface LocalCore {
  /** The folder of the core's own code. */
  readonly folder: string;
  readonly policy: Policy;
  /** The number of the operation whose work is running. Reports have it as their `thread`. */
  readonly tasks: AsyncLocalStorage<number | undefined>;
  /** Answers a report. If the answer is `wait`, then `later` gets the real answer. */
  hear(report: Report, later: (answer: Answer) => void): Answer;
  /** The words and variables with which to start a program. Undefined leaves them as they are. */
  launch(argv: readonly string[], env: Variables): { argv: readonly string[]; env: Variables } | undefined;
  /** Called when the thread starts work whose steps cannot be reported. */
  onUnseen(what: 'worker' | 'http2'): void;
}

type Variables = Readonly<Record<string, string | undefined>>;

export interface LocalWatch {
  /** Spares no effort to find the `site` of each operation, until the returned function is called. */
  trace(): () => void;
  /** Releases all held operations, and undoes every change to the runtime. */
  stop(): Promise<void>;
}
