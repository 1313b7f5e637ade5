import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';

/** Every made-up secret contains one of these. */
const SECRETS = /swordfish|73915284/;

const MESSAGES = [
  'ERROR login failed with DB_PASS=swordfisha',
  'ERROR login failed with SECRET_KEY_BASE=swordfishb',
  'ERROR DB_PASSWORD: swordfishc',
  'ERROR retry with password=\u001b[1mswordfishd\u001b[0m',
  "ERROR statement: ALTER USER app PASSWORD 'swordfishe'",
  'ERROR unlock failed password=73915284 attempt=1',
  'ERROR bad pod:\n  env:\n  - name: DB_PASSWORD\n    value: swordfishf\n  - name: DB_HOST\n    value: visible-host',
  'ERROR bad span:\n  {\n    "key": "api.token",\n    "value": {\n      "stringValue": "swordfishg"\n    }\n  }',
  'ERROR bad config:\n  password: |\n    swordfishh\n    swordfishi\n  host: visible-after-block',
  'ERROR bad env:\n  - value: swordfishj\n    name: DB_PASSWORD\n  - value: visible-above-name\n    name: DB_HOST',
  'ERROR charge failed STRIPE_KEY=swordfishZq7vKp2mXw9Lr4TnB8',
  "ERROR statement: INSERT INTO users (name, password) VALUES ('bob', 'swordfishk')",
  "ERROR statement: INSERT INTO users (name, password)\n  VALUES ('bob', 'swordfishl'),\n  ('visible-row', 'swordfishm');",
  "ERROR statement: INSERT INTO logins (at, token)\nVALUES (\n  now(),\n  'swordfishn'\n)",
];
const LOG = [...Array.from({ length: 30 }, (_, i) => `INFO handled request ${i}`), ...MESSAGES]
  .map((message, i) => `2026-11-03T13:00:${i + 10}.000Z ${message}\n`)
  .join('');

function run(...args: string[]) {
  return runOn(LOG, ...args);
}

async function runOn(log: string, ...args: string[]) {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'app.log'), log);
  const { status, stdout, stderr } = await runCommand(args, { cwd: folder });
  expect(status, stderr).toBe(0);
  return { text: stdout + stderr, folder };
}

describe('secrets in a log', () => {
  it.each([
    'analyze app.log --detail full --json',
    'query app.log --levels error',
    'query app.log --format lines',
    'query app.log --group-by template',
    'query app.log --group-by field:password',
    'query app.log --fields password,DB_PASS',
    'query app.log --group-by field:STRIPE_KEY',
    'query app.log --stats password',
    'query app.log --text swordfish --json',
    'templates app.log',
    'match --logs app.log',
  ])('do not show in dsdebug %s', async (command) => {
    const { text } = await run(...command.split(' '));
    expect(text.length).toBeGreaterThan(50);
    expect(text.replace(/"text":"swordfish"|--text swordfish/g, '')).not.toMatch(SECRETS);
  });

  it('do not show in the differences from a healthy log', async () => {
    const healthy = LOG.split('\n').slice(0, 30).join('\n');
    const cwd = temporaryFolder({ 'bad/app.log': LOG, 'good/app.log': healthy });
    const command = 'diff bad --baseline good --limit 50 --max-bytes 40000';
    const { stdout, stderr } = await runCommand(command.split(' '), { cwd });
    expect(stdout).toContain('[REDACTED]');
    expect(stdout + stderr).not.toMatch(SECRETS);
  });

  it('do not show in a report', async () => {
    const report = readFileSync(
      join((await run('analyze', 'app.log', '--report', 'r.html')).folder, 'r.html'),
      'utf8',
    );
    expect(report).toContain('[REDACTED]');
    expect(report).not.toMatch(SECRETS);
  });

  it('are masked in a block that starts above the lines shown, and above their name', async () => {
    const line = LOG.split('\n').indexOf('    swordfishi') + 1;
    const { text } = await run(...`query app.log --around app.log:${line} --before 0 --after 9`.split(' '));
    expect(text).not.toMatch(SECRETS);
    expect(text).toContain('host: visible-after-block');
    expect(text).toContain('value: visible-above-name');
  });

  it('are masked in a pair that spans lines, and the pair beside it is not', async () => {
    const { text } = await run(
      'query',
      'app.log',
      '--around',
      'app.log:40',
      '--before',
      '10',
      '--after',
      '20',
    );
    expect(text).not.toMatch(SECRETS);
    expect(text).toMatch(/name: DB_PASSWORD\n.*value: "\[REDACTED\]"/);
    expect(text).toContain('value: visible-host');
  });
});

describe('secrets that span the lines of a collected log', () => {
  const TIME = '2026-11-03T13:00:00.123456789Z';
  const AROUND = 'query app.log --around app.log:1 --after 50'.split(' ');

  it.each<[string, (line: string) => string]>([
    ['a recording or kubectl --timestamps', (line) => `${TIME} ${line}`],
    ['kubectl --prefix', (line) => `[pod/api-0/main] ${TIME} ${line}`],
    ['docker compose', (line) => `api-1  | ${line}`],
    ['docker compose --timestamps', (line) => `api-1  | ${TIME} ${line}`],
    ['a container runtime', (line) => `${TIME} stdout F ${line}`],
    ['Docker', (line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: TIME })],
    ['syslog', (line) => `Nov  3 13:00:00 host api[12]: ${line}`],
  ])('are masked in the output of %s', async (_, wrap) => {
    const log = MESSAGES.join('\n').split('\n').map(wrap).join('\n');
    const { text } = await runOn(log, ...AROUND);
    expect(text).not.toMatch(SECRETS);
    for (const kept of ['host', 'after-block', 'above-name', 'row'])
      expect(text).toContain(`visible-${kept}`);
    expect((await runOn(log, 'analyze', 'app.log', '--detail', 'full')).text).not.toMatch(SECRETS);
  });

  it('are masked across the lines of another container, which stay', async () => {
    const log = ['api-1  | password: |', 'web-1  |   visible', 'web-1  | ready', 'api-1  |   swordfish'];
    const { text } = await runOn(log.join('\n'), ...AROUND);
    expect(text).not.toMatch(SECRETS);
    expect(text).toContain('visible');
  });

  it('end at a record whose level is padded', async () => {
    const log = `${TIME} ERROR bad password: |\n  swordfish\n${TIME}  INFO visible\n`;
    const { text } = await runOn(log, ...AROUND);
    expect(text).not.toMatch(SECRETS);
    expect(text).toContain('INFO visible');
  });
});

describe('a value above its name in a line with escaped line breaks', () => {
  it.each([
    String.raw`- value: swordfish\n  name: NAME`,
    String.raw`bad env:\r\n  - value: swordfish\r\n    name: NAME\r\n`,
    String.raw`bad "env:\n  - value: \"swordfish\"\n    name: \"NAME\"\n"`,
    String.raw`bad setting:\n  value: swordfish\n  name: NAME`,
  ])('is masked in an analysis and its report if the name is that of a secret: %s', async (message) => {
    const analyze = async (name: string): Promise<string> => {
      const log = `2026-11-03T13:00:00.000Z ERROR ${message.replace('NAME', name)}\n`;
      const { text, folder } = await runOn(log, 'analyze', 'app.log', '--report', 'r.md');
      return text + readFileSync(join(folder, 'r.md'), 'utf8');
    };
    expect(await analyze('DB_PASSWORD')).not.toMatch(SECRETS);
    expect(await analyze('DB_HOST')).toMatch(SECRETS);
  });
});
