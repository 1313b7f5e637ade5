/** Runs `dsdebug record`. Standard output is the command's, the variables if there is none, or the result of repeats. */

import { once } from 'node:events';
import { counted } from '../../../common/plural.ts';
import { shellQuote } from '../../../common/safety/command-line.ts';
import {
  type CommandOutcome,
  Recorder,
  type RecordingSettings,
} from '../../../experiments/recording/recorder.ts';
import type { Terminal } from '../define-command.ts';
import { asOperand, Repeats } from './repeats.ts';
import { StatusLine } from './status-line.ts';

const SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'];
const INTERRUPTED = 130;

/** @returns the command's exit status, or 1 if one of its repeats failed; 2 if that is 0 and something was not written */
export async function record(settings: RecordingSettings, terminal: Terminal): Promise<number> {
  const { out, command, services, repeat } = settings;
  const status = new StatusLine(
    terminal.progress,
    () => repeats?.progress ?? `Recording: ${describeCounts(recorder)}`,
  );
  const say = (message: string): void => {
    status.clear();
    terminal.err(`dsdebug: ${message}\n`);
  };
  const recorder = new Recorder(settings, say);
  const repeats = repeat === undefined ? undefined : new Repeats(recorder, out, repeat, say);
  const onSignal = (signal: NodeJS.Signals): void => recorder.signal(signal);
  // The program's handler exits when the output is closed (`| head`), but a recording goes on without showing it.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', () => {});
  let outcome: CommandOutcome = {};
  try {
    for (const signal of SIGNALS) process.on(signal, onSignal);
    await recorder.listen();
    status.start();
    await recorder.startServices();
    if (repeats) await repeats.runAll(services.length > 0);
    else if (command.length === 0) await waitForSignal(recorder, terminal, say);
    else if (!recorder.interruption.aborted) outcome = await runOnce(recorder, status);
  } finally {
    await recorder.close();
    status.stop();
    for (const signal of SIGNALS) process.off(signal, onSignal);
    recorder.folders.base.finish({
      ...(recorder.hasRunCommand && repeats && { run: 0 }),
      ...outcome,
      ...recorder.outcome,
    });
  }
  say(`recorded ${describeCounts(recorder)}`);
  if (!recorder.receiver.hasReceived)
    say(
      'no OTLP arrived. For spans, a program needs an OpenTelemetry SDK with an OTLP exporter, and must export before it ends.',
    );
  const { all, base } = recorder.folders;
  const hasFailedWrite = all.some((folder) => folder.hasFailedWrite);
  if (hasFailedWrite) say('the recording is incomplete, because some of it could not be written');
  else if (all.some((folder) => folder.hasLostExports))
    say('the recording is incomplete, because exports were refused');
  if (repeats) await repeats.printResult(terminal);
  else if (!base.isEmpty) terminal.err(`Next: dsdebug analyze ${shellQuote(asOperand(out))}\n`);
  const isCutShort = repeats ? !repeats.isComplete : command.length > 0 && outcome.exit_status === undefined;
  const ofCommand = repeats ? Number(repeats.hasFailed) : outcome.exit_status;
  return ofCommand || (hasFailedWrite ? 2 : isCutShort ? INTERRUPTED : 0);
}

async function runOnce(recorder: Recorder, status: StatusLine): Promise<CommandOutcome> {
  const outcome = await recorder.runCommand((name, chunk, done) => {
    if (process[name].isTTY) status.yieldTo(chunk);
    // Unlike 'drain', the callback also follows a write that failed.
    process[name].write(chunk, done);
  });
  await recorder.receiver.settle(true);
  await recorder.endCommand();
  return outcome;
}

async function waitForSignal(
  recorder: Recorder,
  terminal: Terminal,
  say: (message: string) => void,
): Promise<void> {
  recorder.folders.begin([]);
  say('set these variables for your programs, and press Ctrl-C when they are done:');
  terminal.out(
    Object.entries(recorder.variables)
      .map(([name, value]) => `export ${name}=${shellQuote(value)}\n`)
      .join(''),
  );
  if (!recorder.interruption.aborted) await once(recorder.interruption, 'abort');
  await recorder.receiver.settle(true);
}

function describeCounts({ receiver: { counts, refused }, folders: { lines } }: Recorder): string {
  return [
    counted(counts.traces, 'span'),
    counted(counts.logs, 'log record'),
    counted(counts.metrics, 'metric'),
    ...(lines > 0 ? [`${counted(lines, 'line')} of output`] : []),
    ...(refused > 0 ? [`${counted(refused, 'request')} refused`] : []),
  ].join(', ');
}
