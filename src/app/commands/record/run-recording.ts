/**
 * Runs `dsdebug record`, which saves the output and telemetry of a command and its services. Standard output shows
 * the command's own output. Without a command it shows the environment variables to set, and with `--repeat` the
 * result of all runs.
 */

import { basename } from 'node:path';
import { counted } from '#common/plural';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import { assignmentFor } from '#common/safety/shell-syntax';
import { describeFaults } from '#experiments/answers/describe-faults';
import { Experiment } from '#experiments/experiment';
import { recordOnce } from '#experiments/record-once';
import type { Recording } from '#experiments/recording/recording';
import { digitsFor, Repeat } from '#experiments/strategies/repeat';
import { isUnexposed } from '#experiments/verdicts/rate';
import { describeEnding } from '#formats/files/recording-manifest';
import type { Terminal } from '../define-command.ts';
import { printRepeats, progressBar } from './repeats.ts';
import { Session } from './session.ts';
import type { RecordSettings } from './settings.ts';

/** The shell's status for a command that SIGINT ended. */
const INTERRUPTED = 130;

/**
 * @returns the command's exit status or, with `--repeat`, 1 if a run failed. In place of 0, it returns 2 if
 * something could not be written or a fault of the repeated runs never fired, and 130 after an interruption.
 */
export function record(settings: RecordSettings, terminal: Terminal): Promise<number> {
  const { repeat } = settings;
  return repeat === undefined ? recordOne(settings, terminal) : recordMany(settings, repeat, terminal);
}

async function recordOne(settings: RecordSettings, terminal: Terminal): Promise<number> {
  const session = new Session(
    settings,
    false,
    terminal,
    (): string => `Recording: ${describeCounts(workspace.recording)}`,
  );
  const { workspace, status, say } = session;
  const outcome = await session.run(() =>
    recordOnce(workspace, {
      show(name, chunk, done) {
        if (process[name].isTTY) status.yieldTo(chunk);
        // Unlike 'drain', the callback also follows a write that failed.
        process[name].write(chunk, done);
      },
      onWaiting(variables) {
        say('set these variables for your programs, and press Ctrl-C when they are done:');
        const lines = Object.entries(variables).map(([name, value]) =>
          assignmentFor(process.platform, name, value),
        );
        terminal.out(lines.map((line) => `${line}\n`).join(''));
      },
    }),
  );
  for (const line of describeFaults([outcome.faults ?? []])) terminal.err(`${line}\n`);
  if (outcome.timed_out || outcome.check_failed)
    say(`the ${outcome.check_failed ? 'check' : 'command'} ${describeEnding(outcome)}`);
  if (outcome.replayed)
    say('the command only replayed a cached result. Turn off the cache of the test runner.');
  const isWritten = reportRecording(workspace.recording);
  if (!workspace.recording.folders.base.isEmpty)
    terminal.err(`Next: dsdebug analyze ${shellQuote(pathOperand(settings.out))}\n`);
  const isCutShort = settings.system.command !== undefined && outcome.exit_status === undefined;
  return outcome.exit_status || (isWritten ? (isCutShort ? INTERRUPTED : 0) : 2);
}

async function recordMany(settings: RecordSettings, wanted: number, terminal: Terminal): Promise<number> {
  const session = new Session(settings, true, terminal, (): string => progressBar(repeat));
  const repeat: Repeat = new Repeat(wanted, ({ failure, folder }) => {
    if (failure) session.say(`${basename(folder.path)} ${failure.ending} (${repeat.progress})`);
  });
  const experiment = new Experiment(session.workspace, repeat, { digits: digitsFor(wanted) });
  await session.run(() => experiment.advance());
  const isWritten = reportRecording(session.workspace.recording);
  await printRepeats(repeat, settings, terminal);
  if (repeat.failed > 0) return 1;
  if (!isWritten || isUnexposed(repeat.runs)) return 2;
  return repeat.runs.length < wanted ? INTERRUPTED : 0;
}

/** Prints what was saved, and what the recording lacks. @returns whether everything could be written */
function reportRecording(recording: Recording): boolean {
  const { say, folders, hasTelemetry, wireLog, outcome } = recording;
  say(`recorded ${describeCounts(recording)}`);
  if (!hasTelemetry && wireLog.messages === 0)
    say(
      'no OTLP arrived. For spans, a program needs an OpenTelemetry SDK with an OTLP exporter, and must export before it ends.',
    );
  const hasFailedWrite = folders.all.some((folder) => folder.hasFailedWrite);
  if (hasFailedWrite) say('the recording is incomplete, because some of it could not be written');
  else if (folders.all.some((folder) => folder.hasLostExports))
    say('the recording is incomplete, because exports were refused');
  for (const clause of outcome.missing ?? []) say(`the recording is incomplete, because ${clause}`);
  return !hasFailedWrite;
}

function describeCounts({ exports, folders: { lines }, wireLog }: Recording): string {
  return [
    counted(exports.traces, 'span'),
    counted(exports.logs, 'log record'),
    counted(exports.metrics, 'metric'),
    ...(wireLog.messages > 0 ? [counted(wireLog.messages, 'message')] : []),
    ...(lines > 0 ? [`${counted(lines, 'line')} of output`] : []),
    ...(exports.refused > 0 ? [`${counted(exports.refused, 'request')} refused`] : []),
  ].join(', ');
}
