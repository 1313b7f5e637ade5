/**
 * Reports the steps of Go tests, such as channel and lock operations, as events of an experiment. Gates are calls,
 * compiled into Go's standard library, that log an operation and can delay it. Before each run this file writes their
 * plan, which says where to wait, and it then follows the log that they append to; see `protocol.ts`.
 */

import { closeSync, mkdirSync, openSync, readSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UserError } from '#common/user-error';
import type { Journal } from '../../events/journal.ts';
import { GO_KINDS } from '../../events/kinds.ts';
import type { RunnerLaunch } from '../../events/runner-launch.ts';
import type { Launch, Observed, Source } from '../../events/source.ts';
import type { UnseenProgram } from '../../events/unseen.ts';
import type { PlannedFault } from '../../faults/firing.ts';
import type { RunnerWatch } from '../runner-watch.ts';
import { testArgumentsIn } from './arguments.ts';
import { BuildProgress } from './build-progress.ts';
import type { GoFolder } from './folder.ts';
import { planOf } from './plan.ts';
import { execFlagOf, FILES, type LogRecord, parseRecord, VARIABLES } from './protocol.ts';
import { type BinaryHost, TestBinary } from './test-binary.ts';

/**
 * How often the log is polled. A goroutine that needs an answer waits for the next poll, so polling is fast once a
 * test binary has started.
 */
const LOOK_MS = { idle: 10, active: 1 };
const chunk = Buffer.allocUnsafe(1 << 18);

export interface GoHost extends Pick<BinaryHost, 'paths' | 'guard' | 'isOurs'> {
  readonly folder: GoFolder;
  /** Gets the ports and paths that another run at the same time might use too. */
  readonly addresses: Set<string>;
  readonly runners: RunnerWatch;
  say(message: string): void;
}

export class GoTests implements Source {
  readonly failureMessages = new Map<string, string>();
  readonly #host: GoHost;
  readonly #path: string;
  readonly #log: number;
  readonly #binaries = new Map<string, TestBinary>();
  readonly #localPorts = new Set<number>();
  readonly #unseen = new Set<string>();
  #journal: Journal | undefined;
  #faults: readonly PlannedFault[] = [];
  #builds: BuildProgress;
  #timer: NodeJS.Timeout | undefined;
  #position = 0;
  #hasRun = false;
  #refusal: string | undefined;

  constructor(host: GoHost) {
    this.#host = host;
    this.#path = host.folder.newSystemFolder();
    this.#log = openSync(join(this.#path, FILES.log), 'a+');
    this.#builds = new BuildProgress(host.say);
  }

  /**
   * The kinds of events that could be delayed. Empty until Go has run, so that the answer for another command does
   * not list them.
   */
  get kinds(): Source['kinds'] {
    return this.#hasRun ? Object.values(GO_KINDS) : [];
  }

  get buildMs(): number {
    return this.#builds.ms;
  }

  async start(journal: Journal): Promise<void> {
    this.#journal = journal;
    this.#plan([], false);
    this.#look();
  }

  extend({ run, env }: Launch): Launch {
    const { folder } = this.#host;
    const isGoTest =
      typeof run !== 'string' && basename(run[0] ?? '') === 'go' && testArgumentsIn(run.slice(1));
    return {
      run: isGoTest ? ['/bin/sh', join(folder.path, FILES.test), ...run] : run,
      env: { ...env, ...folder.variablesFor(env), [VARIABLES.system]: this.#path },
    };
  }

  beginCommand(faults: readonly PlannedFault[], keepsEvents: boolean): void {
    this.#read();
    this.#unseen.clear();
    this.failureMessages.clear();
    this.#builds = new BuildProgress(this.#host.say);
    // A service may be a test binary that is still writing.
    if (this.#hasRun && !this.#binaries.values().some(({ isRunning }) => isRunning)) {
      this.#binaries.clear();
      this.#localPorts.clear();
      rmSync(join(this.#path, FILES.run), { recursive: true, force: true });
      truncateSync(join(this.#path, FILES.log));
      this.#position = 0;
    }
    this.#plan(faults, keepsEvents);
  }

  /** @throws UserError if the gate does not fit the release of Go */
  endCommand(): void {
    this.#read();
    for (const binary of this.#binaries.values()) binary.close();
    if (this.#faults.length > 0) this.#plan([], false);
    if (this.#refusal !== undefined)
      throw new UserError(
        `${this.#refusal}. Run the tests with another release of Go, or without --instrument.`,
      );
  }

  /**
   * Asks the test binary that has run longest to print where its goroutines are, and to fail. Returns whether there
   * is such a binary.
   */
  askWhereStuck(): boolean {
    const binary = this.#binaries.values().find(({ isRunning }) => isRunning);
    binary?.sign('hang');
    return binary !== undefined;
  }

  hasConnection(localPort: number): boolean {
    return this.#localPorts.has(localPort);
  }

  watches(file: string): boolean {
    // `go-test.sh` uses `cksum`, `grep` and `xargs` to run a build.
    return file.endsWith('.test') || (this.#hasRun && ['cksum', 'grep', 'xargs'].includes(basename(file)));
  }

  unseen({ programs }: Observed): UnseenProgram[] {
    const without = programs.filter(
      ({ file, argv, env }) =>
        file.endsWith('.test') && argv.includes('-test.paniconexit0') && !env[VARIABLES.plan],
    );
    return [...this.#unseen, ...without.map(({ file }) => file)].map((file) => ({
      from: basename(file),
      variable: 'GOFLAGS',
      cause: 'go',
    }));
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
    closeSync(this.#log);
    rmSync(this.#path, { recursive: true, force: true });
  }

  #plan(faults: readonly PlannedFault[], reportsAll: boolean): void {
    this.#faults = faults;
    mkdirSync(join(this.#path, FILES.run), { recursive: true });
    writeFileSync(join(this.#path, FILES.plan), planOf(this.#path, faults, reportsAll));
  }

  #look(): void {
    this.#read();
    this.#builds.tell();
    const isActive = this.#binaries.size > 0;
    this.#timer = setTimeout(() => this.#look(), isActive ? LOOK_MS.active : LOOK_MS.idle).unref();
  }

  /** Reads the whole lines that have come. */
  #read(): void {
    for (let size = chunk.length; size === chunk.length;) {
      size = readSync(this.#log, chunk, 0, chunk.length, this.#position);
      const end = chunk.subarray(0, size).lastIndexOf('\n') + 1;
      if (end === 0 && size < chunk.length) return;
      // A line longer than a chunk is skipped. Only a record with a runner's variables can be that long.
      this.#position += end || size;
      for (const line of chunk.toString('utf8', 0, end).split('\n').slice(0, -1))
        this.#hear(parseRecord(line));
    }
  }

  #hear(record: LogRecord): void {
    const [{ addresses, paths, folder, runners }, journal] = [this.#host, this.#journal];
    const [first = '', second = '', ...others] = record.fields;
    this.#hasRun = true;
    this.#builds.hear(record);
    switch (record.type) {
      case 'process': {
        const signs = join(this.#path, FILES.run);
        if (journal)
          this.#binaries.set(
            record.process,
            new TestBinary(record, { ...this.#host, journal, signs, faults: this.#faults }),
          );
        break;
      }
      case 'launch':
        folder.launches.set(first, this.#launchOf(JSON.parse(second)));
        break;
      case 'runner': {
        const launch = folder.launches.get(first);
        if (launch) runners.add(launch);
        break;
      }
      case 'refused':
        this.#refusal = first;
        break;
      case 'unseen':
        this.#unseen.add(first);
        break;
      case 'failure':
        this.failureMessages.getOrInsert(first, second.trim());
        break;
      case 'temporary':
        paths.addTemporary(first);
        break;
      case 'change':
        addresses.add(first);
        break;
      case 'destroy':
        for (const path of others.filter(Boolean)) addresses.add(path);
        break;
      case 'socket':
        this.#localPorts.add(Number(portOf(first)));
        if (portOf(second) !== '0' && second !== '') addresses.add(portOf(second));
        break;
    }
    this.#binaries.get(record.process)?.hear(record);
  }

  #launchOf(launch: Omit<RunnerLaunch, 'runner'>): RunnerLaunch {
    const { GOFLAGS, ...others } = this.#host.runners.addedAmong(launch.variables);
    const flags = GOFLAGS?.replace(execFlagOf(this.#host.folder.path), '').trim();
    return {
      ...launch,
      runner: 'go',
      variables: { ...others, ...(flags !== undefined && { GOFLAGS: flags }) },
    };
  }
}

/** The port of an address, or the path of a Unix socket. */
function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':') + 1);
}
