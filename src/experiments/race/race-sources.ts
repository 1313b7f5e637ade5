/**
 * Sets up the sources of one race, and attributes each event to an operation. A source reports events, such as
 * requests and file accesses, and can make them wait. Here the sources are preloads: hooks in this thread and in the
 * Node.js and Python programs that an operation starts. A task is a number that identifies one operation in one run,
 * and follows its asynchronous calls.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { errorMessage } from '#common/errors';
import { describeUnseen } from '../answers/describe-unseen.ts';
import type { Event } from '../events/event.ts';
import { Journal } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import { beginLearning } from '../events/run-secrets.ts';
import type { Launch, Source } from '../events/source.ts';
import { canPreload } from '../preloads/environment.ts';
import { PathNames } from '../preloads/paths.ts';
import { Preloads } from '../preloads/preloads.ts';
import { Processes } from '../preloads/processes.ts';
import { Receivers } from '../preloads/receivers.ts';
import { THIS_PROCESS, ThisThread } from '../preloads/this-thread.ts';
import { learnSurroundings } from '../recording/settings-secrets.ts';
import { type OutOfSight, watchUnseen } from '../system/unseen.ts';

/** The programs of an operation are reported as one service, whose name ends in the number of its task. */
const SERVICE = 'operation-';
const UNSEEN = {
  worker: 'starts a worker thread, whose steps cannot be held. Race two processes instead',
  http2: 'uses an HTTP/2 session from before the race, whose steps cannot be held. Connect in setup',
};
/** A source without events, which reports every connection that no preload has seen as unseen. */
const STRAYS: Source = { kinds: [], async start() {}, unseen: ({ connections }) => [...connections] };

/** What the sources know of one run. */
export interface RunScope extends Disposable {
  /** Each operation has a new task in each run, so that what is left of an earlier run is background. */
  readonly tasks: ReadonlyMap<string, number>;
  whoOf(event: Event): string | undefined;
  /** Whether an operation has started a program. */
  hasPrograms(): boolean;
  /** Ends the watch. @returns sentences without a full stop about the work that was not seen */
  unseen(): string[];
}

export class RaceSources implements AsyncDisposable {
  readonly journal = new Journal();
  /** The task of the running code. It is 0 in the user's other functions, such as `setup`. */
  readonly tasks = new AsyncLocalStorage<number | undefined>();
  readonly #resources = new AsyncDisposableStack();
  readonly #host = {
    paths: new PathNames(process.cwd()),
    processes: new Processes(THIS_PROCESS, new Set()),
    receivers: new Receivers({ isOurs: () => false }),
    isTraced: false,
    onProblem: (problem: unknown): void =>
      void this.#unseen.add(`Not all was seen: ${errorMessage(problem)}`),
  };
  #thread: ThisThread | undefined;
  #preloads: Preloads | undefined;
  #lastTask = 0;
  /** The names of the current run's operations, by task. */
  #names = new Map<number | undefined, string>();
  #programs: (() => number[])[] = [];
  readonly #unseen = new Set<string>();
  #onLaunch: ((preloads: Preloads) => void) | undefined;

  constructor() {
    this.#resources.defer(beginLearning(this));
    this.#resources.defer(() => this.tasks.disable());
    learnSurroundings();
    const onArrival = (event: Event): void => {
      if (event.kind === KINDS.outside) this.#noteRemote(taskOf(event), event.to);
    };
    this.journal.watch({ onArrival });
  }

  /** Hooks this thread. Without this call, only the programs that the operations start are seen. */
  async watchThisThread(): Promise<void> {
    this.#thread = this.#resources.use(
      new ThisThread({
        ...this.#host,
        tasks: this.tasks,
        launch: (run, env) => {
          const launch = this.extend({ run, env });
          return launch && { argv: [launch.run].flat(), env: launch.env };
        },
        onStarted: (pid) => this.noteStart(() => [pid]),
        onRemote: (address) => this.#noteRemote(this.tasks.getStore(), address),
        onUnseen: (what) => this.#noteUnseen(this.tasks.getStore(), UNSEEN[what]),
      }),
    );
    await this.#thread.start(this.journal);
  }

  /**
   * Adds the preloads to a program that an operation is about to start. Undefined outside an operation, or if
   * preloads cannot work.
   */
  extend(launch: Launch): Launch | undefined {
    const task = this.tasks.getStore();
    if (!this.#names.has(task) || !canPreload()) return undefined;
    return this.tasks.run(0, () => {
      this.#preloads ??= this.#startPreloads();
      this.#onLaunch?.(this.#preloads);
      return this.#preloads.extend({ ...launch, service: SERVICE + task });
    });
  }

  /** @param pids gives the ids of the program's processes */
  noteStart(pids: () => number[]): void {
    if (this.#names.has(this.tasks.getStore())) this.#programs.push(pids);
  }

  /** @param findsUnseen whether to look at the machine for what the programs do unseen */
  begin(names: readonly string[], { isTraced = false, findsUnseen = false }): RunScope {
    const tasks = new Map(names.map((name) => [name, ++this.#lastTask]));
    const known = new Map<number | undefined, string>(tasks.entries().map(([name, task]) => [task, name]));
    [this.#names, this.#programs, this.#host.isTraced] = [known, [], isTraced];
    const tracing = isTraced ? this.#thread?.trace() : undefined;
    let endWatch: (() => OutOfSight) | undefined;
    this.#onLaunch = (preloads) => {
      const system = {
        sources: [preloads, STRAYS],
        pids: () => this.#programs.flatMap((pids) => pids()),
        nameOf: () => undefined,
      };
      if (findsUnseen) endWatch ??= watchUnseen({ ...system, isOurs: () => false });
    };
    const unseen = (): string[] => {
      const all = endWatch?.().unseen ?? [];
      endWatch = undefined;
      const connections = all.flatMap((one) =>
        'port' in one
          ? `${one.from} connects to port ${one.port} without a preload, so those steps cannot be held`
          : [],
      );
      return [...this.#unseen, ...connections, ...describeUnseen(all.filter((one) => 'variable' in one))];
    };
    return {
      tasks,
      whoOf: (event) => known.get(taskOf(event)),
      hasPrograms: () => this.#programs.length > 0,
      unseen,
      [Symbol.dispose]: () => {
        unseen();
        tracing?.[Symbol.dispose]();
        this.#names = new Map();
      },
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }

  /** The start is not awaited, because the preloads' socket listens at once. */
  #startPreloads(): Preloads {
    const preloads = this.#resources.use(new Preloads(this.#host));
    preloads.start(this.journal).catch(this.#host.onProblem);
    return preloads;
  }

  #noteRemote(task: number | undefined, address: string | undefined): void {
    this.#noteUnseen(
      task,
      `talks to ${address}, and only steps on this machine are held. Reach it through localhost`,
    );
  }

  #noteUnseen(task: number | undefined, words: string): void {
    if (this.#names.has(task)) this.#unseen.add(`${this.#names.get(task)} ${words}`);
  }
}

function taskOf({ actor }: Event): number | undefined {
  return actor.process === THIS_PROCESS ? actor.thread : Number(actor.process.slice(SERVICE.length));
}
