// Consul: three servers, an agent on each of three hosts with ferry programs that it checks and that use its store.

import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import {
  edited,
  failsOnce,
  inSteps,
  memberAdded,
  misconfigured,
  readOnly,
  restartedTooFast,
  wiped,
} from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rotAtRest } from '../damage.mjs';
import { failingDisk, ownDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  limit,
  oneWay,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, walledOff, wrongSecret } from '../first-start.mjs';
import { blockPorts, losePackets, reject, starve } from '../grey-faults.mjs';
import { idOf, replaced, sameId } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { churn, narrowLink, repeat } from '../rare-faults.mjs';
import { allRestarted, fenced, wrongOneRestarted } from '../responses.mjs';
import { allKilled, briefPause, duringRestart, successorCrash } from '../timings.mjs';

const SERVERS = ['consul1', 'consul2', 'consul3'];
const PROGRAMS = { app1: ['board', 'dispatcher'], app2: ['board', 'kiosk'], app3: ['dispatcher'] };
const AGENT = 'consul agent';
const APPLICATION = fileURLToPath(new URL('../services/ferries.py', import.meta.url));
const OLD_KEY = 'cGFzc2VuZ2VyIGZlcnJpZQ==';
const NEW_KEY = 'YW5vdGhlciBmZXJyeSBrZQ==';

export const system = {
  name: 'consul',
  packages: ['conda-forge::consul'],
  version: ['/srv/bin/consul', 'version'],
  logFormat: 'Consul: "time [LEVEL]  agent.part: message: field=value"; Python logging of the programs',
  async prepare(lab) {
    const folder = installFromConda('consul');
    await lab.addHosts([...SERVERS, ...Object.keys(PROGRAMS)], { own: ['/srv'] });
    lab.shareNames();
    if (lab.scenario.tls) certify(lab);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      for (const program of programsOf(host)) lab.node(`${program}-${host.name}`, host);
      run(host, ['ln', '-s', `${folder}/bin`, '/srv/bin']);
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/data', lab.scenario.disk);
      configure(lab, host);
    }
  },
  /** Starts what does not run yet. */
  startHost(lab, host) {
    if (pidsOn(host, AGENT).length === 0)
      lab.start(host, ['/srv/bin/consul', 'agent', '-config-file=/srv/consul.json']);
    for (const program of programsOf(host))
      if (pidsOn(host, `${APPLICATION} ${program}`).length === 0)
        lab.start(host, ['/usr/bin/python3', APPLICATION, program], { log: `${program}-${host.name}.log` });
  },
  async ready(lab) {
    const [host] = lab.hosts();
    await lab.until('a leader', () => leader(lab));
    consul(lab, host, 'kv', 'put', 'ferries/settings', '{"language": "en", "rows": 4}');
    const count = () => consul(lab, host, 'members')?.match(/alive/g)?.length;
    await lab.until('all members', () => count() === lab.hosts().length);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, 'app3'], { settleSeconds: 10 }),
    'healthy-maintenance': planned(
      'app1 taken out for maintenance and back, 150 keys imported, a snapshot, a new gossip key',
      async (lab) => {
        const [first, app1] = [lab.host('consul1'), lab.host('app1')];
        consul(lab, app1, 'maint', '-enable', '-reason=new-screen');
        const keys = Array.from({ length: 150 }, (_, i) => ({
          key: `ferries/ports/${i}`,
          value: 'b3Blbg==',
        }));
        lab.ask(first, ['/srv/bin/consul', 'kv', 'import', '-'], { input: JSON.stringify(keys) });
        consul(lab, first, 'snapshot', 'save', '/srv/backup');
        await lab.sleep(8);
        consul(lab, app1, 'maint', '-disable');
        for (const [option, key] of [
          ['-install', NEW_KEY],
          ['-use', NEW_KEY],
          ['-remove', OLD_KEY],
        ]) {
          consul(lab, first, 'keyring', `${option}=${key}`);
          await lab.sleep(3);
        }
      },
    ),
    'isolate-leader': cutOff(leader, { seconds: 35, after: 25 }),
    'agent-cut-off': cutOff('app2', { seconds: 30, after: 20 }),
    'leader-pause': pause(leader, { seconds: 25, after: 20 }),
    'majority-lost': {
      ...cutOff(['consul1', 'consul2'], { also: ['network-partition'], seconds: 35, after: 30 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('consul1', 'consul2', {
      also: ['network-partition', 'leader-election-churn'],
      culpritsAccepted: ['consul1', 'consul2'],
      seconds: 35,
      after: 20,
    }),
    'one-way': oneWay('consul3', ['consul1', 'consul2'], {
      also: ['network-partition'],
      seconds: 30,
      after: 20,
    }),
    flapping: flap('app3', { times: 4, downSeconds: 12, upSeconds: 8 }),
    'board-crash': crash('app1', {
      match: 'ferries.py board',
      culprits: ['board-app1'],
      culpritsAccepted: ['board-app1', 'app1'],
      seconds: 25,
    }),
    'crash-loop': crashLoop('app2', {
      match: AGENT,
      culpritsAccepted: ['app2'],
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/"services": /"services" /', '/srv/consul.json']),
      mend: (lab, host) => configure(lab, host),
      after: 20,
    }),
    'disk-full': fillDisk('consul2', '/srv/data', { disk: '40m', seconds: 30, after: 20 }),
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'tls-auth-failure',
      pick: 'consul3',
      tls: true,
      seconds: 30,
      after: 20,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'open-files': {
      fault: 'a program on {culprits} keeps 120 requests open at its agent, which may have 90 files open',
      pattern: 'connection-exhaustion',
      pick: 'app3',
      culpritsAccepted: ['app3'],
      seconds: 30,
      inject: (lab, [host]) => {
        limit(host, 'nofile', '90:', AGENT);
        const one = 'curl -s -m 28 "http://127.0.0.1:8500/v1/kv/ferries/ports?wait=60s&index=999999"';
        lab.start(host, ['bash', '-c', `for i in $(seq 120); do ${one} & sleep 0.05; done; wait`], {
          log: null,
        });
      },
      heal: (_lab, [host]) => limit(host, 'nofile', '4096:', AGENT),
    },
    'data-not-permitted': failsOnce('consul3', readOnly('/srv/data')),
    'other-cluster': misconfigured(
      'consul3',
      wiped('/srv/data', edited('/srv/consul.json', '"datacenter": "port"', '"datacenter": "harbour"')),
      { pattern: 'network-partition', after: 20 },
    ),
    'restarted-too-fast': restartedTooFast(['consul1', 'consul2']),
    'healthy-agent-added': memberAdded('app4', addAgent),
    'healthy-log-level': inSteps(
      'the log level of all agents debug for a while, by two reloads',
      reloadWithLevel,
      ['debug', 'info'],
      { apartSeconds: 15 },
    ),
    'packet-loss': losePackets('consul2', 50, { also: ['membership-flapping', 'leader-election-churn'] }),
    rejected: reject(leader, [...SERVERS, ...Object.keys(PROGRAMS)], 'tcp-reset'),
    'peer-port-blocked': blockPorts(leader, [8300, 8301, 8302]),
    'cpu-starved': starve(leader, 0.1),
    'isolate-fenced': fenced(cutOff(leader)),
    'pause-wrong-one-restarted': wrongOneRestarted(pause(leader), ['app1']),
    'isolate-all-restarted': allRestarted(cutOff('consul3'), SERVERS, { also: ['quorum-loss'] }),
    'from-start-isolate': walledOff('consul2', { also: ['quorum-loss'] }),
    'from-start-absent': absent('consul3', { also: ['quorum-loss'] }),
    'from-start-wrong-key': wrongSecret('app2', edited('/srv/consul.json', OLD_KEY, NEW_KEY), {
      patience: 15,
    }),
    'healthy-late-member': lateMember('consul3', 25, { patience: 45, seconds: 70 }),
    'brief-pause': briefPause(leader, 10),
    'isolate-during-restart': duringRestart(cutOff(leader), SERVERS, { settleSeconds: 14 }),
    'successor-crash': successorCrash(leader),
    'all-killed': allKilled(SERVERS),
    'leader-churn': churn(leader, 'stopped', { awaySeconds: 11 }),
    'slow-disk': slowDisk(leader, { seconds: 35 }),
    'follower-behind': narrowLink(
      follower,
      '500kbit',
      (lab) =>
        repeat(
          lab,
          lab.host(leader(lab)),
          'head -c 200000 /dev/urandom | /srv/bin/consul kv put ferries/maps/$((i % 9)) -',
          { seconds: 33 },
        ),
      { after: 25 },
    ),
    'recovered-alone': {
      fault:
        '{culprits} cut off, and 10 s later restarted with a peers.json that names it alone, while the others go on; both sides take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: follower,
      seconds: 25,
      after: 1,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(10);
        await stopGently(host);
        recoverAlone(host);
        lab.startHost(host);
        await lab.until('a write', () => consul(lab, host, 'kv', 'put', 'ferries/notice', 'storm'));
      },
      heal: () => {},
    },
    'disk-io-errors': failingDisk(leader, '/srv/data', {
      match: AGENT,
      setUp: (lab) => SERVERS.map((name) => ownDisk(lab.host(name), '/srv/data')),
    }),
    'out-of-memory': outOfMemory(
      'consul2',
      10,
      (lab) =>
        repeat(
          lab,
          lab.host('app3'),
          'head -c 500000 /dev/urandom | /srv/bin/consul kv put ferries/maps/$i -',
          { seconds: 23, apartSeconds: 0.05 },
        ),
      { match: AGENT },
    ),
    'damaged-data': rotAtRest('consul3', 'the Raft log', {
      match: AGENT,
      also: ['crash-loop'],
      where: () => ({ files: '$(find /srv/data/raft -name "*.db")', at: 0, bytes: 8192 }),
    }),
    'same-id': sameId('app3', 'app2', idOf('app2', '/srv/data/node-id'), {
      also: ['network-partition'],
      match: AGENT,
      stop: stopBy('SIGTERM', AGENT),
    }),
    'healthy-member-replaced': replaced('consul3', '/srv/data', {
      leave: (lab, host) => {
        consul(lab, host, 'leave');
        return stopGently(host);
      },
      seconds: 20,
    }),
  },
};

const programsOf = (host) => PROGRAMS[host.name] ?? [];

const consul = (lab, host, ...words) => lab.ask(host, ['/srv/bin/consul', ...words]);

/** The host of the leader, as any of the servers knows it. */
function leader(lab) {
  for (const name of SERVERS) {
    const peers = consul(lab, lab.host(name), 'operator', 'raft', 'list-peers');
    const found = peers?.match(/^(\S+).* leader /m);
    if (found) return found[1];
  }
}

async function restartWith(lab, host, certificate) {
  await stopGently(host);
  configure(lab, host, certificate);
  await lab.startHost(host);
}

function configure(lab, host, certificate = TLS.own) {
  const server = SERVERS.includes(host.name);
  const check = { http: 'http://127.0.0.1:8000/health', interval: '5s', timeout: '2s' };
  const settings = {
    datacenter: 'port',
    data_dir: '/srv/data',
    bind_addr: host.ip,
    encrypt: OLD_KEY,
    disable_update_check: true,
    retry_join: SERVERS,
    ...(server ? { server, bootstrap_expect: 3 } : {}),
    ...(lab.scenario.tls
      ? {
          verify_incoming: true,
          verify_outgoing: true,
          ca_file: TLS.authority,
          cert_file: certificate,
          key_file: TLS.key,
        }
      : {}),
    services: programsOf(host).includes('board') ? [{ name: 'board', port: 8000, check }] : [],
  };
  writeFile(host, '/srv/consul.json', JSON.stringify(settings, null, 2));
}

function addAgent(lab, host) {
  run(host, ['ln', '-s', `${installFromConda('consul')}/bin`, '/srv/bin']);
  configure(lab, host);
  lab.startHost(host);
}

function reloadWithLevel(lab, level) {
  return lab.hosts().map((host) => {
    configure(lab, host);
    run(host, ['sed', '-i', `1a "log_level": "${level}",`, '/srv/consul.json']);
    return run(host, ['/srv/bin/consul', 'reload']);
  });
}

function follower(lab) {
  const first = leader(lab);
  return SERVERS.findLast((name) => name !== first);
}

/** The recovery that is meant for the last server of a lost cluster. */
function recoverAlone(host) {
  const peer = { id: run(host, ['cat', '/srv/data/node-id']).trim(), address: `${host.ip}:8300` };
  writeFile(host, '/srv/data/raft/peers.json', JSON.stringify([peer]));
}
