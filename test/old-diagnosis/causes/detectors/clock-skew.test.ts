import { clockSkew } from '../../../../src/old-diagnosis/causes/detectors/clock-skew.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, redis, service, skewed } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

// A clock with a constant offset is found while reading: see `analysis/reading/read-logs.test.ts`.

const start = '0 info "service starting" "version":"2.4.1"\n0.3 info "listening" "port":8080';
const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "job done" "n":#');
const drift = (peer: number, seconds: number): string =>
  `warn "drift from worker${peer}, clocks are out of sync, drift is ${seconds} seconds"`;

/** Workers with some lines each, in the order of their numbers. */
const workers = (...blocks: string[][]): Logs =>
  Object.fromEntries(
    blocks.map((own, i) => [`worker${i + 1}.log`, service(`worker${i + 1}`)(start, ...own)]),
  );
const busy = work(1, 110);

/** One step in the handling of each order; the clock is off by `offS` from second 50 to 80. */
const orders = (name: string, delayS: number, offS = 0): string => {
  const part = (fromS: number, toS: number): string =>
    every(0.5, fromS + delayS, toS + delayS, (n) => `info "order at ${name}" "orderId":"o-${fromS}-${n}"`);
  return service(name)(start, part(2, 50), skewed(offS, part(50, 80)), part(80, 120));
};

/** A sparse log in which one record is dated two minutes early. */
const datedEarly = (text: string): Logs => ({
  'sentinel1.log': redis(9)(
    every(10, 200, 300, 'X * Sentinel new configuration saved on disk'),
    `255~-120 ${text}`,
  ),
});

const pattern = 'clock-skew';

describeDetector(clockSkew, {
  fires: [
    {
      name: 'a quiet node that logs only its startup on the wrong clock',
      logs: {
        'db.log': service('db')(
          work(1, 50),
          skewed(-400, every(0.02, 51, 51.2, 'info "opened segment" "n":#')),
          work(75, 110),
        ),
      },
      pattern,
      culprits: ['db'],
      startS: 50,
    },
    {
      name: 'timestamps that jump back and later forward',
      logs: workers([work(1, 40), skewed(-47, work(40, 70)), work(70, 110)], [busy]),
      pattern,
      culprits: ['worker1'],
      startS: 40,
    },
    {
      name: 'timestamps that jump forward and later back',
      logs: workers([work(1, 40), skewed(200, work(40, 70)), work(70, 110)], [busy]),
      pattern,
      culprits: ['worker1'],
      startS: 40,
    },
    {
      name: 'one early record in which the process notices the jump',
      logs: datedEarly('X # +tilt #tilt mode entered'),
      pattern,
      startS: 250,
    },
    {
      name: 'a service that handles orders before they are placed',
      logs: {
        'shop.log': orders('shop', 0),
        'billing.log': orders('billing', 0.05, -9),
        'mail.log': orders('mail', 0.1),
      },
      pattern,
      culprits: ['billing'],
      startS: 50,
    },
    {
      name: 'the node whose clock two peers find wrong',
      logs: workers(
        [busy, every(30, 50, 110, drift(2, 12))],
        [busy],
        [busy, every(30, 51, 110, drift(2, 12))],
      ),
      pattern,
      culprits: ['worker2'],
      startS: 50,
    },
    {
      name: 'the node that finds all its peers off by the same amount',
      logs: workers(
        [busy, every(20, 50, 110, drift(2, 12)), every(20, 51, 110, drift(3, 12))],
        [busy],
        [busy],
      ),
      pattern,
      culprits: ['worker1'],
      startS: 50,
    },
    {
      name: 'the peer that some reports name, if the others name nobody',
      logs: workers(
        [
          busy,
          every(5, 50, 90, 'warn "a message came from the future, clocks are out of sync"'),
          `62 ${drift(2, 22)}`,
        ],
        [busy],
      ),
      pattern,
      culprits: ['worker2'],
      startS: 50,
    },
    {
      name: 'the node whose clock jumped, not the peer that it then accuses',
      logs: workers(
        [work(1, 40), skewed(-47, `${work(40, 70)}\n${every(5, 45, 70, drift(2, 47))}`), work(70, 110)],
        [busy],
      ),
      pattern,
      culprits: ['worker1'],
      startS: 40,
    },
  ],
  quiet: [
    {
      name: 'every node finds all others late at one moment, because their messages were held up',
      logs: workers(
        ...[1, 2, 3].map((i) => [
          busy,
          ...[1, 2, 3].flatMap((peer) => (peer === i ? [] : `62 ${drift(peer, 22)}`)),
        ]),
      ),
    },
    {
      name: 'messages that are old because the nodes were out of contact',
      logs: workers(
        [busy, '55 info "missed heartbeat from worker2"', `73 ${drift(2, 22)}`],
        [busy, '54 info "missed heartbeat from worker1"', `72 ${drift(1, 22)}`],
      ),
    },
    {
      name: 'threads that write their records a few milliseconds out of order',
      logs: workers([busy, skewed(-0.02, every(1, 1.3, 60, 'info "request done" "n":#'))], [busy]),
      healthy: true,
    },
    { name: 'one early record about something else', logs: datedEarly('X * DB saved on disk') },
    { name: 'a pause that is dated at its start', logs: datedEarly('X # process was paused for 120s') },
    {
      name: 'a consumer that falls further and further behind',
      logs: {
        'shop.log': service('shop')(start, every(0.5, 2, 120, 'info "order received" "orderId":"o-#"')),
        'mail.log': service('mail')(start, every(0.7, 2.2, 168, 'info "order confirmed" "orderId":"o-#"')),
      },
    },
    {
      name: 'reports that the clock is in sync',
      logs: workers([busy, every(30, 5, 110, 'info "clock synchronized" "offset_ms":2')], [busy]),
      healthy: true,
    },
  ],
});
