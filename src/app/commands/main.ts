/** The entry point of the command line: loads the named command, runs it and turns errors into exit status 2. */

import { cleanUpOnSignals } from '#common/safety/output-file';
import { sanitizeLine, sanitizeLines } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import type { CommandGroup, CommandSpec, Terminal } from './define-command.ts';
import { runProgram } from './program.ts';

/** Each command is loaded when it is called, so that `serve` starts at once. */
const COMMANDS: Readonly<Record<string, () => Promise<{ command: CommandSpec | CommandGroup }>>> = {
  analyze: () => import('./analyze.ts'),
  query: () => import('./query.ts'),
  sql: () => import('./sql.ts'),
  diff: () => import('./diff.ts'),
  match: () => import('./match.ts'),
  trace: () => import('./trace.ts'),
  metrics: () => import('./metrics.ts'),
  'check-history': () => import('./check-history.ts'),
  'compare-state': () => import('./compare-state.ts'),
  fetch: () => import('./fetch.ts'),
  record: () => import('./record.ts'),
  provoke: () => import('./provoke.ts'),
  race: () => import('./race.ts'),
  templates: () => import('./templates.ts'),
  memory: () => import('./memory.ts'),
  doctor: () => import('./doctor.ts'),
  serve: () => import('./serve.ts'),
};

const terminal: Terminal = {
  out: (text) => void process.stdout.write(text),
  // A message may quote a name from a log, so each one is sanitized to a single line.
  err: (text) => void process.stderr.write(`${sanitizeLine(text.trimEnd())}\n`),
  color: process.stdout.isTTY === true && !process.env.NO_COLOR && process.env.TERM !== 'dumb',
  progress: process.stderr.isTTY === true,
};

/** Like `main`, for a process that does nothing else. */
export function runAsProcess(argv: readonly string[]): Promise<number> {
  // A closed pipe (`| head`) is not an error, and does not hide the status of a `--fail-on` flag.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    process.exit(error.code === 'EPIPE' ? (process.exitCode ?? 0) : 2),
  );
  cleanUpOnSignals();
  return main(argv);
}

/** Runs a command line, without the program's name, on the standard streams. Returns the exit status. */
export async function main(argv: readonly string[]): Promise<number> {
  try {
    const named = Object.entries(COMMANDS).find(([name]) => name === argv[0]);
    const loaders = named ? [named[1]] : Object.values(COMMANDS);
    const commands = await Promise.all(loaders.map(async (load) => (await load()).command));
    return await runProgram(commands, argv, terminal);
  } catch (error) {
    if (error instanceof UserError) terminal.err(`dsdebug: ${error.message}\n`);
    else {
      const stack = error instanceof Error ? error.stack : undefined;
      process.stderr.write(`dsdebug: ${sanitizeLines(stack ?? String(error))}\n`);
    }
    return 2;
  }
}
