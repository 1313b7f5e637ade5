import { parameterName, REPEATED_PARAMETERS } from '../../common/safety/command-line.ts';
import { UserError } from '../../common/user-error.ts';
import type { CommandInput, OptionSpec } from './define-command.ts';

export const LOGS_OPTION: OptionSpec = {
  type: 'string',
  multiple: true,
  value: 'GLOB',
  help: 'Files, folders, archives, globs or - (standard input); may be repeated',
};

export const TIME_RANGE_OPTIONS: Readonly<Record<string, OptionSpec>> = {
  since: {
    type: 'string',
    value: 'TIME',
    help: 'Start time: ISO 8601, 1h, "10 minutes ago", yesterday, or 13:00 (on the date of the logs)',
  },
  until: { type: 'string', value: 'TIME', help: 'End time, inclusive; same formats as --since' },
};

export const TIMEZONE_OPTION: OptionSpec = {
  type: 'string',
  value: 'ZONE',
  help: 'Time zone of timestamps that have none (default: UTC)',
};

export const DATE_ORDER_OPTION: OptionSpec = {
  type: 'string',
  value: 'ORDER',
  help: 'How to read dates like 03/11/26: day-first, month-first or year-first (default: inferred)',
};

export const MAX_BYTES_OPTION: OptionSpec = {
  type: 'string',
  value: 'N',
  help: 'Size limit of the answer (default: 16000, maximum: 40000)',
};

export const SOURCE_OPTION: OptionSpec = {
  type: 'string',
  multiple: true,
  value: 'NAME=KIND:URL',
  help: 'Define a source of telemetry, in addition to those in DSDEBUG_SOURCES; may be repeated',
};

export const JSON_OPTION: OptionSpec = { type: 'boolean', help: 'Print the answer as JSON' };

/** Converts the given options to tool arguments, except `--json` and those that the command `handles` itself. */
export function forwardOptions(input: CommandInput, handles: readonly string[]): Record<string, unknown> {
  const args: Record<string, unknown> = {};
  for (const [name, { type, multiple }] of Object.entries(input.command.options)) {
    if (name === 'json' || handles.includes(name) || !input.flag(name)) continue;
    const parameter = parameterName(name);
    if (type === 'boolean') args[parameter] = true;
    else if (!multiple) args[parameter] = input.text(name);
    else args[parameter] = REPEATED_PARAMETERS.has(parameter) ? input.all(name) : input.list(name);
  }
  return args;
}

/** The paths given with `--logs` or as operands. Throws a `UserError` if there are none. */
export function logPaths(input: CommandInput): string[] {
  const paths = [...input.all('logs'), ...input.positionals];
  if (paths.length === 0)
    throw new UserError(`no logs given. Usage: dsdebug ${input.command.name} --logs FOLDER`);
  return paths;
}
