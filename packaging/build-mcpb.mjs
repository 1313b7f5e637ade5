// Writes build/dsdebug.mcpb, the bundle that Claude Desktop installs.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { assembleBundle } from './mcpb.mjs';
import { runHostTool } from './tools.mjs';

const output = resolve('build/dsdebug.mcpb');
const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bundle-'));
try {
  assembleBundle(folder);
  mkdirSync('build', { recursive: true });
  runHostTool('mcpb', ['pack', folder, output]);
  process.stdout.write(`${output}\n`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
