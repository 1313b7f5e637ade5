import { describe, expect, it } from 'vitest';
import { buildTimeline } from '../../../src/analysis/timeline/build-timeline.ts';
import { diagnose } from '../../../src/diagnosis/diagnose.ts';
import { caseOf, diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { atSecond, every, hashicorp } from '../write-log.ts';

const starts = (second: number, i: number): string =>
  `${second} [INFO]  agent: Starting server: listening on 10.0.0.${i}:8300`;
const refused = (stepS: number, fromS: number, toS: number): string =>
  every(
    stepS,
    fromS,
    toS,
    '[ERROR] raft: failed to heartbeat: dial tcp 10.0.0.3:8300: connect: connection refused',
  );

/** Two servers that run from the beginning and say something of a third, whose log begins at a later second. */
function cluster(said: string, thirdFromS: number, third = ''): Logs {
  const log = (i: number, fromS: number, more: string): string =>
    hashicorp(starts(fromS, i), every(2, fromS + 1, thirdFromS + 40, '[INFO]  raft: applied: index=#'), more);
  return { 'kv-1.log': log(1, 0, said), 'kv-2.log': log(2, 0, said), 'kv-3.log': log(3, thirdFromS, third) };
}

const first = (logs: Logs) => diagnoseLogs(logs)[0];

describe('a log that begins with a start, long after the others', () => {
  it('is of a node that was gone where fellows that had long been running began to miss it', () => {
    expect(first(cluster(refused(1, 100, 130), 130))).toMatchObject({
      pattern: 'node-crash',
      culprits: ['kv-3'],
      title: 'kv-3 crashed or was stopped',
      start: new Date(atSecond(100)).toISOString(),
    });
  });

  it('is so too where they had missed it for a moment while the cluster formed', () => {
    const logs = cluster(`${refused(1, 1, 3)}\n${refused(1, 40, 70)}`, 70);
    expect(first(logs)?.start).toBe(new Date(atSecond(40)).toISOString());
  });

  it('tells of an absence of ten minutes from its beginning, as grave', () => {
    expect(first(cluster(refused(5, 100, 700), 700))).toMatchObject({
      severity: 'critical',
      start: new Date(atSecond(100)).toISOString(),
    });
  });

  it('is no alarm after half a minute, which a planned restart may take', () =>
    expect(first(cluster(refused(1, 100, 130), 130))?.severity).toBe('medium'));

  it('is one where the node says that it had not been stopped in order', () => {
    const recovers =
      '131 [WARN]  store: database system was not properly shut down; automatic recovery in progress';
    expect(first(cluster(refused(1, 100, 130), 130, recovers))?.severity).toBe('critical');
  });

  it('puts no last record of it on the timeline', () => {
    const logs = cluster(refused(1, 100, 130), 130);
    const events = buildTimeline(diagnose([caseOf(logs)]), diagnoseLogs(logs)).map(({ event }) => event);
    expect(events).toContain('restarts');
    expect(events).not.toContain('last record before it restarts');
  });

  it.each([
    ['they missed it from their own start on', refused(1, 1, 130)],
    ['they did so only twice a minute', refused(30, 1, 130)],
    ['nobody missed it', ''],
    [
      'it was added just before they missed it',
      `99 [INFO]  serf: EventMemberJoin: kv-3 10.0.0.3\n${refused(1, 100, 130)}`,
    ],
  ])('is of a newcomer where %s', (_, said) => expect(diagnoseLogs(cluster(said, 130))).toEqual([]));
});

describe('a log that begins with a start, long after a connection to it broke', () => {
  const BROKE = '100 [ERROR] raft: failed to pipeline: read tcp 10.0.0.3:8300: connection reset by peer';

  it('is of a node that has been gone since', () =>
    expect(first(cluster(BROKE, 1_000))).toMatchObject({
      culprits: ['kv-3'],
      start: new Date(atSecond(100)).toISOString(),
    }));

  it('is not where it was seen again in between', () =>
    expect(
      diagnoseLogs(cluster(`${BROKE}\n110 [INFO]  serf: EventMemberJoin: kv-3 10.0.0.3`, 1_000)),
    ).toEqual([]));
});
