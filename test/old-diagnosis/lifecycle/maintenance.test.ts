import { describe, expect, it } from 'vitest';
import { isInMaintenance } from '../../../src/old-diagnosis/lifecycle/maintenance.ts';
import { type Logs, nodeNamed, timelineOf } from '../../synthetic/diagnose-logs.ts';
import { restarted, server, shutdown, start, work } from '../../synthetic/restarts.ts';
import { atSecond, log4j } from '../../synthetic/write-log.ts';

const SECONDS = [5, 30, 55, 75, 110];

/** Those of `SECONDS` at which db1 is in maintenance. */
function secondsInMaintenance(logs: Logs): number[] {
  const timeline = timelineOf({ 'db2.log': server(150), ...logs });
  const node = nodeNamed(timeline, 'db1');
  return SECONDS.filter((second) => isInMaintenance(timeline.maintenance, node, atSecond(second)));
}

const QUORUM_LOST = '49 WARN lost quorum';

describe('maintenance', () => {
  it.each<[string, Logs, number[]]>([
    ['the first start', { 'db1.log': server(150) }, [5]],
    ['the time before a late first start', { 'db1.log': log4j(start(50), work(52, 150)) }, [5, 30, 55]],
    ['nothing in a log that begins later than its process', { 'db1.log': log4j(work(0, 150)) }, []],
    ['a graceful restart until it has settled', { 'db1.log': restarted(50, 70, shutdown(50)) }, [5, 55, 75]],
    ['all the time after a final shutdown', { 'db1.log': server(50, shutdown(50)) }, [5, 55, 75, 110]],
    ['no crash', { 'db1.log': restarted(50, 70) }, [5]],
    ['no shutdown that a fault forced', { 'db1.log': restarted(50, 70, QUORUM_LOST, shutdown(50)) }, [5]],
    [
      'the shutdown of the last member of a cluster',
      { 'db1.log': restarted(50, 70, QUORUM_LOST, shutdown(50)), 'db2.log': restarted(45, 70, shutdown(45)) },
      [5, 55, 75],
    ],
  ])('covers %s', (_, logs, seconds) => {
    expect(secondsInMaintenance(logs)).toEqual(seconds);
  });

  it('gives both nodes of a handover a window in which they are not expected to be down', () => {
    const timeline = timelineOf({
      'db1.log': server(
        150,
        '20 INFO became leader at term 2',
        '49.8 INFO db1 starts leadership transfer to db2',
        '49.9 INFO became follower at term 3',
      ),
      'db2.log': server(150, '50 INFO became leader at term 3'),
    });
    const [from, to] = [nodeNamed(timeline, 'db1'), nodeNamed(timeline, 'db2')];
    const { maintenance } = timeline;
    for (const node of [from, to]) {
      expect(isInMaintenance(maintenance, node, atSecond(52), ['handover'])).toBe(true);
      expect(isInMaintenance(maintenance, node, atSecond(52))).toBe(false);
    }
  });
});
