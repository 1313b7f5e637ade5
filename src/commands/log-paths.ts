import { UserError } from '../logs/user-error.ts';
import type { CommandInput } from './define-command.ts';

/** The logs that a command was given, by `--logs` or bare. Throws a `UserError` where there are none. */
export function logPaths(input: CommandInput): string[] {
  const paths = [...input.all('logs'), ...input.positionals];
  if (paths.length === 0)
    throw new UserError(`no logs given. Usage: dsdebug ${input.command.name} --logs FOLDER`);
  return paths;
}
