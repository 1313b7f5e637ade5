import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { assembleBundle } from '../../packaging/mcpb.mjs';
import { prose } from '../fenced-blocks.ts';
import { node22 } from './node22.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const NAME = 'distributed-systems-debugging';
const { version } = readJson(join(ROOT, 'package.json'));
const LOGS = join(ROOT, 'sessions/etcd-leader-cut-off/logs');
const DIAGNOSIS = /^Root cause: etcd3 .*\(network-partition\)/;
const NOT_SOURCE = new Set(['.git', 'node_modules', 'dist', 'build', 'coverage']);

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-install-')));
const repository = join(folder, 'repository');
const gitUrl = `git+${pathToFileURL(repository)}`;

/** A user's shell on a machine without a compiler, so better-sqlite3 is left out unless it has a prebuilt binary. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_(?!config_)/.test(name))),
  PATH: process.env.PATH.replaceAll(join(ROOT, 'node_modules/.bin'), ''),
  CC: 'false',
  CXX: 'false',
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  DSDEBUG_DB: join(folder, 'memory.db'),
};

function readJson(path) {
  return JSON.parse(readFileSync(path, 'utf8'));
}

async function run(cwd, command, ...args) {
  const { stdout } = await promisify(execFile)(command, args, { cwd, env, maxBuffer: 2 ** 26 });
  return stdout.trim();
}

function project(name) {
  const path = join(folder, name);
  mkdirSync(path);
  writeFileSync(join(path, 'package.json'), '{ "private": true, "type": "module" }');
  return path;
}

async function connect(command, args, cwd = folder) {
  const client = new Client({ name: 'test', version: '1' });
  onTestFinished(() => client.close());
  await client.connect(new StdioClientTransport({ command, args, cwd, env }), { timeout: 600_000 });
  await client.listTools();
  return client;
}

async function expectDiagnosis(client) {
  const { structuredContent } = await client.callTool({ name: 'analyze_logs', arguments: { paths: [LOGS] } });
  expect(structuredContent.page).toMatch(DIAGNOSIS);
}

beforeAll(async () => {
  for (const name of readdirSync(ROOT).filter((entry) => !NOT_SOURCE.has(entry)))
    cpSync(join(ROOT, name), join(repository, name), { recursive: true });
  const git = (...args) =>
    run(repository, 'git', '-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args);
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--no-gpg-sign', '--message', 'Snapshot');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('npm install from a git URL', () => {
  it('gives a working command and server', async () => {
    const user = project('from-git');
    await run(user, 'npm', 'install', gitUrl);
    const dsdebug = join(user, 'node_modules/.bin/dsdebug');
    expect(await run(user, dsdebug, '--version')).toBe(version);
    await expectDiagnosis(await connect(dsdebug, ['serve', LOGS]));
  });

  it('is refused with --global, which npm cannot build, and leaves nothing behind', async () => {
    const prefix = join(folder, 'refused');
    await expect(run(folder, 'npm', 'install', '--global', '--prefix', prefix, gitUrl)).rejects.toThrow(
      /Pack it first/,
    );
    expect(existsSync(join(prefix, 'bin/dsdebug'))).toBe(false);
  });
});

describe('the tarball', () => {
  const prefix = join(folder, 'global');
  const installed = join(prefix, 'lib/node_modules', NAME);
  let tarball = '';
  let files = [];

  beforeAll(async () => {
    // The install from git covers the build step, so this packs the existing build.
    tarball = join(
      folder,
      await run(ROOT, 'npm', 'pack', '--silent', '--ignore-scripts', '--pack-destination', folder),
    );
    files = (await run(folder, 'tar', '-tzf', tarball))
      .split('\n')
      .map((path) => path.replace('package/', ''));
    await run(folder, 'npm', 'install', '--global', '--prefix', prefix, tarball);
  });

  it('installs a command and a server that can read all its resources', async () => {
    const dsdebug = join(prefix, 'bin/dsdebug');
    expect(await run(folder, dsdebug, 'analyze', '--logs', LOGS)).toMatch(DIAGNOSIS);
    const client = await connect(dsdebug, ['serve', LOGS]);
    const { resources } = await client.listResources();
    expect(resources.length).toBeGreaterThan(10);
    for (const { uri } of resources)
      expect((await client.readResource({ uri })).contents[0].text, uri).not.toBe('');
  });

  it('runs through npx', async () => {
    const user = project('with-npx');
    // npx names its cache entry after the path of the tarball, so the entry is removed again.
    const bin = await run(user, 'npx', '--yes', '--package', tarball, '--call', 'command -v dsdebug');
    onTestFinished(() => rmSync(dirname(dirname(dirname(bin))), { recursive: true, force: true }));
    expect(bin).toContain('_npx');
    await expectDiagnosis(
      await connect('npx', ['--yes', '--package', tarball, 'dsdebug', 'serve', LOGS], user),
    );
  });

  it('is a library with types', async () => {
    const user = project('with-types');
    mkdirSync(join(user, 'node_modules'));
    symlinkSync(installed, join(user, 'node_modules', NAME));
    writeFileSync(
      join(user, 'use.mts'),
      `import { analyzeLogs, type AnalyzeLogsAnswer } from '${NAME}';
       const answer = await analyzeLogs({ paths: [${JSON.stringify(LOGS)}] });
       const pattern: string | undefined = answer.findings?.[0]?.pattern;
       export const typed: AnalyzeLogsAnswer = answer;
       // @ts-expect-error: not a parameter
       export const wrong = () => analyzeLogs({ path: 'logs' });
       console.log(pattern);`,
    );
    await run(user, join(ROOT, 'node_modules/.bin/tsc'), '--strict', '--module', 'nodenext', 'use.mts');
    expect(await run(user, process.execPath, 'use.mjs')).toBe('network-partition');
  });

  it('is a plugin whose server starts', async () => {
    const { command, args } = readJson(join(installed, '.claude-plugin/plugin.json')).mcpServers.dsdebug;
    const filled = args.map((arg) => arg.replace(/\$\{CLAUDE_PLUGIN_ROOT\}/, installed));
    await expectDiagnosis(await connect(command, filled, LOGS));
  });

  it('holds no sources, tests, labels or unbundled modules', () => {
    const unused =
      /^(src|test|eval|packaging)\/|truth\.json$|^dist\/(?!browser\/|chunks\/|types\/|cli\.js|index\.js|catalogue\.json)/;
    expect(files.filter((path) => unused.test(path))).toEqual([]);
  });

  it('has no dead links', () => {
    const dead = files
      .filter((path) => path.endsWith('.md'))
      .flatMap((path) =>
        [...prose(readFileSync(join(installed, path), 'utf8')).matchAll(/\]\((?!https:|#)([^)#\s]+)/g)]
          .filter(([, link]) => !existsSync(join(installed, dirname(path), link)))
          .map(([, link]) => `${path}: ${link}`),
      );
    expect(dead).toEqual([]);
  });
});

describe('the bundle for Claude Desktop', () => {
  it('analyzes logs and stores memories without native modules, started from its manifest', async () => {
    const bundle = join(folder, 'bundle');
    assembleBundle(bundle);
    const { server, user_config } = readJson(join(bundle, 'manifest.json'));
    expect(user_config.log_folders).toMatchObject({ type: 'directory', multiple: true, required: true });
    const args = server.mcp_config.args.map((arg) =>
      arg.replace(/\$\{__dirname\}/, bundle).replace(/\$\{user_config\.log_folders\}/, LOGS),
    );
    const client = await connect(node22(), ['--no-addons', ...args], '/');
    await expectDiagnosis(client);
    await client.callTool({
      name: 'memory_create',
      arguments: { content: 'The disk was full', type: 'episodic' },
    });
    const found = await client.callTool({ name: 'memory_search', arguments: { query: 'disk' } });
    expect(found.structuredContent).toMatchObject({ total: 1 });
  });
});
