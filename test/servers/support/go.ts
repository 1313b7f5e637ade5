import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { spawnCommand } from '../../e2e/built-program.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { fromConda } from './install.ts';

/** The two newest, the newest last. */
export const RELEASES = ['1.25', '1.26'];

export function gorootOf(release: string): string {
  return join(fromConda(`go-nocgo=${release}`), 'go');
}

/** A module with a package `app`. Each Go file gets its package clause, and the imports that it uses, on its first line. */
export function goModule(files: Record<string, string>): string {
  const packages = ['fmt', 'os', 'runtime', 'sync', 'time', 'testing', 'testing/synctest', 'context'];
  const whole = Object.entries(files).map(([name, text]) => {
    const used = packages.filter((path) => new RegExp(`\\b${path.split('/').at(-1)}\\.`).test(text));
    const head = ['package app', ...used.map((path) => `import "${path}"`)].join('; ');
    return [name, name.endsWith('.go') ? `${head}\n${text}\n` : text];
  });
  return temporaryFolder({ 'go.mod': 'module example.com/app\n\ngo 1.25\n', ...Object.fromEntries(whole) });
}

/** Runs `record` and `provoke` in a folder, with one release of Go on the `PATH`. */
export function withGo(release: string, cwd: string, more: NodeJS.ProcessEnv = {}) {
  const env = { PATH: `${gorootOf(release)}/bin:${process.env.PATH}`, GOPROXY: 'off', GOFLAGS: '', ...more };
  const dsdebug = (...args: string[]) => spawnCommand(args, { cwd, env });
  const start = (verb: string, options: string[], command: string[]) => {
    const out = join(temporaryFolder(), 'out');
    return { out, ...dsdebug(verb, '--port', '0', '--out', out, ...options, '--', ...command) };
  };
  return {
    env,
    dsdebug,
    record(faults: object[], options: string[], ...command: string[]) {
      const given = faults.flatMap((fault) => ['--fault', JSON.stringify({ action: 'hold', ...fault })]);
      const result = start('record', ['--instrument', ...given, ...options], command);
      const read = (pattern: string) =>
        globSync(join(result.out, '**', pattern)).map((path) => readFileSync(path, 'utf8'));
      const runs = read('dsdebug-recording.json')
        .map((text) => JSON.parse(text))
        .filter((run) => run.command_started_at);
      return { ...result, runs, wire: read('wire.log').join(''), logs: read('*.log').join('') };
    },
    provoke(options: string[], ...command: string[]) {
      const result = start('provoke', ['--json', ...options], command);
      return { ...result, ...JSON.parse(result.stdout || '{}') };
    },
  };
}
