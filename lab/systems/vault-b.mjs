// Vault as another team runs it: five servers with Raft storage in three zones, by full names and on other ports,
// client certificates demanded, two of three key shares, JSON logs at debug level; a card processor keeps tokens there.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, oneWay, pause, planned, smallDisk } from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const HOSTS = ['a1', 'a2', 'b1', 'b2', 'c1'].map((place) => `kms-${place}.pci.finch.internal`);
const CURL = `curl -sf -m 5 --cacert ${TLS.authority} --cert ${TLS.own} --key ${TLS.key}`;
const PROCESSOR = `for i in $(seq 200); do for server in ${HOSTS.join(' ')}; do
  ${CURL} -m 2 -H "X-Vault-Token: $TOKEN" -d "{\\"card\\":\\"$(openssl rand -hex 9000)\\"}" https://$server:443/v1/cards/$i-$server
  sleep 0.4
done; done`;
const TIMES = { before: 20, seconds: 30, after: 20 };

export const system = {
  name: 'vault-b',
  packages: ['conda-forge::vault', 'curl', 'openssl'],
  version: ['vault', 'version'],
  logFormat:
    'JSON (hclog) with "@level", "@message", "@module", "@timestamp", with debug lines; a banner in text',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('vault')}/bin`]);
    await lab.addHosts([...HOSTS, 'processor'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      run(host, ['mkdir', '/srv/raft']);
      if (lab.scenario.disk) smallDisk(host, '/srv/raft', lab.scenario.disk);
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    lab.start(host, ['env', '-i', `PATH=${process.env.PATH}`, 'vault', 'server', '-config=/srv/vault.json']);
    if (lab.shares) await unseal(lab, host);
  },
  async ready(lab) {
    const shares = { secret_shares: 3, secret_threshold: 2 };
    await lab.until('a first server', () => api(lab, HOSTS[2], 'sys/seal-status'), 60);
    const { keys, root_token: token } = api(lab, HOSTS[2], 'sys/init', shares);
    [lab.shares, lab.token] = [keys.slice(1), token];
    await unseal(lab, lab.host(HOSTS[2]));
    await lab.until('a leader', () => api(lab, HOSTS[2], 'sys/leader')?.is_self);
    await lab.sleep(3);
    await Promise.all(HOSTS.map((name) => unseal(lab, lab.host(name))));
    await lab.until('five voters', () => peers(lab).filter(({ voter }) => voter).length === 5, 60);
    api(lab, leader(lab), 'sys/mounts/cards', { type: 'kv' });
  },
  load: (lab) =>
    lab.start(lab.host('processor'), ['sh', '-c', PROCESSOR], { log: null, env: { TOKEN: lab.token } }),
  scenarios: {
    'healthy-patching': planned(
      'certificates reloaded on all; two standbys restarted and unsealed in turn; the active server steps down',
      async (lab) => {
        for (const host of HOSTS.map(lab.host)) signal(host, 'SIGHUP');
        for (const host of standbys(lab).slice(0, 2).map(lab.host)) {
          await terminate(lab, host);
          await lab.startHost(host);
          await lab.sleep(14);
        }
        api(lab, leader(lab), 'sys/step-down', {});
      },
      { ...TIMES, seconds: 5 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-standby': cutOff(HOSTS[3], { ...TIMES, seconds: 36 }),
    'standby-crash': crash(HOSTS[0], TIMES),
    'leader-pause': pause(leader, TIMES),
    'majority-lost': crash([HOSTS[2], HOSTS[3], HOSTS[4]], {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 36,
      after: 28,
    }),
    'disk-full': {
      ...fillDisk(leader, '/srv/raft', { ...TIMES, disk: '200m', also: ['node-crash'] }),
      heal: (lab, [host]) => {
        run(host, ['rm', '/srv/raft/ballast']);
        if (pidsOn(host).length === 0) return lab.startHost(host);
      },
    },
    'leader-deaf': oneWay(HOSTS[2], HOSTS.toSpliced(2, 1), { ...TIMES, also: ['network-partition'] }),
    'names-unknown': {
      ...TIMES,
      fault: '{culprits} cannot resolve the names of the other servers and is restarted; later it can again',
      pattern: 'dns-failure',
      pick: leader,
      inject: async (lab, [host]) => {
        forgetNames(host);
        await terminate(lab, host);
        await lab.startHost(host);
      },
      heal: (_lab, [host]) => recallNames(host),
    },
    'crash-loop': crashLoop(HOSTS[1], {
      before: TIMES.before,
      everySeconds: 3,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'cd /srv/raft; cp vault.db ..; shred -n 1 -s 16K vault.db']),
      mend: (_lab, host) => run(host, ['cp', '/srv/vault.db', '/srv/raft']),
    }),
  },
};

/** A server's answer, to a POST when there is a `body`; undefined when it refuses. */
function api(lab, name, path, body) {
  const more = ['-H', `X-Vault-Token: ${lab.token ?? ''}`, ...(body ? ['-d', JSON.stringify(body)] : [])];
  const patience = path === 'sys/init' ? ['-m', '19'] : [];
  const url = `https://${name}/v1/${path}`;
  const answer = lab.ask(lab.host('processor'), [...CURL.split(' '), ...patience, ...more, url]);
  return answer && JSON.parse(answer);
}

const peers = (lab) => api(lab, HOSTS[2], 'sys/storage/raft/configuration')?.data.config.servers ?? [];
const standbys = (lab) => HOSTS.filter((name) => name !== leader(lab));

function leader(lab) {
  const id = peers(lab).find((peer) => peer.leader)?.node_id;
  return HOSTS.find((name) => name.startsWith(id));
}

/** Hands in key shares until a server is open, or has ended. */
async function unseal(lab, host) {
  for (let i = 0; i < 20; i += 1) {
    await lab.sleep(1.5);
    if (pidsOn(host).length === 0) return;
    const status = api(lab, host.name, 'sys/seal-status');
    if (status?.sealed === false) return;
    if (!status) continue;
    for (const key of lab.shares) api(lab, host.name, 'sys/unseal', { key });
    await lab.sleep(3);
  }
}

function configure(host) {
  const join = HOSTS.filter((name) => name !== host.name).map((name) => ({
    leader_api_addr: `https://${name}`,
    leader_ca_cert_file: TLS.authority,
    leader_client_cert_file: TLS.own,
    leader_client_key_file: TLS.key,
  }));
  const tcp = {
    address: '0.0.0.0:443',
    cluster_address: '0.0.0.0:8443',
    tls_cert_file: TLS.own,
    tls_key_file: TLS.key,
    tls_client_ca_file: TLS.authority,
    tls_require_and_verify_client_cert: true,
  };
  const settings = {
    cluster_name: 'pci-prod',
    api_addr: `https://${host.name}`,
    cluster_addr: `https://${host.name}:8443`,
    disable_mlock: true,
    log_format: 'json',
    log_level: 'debug',
    storage: { raft: { path: '/srv/raft', node_id: host.name.split('.')[0], retry_join: join } },
    listener: [{ tcp }],
  };
  writeFile(host, '/srv/vault.json', JSON.stringify(settings, null, 2));
}
