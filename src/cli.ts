#!/usr/bin/env node
import type { CommandSpec, Terminal } from './app/commands/define-command.ts';
import { tuneEngine } from './app/commands/tune-engine.ts';
import { cleanUpOnSignals } from './common/safety/output-file.ts';
import { sanitizeLine, sanitizeLines } from './common/safety/safe-output.ts';
import { UserError } from './common/user-error.ts';

/** Each command is loaded when it is called, so that `serve` starts at once. */
const COMMANDS: Readonly<Record<string, () => Promise<{ command: CommandSpec }>>> = {
  analyze: () => import('./app/commands/analyze.ts'),
  query: () => import('./app/commands/query.ts'),
  match: () => import('./app/commands/match.ts'),
  trace: () => import('./app/commands/trace.ts'),
  metrics: () => import('./app/commands/metrics.ts'),
  'check-history': () => import('./app/commands/check-history.ts'),
  'compare-state': () => import('./app/commands/compare-state.ts'),
  fetch: () => import('./app/commands/fetch.ts'),
  templates: () => import('./app/commands/templates.ts'),
  memory: () => import('./app/commands/memory.ts'),
  doctor: () => import('./app/commands/doctor.ts'),
  serve: () => import('./app/commands/serve.ts'),
};

const terminal: Terminal = {
  out: (text) => void process.stdout.write(text),
  // A message may quote a name from a log, so each one is sanitized to a single line.
  err: (text) => void process.stderr.write(`${sanitizeLine(text.trimEnd())}\n`),
  color: process.stdout.isTTY === true && !process.env.NO_COLOR && process.env.TERM !== 'dumb',
  progress: process.stderr.isTTY === true,
};

async function main(argv: readonly string[]): Promise<number> {
  const [name = '', ...rest] = argv;
  if (name === '' || name === '--help' || name === '-h' || (name === 'help' && rest.length === 0)) {
    const { programHelp } = await import('./app/commands/help.ts');
    const commands = await Promise.all(Object.values(COMMANDS).map((load) => load()));
    (name === '' ? process.stderr : process.stdout).write(
      programHelp(commands.map(({ command }) => command)),
    );
    return name === '' ? 2 : 0;
  }
  const options = rest.includes('--') ? rest.slice(0, rest.indexOf('--')) : rest;
  if (name === '--version' || name === '-v' || options.includes('--version')) {
    const { packageVersion } = await import('./app/commands/help.ts');
    terminal.out(`${packageVersion()}\n`);
    return 0;
  }
  if (name === 'help') return main([rest[0] ?? '', '--help']);
  const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (load === undefined) throw new UserError(await unknownCommand(name));
  const { command } = await load();
  if (options.includes('--help') || options.includes('-h')) {
    const { commandHelp } = await import('./app/commands/help.ts');
    terminal.out(commandHelp(command));
    return 0;
  }
  const { parseArguments } = await import('./app/commands/parse-arguments.ts');
  return command.run(parseArguments(rest, command), terminal);
}

async function unknownCommand(name: string): Promise<string> {
  const { nearestName } = await import('./common/nearest-name.ts');
  const names = Object.keys(COMMANDS);
  const near = nearestName(name, names);
  return `unknown command "${name}"${near ? `; did you mean ${near}?` : ''} (commands: ${names.join(', ')})`;
}

// A closed pipe (`| head`) is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => process.exit(error.code === 'EPIPE' ? 0 : 2));

tuneEngine();
cleanUpOnSignals();
try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (error instanceof UserError) terminal.err(`dsdebug: ${error.message}\n`);
  else {
    const stack = error instanceof Error ? error.stack : undefined;
    process.stderr.write(`dsdebug: ${sanitizeLines(stack ?? String(error))}\n`);
  }
  process.exitCode = 2;
}
