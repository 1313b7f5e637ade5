// Nomad as another team runs it: five servers and two clients in two data centres, with access control, encrypted
// gossip and JSON logs at debug level; a studio dispatches a batch job every few seconds.
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['lon-sched-01', 'lon-sched-02', 'lon-sched-03', 'man-sched-01', 'man-sched-02'];
const CLIENTS = ['lon-render-17', 'man-render-04'];
const GOSSIP_KEY = Buffer.alloc(32, 'this year').toString('base64');
const OLD_GOSSIP_KEY = Buffer.alloc(32, 'last year').toString('base64');
const TOKEN = '2b778dd9-f5f1-6f29-b4b4-9a5fa948757a';
const JOB = `job "frames" {
  type = "batch"
  parameterized {}
  task "render" {
    driver = "raw_exec"
    config {
      command = "/bin/sleep"
      args = ["4"]
    }
    logs { disabled = true }
  }
}`;
const STUDIO = `for i in $(seq 30); do for server in ${SERVERS.join(' ')}; do
  curl -s -m 3 -H 'X-Nomad-Token: ${TOKEN}' -d '{}' $server:4646/v1/job/frames/dispatch; sleep 4
done; done`;
const TIMES = { before: 20, seconds: 32, after: 20 };

export const system = {
  name: 'nomad-b',
  packages: ['conda-forge::nomad', 'curl'],
  version: ['nomad', 'version'],
  logFormat: 'JSON (hclog) with "@level", "@message", "@module", "@timestamp", with debug lines',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('nomad')}/bin`]);
    await lab.addHosts([...SERVERS, ...CLIENTS, 'studio'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of [...SERVERS, ...CLIENTS].map(lab.host)) {
      lab.node(host.name, host);
      if (CLIENTS.includes(host.name)) run(host, ['umount', '--recursive', '--lazy', '/sys/fs/cgroup']);
      else if (lab.scenario.disk) smallDisk(host, '/srv/nomad', lab.scenario.disk);
      configure(host);
    }
  },
  startHost(lab, host) {
    if (host.name !== 'studio')
      lab.start(host, ['nomad', 'agent', '-config=/srv/nomad.json'], { env: { TMPDIR: '/srv' } });
  },
  async ready(lab) {
    await lab.sleep(8);
    await lab.until('a leader', () => leader(lab), 60);
    await lab.until('access control', () => nomad(lab, 'acl bootstrap -', TOKEN));
    await lab.until('both clients', () => nomad(lab, 'node status')?.match(/ready/g)?.length === 2, 60);
    await lab.until('the job', () => nomad(lab, 'job run -detach -', JOB));
  },
  load: (lab) => lab.start(lab.host('studio'), ['sh', '-c', STUDIO], { log: null }),
  scenarios: {
    'healthy-patching': planned(
      'a snapshot taken, garbage collected, then two following servers and a client restarted in turn',
      async (lab) => {
        nomad(lab, 'operator snapshot save /srv/backup.snap');
        nomad(lab, 'system gc');
        for (const name of [...followers(lab).slice(-2), CLIENTS[0]]) {
          await restart(lab, lab.host(name));
          await lab.sleep(14);
        }
      },
      { ...TIMES, seconds: 0, after: 10 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-follower': cutOff((lab) => followers(lab).at(-1), TIMES),
    'leader-crash': crash(leader, TIMES),
    'client-pause': pause(CLIENTS[1], { ...TIMES, seconds: 42 }),
    'majority-lost': crash(SERVERS.slice(0, 3), { ...TIMES, pattern: 'quorum-loss', also: ['node-crash'] }),
    'disk-full': fillDisk(leader, '/srv/nomad', { ...TIMES, disk: '60m', seconds: 40 }),
    'old-gossip-key': {
      ...TIMES,
      fault: "{culprits} restarted with last year's key for gossip, later with the right one",
      pattern: 'tls-auth-failure',
      pick: (lab) => followers(lab)[1],
      inject: (lab, [host]) => restartWithKey(lab, host, OLD_GOSSIP_KEY),
      heal: (lab, [host]) => restartWithKey(lab, host, GOSSIP_KEY),
    },
    'crash-loop': crashLoop((lab) => followers(lab)[2], {
      before: TIMES.before,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'cd /srv/nomad/server/raft; cp raft.db /srv; shred -n 1 -s 16K raft.db']),
      mend: (_lab, host) => run(host, ['cp', '/srv/raft.db', '/srv/nomad/server/raft']),
    }),
  },
};

/** An operator's command at the first server; undefined when it fails. */
function nomad(lab, command, input) {
  const env = { NOMAD_ADDR: `http://${SERVERS[0]}:4646`, NOMAD_TOKEN: input === TOKEN ? '' : TOKEN };
  return lab.ask(lab.host('studio'), ['nomad', ...command.split(' ')], { env, input });
}

function leader(lab) {
  const address = lab.ask(lab.host('studio'), [
    'curl',
    '-sf',
    '-m',
    '3',
    `${SERVERS[0]}:4646/v1/status/leader`,
  ]);
  return SERVERS.find((name) => address?.includes(`${lab.host(name).ip}:`));
}

function followers(lab) {
  const first = leader(lab);
  return SERVERS.filter((name) => name !== first);
}

async function restart(lab, host) {
  await terminate(lab, host);
  lab.startHost(host);
}

async function restartWithKey(lab, host, key) {
  configure(host, key);
  run(host, ['rm', '/srv/nomad/server/serf.keyring']);
  await restart(lab, host);
}

function configure(host, encrypt = GOSSIP_KEY) {
  const both = { enabled: true, server_join: { retry_join: SERVERS, retry_interval: '10s' } };
  const options = { 'fingerprint.denylist': 'env_aws,env_gce,env_azure,env_digitalocean' };
  const role = SERVERS.includes(host.name)
    ? { server: { ...both, bootstrap_expect: 5, encrypt } }
    : {
        client: { ...both, network_interface: 'eth0', options },
        plugin: { raw_exec: { config: { enabled: true } } },
      };
  const settings = {
    region: 'uk',
    datacenter: host.name.slice(0, 3),
    data_dir: '/srv/nomad',
    bind_addr: host.ip,
    disable_update_check: true,
    log_json: true,
    log_level: 'DEBUG',
    acl: { enabled: true },
    consul: { server_auto_join: false, client_auto_join: false, auto_advertise: false },
    ...role,
  };
  writeFile(host, '/srv/nomad.json', JSON.stringify(settings, null, 2));
}
