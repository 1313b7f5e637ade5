import { describe, expect, it } from 'vitest';
import { emptyLogWarnings, missingLogWarnings } from '../../../src/old-diagnosis/answer/warnings.ts';
import { emptyLogs } from '../../../src/old-diagnosis/records/nodes/log-coverage.ts';
import { buildLogs, diagnoseLogs } from '../../synthetic/diagnose-logs.ts';
import { rabbitNode, rabbitStart } from '../../synthetic/routine-logs.ts';
import { every, log4j, rabbitmq } from '../../synthetic/write-log.ts';
import { sampleFinding } from '../sample-analysis.ts';

const known = buildLogs({
  'node-1.log': log4j(
    every(1, 0, 60, 'INFO stored block #'),
    every(2, 30, 50, 'ERROR dial tcp 10.0.0.3:2380: connect: connection refused'),
  ),
});

describe('missing logs', () => {
  it('are reported for a culprit without its own log', () => {
    const [warning, ...more] = missingLogWarnings(
      [sampleFinding('F1', 1, { culprits: ['10.0.0.3'] })],
      known,
    );
    expect(warning).toMatch(/^10\.0\.0\.3: it is blamed .* its own log is missing/);
    expect(more).toEqual([]);
  });
  it('are reported once per node', () => {
    const findings = ['F1', 'F2'].map((id) => sampleFinding(id, 1, { culprits: ['10.0.0.3'] }));
    expect(missingLogWarnings(findings, known)).toHaveLength(1);
  });
  it('share one warning', () => {
    const culprits = ['10.0.0.3', '10.0.0.4'];
    const refused = culprits.map((host) =>
      every(2, 30, 50, `ERROR dial tcp ${host}:2380: connect: connection refused`),
    );
    const logs = buildLogs({ 'node-1.log': log4j(every(1, 0, 60, 'INFO stored block #'), ...refused) });
    expect(missingLogWarnings([sampleFinding('F1', 1, { culprits })], logs)).toEqual([
      expect.stringMatching(/^10\.0\.0\.3, 10\.0\.0\.4: each is blamed/),
    ]);
  });
  it('are not reported for a culprit with its own log', () => {
    expect(
      missingLogWarnings(
        [sampleFinding('F1', 1, { culprits: ['node-1'], start: '2026-11-20T10:00:30.000Z' })],
        known,
      ),
    ).toEqual([]);
  });
  it('are not reported for consequences or background', () => {
    for (const role of ['consequence', 'background'] as const)
      expect(missingLogWarnings([sampleFinding('F1', 1, { culprits: ['10.0.0.3'], role })], known)).toEqual(
        [],
      );
  });
});

describe('a log that begins late', () => {
  const warningsFrom = (second: number): string[] => {
    const lost = rabbitNode(1, '50 info node rabbit@rmq3 down: connection_closed');
    const own = rabbitmq(
      every(1, second, 50, 'info accepting AMQP connection #'),
      rabbitStart(80, 'rabbit@rmq3'),
    );
    const logs = { 'rmq1.log': lost, 'rmq3.log': own };
    return missingLogWarnings(diagnoseLogs(logs), buildLogs(logs));
  };

  it("is reported if its node's fault began earlier", () =>
    expect(warningsFrom(50)).toEqual([
      expect.stringMatching(/^rmq3: its log begins at .*10:01:20.*after the fault began/),
    ]));
  it('is not reported if it covers the start of the fault', () => expect(warningsFrom(30)).toEqual([]));
});

describe('without a root cause', () => {
  const warningsFrom = (second: number): string[] => {
    const log = (fromS: number): string => rabbitmq(every(1, fromS, 200, 'info accepting AMQP connection #'));
    return missingLogWarnings([], buildLogs({ 'rmq1.log': log(0), 'rmq2.log': log(second) }));
  };

  it("a log that lacks most of its peers' time is reported", () =>
    expect(warningsFrom(150)).toEqual([expect.stringMatching(/^rmq2: no record before .*10:02:30/)]));

  it('a log that covers most of it is not', () => expect(warningsFrom(60)).toEqual([]));
});

const warned = (sizes: Record<string, number>): string | undefined =>
  emptyLogWarnings(emptyLogs(Object.entries(sizes).map(([name, bytes]) => ({ name, bytes }))))[0]?.split(
    ':',
  )[0];

it.each([
  ['one file a node', { 'db1.log': 0, 'db2.log': 90 }, 'db1.log'],
  ['one folder a node', { 'db1/out.log': 0, 'db1/err.log': 0, 'db2/out.log': 90 }, 'db1/out.log'],
  ['many', { a: 0, b: 0, c: 0, d: 0, e: 0, f: 9 }, 'a, b, c, d and 1 more'],
])('warns of a node whose log is empty: %s', (_, sizes, named) => {
  expect(warned(sizes)).toBe(named);
});

it.each([
  ['its other stream is empty', { 'db1.log': 90, 'db1.err': 0 }],
  ['one of the logs in its folder is empty', { 'db1/out.log': 90, 'db1/slow.log': 0 }],
  ['its logs lie deeper', { 'db1/out.log': 0, 'db1/run-7/server.log': 90 }],
  ['its log has just been rotated', { 'db1.log': 0, 'db1.log.1': 90 }],
])('does not warn if %s', (_, sizes) => {
  expect(warned(sizes)).toBeUndefined();
});
