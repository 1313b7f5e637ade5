// Secrets that a recording knows only by their values.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI } from './built-program.ts';

function run(args: readonly string[], files: Record<string, string>, env: Record<string, string> = {}) {
  const cwd = temporaryFolder(files);
  const [command = '', ...rest] = args;
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [CLI, command, '--out', 'out', '--port', '0', ...rest],
    {
      cwd,
      env: { ...process.env, ...env },
      encoding: 'utf8',
    },
  );
  const saved = readdirSync(join(cwd, 'out'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
  return { stdout, stderr, saved: saved.join('') };
}

it.skipIf(process.platform === 'win32')('masks the values of variables, and spares names', () => {
  const script = `import { spawnSync } from 'node:child_process';
    const { REGISTRY_TOKEN: token, DATABASE_URL: url } = process.env;
    spawnSync('true', [token, decodeURIComponent(new URL(url).password), 'shopkeeper', 'order.created']);
    console.log('sent', token);
    const logRecords = [{ body: { stringValue: 'exported "' + token + '"' } }];
    await fetch(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/logs', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords }] }] }),
    });`;
  const { saved } = run(
    ['record', '--instrument', '--', 'node', 'test.mjs', 'Invented-Otter-41'],
    { 'test.mjs': script },
    {
      REGISTRY_TOKEN: 'Invented-Otter-41',
      DATABASE_URL: 'postgres://app:Invented%40Heron@db/shop',
      PGPASSWORD: 'shopkeeper',
      PGUSER: 'shopkeeper',
      ROUTING_KEY: 'order.created',
    },
  );
  expect(saved).toContain('run true [REDACTED] [REDACTED] shopkeeper order.created');
  expect(saved).toContain('sent [REDACTED]');
  expect(saved).toContain('"exported \\"[REDACTED]\\""');
  expect(saved).not.toContain('Invented');
});

it.skipIf(process.platform === 'win32')('masks the values of variables that only a program has', () => {
  const script = `import { spawnSync } from 'node:child_process';
    process.loadEnvFile('.env.test');
    console.log('loaded', process.env.SIGNING_SECRET, process.env.PRIVATE_KEY.split('\\n')[1]);
    const env = { CHILD_TOKEN: 'Invented' + '-Heron-42' };
    spawnSync(process.execPath, ['-p', '"got " + Object.values(process.env)[0]'], { env, stdio: 'inherit' });
    console.log("b'Invented-Gr\\\\xc3\\\\xbc\\\\xc3\\\\x9fe'");`;
  const { saved } = run(
    ['record', '--instrument', '--', 'node', 'test.mjs'],
    { 'test.mjs': script, '.env.test': 'SIGNING_SECRET=Invented-Otter-41\n' },
    { PRIVATE_KEY: 'Invented7Line1\nInvented7Line2', ADMIN_PASSWORD: 'Invented-Grüße' },
  );
  expect(saved).toContain('loaded [REDACTED] [REDACTED]\n');
  expect(saved).toContain('got [REDACTED]');
  expect(saved).toContain("b'[REDACTED]'");
  expect(saved).not.toContain('Invented');
});

it.skipIf(process.platform === 'win32')(
  'masks a value in the runs before the one that shows it to be a secret',
  () => {
    const script = `import fs from 'node:fs';
    import { spawnSync } from 'node:child_process';
    spawnSync('true', [fs.existsSync('ran') ? '--password' : 'early', 'Invented-Otter-41']);
    fs.writeFileSync('ran', '');`;
    const fault = '{action: hold, on: "run true", ms: 1}';
    const { saved } = run(
      ['record', '--instrument', '--repeat', '2', '--fault', fault, '--', 'node', 'test.mjs'],
      { 'test.mjs': script },
    );
    expect(saved).toContain(': run true early [REDACTED]');
    expect(saved).toContain('"text": "run true early [REDACTED]"');
    expect(saved).not.toContain('Invented');
  },
);

it("masks a system file's secrets, and one that a failure showed before its name, in the answer", () => {
  const files = {
    'system.yaml': 'command: node test.mjs\nenv: { DB_PASSWORD: Invented-Otter-41 }',
    'test.mjs': `console.log('Error: refused', process.env.DB_PASSWORD, 'and Invented-Heron-52');
      console.log('api_key=Invented-Heron-52');
      process.exit(1);`,
  };
  const { stdout, saved } = run(['record', '--system', 'system.yaml', '--repeat', '2'], files);
  expect(stdout).toContain('Error: refused [REDACTED] and [REDACTED]');
  expect(stdout + saved).not.toContain('Invented');
});
