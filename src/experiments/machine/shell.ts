/**
 * Adapts and checks the command lines of services and tests for the shell that runs them: `sh`, or on Windows
 * `cmd.exe`.
 */

import { UserError } from '#common/user-error';

/** With this, a shell that is stopped waits for its running program, and exits with that program's status. */
const WAIT_FOR_CHILD = 'trap exit TERM; ';

/** The line to give to the shell. `cmd.exe` does not know `$PORT`. */
export function forShell(line: string, { PORT }: NodeJS.ProcessEnv): string {
  if (process.platform !== 'win32') return WAIT_FOR_CHILD + line;
  return PORT === undefined ? line : line.replace(/\$PORT\b|\$\{PORT\}/g, () => PORT);
}

/** @param folder where the line runs @throws UserError if `cmd.exe` would run only a part of it, or run it elsewhere */
export function checkShellLine(what: string, line: string, folder: string = process.cwd()): void {
  if (process.platform !== 'win32') return;
  if (line.trim().includes('\n'))
    throw new UserError(`${what} has several lines, and cmd.exe runs only the first. Join them with &&.`);
  if (folder.startsWith('\\\\'))
    throw new UserError(
      `${what} would run in ${folder}, which cmd.exe cannot enter. Give that share a drive letter.`,
    );
}
