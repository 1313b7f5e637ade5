import { sanitizeLine, sanitizeLines } from '../../common/safety/safe-output.ts';
import { UserError } from '../../common/user-error.ts';
import type { CommandSpec, Terminal } from './define-command.ts';

/** Each command is loaded when it is called, so that `serve` starts at once. */
const COMMANDS: Readonly<Record<string, () => Promise<{ command: CommandSpec }>>> = {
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

/** Runs a command line, without the program's name, on the standard streams. Returns the exit status. */
export async function main(argv: readonly string[]): Promise<number> {
  try {
    return await dispatch(argv);
  } catch (error) {
    if (error instanceof UserError) terminal.err(`dsdebug: ${error.message}\n`);
    else {
      const stack = error instanceof Error ? error.stack : undefined;
      process.stderr.write(`dsdebug: ${sanitizeLines(stack ?? String(error))}\n`);
    }
    return 2;
  }
}

async function dispatch(argv: readonly string[]): Promise<number> {
  const [name = '', ...rest] = argv;
  if (name === '' || name === '--help' || name === '-h' || (name === 'help' && rest.length === 0)) {
    const { programHelp } = await import('./help.ts');
    const commands = await Promise.all(Object.values(COMMANDS).map((load) => load()));
    (name === '' ? process.stderr : process.stdout).write(
      programHelp(commands.map(({ command }) => command)),
    );
    return name === '' ? 2 : 0;
  }
  const options = rest.includes('--') ? rest.slice(0, rest.indexOf('--')) : rest;
  if (name === '--version' || name === '-v' || options.includes('--version')) {
    const { packageVersion } = await import('./help.ts');
    terminal.out(`${packageVersion()}\n`);
    return 0;
  }
  if (name === 'help') return dispatch([rest[0] ?? '', '--help']);
  const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (load === undefined) throw new UserError(await unknownCommand(name));
  const { command } = await load();
  if (options.includes('--help') || options.includes('-h')) {
    const { commandHelp } = await import('./help.ts');
    terminal.out(commandHelp(command));
    return 0;
  }
  const { parseArguments } = await import('./parse-arguments.ts');
  return command.run(parseArguments(rest, command), terminal);
}

async function unknownCommand(name: string): Promise<string> {
  const { nearestName } = await import('../../common/nearest-name.ts');
  const names = Object.keys(COMMANDS);
  const near = nearestName(name, names);
  return `unknown command "${name}"${near ? `; did you mean ${near}?` : ''} (commands: ${names.join(', ')})`;
}
