/**
 * Builds the command line from the descriptions of its commands, with the library commander, which parses the
 * arguments and writes the help. An *operand* is an argument that is not an option, such as a path.
 */

import { existsSync } from 'node:fs';
import { Command, CommanderError, Option } from 'commander';
import { packageVersion } from '#common/package-files';
import { UserError } from '#common/user-error';
import type { CommandGroup, CommandInput, CommandSpec, Terminal } from './define-command.ts';
import { parameterFlag } from './translate.ts';

const DESCRIPTION =
  'Debugs a distributed system: makes a rare race happen on demand, and shows from logs, traces and metrics what failed, where and when.';
const EXIT_STATUS = 'Exit status: 0 success, 1 a --fail-on flag was triggered, 2 invalid arguments or input.';

/**
 * Runs the command that the arguments name, or prints help. Returns the exit status.
 * @throws UserError if the arguments cannot be used
 */
export async function runProgram(
  commands: readonly (CommandSpec | CommandGroup)[],
  argv: readonly string[],
  terminal: Terminal,
): Promise<number> {
  let status = 0;
  const add = (parent: Command, spec: CommandSpec | CommandGroup): void => {
    const command = parent.command(spec.name).description(spec.summary);
    if ('commands' in spec) {
      for (const member of spec.commands) add(command, member);
      command.exitOverride((error) => reject(error, command));
      command.addHelpText('after', () =>
        command.commands.map((sub) => `\n${sub.helpInformation()}`).join(''),
      );
      return;
    }
    const input = declareInput(command, spec, argv);
    command.exitOverride((error) => reject(error, command, spec));
    command.action(async () => {
      status = await spec.run(input(), terminal);
    });
  };
  const program: Command = new Command('dsdebug')
    .description(DESCRIPTION)
    .version(packageVersion(), '-v, --version', 'Show the version')
    .helpOption('-h, --help', 'Show this help')
    .addHelpText('after', `\n${EXIT_STATUS}`)
    .enablePositionalOptions()
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .configureOutput({ writeOut: terminal.out, outputError: () => {} })
    .exitOverride((error) => reject(error, program));
  for (const spec of commands) add(program, spec);
  try {
    await program.parseAsync(argv, { from: 'user' });
    return status;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    throw error;
  }
}

/** Declares the operands and options of a command. The result gives their values once they are parsed. */
function declareInput(command: Command, spec: CommandSpec, argv: readonly string[]): () => CommandInput {
  const values = new Map<string, string[]>();
  const displaced: string[] = [];
  command.usage(spec.usage);
  if (spec.operands !== undefined) command.arguments(spec.operands);
  for (const [name, { type, value = 'VALUE', choices, help }] of Object.entries(spec.options)) {
    const placeholder = choices ? ` [${value}]` : ` <${value}${name === spec.variadic ? '...' : ''}>`;
    command.addOption(new Option(`--${name}${type === 'string' ? placeholder : ''}`, help));
    command.on(`option:${name}`, (given?: string | null) => {
      // In `--out --port 0`, the value was forgotten.
      if (given && /^--[a-z]/.test(given) && !argv.includes(`--${name}=${given}`))
        command.error(`option '--${name}${placeholder}' argument missing`);
      // In `--visualize logs/`, the path is an operand. Any other word is the value, so that a misspelling is reported.
      const isPath =
        given && choices?.includes(given) === false && (!/^\w[\w-]*$/.test(given) || existsSync(given));
      if (isPath) displaced.push(given);
      values.getOrInsert(name, []).push((isPath ? undefined : given) ?? choices?.[0] ?? 'true');
    });
  }
  return () => {
    const positionals = [...displaced, ...command.args];
    return {
      text: (name) => values.get(name)?.at(-1),
      all: (name) => values.get(name) ?? [],
      flag: (name) => values.has(name),
      positionals,
      given: [positionals, ...values.values()].flat().flatMap((value) => [value, ...value.split(',')]),
      command: spec,
    };
  };
}

/**
 * Throws commander's usage error as a one-line `UserError` with advice. Any other reason to stop, such as help, is
 * thrown unchanged.
 */
function reject(error: CommanderError, command: Command, spec?: CommandSpec): never {
  if (error.exitCode === 0 || error.code === 'commander.help') throw error;
  const [problem = '', suggestion] = error.message.replace(/^error: |\.$/g, '').split('\n');
  // The name of a tool's parameter is often typed in place of its flag or operand.
  const unknown = /^unknown option '--([\w-]+)'$/.exec(problem)?.[1];
  const meant = spec && unknown && parameterFlag(unknown.replaceAll('-', '_'), spec);
  const hint = meant
    ? meant.startsWith('--')
      ? `(Did you mean ${meant}?)`
      : `(Pass ${meant} without an option)`
    : suggestion;
  const names = command.commands.map((member) => member.name()).join(', ');
  const advice = spec
    ? `Usage: ${command.createHelp().commandUsage(command)}; see --help`
    : `Commands: ${names}`;
  throw new UserError(`${problem}${hint ? ` ${hint}` : ''}. ${advice}`);
}
