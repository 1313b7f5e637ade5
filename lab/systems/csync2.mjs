// Csync2: three web servers of a theatre that keep their pages in step; each has an editor and sends what changed.
import { portTaken } from '../changes.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const SERVERS = ['web1', 'web2', 'web3'];
const PAGES = '/srv/pages';
const PROGRAMME = `${PAGES}/programme.html`;
const STATE = '/var/lib/csync2';
const KEY = '/srv/csync2.key';
const SECRET = 'the_play_is_the_thing_wherein_to_catch_the_conscience_of_the_king\n';
const TIMES = { seconds: 30, after: 20 };
/** In the command line of the daemon and of the job that sends, not in that of rsyslog. */
const OURS = 'csync2 -';
const DAEMON = 'csync2 -ii';
const JOB = 'csync2 -xv';
const SQUATTER = portTaken(30865);
const stop = stopBy('SIGTERM', DAEMON);

export const system = {
  name: 'csync2',
  packages: ['csync2', 'libsqlite3-0', 'rsyslog', 'python3'],
  version: ['dpkg-query', '-W', 'csync2'],
  logFormat:
    'syslog: "ISO-time host csync2[pid]: message" (the daemon), "… csync2-sync[pid]: message" (the job)',
  async prepare(lab) {
    await lab.addHosts(SERVERS, { own: ['/srv', '/run', STATE], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      run(host, ['sh', '-ec', OWN_DEVICES]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      host.env = { CSYNC2_SYSTEM_DIR: '/srv' };
      smallDisk(host, PAGES, '8m');
      writeFile(host, KEY, SECRET, 0o600);
      configure(host);
      // Makes the database, which the daemon and the job would else race to do.
      run(host, ['csync2', '-cr', PAGES], { env: host.env });
    }
  },
  startHost(lab, host) {
    const job = `for i in $(seq 200); do sleep 3.$RANDOM; seq $((RANDOM % 4000 + 1000)) > ${PAGES}/${host.name}-$((i % 5)).html; ${JOB}; done`;
    lab.start(host, intoSyslog('csync2', ['csync2', '-ii', '-l']), { log: null });
    if (pidsOn(host, JOB).length > 0) return;
    lab.start(host, intoSyslog('csync2-sync', ['bash', '-c', job]), { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop }),
    'healthy-new-season': planned('sixty pages published on web1, and later removed', async (lab) => {
      const host = lab.host('web1');
      run(host, ['sh', '-c', `for i in $(seq 60); do seq $i 500 > ${PAGES}/season-$i.html; done`]);
      await lab.sleep(15);
      run(host, ['sh', '-c', `rm ${PAGES}/season-*`]);
    }),
    crash: crash('web2', {
      match: OURS,
      fault: 'kill -9 the daemon and the job on {culprits}, later started again',
      ...TIMES,
    }),
    pause: pause('web3', {
      match: OURS,
      fault: 'SIGSTOP the daemon and the job on {culprits}, later SIGCONT',
      ...TIMES,
    }),
    isolate: cutOff('web1', TIMES),
    'cut-pair': cutPair('web2', 'web3', {
      also: ['network-partition'],
      culpritsAccepted: ['web2', 'web3'],
      ...TIMES,
      // Csync2 waits for as long as the kernel tries to connect.
      seconds: 145,
    }),
    flapping: flap('web2', { times: 4, downSeconds: 9, upSeconds: 9 }),
    // The squatter's answers also spoil the connections that the same job then makes to the third host.
    'crash-loop': crashLoop('web3', {
      fault:
        'kill -9 the daemon on {culprits}, its port taken, started 7 times in vain, later freed and started',
      match: DAEMON,
      times: 7,
      spoil: SQUATTER.make,
      mend: SQUATTER.undo,
    }),
    'wrong-key': {
      fault: '{culprits} given another shared key than its peers have, later theirs',
      pattern: 'tls-auth-failure',
      pick: 'web3',
      ...TIMES,
      inject: (_lab, [host]) => writeFile(host, KEY, SECRET.toUpperCase()),
      heal: (_lab, [host]) => writeFile(host, KEY, SECRET),
    },
    'disk-full': fillDisk('web2', PAGES, TIMES),
    'edited-twice': {
      fault:
        'one page changed on {culprits} at once, in different ways; later the first one is forced to win',
      pattern: 'concurrent-update-conflict',
      also: ['state-divergence'],
      pick: ['web1', 'web3'],
      ...TIMES,
      setUp: (lab) => edit(lab.host('web1'), 'Hamlet'),
      inject: (_lab, [first, second]) => {
        edit(first, 'King Lear');
        edit(second, 'The Winter Tale');
      },
      heal: (lab, [first]) => lab.start(first, ['csync2', '-f', PROGRAMME], { log: null }),
    },
  },
};

const edit = (host, text) => run(host, ['sh', '-c', `echo ${text} > ${PROGRAMME}`]);

function configure(host) {
  const settings = `nossl * *;
group pages {
  host ${SERVERS.join(' ')};
  key ${KEY};
  include ${PAGES};
  exclude ballast;
}
`;
  writeFile(host, '/srv/csync2.cfg', settings);
}
