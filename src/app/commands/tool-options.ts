/** The options of a command that runs a tool, and the arguments that they set. Both come from the tool's schema. */
import type { z } from 'zod';
import { flagsOf } from '../../common/flags.ts';
import type { Flag, Flags, OptionSpec } from '../../common/safety/command-line.ts';
import { UserError } from '../../common/user-error.ts';
import type { ToolSpec } from '../tools/define-tool.ts';
import type { CommandInput } from './define-command.ts';

type ArgumentName<Input extends z.ZodObject> = keyof Input['shape'];

/** Arguments that the tool has yet to check. It converts the text of a number or a boolean. */
export type RawArguments<Input extends z.ZodObject> = { [Name in ArgumentName<Input>]?: unknown };

export const JSON_OPTION: OptionSpec = { type: 'boolean', help: 'Print the answer as JSON' };

/** A flag for every argument of a tool, `except` those that are operands or that the command does not offer. */
export function toolOptions<Input extends z.ZodObject>(
  tool: ToolSpec<Input>,
  { except = [] }: { except?: readonly ArgumentName<Input>[] } = {},
): Flags {
  const flags = Object.entries(flagsOf(tool.input));
  return Object.fromEntries(flags.filter(([, { argument }]) => !except.includes(argument)));
}

/** The arguments that the given flags set, or with `parent` the members of that argument. */
export function readArguments(tool: ToolSpec, input: CommandInput, parent?: string): Record<string, unknown> {
  const args: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(flagsOf(tool.input))) {
    const [key = '', owner] = flag.argument.split('.').reverse();
    if (owner === parent && input.flag(name)) args[key] = readValue(name, flag, input);
  }
  return args;
}

function readValue(name: string, { type, form }: Flag, input: CommandInput): unknown {
  if (type === 'boolean') return true;
  if (form === 'list') return input.list(name);
  if (form === 'repeated') return input.all(name);
  const text = input.text(name) ?? '';
  return form === 'json' ? jsonOrText(text) : text;
}

function jsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** The paths given with `--logs` or as operands. Throws a `UserError` if there are none. */
export function logPaths(input: CommandInput): string[] {
  const paths = [...input.all('logs'), ...input.positionals];
  if (paths.length === 0)
    throw new UserError(`no logs given. Usage: dsdebug ${input.command.name} --logs FOLDER`);
  return paths;
}
