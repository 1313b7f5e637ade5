/** A recorder on the command line: its messages, its line of progress, and the signals that interrupt it. */

import { setFlagsFromString } from 'node:v8';
import type { ProcessOutcomes } from '#experiments/recording/folder';
import { Recorder, type RecordingSettings } from '#experiments/recording/recorder';
import type { Terminal } from '../define-command.ts';
import { StatusLine } from './status-line.ts';

/** On Windows, SIGBREAK is Ctrl-Break, and SIGHUP the closing of the console. */
const SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGBREAK'];

export class Session {
  readonly recorder: Recorder;
  readonly status: StatusLine;
  readonly say: (message: string) => void;

  /** @throws UserError if the folder or a followed file cannot be used */
  constructor(settings: RecordingSettings, terminal: Terminal, progress: () => string) {
    if (settings.system.services.some(({ tap }) => tap)) collectEarly();
    this.status = new StatusLine(terminal.progress, progress);
    this.say = (message) => {
      this.status.clear();
      terminal.err(`dsdebug: ${message}\n`);
    };
    const onListening = (endpoint: string): void =>
      this.say(`recording into ${settings.out}; OTLP endpoint ${endpoint}`);
    this.recorder = new Recorder({ ...settings, onListening }, this.say);
  }

  /** Records during some work, and then ends all that was started. @param work returns what the manifest is to say */
  async run(work: () => Promise<ProcessOutcomes>): Promise<ProcessOutcomes> {
    const { recorder, status } = this;
    const onSignal = (signal: NodeJS.Signals): void => recorder.signal(signal);
    // The program's handler exits when the output is closed (`| head`), but a recording goes on without showing it.
    for (const stream of [process.stdout, process.stderr])
      stream.removeAllListeners('error').on('error', () => {});
    for (const signal of SIGNALS) process.on(signal, onSignal);
    try {
      return await recorder.during(() => {
        status.start();
        return work();
      });
    } finally {
      status.stop();
      for (const signal of SIGNALS) process.off(signal, onSignal);
    }
  }
}

/**
 * Keeps the young generation at its first size. A tap makes nothing but garbage, and the buffers that it has read are only
 * freed when that generation is full.
 */
function collectEarly(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
}
