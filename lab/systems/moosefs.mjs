// MooseFS: a master, a metalogger, three chunk servers, and a client that writes files; logs through syslog.
import { edited, inSteps, misconfigured } from '../changes.mjs';
import { failingDisk } from '../disks.mjs';
import { crash, cutOff, fillDisk, pause, restartEach, smallDisk } from '../faults.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const CHUNKS = ['chunk1', 'chunk2', 'chunk3'];
const DAEMONS = { master: 'mfsmaster', backup: 'mfsmetalogger' };
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fuse /dev/loop* /srv/dev/ && mount --bind /srv/dev /dev';

export const system = {
  name: 'moosefs',
  packages: ['moosefs-master', 'moosefs-metalogger', 'moosefs-chunkserver', 'moosefs-client', 'busybox'],
  version: ['mfsmaster', '-v'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level program[pid]: message"',
  async prepare(lab) {
    await lab.addHosts(['master', 'backup', ...CHUNKS, 'client'], { own: ['/srv', '/run', '/mnt'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
      run(host, ['sh', '-c', `${OWN_DEVICES}; mkdir -p /srv/data`]);
      smallDisk(host, '/srv/chunks', lab.scenario.disk ?? '700m');
      writeFile(host, '/srv/exports', '* / rw,alldirs,maproot=0\n');
      writeFile(host, '/srv/disks', '/srv/chunks\n');
      writeFile(host, '/srv/mfs.cfg', SETTINGS);
    }
    run(lab.host('master'), ['sh', '-c', 'printf "MFSM NEW" > /srv/data/metadata.mfs']);
  },
  async startHost(lab, host) {
    lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
    await lab.sleep(0.7);
    if (host.name === 'client') return;
    const daemon = DAEMONS[host.name] ?? 'mfschunkserver';
    const repair = daemon === 'mfsmaster' ? ['-a'] : [];
    lab.start(host, [daemon, '-f', ...repair, '-c', '/srv/mfs.cfg', 'start'], { log: null });
  },
  async ready(lab) {
    const client = lab.host('client');
    await lab.until('mounted', () =>
      lab.ask(client, ['sh', '-c', 'mfsmount /mnt -H master && mountpoint /mnt']),
    );
    await lab.sleep(4);
    run(client, ['sh', '-c', 'mkdir /mnt/d && mfssetgoal 2 /mnt/d']);
  },
  load(lab) {
    const loop =
      'for i in $(seq 1 300); do timeout 5 head -c 300000 /dev/zero > /mnt/d/f$i; cat /mnt/d/f$((i / 2 + 1)) > /dev/null; sleep 0.4; done';
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['backup', ...CHUNKS], { settleSeconds: 7 }),
    'isolate-chunkserver': cutOff('chunk2', { seconds: 30 }),
    'chunkserver-crash': crash('chunk3'),
    'chunkserver-pause': pause('chunk1', { match: 'mfschunkserver', seconds: 28 }),
    'master-crash': crash('master', { match: 'mfsmaster' }),
    'master-pause': pause('master', { match: 'mfsmaster', seconds: 28 }),
    'disk-full': fillDisk('chunk2', '/srv/chunks', { disk: '400m' }),
    'disk-io-errors': failingDisk('chunk1', '/srv/chunks', { match: 'mfschunkserver' }),
    'unknown-name': namesLost('chunk3', {
      also: ['node-crash'],
      stop: stopBy('SIGTERM', 'mfschunkserver'),
      match: 'mfschunkserver',
    }),
    'wrong-password': misconfigured(
      'chunk2',
      edited('/srv/mfs.cfg', 'AUTH_CODE = elk', 'AUTH_CODE = reindeer'),
      {
        pattern: 'tls-auth-failure',
        seconds: 25,
        stop: stopBy('SIGTERM', 'mfschunkserver'),
        match: 'mfschunkserver',
        setUp: (lab) => {
          for (const host of lab.hosts()) writeFile(host, '/srv/mfs.cfg', `${SETTINGS}AUTH_CODE = elk\n`);
        },
      },
    ),
    'healthy-goal-raised': inSteps(
      'a snapshot made, all files given a third copy',
      (lab, step) => lab.ask(lab.host('client'), step.split(' ')),
      ['mfsmakesnapshot /mnt/d /mnt/monday', 'mfssetgoal -r 3 /mnt/d'],
      { apartSeconds: 7 },
    ),
  },
};

const SETTINGS = `WORKING_USER = root
WORKING_GROUP = root
DATA_PATH = /srv/data
EXPORTS_FILENAME = /srv/exports
HDD_CONF_FILENAME = /srv/disks
HDD_LEAVE_SPACE_DEFAULT = 16MiB
MASTER_HOST = master
MASTER_RECONNECTION_DELAY = 2
MASTER_TIMEOUT = 10
LOCK_MEMORY = 0
`;
