import { execFileSync } from 'node:child_process';

/**
 * The path of a Node that has `node:sqlite`: the running one, or on Node 20 one from npm. It is not a dev dependency,
 * because its `node` would shadow the real one in every npm script.
 */
export function node22() {
  if (Number.parseInt(process.versions.node, 10) >= 22) return process.execPath;
  const args = [
    '--yes',
    '--prefer-offline',
    '--package=node@22.24.0',
    '--',
    'node',
    '--print',
    'process.execPath',
  ];
  return execFileSync('npx', args, { encoding: 'utf8', stdio: 'pipe' }).trim();
}
