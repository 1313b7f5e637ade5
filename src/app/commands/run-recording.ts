/** Runs `dsdebug record`. Standard output is the command's, or the variables if there is no command. */

import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { counted } from '../../common/plural.ts';
import { shellQuote } from '../../common/safety/command-line.ts';
import { RecordingFolder } from '../../input/recording/folder.ts';
import { OutputLog } from '../../input/recording/output-log.ts';
import { type Ending, type ProcessTree, startTree } from '../../input/recording/process-tree.ts';
import { Receiver } from '../../input/recording/receiver.ts';
import { exporterVariables, exporterWarnings } from '../../input/recording/variables.ts';
import type { Terminal } from './define-command.ts';
import { StatusLine } from './status-line.ts';

const SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'];
/** Compose stops at the first Ctrl-C and kills at the second, so only the third is replaced with SIGKILL. */
const FORWARDED_SIGNALS = 2;
const MAX_PROBLEMS_SHOWN = 20;
/** The wait for the end of the output, which a process that could not be stopped may hold open. */
const DRAIN_MS = 2_000;

interface Settings {
  out: string;
  host: string;
  port: number;
  command: readonly string[];
}

/** @returns the command's exit status, or 2 if that is 0 and something could not be written */
export async function record({ out, host, port, command }: Settings, terminal: Terminal): Promise<number> {
  const status = new StatusLine(terminal.progress, () => `Recording: ${describeCounts(receiver, output)}`);
  const said = new Set<string>();
  const say = (message: string): void => {
    status.clear();
    terminal.err(`dsdebug: ${message}\n`);
  };
  const report = (problem: string): void => {
    if (said.has(problem) || said.size >= MAX_PROBLEMS_SHOWN) return;
    said.add(problem);
    say(problem);
  };
  const folder = new RecordingFolder(out, report);
  const receiver = new Receiver(folder, report);
  const output = new OutputLog(folder, command);

  let tree: ProcessTree | undefined;
  let signals = 0;
  let interrupt = (): void => {};
  const interrupted = new Promise<void>((resolve) => {
    interrupt = resolve;
  });
  const onSignal = (signal: NodeJS.Signals): void => {
    tree?.signal(++signals > FORWARDED_SIGNALS ? 'SIGKILL' : signal);
    interrupt();
  };
  // The program's handler exits when the output is closed (`| head`), but a recording goes on without showing it.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', () => {});
  let ending: Ending = {};
  try {
    const endpoint = await receiver.listen(host, port);
    for (const signal of SIGNALS) process.on(signal, onSignal);
    say(`recording into ${out}; OTLP endpoint ${endpoint}`);
    for (const warning of exporterWarnings(endpoint, process.env)) say(warning);
    const variables = exporterVariables(endpoint, process.env);
    status.start();
    if (command.length === 0) {
      folder.begin(command);
      say('set these variables for your programs, and press Ctrl-C when they are done:');
      terminal.out(
        Object.entries(variables)
          .map(([name, value]) => `export ${name}=${shellQuote(value)}\n`)
          .join(''),
      );
      await interrupted;
      await receiver.settle();
    } else {
      // Python holds back its output in a pipe, so its lines would get late times.
      tree = await startTree(command, { PYTHONUNBUFFERED: '1', ...process.env, ...variables });
      // Not earlier, so that a command that cannot start leaves the folder empty for another try.
      folder.begin(command);
      const copies = [
        copy(tree.stdout, process.stdout, output, status),
        copy(tree.stderr, process.stderr, output, status),
      ];
      ending = await tree.exited;
      await receiver.settle();
      if (await tree.stop()) say('stopped the processes that the command left running');
      await Promise.all(copies.map((finish) => finish()));
    }
  } finally {
    status.stop();
    for (const signal of SIGNALS) process.off(signal, onSignal);
    await receiver.close();
    folder.close();
  }
  folder.finish({ ...ending, complete: !folder.isIncomplete && !receiver.hasLostExports });
  say(`recorded ${describeCounts(receiver, output)}`);
  if (Object.values(receiver.counts).every((count) => count === 0))
    say('no OTLP arrived. For spans, a program needs an OpenTelemetry SDK with the OTLP exporter for HTTP.');
  if (folder.isIncomplete) say('the recording is incomplete, because some of it could not be written');
  else if (receiver.hasLostExports) say('the recording is incomplete, because exports were refused');
  if (!folder.isEmpty)
    terminal.err(`Next: dsdebug analyze ${shellQuote(out.startsWith('-') ? `./${out}` : out)}\n`);
  return ending.exit_status || (folder.isIncomplete ? 2 : 0);
}

/** Shows and saves a stream of the command. @returns a function that waits for its end */
function copy(
  from: Readable,
  to: NodeJS.WriteStream,
  output: OutputLog,
  status: StatusLine,
): () => Promise<void> {
  const log = output.stream();
  from.on('data', (chunk: Buffer) => {
    log.write(chunk);
    if (to.isTTY) status.yieldTo(chunk);
    from.pause();
    // Unlike 'drain', the callback also follows a write that failed.
    to.write(chunk, () => from.resume());
  });
  const ended = finished(from).then(
    () => true,
    () => true,
  );
  return async () => {
    // A slow reader of the output is waited for.
    let isEnded = false;
    do isEnded = await Promise.race([ended, sleep(DRAIN_MS, false, { ref: false })]);
    while (!isEnded && from.isPaused());
    from.destroy();
    log.end();
  };
}

function describeCounts({ counts, refused }: Receiver, { lines }: OutputLog): string {
  return [
    counted(counts.traces, 'span'),
    counted(counts.logs, 'log record'),
    counted(counts.metrics, 'metric'),
    ...(lines > 0 ? [`${counted(lines, 'line')} of output`] : []),
    ...(refused > 0 ? [`${counted(refused, 'request')} refused`] : []),
  ].join(', ');
}
