/**
 * What `dsdebug record` and `provoke` share while they run the user's programs: messages, the progress line, and
 * the signals that interrupt them. The *workspace* holds the recording and outlasts restarts of those programs.
 */

import { setFlagsFromString } from 'node:v8';
import { hasTaps } from '#experiments/system/spec';
import { openWorkspace, type Workspace } from '#experiments/system/workspace';
import type { Terminal } from '../define-command.ts';
import type { RecordSettings } from './settings.ts';
import { onSignals } from './signals.ts';
import { StatusLine } from './status-line.ts';

/** Where the progress line cannot be redrawn, as in a CI log, progress is printed after this much silence. */
const SILENCE_MS = 6_000;

export class Session {
  readonly workspace: Workspace;
  readonly status: StatusLine;
  readonly say: (message: string) => void;
  readonly #progress: () => string;
  #silence: NodeJS.Timeout | undefined;

  /** @throws UserError if the folder or a followed file cannot be used */
  constructor(
    { system, out, otlp }: RecordSettings,
    isRepeated: boolean,
    terminal: Terminal,
    progress: () => string,
  ) {
    if (hasTaps(system)) collectEarly();
    this.status = new StatusLine(terminal.progress, progress);
    this.#progress = progress;
    this.say = (message) => {
      this.#silence?.refresh();
      this.status.clear();
      terminal.err(`dsdebug: ${message}\n`);
    };
    let isAnnounced = false;
    const onListening = (endpoint: string): void => {
      if (!isAnnounced) this.say(`recording into ${out}; OTLP endpoint ${endpoint}`);
      isAnnounced = true;
    };
    this.workspace = openWorkspace(system, { out, otlp, isRepeated, say: this.say, onListening });
  }

  /** Prints progress during silences, if there is no progress line, until the result is disposed of. */
  reportProgress(): Disposable {
    if (!this.status.isEnabled) this.#silence = setInterval(() => this.say(this.#progress()), SILENCE_MS);
    return {
      [Symbol.dispose]: () => {
        clearInterval(this.#silence);
        this.#silence = undefined;
      },
    };
  }

  /** Shows the progress during some work, and passes signals on to it. */
  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    const { workspace, status } = this;
    // The program's handler exits when the output is closed (`| head`), but a recording goes on without showing it.
    for (const stream of [process.stdout, process.stderr])
      stream.removeAllListeners('error').on('error', () => {});
    using _listening = onSignals((signal) => workspace.interruption.send(signal));
    try {
      status.start();
      return await work();
    } finally {
      status.stop();
    }
  }
}

/**
 * Keeps V8's young generation at its initial size, to save memory. A tap (a proxy for a service's messages) makes
 * only short-lived objects, and the buffers that it has read are freed only when that generation is full.
 */
function collectEarly(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
}
