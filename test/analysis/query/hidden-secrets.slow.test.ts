import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { logOf, timeAt } from '../diagnosis/diagnose-files.ts';
import { runQuery } from './run-query.ts';

const json = (second: number, members: object): string =>
  JSON.stringify({ time: timeAt(second), level: 'info', msg: 'login', ...members });
const text = (second: number, message: string): string => `${timeAt(second)} INFO ${message}`;
const linesOf = (count: number, line: (i: number) => string): string =>
  `${Array.from({ length: count }, (_, i) => line(i)).join('\n')}\n`;

/** Ways to log a secret, each with the field that has it. */
const FORMS: [field: string, line: (second: number, secret: string | number) => string][] = [
  ['password', (at, secret) => text(at, `login password=${secret}`)],
  ['password', (at, secret) => text(at, String.raw`login password\x1b[0m=${secret}`)],
  ['message', (at, secret) => text(at, `password: ${secret}`)],
  ['url', (at, secret) => text(at, `login url=postgres://app:${secret}@db:5432/shop`)],
  ['requirepass', (at, secret) => text(at, `config set requirepass ${secret}`)],
  ['otp', (at, secret) => json(at, { otp: secret })],
  ['secrets.door', (at, secret) => json(at, { secrets: { door: secret } })],
  [
    'value',
    (at, secret) => json(at, { name: at % 2 ? 'DB_PASSWORD' : 'retries', value: at % 2 ? secret : 3 }),
  ],
  ['params', (at, secret) => json(at, { sql: 'UPDATE u SET password = ?', params: [secret] })],
];
const [SECRET, OTHER] = [73920184, 19283746];

describe.each(FORMS)('a secret in the field %s', (field, line) => {
  it('changes no answer of a query', async () => {
    const queries = [
      ...['7392', '/[ :=[]7/', '/[ :=[][^7\\s]\\d{7}/', '/REDACTED|7392/'].map((search) => ({
        text: search,
      })),
      { text: 'i' },
      { exclude: ['7392'] },
      { exclude: ['<*>7392<*>'] },
      { template: '<*>7392<*>' },
      { trace_id: '7392' },
      { where: [`${field}>50000000`] },
      { where: [`${field}=${SECRET}`] },
      { where: [`${field}!=${SECRET}`] },
      { stats: field },
      { group_by: `field:${field}` },
      { fields: [field] },
    ];
    const [one, other] = [SECRET, OTHER].map((secret) => ({
      baseFolder: temporaryFolder({ 'api.log': linesOf(40, (i) => line(i, secret)) }),
    }));
    for (const query of queries) {
      const ask = async (context) => ({ ...(await runQuery({ paths: ['.'], ...query }, context)), root: '' });
      expect(await ask(one), JSON.stringify(query)).toEqual(await ask(other));
    }
  });

  it('is no median of a difference, and no shift', async () => {
    const files = { 'shift/api.log': linesOf(600, (i) => line(i, i < 400 ? 192837 : SECRET)) };
    for (let run = 0; run < 10; run++) {
      files[`failed/run-${run}/api.log`] = linesOf(6, (i) => line(100 * run + i, SECRET));
      files[`passed/run-${run}/api.log`] = linesOf(6, (i) => line(2000 + 100 * run + i, OTHER));
    }
    const folder = temporaryFolder(files);
    for (const command of [
      ['diff', `${folder}/failed`, '--baseline', `${folder}/passed`],
      ['diff', `${folder}/shift`, '--where', `${field}>50000000`],
      ['analyze', `${folder}/shift`, '--detail', 'full'],
    ]) {
      const { stdout, stderr } = await runCommand(command);
      expect(stdout + stderr).not.toMatch(/73,?920|19,?283|192,?837|selects all/);
    }
  });
});

describe('beside a secret', () => {
  const log = logOf(40, (i) => `INFO login user=u${i % 2} password=${i < 20 ? 12 : SECRET} took=${i}ms`);
  const query = (args: object) =>
    runQuery({ paths: ['.'], ...args }, { baseFolder: temporaryFolder({ 'api.log': log }) });

  it('the other words and fields of its line can be searched and summarized', async () => {
    expect((await query({ text: '/user=u1 password=\\S+ took/' })).total).toBe(20);
    expect((await query({ where: ['took>=30ms'] })).total).toBe(10);
    expect((await query({ stats: 'took' })).stats).toMatchObject({ count: 40, max: 39 });
  });

  it('a difference names the value of its own field', async () => {
    const files = {};
    for (let run = 0; run < 20; run++)
      files[`${run % 2 ? 'failed' : 'passed'}/run-${run}/api.log`] = linesOf(6, (i) =>
        text(100 * run + i, `login password=${SECRET} shard=s${1 + (run % 2)} zone=z${i % 2}`),
      );
    const folder = temporaryFolder(files);
    const { stdout } = await runCommand([
      'diff',
      `${folder}/failed`,
      '--baseline',
      `${folder}/passed`,
      '--json',
    ]);
    expect(JSON.parse(stdout).differences[0].what).toMatch(/shard=s[12]/);
  });

  it('the mask can be searched', async () => {
    expect((await query({ text: 'password=[REDACTED]' })).total).toBe(20);
  });

  it('a value that is too short to be masked does not vouch for later ones', async () => {
    expect((await query({ stats: 'password' })).stats).toMatchObject({ count: 20, max: 12 });
  });
});

it.each([
  [
    'a token among ids',
    'session 9f86d081884c7d659a2f opened',
    `session ghp_${'aB3xK9mQ7z'.repeat(3)} opened`,
    'aB3x',
  ],
  ['a card among numbers', 'card 4111111111111112 used', 'card 4111111111111111 used', '1111 used'],
])('does not find %s in lines of the same form', async (_, harmless, secret, search) => {
  const baseFolder = temporaryFolder({ 'api.log': logOf(40, (i) => `INFO ${i < 39 ? harmless : secret}`) });
  expect(
    (await runQuery({ paths: ['.'], text: `/ ${harmless.split(' ')[0]} |${search}/` }, { baseFolder })).total,
  ).toBe(40);
  expect((await runQuery({ paths: ['.'], text: search }, { baseFolder })).total).toBe(0);
});

it('makes no metric of a column of secrets', async () => {
  const rows = linesOf(300, (i) => `${timeAt(i)},${i % 7},${i < 200 ? OTHER : SECRET}`);
  const { stdout } = await runCommand([
    'metrics',
    temporaryFolder({ 'a.csv': `time,retries,password\n${rows}` }),
  ]);
  expect(stdout).toContain('retries');
  expect(stdout).not.toMatch(/7392|1928/);
});

it('selects no spans by a secret attribute, but by another', async () => {
  const span = (i: number) => ({
    traceId: (i + 1).toString(16).padStart(32, 'a'),
    spanId: (i + 1).toString(16).padStart(16, 'b'),
    name: 'GET /door',
    startTimeUnixNano: `${1793692800 + i}000000000`,
    endTimeUnixNano: `${1793692800 + i}050000000`,
    attributes: ['db.password', 'db.rows'].map((key) => ({
      key,
      value: { intValue: i % 3 ? OTHER : SECRET },
    })),
  });
  const spans = {
    resourceSpans: [{ scopeSpans: [{ spans: Array.from({ length: 60 }, (_, i) => span(i)) }] }],
  };
  const folder = temporaryFolder({ 'spans.json': JSON.stringify(spans) });
  const select = (name: string) => runCommand(['diff', folder, '--where', `${name}>50000000`]);
  expect((await select('db.password')).stderr).toContain('selects none');
  expect((await select('db.rows')).stdout).toContain('20 bad requests');
});
