import { describe, expect, it } from 'vitest';
import { type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { member } from '../../../synthetic/members.ts';
import { atSecond, every } from '../../../synthetic/write-log.ts';

const lossesIn = (logs: Logs) => timelineOf(logs).outages.flatMap(({ losses }) => losses);
const between = (first: string, second = ''): Logs => ({
  'node1.log': member(first),
  'node2.log': member(second),
});
const TIMEOUT = 'WARN dial tcp node2:7000: i/o timeout';
const REFUSED = 'WARN connect to node2:7000 failed: Connection refused';

describe('outages', () => {
  it.each([
    ['no-route', 'WARN connect to node2:7000 failed: No route to host'],
    ['refused', REFUSED],
    ['connect-timeout', TIMEOUT],
    ['read-timeout', 'WARN request to node2:7000 failed: Read timed out'],
    ['closed', 'WARN link to node2:7000 failed: Connection reset by peer'],
    ['suspected', 'WARN suspect node2 has failed'],
  ])('reads one loss of kind %s from a record', (kind, text) => {
    const losses = lossesIn(between(`60 ${text}`));
    expect(losses.map((loss) => [loss.observer.name, loss.subject.name, loss.kind])).toEqual([
      ['node1', 'node2', kind],
    ]);
  });

  it('splits losses at a quiet gap', () => {
    const { outages } = timelineOf(between(`${every(2, 45, 50, TIMEOUT)}\n${every(2, 90, 95, TIMEOUT)}`));
    expect(outages.map(({ startMs, endMs }) => [startMs, endMs])).toEqual([
      [atSecond(45), atSecond(49)],
      [atSecond(90), atSecond(94)],
    ]);
  });

  it('lists the recoveries that follow', () => {
    const [outage] = timelineOf(
      between(`${every(2, 60, 70, TIMEOUT)}\n75 INFO node2 is reachable again`),
    ).outages;
    expect(outage?.recoveries.map(({ timeMs }) => timeMs)).toEqual([atSecond(75)]);
  });

  it('marks the losses that coincide with downtime', () => {
    const crash =
      '59 INFO flushed\n80 INFO Starting server version 3.1.0\n81 INFO ready to accept connections';
    const losses = lossesIn(between(every(2, 60, 80, REFUSED), crash));
    expect(new Set(losses.map(({ during }) => `${during?.kind} ${during?.node.name}`))).toEqual(
      new Set(['exit node2']),
    );
  });

  it.each([
    ['cluster formation', between(every(1, 1, 5, REFUSED))],
    [
      'a graceful restart',
      between(
        every(2, 60, 70, REFUSED),
        '59 INFO Received SIGTERM, shutting down\n70 INFO Starting server version 3.1.0\n71 INFO ready to accept connections',
      ),
    ],
    ['a connection a moment later', between(`60 ${REFUSED}\n60.4 INFO connection established to node2:7000`)],
    ['a rejected login', between(`60 ${TIMEOUT}\n61 ERROR authentication failed for node2:7000`)],
  ])('leaves out what is explained by %s', (_, logs) => {
    expect(lossesIn(logs)).toEqual([]);
  });
});
