/**
 * Runs the socket server to which the preloads of one system report, and hands each report to the `Conversation` of its
 * process. A preload is a module that `dsdebug` loads into each Node.js and Python process to report and delay its
 * operations. `protocol.ts` defines the messages, and the bell: a thread's second socket, for late answers.
 */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { firstOfEach } from '#common/collections';
import { errorMessage } from '#common/errors';
import { programName } from '#formats/files/program-name';
import type { Journal } from '../events/journal.ts';
import { KINDS, TIMING_KINDS } from '../events/kinds.ts';
import type { Launch, Observed, Source } from '../events/source.ts';
import type { UnseenProgram } from '../events/unseen.ts';
import { newNetwork } from '../protocols/connection.ts';
import { learnEnvFiles, learnVariables } from '../recording/settings-secrets.ts';
import { changesFor } from './children.ts';
import { lineFor, wordsFor } from './commands.ts';
import { Conversation, type Shared } from './conversation.ts';
import { preloadsHome, withPreloads } from './environment.ts';
import { makeGateFolder } from './gate-folder.ts';
import { languageOf } from './languages.ts';
import { openLauncherStore } from './launcher-store.ts';
import { policyFor } from './policy.ts';
import type { PreloadedProcess } from './processes.ts';
import { ANSWERS, type Answer, type Question, type Report, type ReportOf } from './protocol.ts';
import { obstacleOf, withStarter } from './runtimes.ts';
import { encode, type Preload, withoutPutBack } from './settings.ts';
import { readNotes, whyUnloaded } from './unseen-programs.ts';

export interface PreloadHost extends Pick<Shared, 'paths' | 'processes' | 'receivers' | 'guard' | 'steps'> {
  /** Whether the preloads look for the source line of every operation, even where that is slow, as for `fetch`. */
  readonly isTraced: boolean;
  onProblem(problem: string): void;
}

type Hear = (report: Report | Question) => void;

export class Preloads implements Source {
  readonly kinds = [
    KINDS.message,
    KINDS.file,
    KINDS.statement,
    KINDS.program,
    KINDS.outside,
    ...Object.values(TIMING_KINDS),
  ];
  readonly #host: PreloadHost;
  #shared: Shared | undefined;
  /** The folder of the server's socket. Only this user can enter the folder. */
  readonly #folder = makeGateFolder();
  readonly #launchers = openLauncherStore(preloadsHome());
  /** The programs whose options rule out a preload, such as `node --permission`, by name. */
  readonly #unwatched = new Map<string, UnseenProgram>();
  readonly #server = createServer();
  readonly #sockets = new Set<Socket>();
  /** The bell of each thread. Each is a promise, because a thread may be told to wait before its bell has connected. */
  readonly #bells = new Map<string, PromiseWithResolvers<Socket>>();
  readonly #conversations = new WeakMap<PreloadedProcess, Conversation>();
  /** The working folders whose `.env` files have been searched for secrets. */
  readonly #folders = new Set<string>();

  constructor(host: PreloadHost) {
    this.#host = host;
  }

  async start(journal: Journal): Promise<void> {
    const shared = { ...this.#host, ...newNetwork(journal) };
    this.#shared = shared;
    this.#server.on('connection', (socket) => this.#accept(socket, shared));
    await once(this.#server.listen(this.#path), 'listening');
  }

  /** Changes a launch so that the program loads its preload. For most commands, only the environment changes. */
  extend({ run, env, service }: Launch): Launch {
    const [argv, preload] = [typeof run === 'string' ? ['sh'] : run, this.#preloadOf(service)];
    this.#noteStart(argv);
    return {
      run: typeof run === 'string' ? lineFor(run, preload) : wordsFor(run[0] ?? '', run, preload),
      env: withPreloads(argv, env, preload),
    };
  }

  hasConnection(localPort: number): boolean {
    return this.#host.receivers.seenPorts.has(localPort);
  }

  watches(file: string): boolean {
    return languageOf(file) !== undefined;
  }

  /**
   * Lists the programs that ran without their preload. Only the first sample of a process counts, since a process that
   * sets its title overwrites its environment.
   */
  unseen({ programs }: Observed): UnseenProgram[] {
    const silent = programs.filter(
      ({ pid, file }) => this.watches(file) && !this.#host.processes.nameOf(pid),
    );
    const unloaded = firstOfEach(silent, ({ pid }) => pid).flatMap((one) => whyUnloaded(one) ?? []);
    return [...this.#unwatched.values(), ...readNotes(this.#folder.path), ...unloaded];
  }

  end(): void {
    if (this.#shared) this.#shared.isEnding = true;
  }

  /** Closes all sockets. A preload whose socket closes releases every held operation. */
  [Symbol.dispose](): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
    this.#folder[Symbol.dispose]();
  }

  get #path(): string {
    return join(this.#folder.path, 'gate');
  }

  #preloadOf(service = ''): Preload {
    const settings = {
      gate: this.#path,
      owner: process.geteuid?.() ?? 0,
      launchers: this.#launchers,
      service,
    };
    return { home: preloadsHome(), code: encode(settings) };
  }

  #noteStart(argv: readonly string[]): void {
    const language = languageOf(argv[0] ?? '');
    const cause = language && obstacleOf(language, withStarter(argv[0] ?? '', argv, this.#preloadOf()));
    if (language && cause)
      this.#unwatched.set(programName(argv), { from: programName(argv), variable: language.variable, cause });
  }

  #accept(socket: Socket, shared: Shared): void {
    let hear: Hear = (report) => {
      if (report.type === 'bell') this.#ring(report, socket);
      else if (report.type === 'hello') hear = this.#greet(report, socket, shared);
      else throw new Error('the first report is no greeting');
    };
    this.#sockets.add(socket);
    socket.on('error', () => {}).on('close', () => this.#sockets.delete(socket));
    // The last line of a process that was killed may have no end, and is never read.
    let rest = '';
    socket.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() ?? '';
      try {
        for (const line of lines) hear(JSON.parse(line));
      } catch (error) {
        this.#host.onProblem(`a process is no longer watched: ${errorMessage(error)}`);
        socket.destroy();
      }
    });
  }

  #bellOf({ pid, thread }: ReportOf<'hello' | 'bell'>): PromiseWithResolvers<Socket> {
    return this.#bells.getOrInsertComputed(`${pid} ${thread}`, () => Promise.withResolvers());
  }

  #ring(report: ReportOf<'bell'>, socket: Socket): void {
    this.#bellOf(report).resolve(socket);
    socket.on('close', () => this.#bells.delete(`${report.pid} ${report.thread}`));
  }

  /** Learns the secrets in a process's environment. A parent may give its child secrets that `dsdebug` lacks. */
  #learn(variables: readonly (readonly [string, string])[], folder: string | undefined): void {
    learnVariables(Object.fromEntries(variables.filter(([name, value]) => process.env[name] !== value)));
    if (folder === undefined || this.#folders.has(folder)) return;
    this.#folders.add(folder);
    learnEnvFiles(folder);
  }

  #answer(question: Question, { start }: PreloadedProcess, service: string | undefined): object {
    const preload = this.#preloadOf(service);
    if (question.type === 'policy') {
      const variables = withoutPutBack(start.env, preload).map((pair) => pair.join('='));
      return { ...policyFor([start.folder, start.env.TMPDIR], question.runtime), variables };
    }
    const { file, argv, variables } = question;
    const changes = changesFor([file, ...argv.slice(1)], Object.fromEntries(variables), preload);
    return {
      argv: wordsFor(file, argv, preload),
      variables: Object.entries(changes).map((pair) => pair.join('=')),
    };
  }

  /** Answers a thread's first report. @returns the handler for the thread's further reports */
  #greet(hello: ReportOf<'hello'>, socket: Socket, shared: Shared): Hear {
    this.#learn(hello.variables ?? [], hello.folder);
    const { processes, isTraced } = this.#host;
    const speaker = processes.greet(hello);
    socket.write(speaker ? (isTraced ? ANSWERS.trace : ANSWERS.go) : ANSWERS.ignore);
    if (speaker === undefined) return () => void socket.write(ANSWERS.go);
    const conversation = this.#conversations.getOrInsertComputed(
      speaker,
      () => new Conversation(speaker, shared),
    );
    speaker.threads++;
    socket.on('close', () => speaker.loseThread());
    return (report) => {
      if (report.type === 'policy' || report.type === 'launch')
        return void socket.write(`${JSON.stringify(this.#answer(report, speaker, hello.service))}\n`);
      if (report.type === 'tests') {
        processes.runners.hear(speaker, report);
        return void socket.write(ANSWERS.go);
      }
      if (report.type === 'run') this.#noteStart(report.argv);
      const id = 'id' in report ? report.id : undefined;
      let state: 'open' | 'waiting' | 'answered' = 'open';
      const thread = ('thread' in report ? report.thread : undefined) ?? hello.thread;
      conversation.hear(report, thread, (answer: Answer) => {
        if (state === 'waiting')
          void this.#bellOf(hello).promise.then((bell) => bell.write(`${id} ${answer}\n`));
        else socket.write(answer);
        state = 'answered';
      });
      if (id === undefined || state !== 'open') return;
      state = 'waiting';
      socket.write(ANSWERS.wait);
    };
  }
}
