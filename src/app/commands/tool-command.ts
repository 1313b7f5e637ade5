/** A command that runs a tool. Its options and the arguments that they set come from the tool's schema. */

import type { z } from 'zod';
import { flagsOf } from '#common/flags';
import { parseJson } from '#common/json';
import type { Flag, Flags, OptionSpec } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import type { ToolSpec } from '../tools/define-tool.ts';
import type { CommandInput, CommandSpec, Terminal } from './define-command.ts';
import { runTool } from './run-tool.ts';

export const JSON_OPTION: OptionSpec = { type: 'boolean', help: 'Print the answer as JSON' };

/** Arguments that the tool has yet to check. The tool converts numbers and booleans that are given as text. */
type RawArguments<Input extends z.ZodObject> = { [Name in keyof Input['shape']]?: unknown };

interface ToolCommandSpec<Input extends z.ZodObject, Output extends z.ZodObject>
  extends Omit<CommandSpec, 'options' | 'run'> {
  /** The arguments that have no flag, besides those in `operandNames`. */
  except?: readonly string[];
  /** The command's own options, in addition to those of the tool. */
  options?: CommandSpec['options'];
  /** The arguments that are not the plain value of a flag, such as operands. */
  read?(input: CommandInput, terminal: Terminal): RawArguments<Input> | Promise<RawArguments<Input>>;
  /** A switch that makes the exit status 1 for some answers. */
  gate?: { name: string; help: string; fails(answer: z.input<Output>): boolean };
}

export function toolCommand<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
  { except = [], options, read, gate, ...spec }: NoInfer<ToolCommandSpec<Input, Output>>,
): CommandSpec {
  return {
    ...spec,
    options: {
      ...toolOptions(tool, [...except, ...Object.keys(spec.operandNames ?? {})]),
      ...options,
      ...(gate && { [gate.name]: { type: 'boolean', help: gate.help } }),
      json: JSON_OPTION,
    },
    async run(input, terminal) {
      const args = { ...readArguments(tool, input), ...(await read?.(input, terminal)) };
      const answer = await runTool(tool, args, input, terminal);
      if (answer === undefined) return 2;
      return gate && input.flag(gate.name) && gate.fails(answer) ? 1 : 0;
    },
  };
}

/** A flag for every argument of a tool, `except` those that are operands or that the command does not offer. */
export function toolOptions(tool: ToolSpec, except: readonly string[]): Flags {
  const flags = Object.entries(flagsOf(tool.input));
  return Object.fromEntries(flags.filter(([, { argument }]) => !except.includes(argument)));
}

/** The arguments that the given flags set, or with `parent` the members of that argument. */
export function readArguments(tool: ToolSpec, input: CommandInput, parent?: string): Record<string, unknown> {
  const args: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(flagsOf(tool.input))) {
    const [key = '', owner] = flag.argument.split('.').reverse();
    if (owner === parent && input.flag(name)) args[key] = readValue(flag, input.all(name));
  }
  return args;
}

function readValue({ type, form }: Flag, values: readonly string[]): unknown {
  if (type === 'boolean') return true;
  if (form === 'list') return values.flatMap((value) => value.split(',').filter((part) => part !== ''));
  if (form === 'repeated') return values;
  const text = values.at(-1) ?? '';
  const json = form === 'json' ? parseJson(text) : undefined;
  return json === undefined ? text : json;
}

/**
 * The paths given with `--logs` or as operands. Undefined if `--analysis-id` stands in for them.
 * @throws UserError if there is neither
 */
export function logPaths(input: CommandInput, operands = input.positionals): string[] | undefined {
  const paths = [...input.all('logs'), ...operands];
  if (paths.length > 0) return paths;
  if (input.flag('analysis-id')) return undefined;
  throw new UserError(`no logs given. Usage: dsdebug ${input.command.name} --logs FOLDER`);
}
