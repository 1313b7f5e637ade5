/**
 * Names a process after the program that its command line runs, skipping launchers such as `npm run` or `timeout 60`.
 */

import { win32 } from 'node:path';

/** The name for a command line from which no program name can be read. */
export const UNNAMED = 'output';

/** Programs that run another program, and their subcommands for doing so, such as `exec` and `run`. */
const LAUNCHERS = new Set(
  [
    'node deno bun tsx npm npx pnpm yarn ruby bundle java dotnet go cargo perl php uv poetry pipenv docker podman',
    'sh bash dash zsh env exec run start sudo nohup setsid nice ionice taskset stdbuf time timeout gtimeout xvfb-run flock chroot',
    'cmd /c /d /s call powershell pwsh py caffeinate',
  ].flatMap((names) => names.split(' ')),
);
/** The launchers that take a file before the program, and the options whose value may be a word of its own. */
const BEFORE_OPERAND = new Set(
  [
    'flock chroot',
    // Node.js, Deno and Bun
    '-r --require --import -C --conditions --loader --experimental-loader --env-file --env-file-if-exists --title',
    '--disable-warning --dns-result-order --unhandled-rejections --input-type --watch-path --redirect-warnings',
    '--diagnostic-dir --cpu-prof-dir --cpu-prof-name --heap-prof-dir --allow-fs-read --allow-fs-write --preload --config',
    '--test-reporter --test-reporter-destination --test-name-pattern --test-skip-pattern --test-isolation --test-shard',
    '--test-global-setup --test-coverage-exclude --test-coverage-include --localstorage-file --config-file --tsconfig',
    // Package managers, Python and Java
    '--prefix --workspace --filter --cwd --project --with --python -W -X -cp -classpath --class-path --add-opens',
    '--add-exports --add-modules --module-path',
  ].flatMap((names) => names.split(' ')),
);
/** An option, a variable, a version of Python, or the duration, number or signal that a launcher takes. */
const LAUNCHER_WORD =
  /^(?:-.*|\w{1,100}=.*|python[\d.]{0,5}|[\d.,-]{1,20}[smhd]?|(?:SIG)?(?:TERM|KILL|INT|QUIT|HUP))$/s;

export function isCompose(command: readonly string[]): boolean {
  return command.slice(0, 3).some((word) => /^(?:docker-|podman-)?compose$/.test(fileOf(word)));
}

/** The words of a command line, of which those in double quotes may have spaces. */
export function wordsOf(line: string = ''): string[] {
  return Array.from(line.matchAll(/"([^"]{0,4096})"|\S{1,4096}/g), ([word, quoted]) => quoted ?? word);
}

/** `npm` for `C:\nodejs\NPM.CMD`, and `python` for the `Python` of macOS. */
function fileOf(word: string): string {
  return win32
    .basename(word)
    .toLowerCase()
    .replace(/\.(?:exe|cmd|bat)$/, '');
}

/** The word of a command line that names its program. Empty if it has only launchers. */
export function programWord(command: readonly string[]): string {
  const isLauncher = (word: string, i: number, all: readonly string[]): boolean => {
    const file = fileOf(word);
    return (
      BEFORE_OPERAND.has(all[i - 1] ?? '') ||
      LAUNCHERS.has(file) ||
      LAUNCHERS.has(word.toLowerCase()) ||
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
  const name = win32
    .parse(word)
    .name.replaceAll(':', '-')
    .replace(/\.(?=(?:test|spec)$)/, '-');
  // A word with spaces is a script, unless it is a path.
  return (!word.includes(' ') || (win32.isAbsolute(word) && /\.\w{1,4}$/.test(word))) &&
    /^\w[\w-]{0,63}$/.test(name)
    ? name
    : UNNAMED;
}
