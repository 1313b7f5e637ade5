/** Names a process after the program that its command line is about. */

import { basename, extname } from 'node:path';

/** The name of a command line that tells none. */
export const UNNAMED = 'output';

/** Programs that run another, and the words with which they do. */
const LAUNCHERS = new Set(
  [
    'node deno bun tsx npm npx pnpm yarn ruby bundle java dotnet go cargo perl php uv poetry pipenv docker podman',
    'sh bash dash zsh env exec run start sudo nohup setsid nice ionice taskset stdbuf time timeout gtimeout xvfb-run flock chroot',
  ].flatMap((names) => names.split(' ')),
);
/** These take a file before the program. */
const BEFORE_OPERAND = new Set(['flock', 'chroot', '--require', '--import']);
/** An option, a variable, a version of Python, or the duration, number or signal that a launcher takes. */
const LAUNCHER_WORD =
  /^(?:-.*|\w{1,100}=.*|python[\d.]{0,5}|[\d.,-]{1,20}[smhd]?|(?:SIG)?(?:TERM|KILL|INT|QUIT|HUP))$/s;

export function isCompose(command: readonly string[]): boolean {
  return command.slice(0, 3).some((word) => /^(?:docker-|podman-)?compose$/.test(basename(word)));
}

/** The word of a command line that names its program. Empty if it has only launchers. */
export function programWord(command: readonly string[]): string {
  const isLauncher = (word: string, i: number, all: readonly string[]): boolean => {
    const file = basename(word, '.exe');
    return (
      BEFORE_OPERAND.has(all[i - 1] ?? '') ||
      LAUNCHERS.has(file) ||
      LAUNCHER_WORD.test(file) ||
      LAUNCHER_WORD.test(word)
    );
  };
  // `cd api && npm test` is about its last command.
  return command.slice(command.lastIndexOf('&&') + 1).find((each, i, all) => !isLauncher(each, i, all)) ?? '';
}

/** `server` for `node src/server.js`, and `e2e` for `timeout 60 npm run e2e`. */
export function programName(command: readonly string[]): string {
  if (isCompose(command)) return 'compose';
  const word = programWord(command);
  const name = basename(word, extname(word)).replaceAll(':', '-');
  return !word.includes(' ') && /^\w[\w-]{0,63}$/.test(name) ? name : UNNAMED;
}
