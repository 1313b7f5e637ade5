import { realpathSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A path that is likely to disappear: it contains a version number, a per-shell id, or is inside a package. */
const UNSTABLE_PATH = /\d\.\d|\d{4}|node_modules/;

/**
 * An absolute path of the Node binary `execPath`. If that path contains a version, a link to the same binary on `PATH`
 * is preferred (`/opt/homebrew/bin/node` over `/opt/homebrew/Cellar/node/22.1.0/bin/node`): it survives an upgrade.
 */
export function stableNodePath(execPath: string, searchPath: string): string {
  const onPath = searchPath.split(delimiter).map((folder) => join(folder, basename(execPath)));
  const isStable = (path: string): boolean => isAbsolute(path) && !UNSTABLE_PATH.test(path);
  return [execPath, ...onPath].find((path) => isStable(path) && isSameFile(path, execPath)) ?? execPath;
}

/** How to register the server with a host. All paths are absolute, because a host has its own `PATH` and directory. */
export function hostConfiguration(node: string, folders: readonly string[]): string {
  const args = [fileURLToPath(new URL('../cli.js', import.meta.url)), 'serve', ...folders];
  return [
    'Configuration for an MCP host (Claude Desktop and others):',
    JSON.stringify({ mcpServers: { dsdebug: { command: node, args } } }, null, 2),
    '',
    'For Claude Code:',
    `claude mcp add dsdebug -- ${[node, ...args].map(shellWord).join(' ')}`,
  ].join('\n');
}

function isSameFile(a: string, b: string): boolean {
  try {
    return realpathSync(a) === realpathSync(b);
  } catch {
    return false;
  }
}

function shellWord(word: string): string {
  return /^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
