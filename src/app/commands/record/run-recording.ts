/** Runs `dsdebug record`. Standard output is the command's, the variables if there is none, or the result of repeats. */

import { once } from 'node:events';
import { counted } from '#common/plural';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import { assignmentFor } from '#common/safety/shell-syntax';
import { describeFaults } from '#experiments/faults/describe';
import type { CommandOutcome, Recorder } from '#experiments/recording/recorder';
import { Repeats } from '#experiments/repeats';
import type { Terminal } from '../define-command.ts';
import { printRepeats, progressBar } from './repeats.ts';
import { Session } from './session.ts';
import type { RecordSettings } from './settings.ts';
import type { StatusLine } from './status-line.ts';

const INTERRUPTED = 130;

/** @returns the command's exit status, or 1 if one of its repeats failed; 2 if that is 0, and something was not written or a fault of the repeats never fired */
export async function record(settings: RecordSettings, terminal: Terminal): Promise<number> {
  const { out, repeat } = settings;
  const { command } = settings.system;
  const session = new Session(settings, terminal, (): string =>
    repeats ? progressBar(repeats) : `Recording: ${describeCounts(recorder)}`,
  );
  const { recorder, status, say } = session;
  const repeats = repeat === undefined ? undefined : new Repeats(recorder, out, repeat, say);
  const outcome = await session.run(async () => {
    if (repeats) {
      await repeats.runAll();
      return recorder.hasRunCommand ? { run: 0 } : {};
    }
    await recorder.startServices();
    if (command.length === 0) return waitForSignal(recorder, terminal, say);
    return recorder.interruption.aborted ? {} : runOnce(recorder, status);
  });
  for (const line of describeFaults([outcome.faults ?? []])) terminal.err(`${line}\n`);
  if (outcome.timed_out) say(`the command did not end within ${outcome.timed_out} s`);
  if (outcome.replayed)
    say('the command only replayed a cached result. Turn off the cache of the test runner.');
  say(`recorded ${describeCounts(recorder)}`);
  if (!recorder.receiver.hasReceived && recorder.wireLog.messages === 0)
    say(
      'no OTLP arrived. For spans, a program needs an OpenTelemetry SDK with an OTLP exporter, and must export before it ends.',
    );
  const { all, base } = recorder.folders;
  const hasFailedWrite = all.some((folder) => folder.hasFailedWrite);
  if (hasFailedWrite) say('the recording is incomplete, because some of it could not be written');
  else if (all.some((folder) => folder.hasLostExports))
    say('the recording is incomplete, because exports were refused');
  for (const clause of recorder.outcome.missing ?? []) say(`the recording is incomplete, because ${clause}`);
  if (repeats) await printRepeats(repeats, out, terminal);
  else if (!base.isEmpty) terminal.err(`Next: dsdebug analyze ${shellQuote(pathOperand(out))}\n`);
  const isCutShort = repeats
    ? repeats.finished < repeats.wanted
    : command.length > 0 && outcome.exit_status === undefined;
  const ofCommand = repeats ? Number(repeats.failed > 0) : outcome.exit_status;
  return ofCommand || (hasFailedWrite || repeats?.hasIdleFault ? 2 : isCutShort ? INTERRUPTED : 0);
}

async function runOnce(recorder: Recorder, status: StatusLine): Promise<CommandOutcome> {
  const outcome = await recorder.runCommand(recorder.system.faults, (name, chunk, done) => {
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
): Promise<CommandOutcome> {
  recorder.begin();
  say('set these variables for your programs, and press Ctrl-C when they are done:');
  terminal.out(
    Object.entries(recorder.variables)
      .map(([name, value]) => `${assignmentFor(process.platform, name, value)}\n`)
      .join(''),
  );
  const { interruption, system } = recorder;
  const [, faults] = await recorder.withFaults(
    system.faults,
    async () => interruption.aborted || once(interruption, 'abort'),
  );
  await recorder.receiver.settle(true);
  return faults.length > 0 ? { faults } : {};
}

function describeCounts({ receiver: { counts, refused }, folders: { lines }, wireLog }: Recorder): string {
  return [
    counted(counts.traces, 'span'),
    counted(counts.logs, 'log record'),
    counted(counts.metrics, 'metric'),
    ...(wireLog.messages > 0 ? [counted(wireLog.messages, 'message')] : []),
    ...(lines > 0 ? [`${counted(lines, 'line')} of output`] : []),
    ...(refused > 0 ? [`${counted(refused, 'request')} refused`] : []),
  ].join(', ');
}
