import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import type { Finding } from '../../src/old-diagnosis/answer/types.ts';
import { type Logs, REQUEST } from '../synthetic/diagnose-logs.ts';
import { atSecond, every, log4j } from '../synthetic/write-log.ts';
import { CRASH_REPORTS } from './crash-reports.ts';

// A quiet server crashes nine minutes after its last record and restarts. Its caller is refused meanwhile.

const top = mkdtempSync(join(tmpdir(), 'dsdebug-crash-reports-'));
afterAll(() => rmSync(top, { recursive: true }));

async function findingsIn(logs: Logs): Promise<Finding[]> {
  const folder = mkdtempSync(join(top, 'case-'));
  for (const [name, text] of Object.entries(logs)) writeFileSync(join(folder, name), text);
  return (await analyzeLogs({ ...REQUEST, paths: [folder] }, { baseFolder: top })).analysis.findings;
}

const CRASH_S = 600;
const iso = (second: number): string => new Date(atSecond(second)).toISOString();
const stamp = (second: number): string => iso(second).replace('Z', '000001Z');

type Envelope = (second: number, line: string) => string;
const plain: Envelope = (_, line) => line;
const TIMED: Record<string, Envelope> = {
  containerd: (second, line) => `${stamp(second)} stderr F ${line}`,
  docker: (second, line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: stamp(second) }),
  kubectl: (second, line) => `${stamp(second)} ${line}`,
  journal: (second, line) =>
    line && `${iso(second).replace('.000Z', '+0000')} billing app[${second > CRASH_S ? 912 : 411}]: ${line}`,
};
const UNTIMED: Record<string, Envelope> = { file: plain, compose: (_, line) => `billing-1  | ${line}` };

type Header = (second: number, text: string) => string;
const headed: Header = (second, text) => log4j(`${second} ${text}`).trimEnd();
const bare: Header = (_, text) => text.replace(/^[A-Z]+ /, '');

function findings(report: string, wrap: Envelope, header = headed, last = 'INFO Loaded 12 tariffs') {
  const record = (second: number, text: string): string => wrap(second, header(second, text));
  const start = (second: number): string[] => [
    record(second, 'INFO Starting billing server version 2.1'),
    record(second + 1, 'INFO Listening on 10.0.0.5:8080'),
  ];
  const printed = report.split('\n').map((line) => wrap(CRASH_S, line));
  return findingsIn({
    'billing.log': `${[...start(0), record(60, last), ...printed, ...start(640)].join('\n')}\n`,
    'shop.log': log4j(
      every(3, 2, 599, 'INFO order done'),
      every(3, 602, 640, 'ERROR call to billing:8080 failed: Connection refused'),
      every(3, 644, 700, 'INFO order done'),
    ),
  });
}

function expectCrash([first]: Finding[], second: number, why: string): void {
  expect(first).toMatchObject({ pattern: 'node-crash', culprits: ['billing'], start: iso(second) });
  expect(first?.summary).toContain('billing crashed');
  expect(first?.evidence.slice(0, 3).map(({ text, record }) => `${record} ${text}`)).toContainEqual(
    expect.stringContaining(why),
  );
}

describe.each(CRASH_REPORTS)('the report of %s', (_, report, why) => {
  it.each(Object.entries(TIMED))('is a crash at the time that %s gives it', async (_, wrap) => {
    expectCrash(await findings(report, wrap), CRASH_S, why);
    expectCrash(await findings(report, wrap, bare), CRASH_S, why);
  });

  it.each(Object.entries(UNTIMED))('is not dated by the record before it in %s', async (_, wrap) =>
    expectCrash(await findings(report, wrap), CRASH_S + 2, why),
  );
});

describe('a Python traceback after a warning', () => {
  const trace = (call: string): string =>
    `Traceback (most recent call last):\n  File "/app/run.py", line 9, in <module>\n    ${call}\nKeyError: 'currency'`;
  const findingsFor = (call: string) => findings(trace(call), plain, headed, 'WARN tariff 7 has no currency');

  it("is a crash if it reaches the program's entry point", async () =>
    expectCrash(await findingsFor('sys.exit(main())'), CRASH_S + 2, 'KeyError'));

  it('may belong to the warning otherwise', async () =>
    expect((await findingsFor('load(tariff)'))[0]?.summary).toContain('without logging a shutdown'));
});

describe('an out-of-memory message without a timestamp', () => {
  it('is the cause of the crash, however long after the last record', async () => {
    const message = 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory';
    expect(await findings(message, plain)).toMatchObject([
      { pattern: 'memory-exhaustion', start: iso(CRASH_S + 2) },
      { pattern: 'node-crash', role: 'consequence' },
    ]);
  });
});
