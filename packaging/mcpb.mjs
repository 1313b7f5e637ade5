// Assembles the MCPB bundle for Claude Desktop from the built package: the files that npm would publish, the
// production dependencies and a manifest.
import { execSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { TOOLS } from '../dist/app/tools/index.js';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

function readJson(path) {
  return JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
}

/** Fills `folder` with what the bundle holds; `mcpb pack` zips it. */
export function assembleBundle(folder) {
  for (const path of [...publishedFiles(), ...productionPackages()])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  writeFileSync(join(folder, 'manifest.json'), `${JSON.stringify(manifest(), null, 2)}\n`);
}

function publishedFiles() {
  const listing = execSync('npm pack --dry-run --json --ignore-scripts', { cwd: ROOT, stdio: 'pipe' });
  const [{ files }] = Object.values(JSON.parse(listing));
  return files.map(({ path }) => path);
}

/**
 * The locked dependencies without better-sqlite3. On macOS, Claude Desktop refuses to load native modules from a
 * bundle, so the memory uses node:sqlite there.
 */
function productionPackages() {
  const native = ['node_modules/better-sqlite3', 'node_modules/node-addon-api'];
  return Object.entries(readJson('package-lock.json').packages)
    .filter(([path, { dev, optional, devOptional }]) => path !== '' && !dev && !optional && !devOptional)
    .map(([path]) => path)
    .filter((path) => !native.includes(path));
}

function manifest() {
  const { version, description, license, keywords, engines } = readJson('package.json');
  return {
    manifest_version: '0.3',
    name: 'dsdebug',
    display_name: 'Distributed systems debugging',
    version,
    description,
    author: readJson('.claude-plugin/plugin.json').author,
    license,
    keywords,
    server: {
      type: 'node',
      entry_point: 'dist/cli.js',
      mcp_config: {
        command: 'node',
        // biome-ignore lint/suspicious/noTemplateCurlyInString: the host fills in these placeholders
        args: ['${__dirname}/dist/cli.js', 'serve', '${user_config.log_folders}'],
        // biome-ignore lint/suspicious/noTemplateCurlyInString: the host fills in these placeholders
        env: { DSDEBUG_SOURCES: '${user_config.sources}', DSDEBUG_SYSTEMS: '${user_config.systems}' },
      },
    },
    user_config: {
      log_folders: {
        type: 'directory',
        title: 'Log folders',
        description:
          'The folders with logs and traces. The server reads and writes reports only inside them.',
        multiple: true,
        required: true,
      },
      sources: {
        type: 'string',
        title: 'Sources',
        description:
          'Where telemetry may be fetched from, separated by spaces: prod=loki:https://user:password@loki.example.com cluster=kubernetes:my-context',
        sensitive: true,
        required: false,
        default: '',
      },
      systems: {
        type: 'string',
        title: 'Systems',
        description:
          'The system files whose commands Claude may run in experiments, separated by : (on Windows by ;): shop=/srv/shop/system.yaml',
        required: false,
        default: '',
      },
    },
    tools: TOOLS.map(({ name, title }) => ({ name, description: title })),
    prompts_generated: true,
    compatibility: { platforms: ['darwin', 'win32', 'linux'], runtimes: { node: engines.node } },
  };
}
