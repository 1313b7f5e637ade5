import { describe, expect, it } from 'vitest';
import { missingLogs } from '../../src/analysis/missing-logs.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';
import { buildLogs, diagnoseLogs } from '../synthetic/diagnose-logs.ts';
import { rabbitNode, rabbitStart } from '../synthetic/everyday-logs.ts';
import { every, rabbitmq } from '../synthetic/write-log.ts';
import { sampleFinding } from './sample-analysis.ts';

const directory = new NodeDirectory();
directory.add('node-1', ['node-1.log']);
directory.atAddress('10.0.0.3', 2380);
const known = { directory, activity: new Map() };

describe('logs that are missing', () => {
  it('are named where a root cause is put on a node that nobody speaks for', () => {
    const [warning, ...more] = missingLogs([sampleFinding('F1', 1, { culprits: ['10.0.0.3'] })], known);
    expect(warning).toMatch(/^10\.0\.0\.3: F1 blames it .* its own log is missing/);
    expect(more).toEqual([]);
  });
  it('are named once a node', () => {
    const findings = ['F1', 'F2'].map((id) => sampleFinding(id, 1, { culprits: ['10.0.0.3'] }));
    expect(missingLogs(findings, known)).toHaveLength(1);
  });
  it('are no matter where the node speaks for itself', () => {
    expect(missingLogs([sampleFinding('F1', 1, { culprits: ['node-1'] })], known)).toEqual([]);
  });
  it('are no matter for what follows or is background', () => {
    for (const role of ['consequence', 'background'] as const)
      expect(missingLogs([sampleFinding('F1', 1, { culprits: ['10.0.0.3'], role })], known)).toEqual([]);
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
    return missingLogs(diagnoseLogs(logs), buildLogs(logs));
  };

  it('is named where the fault of its node began before', () =>
    expect(warningsFrom(50)).toEqual([
      expect.stringMatching(/^rmq3: its log begins at .*10:01:20.*after F1 began/),
    ]));
  it('is no matter where it holds that moment', () => expect(warningsFrom(30)).toEqual([]));
});

describe('where nothing is found', () => {
  const warningsFrom = (second: number): string[] => {
    const log = (fromS: number): string => rabbitmq(every(1, fromS, 200, 'info accepting AMQP connection #'));
    return missingLogs([], buildLogs({ 'rmq1.log': log(0), 'rmq2.log': log(second) }));
  };

  it('a log is named that lacks most of the time of its fellows', () =>
    expect(warningsFrom(150)).toEqual([expect.stringMatching(/^rmq2: no record before .*10:02:30/)]));

  it('none is named that has most of it', () => expect(warningsFrom(60)).toEqual([]));
});
