import { describe, expect, it } from 'vitest';
import { OmissionList } from '../../src/common/omission.ts';
import { stripJsonHeader } from '../../src/old-diagnosis/answer/explain/findings.ts';
import { applyCaps } from '../../src/old-diagnosis/answer/size/apply-caps.ts';
import { FULL_CAPS } from '../../src/old-diagnosis/answer/size/size-caps.ts';
import type { Finding } from '../../src/old-diagnosis/answer/types.ts';
import { diagnoseLogs, type Logs } from '../synthetic/diagnose-logs.ts';
import { every, log4j, rabbitmq, service } from '../synthetic/write-log.ts';
import { sampleAnalysis } from './sample-analysis.ts';

// The few lines that an answer shows must support its claim by themselves. The logs are synthetic.

/** The finding of a pattern, as shown in an answer with room for few lines. */
function shown(logs: Logs, pattern: string, evidence = 2, quote = 300): Finding {
  const findings = diagnoseLogs(logs).filter((one) => one.pattern === pattern);
  const caps = { ...FULL_CAPS, evidence, minorEvidence: evidence, quote };
  const [first] = applyCaps(sampleAnalysis(1, { findings }), caps, new OmissionList()).findings;
  if (first === undefined) throw new Error(`no finding of ${pattern}`);
  return first;
}

const describeEvidence = ({ evidence }: Finding, value: RegExp): string[] =>
  evidence.map(({ node, note, text }) => `${node}: ${value.exec(text)?.[0]} (${note})`);

describe('a fault that no single line shows', () => {
  it('is shown by one id and its repetition, though others come between them', () => {
    const mailed = (n: number): string => `info "mail sent" "eventId":"ev-${n}"`;
    const again = every(1, 63.5, 85, (n) => mailed(n + 60));
    const logs = { 'mailer.log': service('mailer')(every(1, 0, 120, mailed), again) };
    expect(describeEvidence(shown(logs, 'message-duplication'), /ev-\d+/)).toEqual([
      'mailer: ev-61 (first occurrence)',
      'mailer: ev-61 (duplicate of line 61)',
    ]);
  });

  it('is shown by an old version next to the newer one that another node logged', () => {
    const versioned = (what: string, n: number, behind: number): string =>
      `info "${what}" "accountId":"acc-${n % 12}","version":${Math.floor(n / 12) + 5 - behind}`;
    const logs = {
      'ledger.log': service('ledger')(every(1, 1, 200, (n) => versioned('posted', n, 0))),
      'api.log': service('api')(
        ...[1.8, 2.1].map((fromS) =>
          every(1, fromS, 200, (n) => versioned('read', n, n > 100 && n < 130 ? 1 : 0)),
        ),
      ),
    };
    expect(describeEvidence(shown(logs, 'stale-read'), /acc-\d+","version":\d+/)).toEqual([
      'ledger: acc-5","version":13 (newer version)',
      'api: acc-5","version":12 (older version than line 101 of ledger)',
    ]);
  });

  it('is shown by the first and the last reading of memory that grows', () => {
    const log = service('shop')(every(10, 0, 900, (n) => `info "stats" "heapUsedMb":${100 + n * 10}`));
    const [first, last] = shown({ 'shop.log': log }, 'memory-leak').evidence.map(({ text }) =>
      Number(/"heapUsedMb":(\d+)/.exec(text)?.[1]),
    );
    expect(first).toBeLessThan(300);
    expect(last).toBeGreaterThan(850);
  });

  it('is shown by a typical duration next to a slow one', () => {
    const timed = (n: number): string =>
      `info "request done" "durationMs":${20 + (n % 7) + (n > 200 && n < 280 ? 1_600 : 0)}`;
    const finding = shown({ 'shop.log': service('shop')(every(0.5, 0, 200, timed)) }, 'latency-spike');
    expect(describeEvidence(finding, /"durationMs":\d+/)).toEqual([
      expect.stringMatching(/":2\d \(typical\)/),
      expect.stringMatching(/":162\d \(slower than line \d+\)/),
    ]);
  });

  it('is shown by the records on either side of a step of the clock', () => {
    const work = (from: number, to: number): string => every(1, from, to, 'info "tick" "n":#');
    const log = service('shop')(work(200, 260), work(260, 320).replace(/^([\d.]+) /gm, '$1~-120 '));
    const { evidence } = shown(
      { 'shop.log': log, 'till.log': service('till')(work(200, 320)) },
      'clock-skew',
    );
    expect(evidence.map(({ line, note }) => [line, note])).toEqual([
      [60, 'last line before the clock jump'],
      [61, expect.stringContaining('jumped back')],
    ]);
  });

  it("is shown with the stack trace's error for a poison message", () => {
    const failed = every(2, 60, 100, 'ERROR could not book entry 4711');
    const log = log4j(every(1, 0, 60, 'INFO booked entry #'), failed).replaceAll(
      'entry 4711\n',
      "entry 4711\nTraceback (most recent call last):\nValueError: invalid literal for int() with base 10: '12,50'\n",
    );
    const [, error] = shown({ 'journal.log': log }, 'poison-message').evidence;
    expect(error?.text).toMatch(/^ValueError/);
    expect(log.split('\n')[(error?.line ?? 0) - 1]).toBe(error?.text);
  });
});

it('shows a partition by the first reports from both sides', () => {
  const member = (own: string, lost: string[]): string =>
    rabbitmq(
      every(3, 1, 150, 'info checked queue #'),
      ...lost.flatMap((name, i) => [
        `${45 + i} error ** Node rabbit@${name} not responding **`,
        `${75 + i} error Mnesia(rabbit@${own}): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@${name}}`,
      ]),
    );
  const logs = {
    'mq1.log': member('mq1', ['mq3']),
    'mq2.log': member('mq2', ['mq3']),
    'mq3.log': member('mq3', ['mq1', 'mq2']),
  };
  const { evidence } = shown(logs, 'network-partition', 3);
  const observers = evidence.filter(({ text }) => text.includes('not responding')).map(({ node }) => node);
  expect(observers).toEqual(expect.arrayContaining(['mq1', 'mq3']));
});

describe('a line too long to quote', () => {
  const context = Array.from({ length: 30 }, (_, i) => `{key${'abc'[i % 3]}=value}`).join(', ');
  const quoted = (line: string, quote: number): string => {
    const log = log4j(every(1, 0, 120, 'INFO stored block #'), every(3, 60, 90, line));
    const { text = '', ...rest } = shown({ 'brick.log': log }, 'disk-full', 1, quote).evidence[0] ?? {};
    expect(rest).not.toHaveProperty('words');
    expect(log).toContain(text.replace(/…$/, '').split('[REDACTED')[0]);
    expect(text.length).toBeLessThanOrEqual(quote);
    return text;
  };

  it.each([300, 140])('keeps the matched phrase within %i characters', (quote) =>
    expect(quoted(`ERROR write of ${context} failed: No space left on device`, quote)).toMatch(
      /^\{key.*No space left on device$/,
    ),
  );

  it('keeps its start without the timestamp if the phrase is there', () =>
    expect(quoted(`ERROR No space left on device: write of ${context}`, 300)).toMatch(/^ERROR No space.*…$/));

  it('does not start inside a secret', () => {
    const line = `ERROR ${context} password=${'hunter2'.repeat(20)} could not be stored: No space left on device`;
    expect(quoted(line, 140)).not.toContain('hunter2');
  });
});

it("does not take the caller's address in a stack trace for the server's", () => {
  const refused =
    'java.net.ConnectException: Call From archiver/10.0.0.6 to namenode:8020 failed on connection exception: java.net.ConnectException: Connection refused';
  const log = log4j(
    every(1, 0, 60, 'INFO archived file #'),
    every(2, 60, 90, 'ERROR job failed'),
    every(1, 90, 150, 'INFO archived file #'),
  ).replaceAll('job failed\n', `job failed\n${refused}\n`);
  expect(shown({ 'archiver.log': log }, 'node-crash').culprits).toEqual(['namenode']);
});

it('shows both a loss and a recovery of a flapping member', () => {
  const member = (lost: string[]): string =>
    rabbitmq(
      every(3, 1, 150, 'info checked queue #'),
      ...lost.flatMap((name) => [
        every(20, 40, 120, `info node rabbit@${name} down: net_tick_timeout`),
        every(20, 50, 120, `info node rabbit@${name} up`),
      ]),
    );
  const logs = { 'mq1.log': member(['mq3']), 'mq2.log': member(['mq3']), 'mq3.log': member(['mq1', 'mq2']) };
  const { evidence } = shown(logs, 'membership-flapping', 5);
  const states = new Set(evidence.map(({ text }) => / (up|down)\b/.exec(text)?.[1]));
  expect([...states].sort()).toEqual(['down', 'up']);
});

describe('the summary', () => {
  const summaryWith = (host: string): string =>
    shown(
      {
        'stock.log': log4j(
          '0 INFO listening on 10.0.0.3:7000',
          every(1, 1, 60, 'INFO took item #'),
          '90 INFO Starting server version 2.1',
          every(1, 91, 150, 'INFO took item #'),
        ),
        'shop.log': log4j(
          every(1, 0, 150, 'INFO showed page #'),
          every(2, 61, 90, `ERROR dial tcp ${host}:7000: connect: connection refused`),
        ),
      },
      'node-crash',
    ).summary;

  it('explains an address that the evidence uses for the culprit', () =>
    expect(summaryWith('10.0.0.3')).toContain('In the evidence, 10.0.0.3 is stock.'));
  it('adds nothing if the evidence names the culprit', () =>
    expect(summaryWith('stock')).not.toContain('In the evidence'));
});

describe('a quoted JSON record', () => {
  const header = { level: 'warn', time: 1772323200013, pid: 7, hostname: 'ash', traceId: 'ab'.repeat(16) };
  const msg = 'the call failed '.repeat(10);

  it.each([
    { status: 503, msg },
    { peer_id: 'birch', msg },
    { msg, pid2: 1 },
  ])('starts after its header', (rest) => {
    expect(stripJsonHeader(JSON.stringify({ ...header, ...rest }))).toBe(JSON.stringify(rest).slice(1));
  });

  it.each([JSON.stringify({ ...header, msg: 'short' }), JSON.stringify({ msg, ...header }), msg + msg])(
    'is unchanged if it is short or has no leading header',
    (line) => {
      expect(stripJsonHeader(line)).toBe(line);
    },
  );
});

describe('a note on an evidence line', () => {
  const steady = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "request done" "n":#');
  const [pause] = diagnoseLogs({
    'node1.log': service('node1')(steady(0, 60), steady(90, 150)),
    'node2.log': service('node2')(steady(0, 150), every(3, 62, 90, 'warn "peer node1 is unreachable"')),
    'node3.log': service('node3')(steady(0, 150), every(3, 63, 90, 'warn "peer node1 is unreachable"')),
  });

  it('marks the lines on either side of a gap', () => {
    const notes = pause?.evidence
      .filter(({ node }) => node === 'node1')
      .map(({ line, note }) => [line, note]);
    expect(notes).toEqual([
      [120, 'last line before the gap'],
      [121, 'first line after the gap'],
    ]);
  });

  it('is absent if the text shows the fault', () => {
    const [full] = diagnoseLogs({
      'node1.log': service('node1')(steady(0, 150), every(3, 62, 90, 'error "No space left on device"')),
    });
    expect(full?.evidence[0]).not.toHaveProperty('note');
  });
});
