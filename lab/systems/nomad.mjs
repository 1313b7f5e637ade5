// HashiCorp Nomad: three servers, two clients that run the services of a bus company, and the displays at its stops.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import {
  edited,
  failsAgain,
  failsOnce,
  hardened,
  inSteps,
  readOnly,
  reconfigured,
  restartedTooFast,
} from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  cutOff,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, majorityAbsent, walledOff } from '../first-start.mjs';
import { blockPorts, losePackets, reject, starve } from '../grey-faults.mjs';
import { sameId } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { run, writeFile } from '../network.mjs';
import { churn, repeat } from '../rare-faults.mjs';
import { fenced, killedByProbe } from '../responses.mjs';
import { allFrozen, duringRestart, successorCrash } from '../timings.mjs';

const SERVERS = ['nomad1', 'nomad2', 'nomad3'];
const JOIN = { retry_join: SERVERS };
/** These machines are nobody's cloud. */
const NO_CLOUD = { 'fingerprint.denylist': 'env_aws,env_gce,env_azure,env_digitalocean' };
const CLIENTS = ['worker1', 'worker2'];
const PROGRAM = join(tmpdir(), 'lab-conda-nomad', 'bin', 'nomad');
const CODE = fileURLToPath(new URL('../services/buses/', import.meta.url));
const APPLICATION = '/srv/buses.py';

export const system = {
  name: 'nomad',
  packages: ['conda-forge::nomad', 'openssl', 'python3'],
  version: [PROGRAM, 'version'],
  logFormat:
    'Nomad (hclog): "YYYY-MM-DDTHH:MM:SS.mmmZ [LEVEL]  logger: message: key=value"; Python logging of the services',
  async prepare(lab) {
    installFromConda('nomad');
    await lab.addHosts([...SERVERS, ...CLIENTS, 'stops'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    lab.node('stops', lab.host('stops'));
    for (const name of [...CLIENTS, 'stops'])
      writeFile(lab.host(name), APPLICATION, readFileSync(`${CODE}buses.py`));
    for (const name of SERVERS) {
      const host = lab.host(name);
      lab.node(name, host);
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/nomad', lab.scenario.disk);
      configure(host, { server: { enabled: true, bootstrap_expect: 3, server_join: JOIN } });
    }
    for (const name of CLIENTS) {
      const host = lab.host(name);
      lab.node(name, host, name);
      lab.collect(host, '/srv/log/arrivals.log', `${name}/arrivals.log`);
      lab.collect(host, '/srv/log/timetable.log', `${name}/timetable.log`);
      run(host, ['mkdir', '/srv/log']);
      run(host, ['umount', '--recursive', '--lazy', '/sys/fs/cgroup']);
      configure(host, {
        client: { enabled: true, network_interface: 'eth0', server_join: JOIN, options: NO_CLOUD },
        plugin: { raw_exec: { config: { enabled: true } } },
      });
    }
  },
  startHost(lab, host) {
    if (host.name === 'stops') return;
    const log = CLIENTS.includes(host.name) ? `${host.name}/nomad.log` : `${host.name}.log`;
    lab.start(host, [PROGRAM, 'agent', '-config=/srv/nomad.json'], { log, env: { TMPDIR: '/srv' } });
  },
  async ready(lab) {
    await lab.until('a leader', () => leader(lab), 60);
    await lab.until('both clients', () => nomad(lab, 'node', 'status')?.match(/ready/g)?.length === 2, 60);
    release(lab, '240');
    runJob(lab, 'timetable');
    await lab.until('arrivals', () => running(lab) === 3, 60);
  },
  load(lab) {
    const urls = SERVERS.map((name) => `http://${name}:4646`);
    lab.start(lab.host('stops'), ['/usr/bin/python3', APPLICATION, 'boards', ...urls]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: stopServer, settleSeconds: 10 }),
    'healthy-release': planned(
      'a new version of a service rolled out, then worker2 drained and put to use again',
      async (lab) => {
        release(lab, '260');
        await lab.sleep(35);
        const [id] = nomad(lab, 'node', 'status').match(/^\S+(?=.*worker2)/m);
        nomad(lab, 'node', 'drain', '-enable', '-yes', '-detach', id);
        await lab.sleep(25);
        nomad(lab, 'node', 'drain', '-disable', '-yes', id);
      },
      { after: 20 },
    ),
    'isolate-leader': cutOff(leader, { seconds: 28, after: 20 }),
    'isolate-worker': cutOff('worker1', { seconds: 40, after: 25 }),
    'worker-crash': crash('worker2', { seconds: 35, after: 25 }),
    'leader-pause': pause(leader, { match: PROGRAM, seconds: 20 }),
    'disk-full': fillDisk('nomad2', '/srv/nomad', { disk: '60m', seconds: 30 }),
    'failing-release': {
      fault:
        'a new version of a service with a setting it cannot read, everywhere at once: it ends at each start',
      pattern: 'crash-loop',
      pick: CLIENTS,
      seconds: 35,
      after: 25,
      inject: (lab) => release(lab, 'many', 3),
      heal: (lab) => release(lab, '250', 3),
    },
    'one-way': oneWay('worker2', SERVERS, { also: ['network-partition'], seconds: 38, after: 25 }),
    'servers-lost': {
      ...crash(['nomad1', 'nomad2'], { also: ['node-crash'], seconds: 25, after: 20 }),
      pattern: 'quorum-loss',
    },
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'nomad3',
      seconds: 30,
      inject: (lab, [host]) => restartWithCertificate(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWithCertificate(lab, host, TLS.own),
    },
    flapping: flap('nomad3', { times: 3, downSeconds: 15, upSeconds: 13 }),
    'data-not-permitted': failsOnce('nomad3', readOnly('/srv/nomad'), { stop: stopServer }),
    'setting-mistyped': failsAgain(
      'nomad1',
      edited('/srv/nomad.json', 'bootstrap_expect', 'bootstrap_expected'),
      { stop: stopServer },
    ),
    'restarted-too-fast': restartedTooFast(['nomad2', 'nomad3'], { stop: stopServer }),
    'healthy-setting-changed': reconfigured(
      'nomad2',
      edited('/srv/nomad.json', '"bootstrap_expect"', '"num_schedulers": 1, &'),
      18,
      stopServer,
    ),
    rejected: reject('nomad2', [...SERVERS, ...CLIENTS], 'icmp-admin-prohibited'),
    'packet-loss': losePackets(leader, 55),
    'peer-port-blocked': blockPorts(leader, [4647, 4648]),
    'cpu-starved': starve('nomad3', 0.1),
    'from-start-isolate': walledOff('nomad2', { also: ['quorum-loss'] }),
    'from-start-absent': absent('nomad3', { also: ['quorum-loss'] }),
    'from-start-alone': majorityAbsent(['nomad1', 'nomad3']),
    'healthy-late-member': lateMember('worker2', 30, { patience: 45 }),
    'pause-killed-by-probe': killedByProbe(pause(leader, { match: PROGRAM })),
    'isolate-fenced': fenced(cutOff('nomad3')),
    'successor-crash': successorCrash(leader),
    'all-frozen': allFrozen(SERVERS),
    'crash-during-restart': duringRestart(crash(leader), SERVERS, { stop: stopServer, settleSeconds: 12 }),
    'leader-churn': churn(leader, 'stopped', { awaySeconds: 8, backSeconds: 7 }),
    'recovered-alone': {
      fault:
        '{culprits} cut off, and 10 s later restarted with a peers.json that names it alone, while the others go on; both sides take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: (lab) => SERVERS.find((name) => name !== leader(lab)),
      seconds: 22,
      after: 1,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(10);
        await stopGently(host);
        const peer = {
          id: run(host, ['cat', '/srv/nomad/server/node-id']).trim(),
          address: `${host.ip}:4647`,
        };
        writeFile(host, '/srv/nomad/server/raft/peers.json', JSON.stringify([peer]));
        lab.startHost(host);
        for (const one of [host, lab.host(SERVERS.find((name) => name !== host.name))]) {
          const put = [
            PROGRAM,
            'var',
            'put',
            `-address=http://${one.ip}:4646`,
            '-force',
            'notice',
            `by=${one.name}`,
          ];
          await lab.until(`a write on ${one.name}`, () => lab.ask(one, put) !== undefined);
        }
      },
      heal: () => {},
    },
    'disk-read-only': readOnlyDisk('nomad2', '/srv/nomad', { meet: (lab) => release(lab, '260') }),
    'healthy-hardened': hardened(
      SERVERS,
      ['/', '/srv/nomad.json'],
      inSteps(
        'a snapshot saved, a namespace and a variable made, garbage collected',
        (lab, step) => nomad(lab, ...step.split(' ')),
        [
          'operator snapshot save /srv/backup.snap',
          'namespace apply trams',
          'var put notice text=detour',
          'system gc',
        ],
      ),
    ),
    'out-of-memory': outOfMemory(
      leader,
      10,
      (lab, host) => {
        const put = `${PROGRAM} var put -address=http://${host.ip}:4646 -force maps/$i-$n tile=$(head -c 40000 /dev/urandom | base64 -w0)`;
        repeat(lab, lab.host('stops'), `for n in 1 2 3 4; do ${put} & done; wait`, {
          seconds: 20,
          apartSeconds: 0,
        });
      },
      { match: PROGRAM },
    ),
    'same-id': sameId('nomad3', 'nomad2', edited('/srv/nomad.json', '"name": "nomad3"', '"name": "nomad2"'), {
      stop: stopServer,
      also: ['network-partition'],
    }),
  },
};

/** Rolls out the service, with a setting that changes from version to version, on so many places at once. */
const release = (lab, stops, atOnce = 1) =>
  runJob(lab, 'arrivals', `-var=stops=${stops}`, `-var=at_once=${atOnce}`);

const runJob = (lab, name, ...options) =>
  nomad(lab, 'job', 'run', '-detach', `-var=program=${APPLICATION}`, ...options, `${CODE}${name}.nomad.hcl`);

/** The command of an operator who asks the first server that answers; undefined when none does. */
function nomad(lab, ...command) {
  for (const name of SERVERS) {
    const answer = lab.ask(lab.host('stops'), [PROGRAM, ...command], {
      env: { NOMAD_ADDR: `http://${name}:4646` },
      seconds: 6,
    });
    if (answer !== undefined) return answer;
  }
}

const running = (lab) => nomad(lab, 'job', 'allocs', 'arrivals')?.match(/ running /g)?.length;

function leader(lab) {
  return nomad(lab, 'server', 'members')?.match(/^(\w+)\S*\s.*\strue\s/m)?.[1];
}

/** Writes a host's configuration; `role` is what it has besides what all have. */
function configure(host, role, certificate = TLS.own) {
  host.role = role;
  const tls = { rpc: true, ca_file: TLS.authority, cert_file: certificate, key_file: TLS.key };
  const settings = {
    name: host.name,
    disable_update_check: true,
    data_dir: '/srv/nomad',
    bind_addr: host.ip,
    tls,
    ...role,
  };
  writeFile(host, '/srv/nomad.json', JSON.stringify(settings, null, 2));
}

/** As an operator does it: who leads hands that over first. */
async function stopServer(lab, host) {
  if (leader(lab) === host.name) {
    const next = lab.host(SERVERS.find((name) => name !== host.name));
    nomad(lab, 'operator', 'raft', 'transfer-leadership', `-peer-address=${next.ip}:4647`);
    await lab.until(`${next.name} leads`, () => leader(lab) === next.name);
    await lab.sleep(2);
  }
  await stopGently(host);
}

async function restartWithCertificate(lab, host, certificate) {
  await stopGently(host);
  configure(host, host.role, certificate);
  lab.startHost(host);
}
