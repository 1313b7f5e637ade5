import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

const AGREED =
  '1 INFO Session establishment complete, sessionid = 0x10001830d9b0002, negotiated timeout = 6000';

/** The pauses of a quiet client of ZooKeeper that gives up its session at second 80. */
function pausesWith(unheardMs: number, ...more: string[]): string[] {
  return diagnoseLogs({
    'broker1.log': log4j(
      `80 WARN Client session timed out, have not heard from server in ${unheardMs}ms`,
      ...more,
    ),
    'broker2.log': log4j(every(1, 0, 120, 'INFO rolled segment #')),
  })
    .filter(({ pattern }) => pattern === 'process-pause')
    .map(({ title }) => title);
}

describe('a timeout', () => {
  it('tells of a pause where it comes long after the agreed time', () =>
    expect(pausesWith(30_000, AGREED)).toEqual(['broker1 was paused for 30 s']));
  it('tells of none where it comes in time', () => expect(pausesWith(4_001, AGREED)).toEqual([]));
  it('tells of none where the process wrote meanwhile', () =>
    expect(pausesWith(30_000, AGREED, '70 INFO rolled segment 1')).toEqual([]));
  it('tells of none where the agreed time is not known', () =>
    expect(pausesWith(30_000, '1 INFO rolled segment 1')).toEqual([]));
});
