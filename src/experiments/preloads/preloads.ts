/** Receives the reports of the preloads of one system, and turns them into events. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { errorMessage } from '#common/errors';
import { programName } from '#formats/files/program-name';
import type { UnseenProgram } from '../events/unseen.ts';
import { learnEnvFiles, learnVariables } from '../recording/settings-secrets.ts';
import { lineFor, wordsFor } from './commands.ts';
import { Conversation, type Shared } from './conversation.ts';
import { preloadOf, preloadsHome, SERVICE_VARIABLE, withPreloads } from './environment.ts';
import { makeGateFolder } from './gate-folder.ts';
import { openLauncherStore } from './launcher-store.ts';
import { readNotes } from './notes.ts';
import type { PreloadedProcess } from './processes.ts';
import { ANSWERS, type Answer, type Report, type ReportOf } from './protocol.ts';
import { obstacleOf, variableOf, withStarter } from './runtimes.ts';
import type { Preload } from './settings.ts';

export interface PreloadHost extends Shared {
  /** Whether source lines are to be found at any cost. */
  readonly isTraced: boolean;
  onProblem(problem: string): void;
}

export class Preloads implements Disposable {
  readonly #host: PreloadHost;
  /** Only this user can enter it. */
  readonly #folder = makeGateFolder();
  readonly #launchers = openLauncherStore(preloadsHome());
  /** The programs whose start showed that they can have no preload, by their names. */
  readonly #unwatched = new Map<string, UnseenProgram>();
  readonly #server = createServer((socket) => this.#accept(socket));
  readonly #sockets = new Set<Socket>();
  /** A thread may be told to wait before its bell has arrived. */
  readonly #bells = new Map<string, PromiseWithResolvers<Socket>>();
  readonly #conversations = new WeakMap<PreloadedProcess, Conversation>();
  /** The working folders whose files of variables were read. */
  readonly #folders = new Set<string>();

  constructor(host: PreloadHost) {
    this.#host = host;
  }

  get path(): string {
    return join(this.#folder.path, 'gate');
  }

  /** The variables with which a program and its children report here. */
  environmentOf(
    argv: readonly string[],
    { [SERVICE_VARIABLE]: service, ...env }: NodeJS.ProcessEnv,
  ): NodeJS.ProcessEnv {
    this.#noteStart(argv);
    return withPreloads(argv, env, this.#preloadOf(service));
  }

  /** What is started in place of a command or a shell line. Most need no change. */
  commandOf(run: string | readonly string[]): string | readonly string[] {
    const preload = this.#preloadOf();
    return typeof run === 'string' ? lineFor(run, preload) : wordsFor(run[0] ?? '', run, preload);
  }

  /** The programs that are known to have run without their preload, however briefly. */
  get unwatched(): UnseenProgram[] {
    return [...this.#unwatched.values(), ...readNotes(this.#folder.path)];
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(this.path), 'listening');
  }

  /** A preload whose socket closes lets everything go. */
  [Symbol.dispose](): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
    this.#folder[Symbol.dispose]();
  }

  #preloadOf(service = ''): Preload {
    return preloadOf({
      gate: this.path,
      owner: process.geteuid?.() ?? 0,
      launchers: this.#launchers,
      service,
    });
  }

  #noteStart(argv: readonly string[]): void {
    const variable = variableOf(argv[0] ?? '');
    const cause = variable && obstacleOf(variable, withStarter(argv[0] ?? '', argv, this.#preloadOf()));
    if (variable && cause)
      this.#unwatched.set(programName(argv), { from: programName(argv), variable, cause });
  }

  #accept(socket: Socket): void {
    let hear = (report: Report): void => {
      if (report.type === 'bell') this.#ring(report, socket);
      else if (report.type === 'hello') hear = this.#greet(report, socket);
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

  /** A parent may give its child secrets that `dsdebug` itself does not have. */
  #learn(variables: readonly (readonly [string, string])[], folder: string | undefined): void {
    learnVariables(Object.fromEntries(variables.filter(([name, value]) => process.env[name] !== value)));
    if (folder === undefined || this.#folders.has(folder)) return;
    this.#folders.add(folder);
    learnEnvFiles(folder);
  }

  /** @returns what hears the further reports of the thread */
  #greet({ variables = [], ...hello }: ReportOf<'hello'>, socket: Socket): (report: Report) => void {
    this.#learn(variables, hello.folder);
    const { processes, isTraced } = this.#host;
    const speaker = processes.greet(hello);
    socket.write(speaker ? (isTraced ? ANSWERS.trace : ANSWERS.go) : ANSWERS.ignore);
    if (speaker === undefined) return () => void socket.write(ANSWERS.go);
    const conversation = this.#conversations.getOrInsertComputed(
      speaker,
      () => new Conversation(speaker, this.#host),
    );
    speaker.threads++;
    socket.on('close', () => speaker.loseThread());
    return (report) => {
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
