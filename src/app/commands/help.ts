import { readFileSync } from 'node:fs';
import { packageFile } from '../../common/package-files.ts';
import type { CommandSpec } from './define-command.ts';

/** The help page of one command. */
export function commandHelp(spec: CommandSpec): string {
  const rows = Object.entries(spec.options).map(([name, option]): [string, string] => [
    `--${name}${option.type === 'string' ? ` ${option.value ?? 'VALUE'}` : ''}`,
    option.help,
  ]);
  rows.push(['--help', 'Show this help']);
  return `${spec.summary}\n\nUsage: dsdebug ${spec.name} ${spec.usage}\n\nOptions:\n${columns(rows)}\n`;
}

/** The help page of the program. */
export function programHelp(commands: readonly CommandSpec[]): string {
  return [
    'Diagnoses a distributed system from its logs: what failed first, on which node and when, with the log lines as evidence.',
    '',
    'Usage: dsdebug COMMAND [options]',
    '',
    'Commands:',
    columns(commands.map((command) => [command.name, command.summary])),
    '',
    'Run dsdebug COMMAND --help for its options, or dsdebug --version for the version.',
    'Exit status: 0 success, 1 a --fail-on flag was triggered, 2 invalid arguments or input.',
    '',
  ].join('\n');
}

function columns(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length)) + 2;
  return rows.map(([left, right]) => `  ${left.padEnd(width)}${right}`).join('\n');
}

/** The version in the package's own package.json. */
export function packageVersion(): string {
  const text = readFileSync(packageFile('package.json'), 'utf8');
  const parsed: unknown = JSON.parse(text);
  return typeof parsed === 'object' && parsed !== null && 'version' in parsed
    ? String(parsed.version)
    : '0.0.0';
}
