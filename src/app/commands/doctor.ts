/**
 * `dsdebug doctor`: checks the installation, and prints the configuration for a *host*, the application that starts
 * the MCP server. A *source* is a system from which telemetry is fetched, such as Loki, and a *capture* is a stored
 * download.
 */

import { realpathSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { loadProjectPatterns } from '#catalog/project/load-patterns';
import { checkCache } from '#common/cache/health-check';
import { distinct } from '#common/collections';
import { sum } from '#common/counting';
import { errorMessage } from '#common/errors';
import { builtFile, packageVersion } from '#common/package-files';
import { counted } from '#common/plural';
import {
  type AllowedFolders,
  allowedFolders,
  folderStatus,
  HOW_TO_ALLOW,
} from '#common/safety/allowed-paths';
import { shellQuote } from '#common/safety/command-line';
import { sanitizeLine } from '#common/safety/safe-output';
import { additionFor, assignmentFor } from '#common/safety/shell-syntax';
import { listCaptures, prepareCaptures, sizeOf } from '#formats/captures/retention';
import { checkMemory } from '#memory/health-check';
import { parseSources } from '#sources/config';
import { checkSource } from '#sources/connection';
import { findVisibleSources } from '#sources/visible-sources';
import type { CommandSpec } from './define-command.ts';
import { SOURCE_OPTION } from './serve.ts';

export const command: CommandSpec = {
  name: 'doctor',
  summary: 'Check the installation and print the configuration for an MCP host',
  usage: '[FOLDER...] [options]',
  operands: '[FOLDER...]',
  options: { source: SOURCE_OPTION },
  async run(input, terminal) {
    const node = stableNodePath(process.execPath, process.env.PATH ?? '');
    const allowed = allowedFolders(input.positionals, process.env);
    const checks: DoctorCheck[] = [
      { ok: true, text: `dsdebug ${packageVersion()} on Node ${process.versions.node} (${node})` },
      catalogCheck(),
      ...folderChecks(allowed),
      ...(await projectChecks(allowed)),
      ...(await checkMemory()),
      ...checkCache(),
      ...(await sourceChecks(input.all('source'))),
    ];
    for (const { ok, isWarning, text } of checks)
      terminal.out(`${isWarning ? 'warn' : ok ? 'ok  ' : 'BAD '} ${text}\n`);
    const folders = allowed.folders.map(({ path }) => path);
    terminal.out(`\n${hostConfiguration(node, folders.length > 0 ? folders : [EXAMPLE_FOLDER])}\n\n`);
    if (folders.length === 0)
      terminal.out(`Replace ${EXAMPLE_FOLDER} with the folder that holds your logs.\n`);
    terminal.out('The server reads logs and writes reports only under the folders after "serve".\n');
    if (input.flag('source') || process.env.DSDEBUG_SOURCES)
      terminal.out('To use your sources there, add DSDEBUG_SOURCES and their credentials under "env".\n');
    terminal.out(sourceSuggestions(input.all('source')));
    return checks.every(({ ok }) => ok) ? 0 : 2;
  },
};

const EXAMPLE_FOLDER = '/path/to/logs';

interface DoctorCheck {
  ok: boolean;
  /** Needs attention, but the installation works. */
  isWarning?: boolean;
  text: string;
}

function catalogCheck(): DoctorCheck {
  try {
    const { patterns, signals } = loadCatalog();
    let cases = 0;
    for (const { cases: signalCases } of signals.values())
      cases += signalCases.says.length + signalCases.silent.length;
    return {
      ok: patterns.size > 0,
      text: `catalog: ${counted(patterns.size, 'failure pattern')}, ${counted(signals.size, 'signal')} with ${counted(cases, 'test case')}`,
    };
  } catch (error) {
    return {
      ok: false,
      text: `catalog: ${errorMessage(error)}; reinstall, or run npm run build`,
    };
  }
}

/** What `serve` would allow with the same arguments, environment and working directory. */
function folderChecks(allowed: AllowedFolders): DoctorCheck[] {
  const { baseFolder, problems } = folderStatus(allowed);
  // Running doctor in the home folder is only a warning. An unusable folder that was named explicitly is an error.
  const severity = { ok: !allowed.isExplicit, isWarning: !allowed.isExplicit };
  const usable = allowed.folders.filter(
    (folder) => folderStatus({ ...allowed, folders: [folder] }).baseFolder !== undefined,
  );
  return [
    ...usable.map(({ path }) => ({ ok: true, text: `allowed folder: ${path} (${allowed.source})` })),
    ...problems.map((problem) => ({ ...severity, text: `allowed folder: ${problem}` })),
    ...(baseFolder === undefined
      ? [{ ...severity, text: `A server started this way cannot read or write log files. ${HOW_TO_ALLOW}` }]
      : []),
  ];
}

/**
 * Checks the project's own failure patterns: those that a server with these folders would use, and those that the
 * commands use in the working directory.
 */
async function projectChecks({ folders }: AllowedFolders): Promise<DoctorCheck[]> {
  const baseFolder = process.cwd();
  const served = await loadProjectPatterns({ baseFolder, roots: folders.map(({ realPath }) => realPath) });
  const local = await loadProjectPatterns({ baseFolder });
  const listed = [...served.patterns, ...local.patterns].map(
    ({ id, title, file }) => `${id}, "${title}" (${file})`,
  );
  return [
    ...distinct(listed).map((text) => ({ ok: true, text: sanitizeLine(`project pattern: ${text}`) })),
    ...distinct(served.doubts, local.doubts).map((text) => ({ ok: true, isWarning: true, text })),
    ...distinct(served.problems, local.problems).map((text) => ({
      ok: true,
      isWarning: true,
      text: `pattern not used: ${text}`,
    })),
  ];
}

/** Sends one request to each source. Without a source nothing is sent. */
async function sourceChecks(definitions: readonly string[]): Promise<DoctorCheck[]> {
  try {
    const sources = parseSources(definitions, process.env);
    if (sources.length === 0) return [];
    const folder = prepareCaptures();
    const sizes = listCaptures(folder).map(({ manifest }) => sizeOf(manifest));
    const megabytes = Math.round(sum(sizes) / 1e6);
    const checks = await Promise.all(sources.map((source) => checkSource(source, process.env)));
    return [
      { ok: true, text: `captures: ${folder} (${counted(sizes.length, 'capture')}, ${megabytes} MB)` },
      ...checks.map(({ ok, text }) => ({ ok, text: sanitizeLine(text) })),
    ];
  } catch (error) {
    return [{ ok: false, text: `sources: ${errorMessage(error)}` }];
  }
}

/**
 * Suggests a configuration for each source that this machine's settings point to, unless its kind is configured. No
 * source is contacted.
 */
function sourceSuggestions(definitions: readonly string[]): string {
  const configured = parseSources(definitions, process.env);
  const found = findVisibleSources(process.env).filter(({ kind }) =>
    configured.every((config) => config.kind !== kind),
  );
  if (found.length === 0) return '';
  const all = found.map(({ definition }) => definition).join(' ');
  const commandFor = process.env.DSDEBUG_SOURCES ? additionFor : assignmentFor;
  const lines = [
    '',
    'Sources that you could add (not contacted):',
    ...found.map(({ definition, origin, variables }) => {
      const needs = variables.length > 0 ? `; a host also needs ${variables.join(', ')} under "env"` : '';
      return `  ${definition} (from ${origin}${needs})`;
    }),
    'To add all, set this in your shell or under "env", and run doctor again to test them:',
    `  ${commandFor(process.platform, 'DSDEBUG_SOURCES', all)}`,
  ];
  return `${lines.map(sanitizeLine).join('\n')}\n`;
}

/** A path that is likely to disappear: it contains a version number, a per-shell id, or is inside a package. */
const UNSTABLE_PATH = /\d\.\d|\d{4}|node_modules/;

/**
 * An absolute path of the Node binary `execPath`. If that path contains a version, a link to the same binary on `PATH`
 * is preferred (`/opt/homebrew/bin/node` over `/opt/homebrew/Cellar/node/26.15.1/bin/node`): it survives an upgrade.
 */
export function stableNodePath(execPath: string, searchPath: string): string {
  const onPath = searchPath.split(delimiter).map((folder) => join(folder, basename(execPath)));
  const isStable = (path: string): boolean => isAbsolute(path) && !UNSTABLE_PATH.test(path);
  return [execPath, ...onPath].find((path) => isStable(path) && isSameFile(path, execPath)) ?? execPath;
}

/** How to register the server with a host. All paths are absolute, because a host has its own `PATH` and directory. */
export function hostConfiguration(node: string, folders: readonly string[]): string {
  const args = [fileURLToPath(builtFile('cli.js')), 'serve', ...folders];
  return [
    'Configuration for an MCP host (Claude Desktop and others):',
    JSON.stringify({ mcpServers: { dsdebug: { command: node, args } } }, null, 2),
    '',
    'For Claude Code:',
    `claude mcp add dsdebug -- ${[node, ...args].map(shellQuote).join(' ')}`,
  ].join('\n');
}

function isSameFile(a: string, b: string): boolean {
  try {
    return realpathSync(a) === realpathSync(b);
  } catch {
    return false;
  }
}
