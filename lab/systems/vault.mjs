// HashiCorp Vault: three servers with integrated storage (Raft) and TLS, a provider of mailboxes that keeps keys there.

import { fileURLToPath } from 'node:url';
import { certify, renew, TLS } from '../certificates.mjs';
import { failsOnce, inSteps, portTaken, restartedTooFast } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rotAtRest } from '../damage.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  limit,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { lateMember, portsClosed, unresolved, walledOff } from '../first-start.mjs';
import { blockPorts, losePackets, reject, starve } from '../grey-faults.mjs';
import { foundedApart, otherCluster } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { churn, narrowLink, repeat } from '../rare-faults.mjs';
import { allFrozen, briefCrash, duringRestart, successorCrash } from '../timings.mjs';

const HOSTS = ['vault1', 'vault2', 'vault3'];
const APPLICATION = fileURLToPath(new URL('../services/mailboxes.py', import.meta.url));
const SERVER = 'vault server';
const POLICY = 'path "secret/data/mailboxes/*" { capabilities = ["create", "update", "read"] }';

const OWN_CLUSTER = foundedApart('/srv/data', foundAlone);

let program;

export const system = {
  name: 'vault',
  packages: ['conda-forge::vault', 'python3-hvac'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat:
    'Vault: "YYYY-MM-DDTHH:MM:SS.fffZ [LEVEL] module: message: key=value"; Python logging of the application',
  async prepare(lab) {
    program = `${installFromConda('vault')}/bin/vault`;
    await lab.addHosts([...HOSTS, 'mail'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    writeFile(lab.host('vault1'), '/srv/version', lab.ask(lab.host('vault1'), [program, 'version']));
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (!HOSTS.includes(host.name)) continue;
      smallDisk(host, '/srv/data', '1g');
      if (lab.scenario.realDisk) run(host, ['umount', '/srv/data']);
      smallDisk(host, '/srv/audit', '40m');
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    lab.start(host, ['env', '-i', 'TZ=UTC', program, 'server', '-config=/srv/vault.hcl']);
    if (lab.unsealKey !== undefined) await unseal(lab, host);
  },
  async ready(lab) {
    const first = await lab.until(
      'a first server',
      () => vault(lab, lab.scenario.first ?? 'vault1', INIT),
      30,
    );
    const { unseal_keys_b64: keys, root_token: token } = JSON.parse(first);
    [lab.unsealKey, lab.token] = [keys[0], token];
    await lab.until('a leader', async () => {
      await unseal(lab, lab.host(lab.scenario.first ?? 'vault1'));
      return leader(lab);
    });
    for (const name of HOSTS) await unseal(lab, lab.host(name));
    await lab.until('all members vote', () => peers(lab).filter((peer) => peer.voter).length === 3, 60);
    setUp(lab);
  },
  load: startApplication,
  scenarios: {
    'healthy-rolling-restart': restartEach(['vault3', 'vault2', 'vault1'], { settleSeconds: 12 }),
    'healthy-operations': planned(
      'the encryption key rotated, a transit engine added, 40 old keys imported, a snapshot taken, another leader made',
      async (lab) => {
        vault(lab, 'vault1', 'operator rotate');
        vault(lab, 'vault1', 'secrets enable transit');
        vault(lab, 'vault1', 'write -f transit/keys/archive');
        for (let i = 0; i < 40; i += 1) {
          vault(lab, HOSTS[i % 3], `kv put -mount=secret mailboxes/old${i} key=${i}`);
          await lab.sleep(0.2);
        }
        vault(lab, 'vault1', 'operator raft snapshot save /srv/backup.snap');
        vault(lab, leader(lab), 'operator step-down');
      },
      { seconds: 20 },
    ),
    'isolate-leader': cutOff(leader, { first: 'vault3', seconds: 35, after: 25 }),
    'leader-crash': crash(leader, { match: SERVER, seconds: 25, after: 20 }),
    'leader-pause': pause(leader, { first: 'vault2', match: SERVER, seconds: 28, after: 20 }),
    'quorum-lost': {
      ...crash(standbys, { match: SERVER, also: ['node-crash'], seconds: 30, after: 25 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('vault3', 'vault1', {
      also: ['network-partition'],
      culpritsAccepted: ['vault1', 'vault3'],
      seconds: 35,
    }),
    'audit-disk-full': fillDisk(leader, '/srv/audit', { first: 'vault2', seconds: 25 }),
    'crash-loop': {
      ...crashLoop('vault2', {
        match: SERVER,
        spoil: (_lab, host) => configure(host, { key: '/srv/tls/keys.pem' }),
        mend: (_lab, host) => configure(host),
      }),
      fault:
        'kill -9 on {culprits}, a wrong file name in its configuration: started 5 times in vain, later mended and started',
    },
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'vault1',
      seconds: 32,
      inject: (lab, [host]) => restartWith(lab, host, { certificate: TLS.expired }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'old-secret': {
      fault:
        'a release of the application on {culprits} has a secret id that was destroyed, the next one a good one; its lockout is lifted',
      pattern: 'tls-auth-failure',
      pick: 'mail',
      seconds: 22,
      inject: (lab) => restartApplication(lab, 'b0e0f4a6-6d0c-8c4f-1f6b-6c8e7a9c2d11'),
      heal: (lab) => {
        const { accessor } = JSON.parse(vault(lab, 'vault1', 'auth list -format=json'))['approle/'];
        vault(lab, 'vault1', `write -f sys/locked-users/${accessor}/unlock/${lab.role.ROLE_ID}`);
        return restartApplication(lab);
      },
    },
    'open-files': {
      fault:
        'a program on the host of the application keeps 150 connections to {culprits}, which may have 90 files open',
      pattern: 'connection-exhaustion',
      pick: 'vault3',
      culpritsAccepted: ['vault3', 'mail'],
      first: 'vault3',
      seconds: 30,
      inject: (lab, [host]) => {
        limit(host, 'nofile', '90:', SERVER);
        const ask = String.raw`(printf 'GET /v1/sys/health HTTP/1.1\r\nHost: vault\r\n\r\n'; sleep 28)`;
        const one = `${ask} | timeout 28 openssl s_client -quiet -connect ${host.name}:8200`;
        const loop = `for i in $(seq 150); do (${one} &); sleep 0.05; done; sleep 22`;
        lab.start(lab.host('mail'), ['bash', '-c', loop], { log: null });
      },
      heal: (_lab, [host]) => limit(host, 'nofile', '1024:', SERVER),
    },
    flapping: flap('vault3', { times: 4, downSeconds: 14, upSeconds: 9 }),
    'port-taken': failsOnce('vault3', portTaken(8200), { match: SERVER, seconds: 20 }),
    'restarted-too-fast': restartedTooFast(standbys),
    rejected: reject(leader, HOSTS, 'tcp-reset'),
    'packet-loss': losePackets((lab) => standbys(lab)[0], 60, { also: ['latency-spike'] }),
    'peer-port-blocked': blockPorts((lab) => standbys(lab)[1], [8201]),
    'cpu-starved': starve(leader, 0.1, { first: 'vault2' }),
    'from-start-isolate': walledOff('vault3'),
    'from-start-port-blocked': portsClosed('vault2', [8201]),
    'from-start-unknown-name': unresolved('vault3'),
    'healthy-late-member': lateMember('vault3', 35, { seconds: 80 }),
    'brief-crash': briefCrash(leader),
    'crash-during-restart': duringRestart(crash(leader), HOSTS, { settleSeconds: 12 }),
    'successor-crash': successorCrash(leader),
    'all-frozen': allFrozen(HOSTS),
    'leader-churn': churn(leader, 'cut off', { times: 3, awaySeconds: 13, backSeconds: 6 }),
    'slow-disk': slowDisk(leader, { match: SERVER, realDisk: true, seconds: 35 }),
    'recovered-alone': {
      fault:
        '{culprits} cut off, and 10 s later killed and started with a peers.json that names it alone, while the others go on: two are active and take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'vault3',
      seconds: 22,
      after: 1,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(10);
        signal(host, 'SIGKILL', SERVER);
        await lab.sleep(1);
        writeFile(host, '/srv/peers.json', JSON.stringify([{ id: host.name, address: `${host.name}:8201` }]));
        run(host, ['mv', '/srv/peers.json', '/srv/data/raft']);
        await lab.startHost(host);
        await lab.until('a write', () => vault(lab, host.name, 'kv put -mount=secret mailboxes/new key=1'));
      },
      heal: () => {},
    },
    'disk-read-only': readOnlyDisk('vault1', '/srv/data', { match: SERVER }),
    'healthy-certificates-renewed': inSteps(
      'the certificate of each server renewed and reloaded by SIGHUP, its audit log rotated',
      (lab, name) => {
        const host = lab.host(name);
        renew(host);
        lab.ask(host, ['mv', '/srv/audit/audit.log', '/srv/audit/audit.log.1']);
        signal(host, 'SIGHUP', SERVER);
        return true;
      },
      HOSTS,
      { apartSeconds: 6 },
    ),
    'out-of-memory': outOfMemory(
      'vault1',
      5,
      (lab) => {
        const put = `head -c 300000 /dev/urandom | base64 -w0 | VAULT_TOKEN=${lab.token} ${program} kv put -address=https://vault1:8200 -ca-cert=${TLS.authority} -mount=secret archive/$i key=-`;
        repeat(lab, lab.host('mail'), put, { seconds: 23, apartSeconds: 0 });
      },
      { match: SERVER },
    ),
    'damaged-data': rotAtRest('vault3', 'the database file', {
      match: SERVER,
      also: ['crash-loop'],
      where: () => ({ files: '/srv/data/vault.db', at: 0, bytes: 8192 }),
    }),
    'follower-behind': narrowLink('vault3', '300kbit', (lab) => {
      const put = `head -c 150000 /dev/urandom | base64 -w0 | VAULT_TOKEN=${lab.token} ${program} kv put -address=https://vault1:8200 -ca-cert=${TLS.authority} -mount=secret archive/$i key=-`;
      repeat(lab, lab.host('mail'), put, { seconds: 30 });
    }),
    'other-cluster': otherCluster(
      (lab) => standbys(lab)[0],
      {
        ...OWN_CLUSTER,
        undo: (lab, host) => {
          host.unsealKey = undefined;
          OWN_CLUSTER.undo(lab, host);
        },
      },
      { also: ['tls-auth-failure', 'split-brain'] },
    ),
  },
};

const INIT = 'operator init -key-shares=1 -key-threshold=1 -format=json';

/** Runs a command of the program on a server; undefined when it fails. */
const vault = (lab, name, text, input) =>
  lab.ask(lab.host(name), [program, ...text.split(' ')], {
    input,
    env: { VAULT_ADDR: `https://${name}:8200`, VAULT_CACERT: TLS.authority, VAULT_TOKEN: lab.token ?? '' },
  });

function peers(lab) {
  for (const name of HOSTS) {
    const answer = vault(lab, name, 'operator raft list-peers -format=json');
    if (answer !== undefined) return JSON.parse(answer).data.config.servers;
  }
  return [];
}

function leader(lab) {
  return peers(lab).find((peer) => peer.leader)?.node_id;
}

function standbys(lab) {
  const first = leader(lab);
  return HOSTS.filter((name) => name !== first);
}

/** Waits for a server's answer and unseals it; one that ends or does not answer stays as it is. */
async function unseal(lab, host) {
  for (let i = 0; i < 20; i += 1) {
    await lab.sleep(0.5);
    if (i > 3 && pidsOn(host, SERVER).length === 0) return;
    if (
      vault(lab, host.name, `operator unseal -tls-skip-verify ${host.unsealKey ?? lab.unsealKey}`) !==
      undefined
    )
      return;
  }
}

function setUp(lab) {
  const first = leader(lab);
  vault(lab, first, 'audit enable file file_path=/srv/audit/audit.log');
  vault(lab, first, 'secrets enable -path=secret kv-v2');
  vault(lab, first, 'policy write mailboxes -', POLICY);
  vault(lab, first, 'auth enable approle');
  vault(lab, first, 'write auth/approle/role/mailboxes token_policies=mailboxes token_ttl=2m');
  const read = (field, command) => vault(lab, first, `${command.replace(' ', ` -field=${field} `)}`);
  lab.role = {
    ROLE_ID: read('role_id', 'read auth/approle/role/mailboxes/role-id'),
    SECRET_ID: read('secret_id', 'write -f auth/approle/role/mailboxes/secret-id'),
  };
}

function startApplication(lab, secret) {
  const env = { ...lab.role, ...(secret === undefined ? {} : { SECRET_ID: secret }) };
  lab.start(lab.host('mail'), ['/usr/bin/python3', APPLICATION, ...HOSTS], { env });
}

async function restartApplication(lab, secret) {
  signal(lab.host('mail'), 'SIGTERM', APPLICATION);
  await lab.sleep(1);
  startApplication(lab, secret);
}

function configure(host, { certificate = TLS.own, key = TLS.key } = {}) {
  const others = HOSTS.filter((name) => name !== host.name).map(
    (name) => `  retry_join {
    leader_api_addr = "https://${name}:8200"
    leader_ca_cert_file = "${TLS.authority}"
  }\n`,
  );
  writeFile(
    host,
    '/srv/vault.hcl',
    `cluster_name = "mail"
api_addr = "https://${host.name}:8200"
cluster_addr = "https://${host.name}:8201"
disable_mlock = true
storage "raft" {
  path = "/srv/data"
  node_id = "${host.name}"
${others.join('')}}
listener "tcp" {
  address = "0.0.0.0:8200"
  tls_cert_file = "${certificate}"
  tls_key_file = "${key}"
}
`,
  );
}

async function restartWith(lab, host, files) {
  await stopGently(host);
  configure(host, files);
  await lab.startHost(host);
}

/** `operator init` in place of a join: the server has a cluster and a key of its own. */
async function foundAlone(lab, host) {
  lab.start(host, [program, 'server', '-config=/srv/vault.hcl']);
  const answer = await lab.until('a server alone', () => vault(lab, host.name, INIT));
  [host.unsealKey] = JSON.parse(answer).unseal_keys_b64;
  await stopGently(host);
}
