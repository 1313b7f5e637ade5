import { execFile, execFileSync } from 'node:child_process';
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

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const NAME = 'distributed-systems-debugging';
const { version } = readJson(join(ROOT, 'package.json'));
const LOGS = join(ROOT, 'sessions/etcd-leader-cut-off/logs');
const DIAGNOSIS = /^Root cause: etcd3 .*\(network-partition\)/;
const NOT_SOURCE = new Set(['.git', 'node_modules', 'dist', 'build', 'coverage']);

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-install-')));
const repository = join(folder, 'repository');
const gitUrl = `git+${pathToFileURL(repository)}`;

/** A folder with the only programs that an install may use. It has no Python, make or compiler. */
const programs = join(folder, 'programs');
mkdirSync(programs);
for (const name of 'node npm npx git sh env tar gzip basename sed uname'.split(' '))
  symlinkSync(
    execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim(),
    join(programs, name),
  );

/** A user's shell on a machine without build tools. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_(?!config_)/.test(name))),
  PATH: programs,
  npm_config_prefer_offline: 'true',
  // CI runs this suite with --ignore-scripts, which npm passes on.
  npm_config_ignore_scripts: 'false',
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

describe('the documented installs from git', () => {
  const page = readFileSync(join(ROOT, 'docs/install.md'), 'utf8');
  const [asCommand, asLibrary, asOneRun] = page.match(/(?<=`)np[mx] [^`]*GIT_URL[^`]*/g);

  /** Runs a command of the manual with a major version of npm, in a project that is also its global folder. */
  async function runShown(user, command, npm = 12) {
    const tools = join(folder, `npm${npm}`);
    if (!existsSync(tools)) await run(folder, 'npm', 'install', '--prefix', tools, `npm@${npm}`);
    const variables = [`PATH=${join(tools, 'node_modules/.bin')}:${env.PATH}`, `npm_config_prefix=${user}`];
    const filled = command.replace('GIT_URL', `'${gitUrl}'`).replace('FOLDER', `'${LOGS}'`);
    return run(user, 'env', ...variables, 'sh', '-c', filled);
  }

  it.each([11, 12])('give the command and its SQLite driver with npm %i', async (npm) => {
    const user = project(`global-from-git-${npm}`);
    await runShown(user, asCommand, npm);
    expect(await run(user, join(user, 'bin/dsdebug'), 'doctor')).toContain('SQLite driver: better-sqlite3');
    expect(await run(user, join(user, 'bin/dsdebug'), '--version')).toBe(version);
    await expectDiagnosis(await connect(join(user, 'bin/dsdebug'), ['serve', LOGS]));
  });

  it('give the library', async () => {
    const user = project('from-git');
    await runShown(user, asLibrary);
    const script = `import { analyzeLogs } from '${NAME}';
      console.log((await analyzeLogs({ paths: [${JSON.stringify(LOGS)}] })).verdict);`;
    expect(await run(user, process.execPath, '--input-type=module', '--eval', script)).toMatch(DIAGNOSIS);
  });

  it('give one run', async () => {
    const user = project('npx-from-git');
    expect(await runShown(user, asOneRun)).toMatch(DIAGNOSIS);
    // npx names its cache entry after the URL, so the entry is removed again.
    const bin = await runShown(user, "npx -y --allow-git=all --package GIT_URL --call 'command -v dsdebug'");
    expect(bin).toContain('_npx');
    rmSync(dirname(dirname(dirname(bin))), { recursive: true, force: true });
  });

  it('are suggested when npm 11 cannot build a global install, which leaves nothing behind', async () => {
    const user = project('refused');
    await expect(runShown(user, 'npm install -g GIT_URL', 11)).rejects.toThrow(
      asCommand.slice(0, asCommand.indexOf('GIT_URL')),
    );
    expect(existsSync(join(user, 'bin/dsdebug'))).toBe(false);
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
      /^(src|test|eval|packaging)\/|truth\.json$|^dist\/(?!browser\/|chunks\/|preloads\/|types\/|cli\.js|index\.c?js|catalogue\.json|terms\.json)/;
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
    const client = await connect(process.execPath, ['--no-addons', ...args], '/');
    await expectDiagnosis(client);
    await client.callTool({
      name: 'memory_create',
      arguments: { content: 'The disk was full', type: 'episodic' },
    });
    const found = await client.callTool({ name: 'memory_search', arguments: { query: 'disk' } });
    expect(found.structuredContent).toMatchObject({ total: 1 });
  });
});
