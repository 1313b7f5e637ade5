// Checks build/dsdebug.mcpb and the plugin in it with the hosts' own programs. It changes no configuration of the
// user: Claude Code and the Inspector get temporary ones.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { runHostTool } from './tools.mjs';

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-hosts-'));
const bundle = join(folder, 'bundle');
const inspectorConfig = join(folder, 'inspector.json');

function check(what, program, args, expected = []) {
  const output = runHostTool(program, args, {
    CLAUDE_CONFIG_DIR: join(folder, 'claude'),
    MCP_INSPECTOR_SECRET_STORE: 'memory',
    CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: '1',
  });
  const missing = expected.filter((pattern) => !pattern.test(output));
  if (missing.length > 0) throw new Error(`${what}: the output lacks ${missing.join(' and ')}\n${output}`);
  process.stdout.write(`ok  ${what}\n`);
}

function inspect(what, args, expected) {
  check(
    what,
    'mcp-inspector',
    ['--cli', '--config', inspectorConfig, '--server', 'dsdebug', ...args],
    expected,
  );
}

try {
  check('the bundle unpacks', 'mcpb', ['unpack', resolve('build/dsdebug.mcpb'), bundle]);
  check('mcpb validate', 'mcpb', ['validate', join(bundle, 'manifest.json')]);

  for (const name of ['plugin.json', 'marketplace.json'])
    check(`claude plugin validate ${name}`, 'claude', [
      'plugin',
      'validate',
      '--strict',
      join(bundle, '.claude-plugin', name),
    ]);
  check('the marketplace is added', 'claude', ['plugin', 'marketplace', 'add', bundle]);
  check('the plugin installs', 'claude', ['plugin', 'install', 'dsdebug@dsdebug']);
  check(
    'the plugin has the skill and the server',
    'claude',
    ['plugin', 'details', 'dsdebug'],
    [/Skills \(1\)/, /MCP servers \(1\)/],
  );

  const dsdebug = {
    command: 'node',
    args: ['--no-addons', join(bundle, 'dist/cli.js'), 'serve', resolve('sessions')],
    env: { DSDEBUG_DB: join(folder, 'memory.db'), DSDEBUG_CACHE: join(folder, 'cache') },
  };
  writeFileSync(inspectorConfig, JSON.stringify({ mcpServers: { dsdebug } }));
  const call = ['--method', 'tools/call', '--tool-name'];
  inspect("the Inspector's strict listing", ['--method', 'tools/list', '--strict'], [/"analyze_logs"/]);
  inspect(
    'the bundled server analyzes logs',
    [...call, 'analyze_logs', '--tool-arg', 'paths=["etcd-leader-cut-off/logs"]'],
    [/network-partition/],
  );
  inspect(
    'the bundled server stores a memory without native modules',
    [...call, 'memory_create', '--tool-arg', 'content=The disk was full', 'type=episodic'],
    [/"id": "mem-/],
  );
} finally {
  rmSync(folder, { recursive: true, force: true });
}
