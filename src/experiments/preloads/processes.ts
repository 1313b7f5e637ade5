/**
 * Tracks the processes that have a preload, and gives them names that are the same in every run: two processes of
 * `agent.mjs` are `agent` and `agent-2`. A preload is the module that dsdebug loads into each Node.js and Python
 * process to report and delay its operations.
 */

import { programName, programWord, UNNAMED } from '#formats/files/program-name';
import type { Target } from '../faults/action.ts';
import type { Origin, ReportOf } from './protocol.ts';
import { RunnerWatch } from './runner-watch.ts';
import type { Environment } from './settings.ts';

/** Package managers are ignored: they only start the test, and write their own logs and caches. */
const PACKAGE_MANAGER =
  /(?:^|\/)(?:np[mx](?:-cli\.js|-prefix\.js)?|yarn(?:\.c?js)?|pnp[mx](?:\.[cm]?js)?|corepack(?:\.js)?)$/;

export class PreloadedProcess implements Target {
  readonly name: string;
  readonly pid: number;
  readonly origin: Target['origin'];
  /** The source line that started this process, and the test that its parent was running then. */
  readonly startedBy: Origin;
  /** Whether the test started this process. False for the command, the services and a test runner's workers. */
  isOfTest = false;
  /** The origin of the call that is starting a child whose pid is unknown. A synchronous call never reports the pid. */
  starting: Origin | undefined;
  /** The number of connected threads. */
  threads = 0;
  /** The working folder and the environment at the start of the process. */
  start: Pick<ReportOf<'hello'>, 'folder'> & { readonly env: Environment } = { env: {} };
  readonly #goneListeners: (() => void)[] = [];

  constructor(name: string, pid: number, origin: Target['origin'], startedBy: Origin = {}) {
    this.name = name;
    this.pid = pid;
    this.origin = origin;
    this.startedBy = startedBy;
  }

  isReachable(): boolean {
    return this.threads > 0;
  }

  /** Calls `listener` when the last socket of the process closes, as it does when the process ends. */
  onGone(listener: () => void): void {
    this.#goneListeners.push(listener);
  }

  /** Notes that the socket of one thread has closed. */
  loseThread(): void {
    if (--this.threads === 0) for (const listener of this.#goneListeners.splice(0)) listener();
  }

  suspend(): () => void {
    this.#signal('SIGSTOP');
    return () => this.#signal('SIGCONT');
  }

  /** Signals the process only while it is connected, because the pid of an ended process may be reused. */
  #signal(signal: NodeJS.Signals): void {
    try {
      if (this.isReachable()) process.kill(this.pid, signal);
    } catch {
      // The process has just ended.
    }
  }
}

export class Processes {
  readonly runners = new RunnerWatch();
  readonly #command: string;
  readonly #reserved: ReadonlySet<string>;
  readonly #byPid = new Map<number, PreloadedProcess>();
  /** Children by pid. They are named in the order of their starts, because the order of their greetings varies. */
  readonly #started = new Map<number, { script: string; name: string; by: Origin }>();
  readonly #counts = new Map<string, number>();
  #hasCommand = false;

  /** @param command the name of the command's log @param reserved the names of the services */
  constructor(command: string, reserved: ReadonlySet<string>) {
    this.#command = command;
    this.#reserved = reserved;
  }

  get children(): PreloadedProcess[] {
    return [...this.#byPid.values()].filter(({ origin, threads }) => origin === 'child' && threads > 0);
  }

  /** The names of all children of this run, whether they have ended or not. */
  get childNames(): Set<string> {
    return new Set(this.#byPid.values().flatMap(({ origin, name }) => (origin === 'child' ? [name] : [])));
  }

  /** Numbers the processes of the command anew. */
  beginRun(): void {
    for (const [pid, { origin }] of this.#byPid) if (origin !== 'service') this.#byPid.delete(pid);
    this.#started.clear();
    this.#counts.clear();
    this.#hasCommand = false;
  }

  nameOf(pid: number): string | undefined {
    return this.#byPid.get(pid)?.name;
  }

  noteStart(pid: number, argv: readonly string[], by: Origin): void {
    if (this.#byPid.has(pid)) return;
    const script = this.#scriptOf(argv);
    this.#started.set(pid, { script, name: this.#numbered(script), by });
  }

  /** Registers the process that sent a `hello`. Returns undefined for a package manager, which is not watched. */
  greet(hello: ReportOf<'hello'>): PreloadedProcess | undefined {
    const { pid, parent, argv, service, variables = [], folder } = hello;
    const known = this.#byPid.get(pid);
    if (known?.isReachable()) return known;
    if (argv.slice(0, 2).some((word) => PACKAGE_MANAGER.test(word.slice(-100)))) return undefined;
    const script = this.#scriptOf(argv);
    const started = this.#started.get(pid) ?? this.#started.get(parent);
    const isAsStarted = this.#started.has(pid) && started?.script === script;
    const name = service ?? known?.name ?? (isAsStarted ? started.name : this.#numbered(script));
    const origin = service === undefined ? (this.#hasCommand ? 'child' : 'command') : 'service';
    this.#hasCommand ||= service === undefined;
    const starter = this.#byPid.get(parent);
    const test = starter?.startedBy.test;
    const by = this.#started.get(pid)?.by ?? starter?.starting ?? started?.by;
    const greeted = new PreloadedProcess(name, pid, known?.origin ?? origin, {
      ...(test && { test }),
      ...by,
    });
    greeted.isOfTest = by !== undefined || (origin === 'child' && starter === undefined);
    greeted.start = { ...(folder !== undefined && { folder }), env: Object.fromEntries(variables) };
    this.#byPid.set(pid, greeted);
    if (service === undefined) this.runners.greet(greeted, hello);
    return greeted;
  }

  /** Names a process after its script. A test runner's worker gets the command's name, which says more. */
  #scriptOf(argv: readonly string[]): string {
    const name = programName(argv);
    return name === UNNAMED || programWord(argv).includes('node_modules') ? this.#command : name;
  }

  #numbered(script: string): string {
    const count = (this.#counts.get(script) ?? Number(this.#reserved.has(script))) + 1;
    this.#counts.set(script, count);
    return count === 1 ? script : `${script}-${count}`;
  }
}
