// Ceph's object store: the incidents of its own runbook.
import { stopGently } from '../faults.mjs';
import { run } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as ceph } from './ceph-osd.mjs';

const STORES = ['store-a', 'store-b', 'store-c', 'store-d'];
const sh = (host, commands) => run(host, ['sh', '-c', commands], { seconds: 60 });
const administer = (lab, commands) => sh(lab.host('mon1'), commands);
const setRatios = (lab, near, backfill, full) =>
  administer(
    lab,
    `ceph osd set-nearfull-ratio ${near}; ceph osd set-backfillfull-ratio ${backfill}; ceph osd set-full-ratio ${full}`,
  );

export const system = runbookOf(ceph, {
  'full-ratio': incident(
    STORES,
    'disk-full',
    'an import fills {culprits} beyond the full ratio, which is set low: writes are blocked; later the ratio is raised',
    {
      rotated: true,
      before: 6,
      seconds: 24,
      after: 10,
      leadUp: (lab) => setRatios(lab, 0.02, 0.03, 0.04),
      inject: (lab) =>
        lab.start(
          lab.host('practice'),
          'timeout 20 rados -p xrays bench 15 write -t 1 --no-cleanup --max-objects 40'.split(' '),
          {
            log: null,
          },
        ),
      heal: (lab) => setRatios(lab, 0.85, 0.9, 0.95),
    },
  ),
  'inconsistent-copies': incident(
    'store-b',
    'data-corruption',
    '{culprits} was stopped in order, and its copies of two objects overwritten; after its start a deep scrub finds them',
    {
      also: ['state-divergence'],
      rotated: true,
      before: 8,
      seconds: 22,
      leadUp: async (lab, [host]) => {
        lab.say('planned stop of store-b');
        await stopGently(host);
        const tool = 'ceph-objectstore-tool --no-mon-config --data-path /srv/osd';
        const spoil = `${tool} "$object" set-bytes /etc/passwd`;
        sh(host, `${tool} --op list | grep picture- | head -2 | while read -r object; do ${spoil}; done`);
        lab.startHost(host);
        await lab.until('four OSDs', () => administer(lab, 'ceph osd stat').includes('4 up'));
        await lab.sleep(5);
      },
      inject: (lab) => administer(lab, 'ceph osd pool deep-scrub xrays'),
    },
  ),
  'mtu-mismatch': incident(
    'store-c',
    'network-partition',
    'the switch port of {culprits} passes only small packets, as with an MTU that does not match; later mended',
    {
      also: ['asymmetric-partition', 'membership-flapping', 'message-loss'],
      rotated: true,
      before: 10,
      seconds: 42,
      after: 10,
      inject: (_lab, [host]) => dropLarge(host, '-A'),
      heal: (_lab, [host]) => dropLarge(host, '-D'),
    },
  ),
});

function dropLarge(host, action) {
  for (const chain of ['INPUT -i', 'OUTPUT -o'])
    sh(host, `iptables ${action} ${chain} eth0 -m length --length 1401:65535 -j DROP`);
}
