// The hosts' own programs, run through npx at pinned versions. They are not dev dependencies: they take over 600 MB,
// and every install from git would fetch them.
import { spawnSync } from 'node:child_process';

const PACKAGES = {
  claude: '@anthropic-ai/claude-code@2.1.358',
  mcpb: '@anthropic-ai/mcpb@2.1.2',
  'mcp-inspector': '@modelcontextprotocol/inspector@2.19.0',
};

/** Runs one of the programs and returns its standard output. Throws with all its output if it fails. */
export function runHostTool(program, args, env = {}) {
  const npmArgs = ['exec', '--yes', '--loglevel=error', `--package=${PACKAGES[program]}`];
  const npm = process.env.npm_execpath;
  if (npm === undefined) throw new Error('Start this script through npm: npm run build:mcpb or check:hosts.');
  const { status, stdout, stderr } = spawnSync(process.execPath, [npm, ...npmArgs, '--', program, ...args], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
    maxBuffer: 2 ** 26,
  });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} exited with ${status}\n${stdout}${stderr}`);
  return stdout;
}
