// Serf as another team runs it: seven agents of a video cache, by full names, that join through two seeds; a keyring,
// tags, handlers of events and queries, a password for RPC, and debug logs that go through syslog.
import { crash, crashLoop, cutOff, flap, pause, planned } from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, startSyslog } from '../syslog.mjs';

const full = (name) => `${name}.cdn.kijkhuis.example`;
const HOSTS = ['lb-01', 'lb-02', 'edge-01', 'edge-02', 'edge-03', 'edge-04', 'origin-01'].map(full);
const SEEDS = HOSTS.slice(0, 2);
const AGENT = 'serf agent';
const [KEY, NEXT_KEY] = ['a', 'b'].map((letter) => Buffer.alloc(32, letter).toString('base64'));
const RPC = { SERF_RPC_AUTH: 'popcorn' };
const TIMES = { before: 20, seconds: 28, after: 20, match: AGENT };
const leave = stopBy('SIGTERM', AGENT);

export const system = {
  name: 'serf-b',
  packages: ['serf', 'rsyslog'],
  version: ['serf', 'version'],
  logFormat: 'syslog, "Jan  2 15:04:05 host serf[pid]: ", before the Go log of the agent, with debug lines',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      configure(host);
      writeKeyring(host);
      await startSyslog(lab, host, 'RSYSLOG_TraditionalFileFormat');
    }
  },
  startHost(lab, host) {
    lab.start(host, intoSyslog('serf', ['serf', 'agent', '-config-file=/srv/serf.json']), { log: null });
  },
  ready: (lab) => lab.until('all joined', () => serf(lab, 'members')?.split('alive').length > HOSTS.length),
  load(lab) {
    const round = 'serf event purge /films/$i; serf query -tag role=edge -timeout 2s load; sleep 4';
    lab.start(lab.host(HOSTS[6]), ['bash', '-c', `for i in $(seq 60); do ${round}; done`], {
      log: null,
      env: RPC,
    });
  },
  scenarios: {
    'healthy-key-rotation': planned(
      'the gossip key rotated, a tag changed, edge-02 and edge-03 restarted in order',
      async (lab) => {
        await rotateKey(lab);
        serf(lab, 'tags', '-set', 'weight=50');
        for (const host of HOSTS.slice(3, 5).map(lab.host)) {
          await leave(lab, host);
          await lab.sleep(5);
          lab.startHost(host);
          await lab.sleep(6);
        }
      },
      { seconds: 0 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-seed': cutOff(full('lb-02'), { ...TIMES, after: 32 }),
    'edge-crash': crash(full('edge-03'), TIMES),
    'edge-pause': pause(full('edge-01'), TIMES),
    flapping: flap(full('edge-04'), { times: 4, downSeconds: 12, upSeconds: 8 }),
    'crash-loop': crashLoop(full('lb-01'), {
      match: AGENT,
      spoil: (_lab, host) => writeFile(host, '/srv/keyring', `["${KEY.slice(0, 20)}`),
      mend: (_lab, host) => writeKeyring(host),
    }),
    'old-key': {
      ...TIMES,
      fault:
        'after a rotation of the gossip key {culprits} restarted with the old one, later with the new one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: async (lab) => {
        await rotateKey(lab);
        return full('edge-02');
      },
      inject: (lab, [host]) => restartAfter(lab, host, writeKeyring),
      heal: (lab, [host]) => restartAfter(lab, host, () => writeKeyring(host, NEXT_KEY)),
    },
    'no-names': {
      ...TIMES,
      fault:
        '{culprits} restarted while it resolves no names, so not those of the seeds; later it does again',
      pattern: 'dns-failure',
      pick: full('edge-04'),
      inject: (lab, [host]) => restartAfter(lab, host, forgetNames),
      heal: (_lab, [host]) => recallNames(host),
    },
  },
};

const serf = (lab, ...argv) => lab.ask(lab.host(HOSTS[0]), ['serf', ...argv], { env: RPC });

const writeKeyring = (host, key = KEY) => writeFile(host, '/srv/keyring', JSON.stringify([key]));

async function rotateKey(lab) {
  for (const words of [`-install=${NEXT_KEY}`, `-use=${NEXT_KEY}`, `-remove=${KEY}`]) {
    await lab.until('all members have answered', () => serf(lab, 'keys', words), 5);
    await lab.sleep(2);
  }
}

async function restartAfter(lab, host, change) {
  await leave(lab, host);
  change(host);
  lab.startHost(host);
}

function configure(host) {
  const settings = {
    advertise: host.ip,
    tags: { role: host.name.split('-')[0], env: 'prod' },
    keyring_file: '/srv/keyring',
    snapshot_path: '/srv/snapshot',
    rpc_auth: RPC.SERF_RPC_AUTH,
    log_level: 'debug',
    leave_on_terminate: true,
    retry_join: SEEDS.filter((name) => name !== host.name),
    retry_interval: '5s',
    event_handlers: ['user:purge=read path; echo purged $path', 'query:load=cut -c1-4 /proc/loadavg'],
  };
  writeFile(host, '/srv/serf.json', JSON.stringify(settings));
}
