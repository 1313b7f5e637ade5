// Consul as another team has it: five servers with names of their own, other ports, the fastest Raft timing, access
// control, JSON logs at debug level; a build farm keeps its state and locks there. Only the servers' logs are kept.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { churn, narrowLink, repeat } from '../rare-faults.mjs';
import { system as consul } from './consul.mjs';

const HOSTS = ['kv-aspen', 'kv-birch', 'kv-cedar', 'kv-larch', 'kv-rowan'];
const PORTS = { server: 9300, serf_lan: 9301, serf_wan: -1, http: 9500, dns: -1 };
const KEY = 'YnVpbGQgZmFybSBnb3NzaXAga2V5IG51bWJlciBvbmU=';
const OTHER_KEY = 'c3RhZ2luZyBmYXJtIGdvc3NpcCBrZXkgbnVtYmVyIDI=';
const TOKEN = '6f1c2b9e-52d4-4a7b-9c35-0e8a7d41b6f2';
const CURL = `curl -s -m 4 -H X-Consul-Token:${TOKEN}`;
const SECURED = {
  verify_incoming_rpc: true,
  verify_outgoing: true,
  ca_file: TLS.authority,
  cert_file: TLS.own,
  key_file: TLS.key,
};

export const system = {
  name: 'consul-b',
  packages: [...consul.packages, 'curl'],
  version: consul.version,
  logFormat: 'Consul: JSON, one object a line (@level, @message, @module, @timestamp), at debug level',
  async prepare(lab) {
    const folder = installFromConda('consul');
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv'] });
    if (lab.scenario.tls) certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}.json`);
      run(host, ['ln', '-s', `${folder}/bin`, '/srv/bin']);
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/state', lab.scenario.disk);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, ['/srv/bin/consul', 'agent', '-config-dir=/srv/conf'], { log: `${host.name}.json` });
  },
  ready: (lab) =>
    lab.until(
      'five voters',
      () => ask(lab, 'operator/raft/configuration')?.match(/"Voter": ?true/g)?.length === HOSTS.length,
      60,
    ),
  /** Each build takes a lock, saves its state and lets go, at one server after the other. */
  load(lab) {
    const loop = `for i in $(seq 60); do for at in ${HOSTS.map((name) => urlOf(lab.host(name))).join(' ')}; do (
      id=$(${CURL} -X PUT -d '{"TTL": "15s", "Checks": []}' $at/session/create | grep -oE '[0-9a-f-]{36}')
      ${CURL} -X PUT -d $i "$at/kv/farm/locks/$((RANDOM % 20))?acquire=$id"
      head -c ${lab.scenario.bytes ?? 2000} /dev/urandom | ${CURL} -X PUT --data-binary @- $at/kv/farm/builds/$RANDOM
      [ -n "$id" ] && ${CURL} -X PUT $at/session/destroy/$id
    ) & sleep 0.7; done; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop: terminate, settleSeconds: 9 }),
    'healthy-steady': planned('steady load', () => {}, { seconds: 20 }),
    'isolate-follower': cutOff(followers(1), { seconds: 30, after: 20 }),
    'leader-crash': crash(leader, { seconds: 25 }),
    'follower-pause': pause(followers(1), { seconds: 25, after: 20 }),
    'majority-lost': crash(followers(3), {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 28,
      after: 20,
    }),
    'crash-loop': crashLoop(followers(1), {
      spoil: (_lab, host) =>
        run(host, ['dd', 'if=/dev/urandom', 'of=/srv/state/raft/raft.db', 'count=16', 'conv=notrunc']),
      mend: (_lab, host) => run(host, ['rm', '-r', '/srv/state/raft']),
    }),
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: followers(1),
      tls: true,
      seconds: 28,
      inject: (lab, [host]) => restartWith(lab, host, { cert_file: TLS.expired }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'disk-full': fillDisk(leader, '/srv/state', { disk: '64m', bytes: 60_000, seconds: 30 }),
    'other-gossip-key': {
      fault: '{culprits} restarted with the gossip key of another cluster, later with the right one',
      pattern: 'tls-auth-failure',
      pick: followers(1),
      seconds: 28,
      inject: (lab, [host]) => restartWith(lab, host, { encrypt: OTHER_KEY }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'leader-churn': churn(leader, 'cut off', { times: 5, awaySeconds: 5, backSeconds: 6 }),
    'follower-behind': narrowLink(followers(1), '500kbit', (lab) => {
      const put = `${CURL} -X PUT --data-binary @- ${urlOf(lab.host(leader(lab)))}/kv/farm/caches/$((i % 9))`;
      repeat(lab, lab.host('client'), `head -c 200000 /dev/urandom | ${put}`, { seconds: 33 });
    }),
  },
};

const urlOf = (host) => `http://${host.ip}:${PORTS.http}/v1`;

const ask = (lab, path) =>
  lab.ask(lab.host('client'), [...CURL.split(' '), `${urlOf(lab.host(HOSTS[0]))}/${path}`]);

function leader(lab) {
  const address = ask(lab, 'status/leader');
  return HOSTS.find((name) => address?.includes(`${lab.host(name).ip}:`));
}

/** A `pick` of so many servers that do not lead. */
function followers(count) {
  return (lab) => {
    const first = leader(lab);
    return HOSTS.filter((name) => name !== first).slice(1, 1 + count);
  };
}

async function restartWith(lab, host, changes) {
  await terminate(lab, host);
  run(host, ['rm', '-f', '/srv/state/serf/local.keyring']);
  configure(lab, host, changes);
  await lab.startHost(host);
}

function configure(lab, host, changes = {}) {
  const settings = {
    datacenter: 'eu-north-ci',
    node_name: host.name,
    server: true,
    bootstrap_expect: HOSTS.length,
    data_dir: '/srv/state',
    bind_addr: host.ip,
    client_addr: '0.0.0.0',
    ports: PORTS,
    retry_join: HOSTS.map((name) => `${lab.host(name).ip}:${PORTS.serf_lan}`),
    retry_interval: '5s',
    encrypt: KEY,
    log_json: true,
    log_level: 'debug',
    disable_update_check: true,
    performance: { raft_multiplier: 1 },
    autopilot: { cleanup_dead_servers: false },
    acl: { enabled: true, default_policy: 'deny', tokens: { master: TOKEN, agent: TOKEN } },
    ...(lab.scenario.tls ? SECURED : {}),
    ...changes,
  };
  writeFile(host, '/srv/conf/server.json', JSON.stringify(settings, null, 2));
}
