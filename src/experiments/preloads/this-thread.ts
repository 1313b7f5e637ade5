/**
 * Turns the operations of the thread in which `dsdebug` itself runs into events, for tests that use the library. The
 * modules of the preload for Node.js report by function calls here, and not over a socket. A preload is the module that
 * dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtFile } from '#common/package-files';
import type { Journal } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import type { Source } from '../events/source.ts';
import { newNetwork } from '../protocols/connection.ts';
import { Conversation, type Shared } from './conversation.ts';
import { policyFor } from './policy.ts';
import { PreloadedProcess } from './processes.ts';
import { ANSWERS, type Answer, type LocalCore, type LocalWatch, type Report } from './protocol.ts';

/** The name of this process in events. */
export const THIS_PROCESS = 'test';

export interface ThreadHost
  extends Pick<Shared, 'paths' | 'processes' | 'receivers'>,
    Pick<LocalCore, 'tasks' | 'launch' | 'onUnseen'> {
  onStarted(pid: number): void;
  /** Called for each write to another machine. Such a write is never held. */
  onRemote(address: string): void;
  /** Called if handling a report throws. Nothing is reported afterward. */
  onProblem(error: unknown): void;
}

export class ThisThread implements Source, AsyncDisposable {
  readonly kinds = [KINDS.message, KINDS.file, KINDS.statement, KINDS.program];
  readonly #host: ThreadHost;
  /** The addresses of the links to other machines. */
  readonly #remote = new Map<number, string>();
  #watch: LocalWatch | undefined;

  constructor(host: ThreadHost) {
    this.#host = host;
  }

  async start(journal: Journal): Promise<void> {
    const shared = { ...this.#host, ...newNetwork(journal) };
    const speaker = new PreloadedProcess(THIS_PROCESS, process.pid, 'service');
    const conversation = new Conversation(speaker, shared);
    const folder = fileURLToPath(builtFile(''));
    const script = join(folder, 'preloads/local.cjs');
    const load = createRequire(script);
    const { watch }: { watch(core: LocalCore): LocalWatch } = load(script);
    delete load.cache[script];
    this.#watch = watch({
      ...this.#host,
      folder,
      policy: policyFor([process.cwd(), process.env.TMPDIR], [process.execPath]),
      hear: (report, later) => {
        try {
          return this.#hear(conversation, report, later);
        } catch (error) {
          this.#host.onProblem(error);
          throw error;
        }
      },
    });
  }

  /** Finds the source line of every operation, which is slow, until the result is disposed of. */
  trace(): Disposable {
    return { [Symbol.dispose]: this.#watch?.trace() ?? (() => {}) };
  }

  /** Always empty. The host's `onUnseen` is called at once instead, while the responsible operation is known. */
  unseen(): [] {
    return [];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#watch?.stop();
  }

  #hear(conversation: Conversation, report: Report, later: (answer: Answer) => void): Answer {
    if (report.type === 'started') this.#host.onStarted(report.pid);
    if (report.type === 'connect') {
      const receiver = this.#host.receivers.find(report, process.pid);
      if (receiver?.isRemote) this.#remote.set(report.link, receiver.name);
    }
    const address = 'link' in report ? this.#remote.get(report.link) : undefined;
    if (address !== undefined) {
      if (report.type === 'send') this.#host.onRemote(address);
      return ANSWERS.go;
    }
    let answer: Answer = ANSWERS.wait;
    let respond = (now: Answer): void => {
      answer = now;
    };
    conversation.hear(report, ('thread' in report && report.thread) || 0, (given) => respond(given));
    respond = later;
    return answer === ANSWERS.wait && !('id' in report) ? ANSWERS.go : answer;
  }
}
