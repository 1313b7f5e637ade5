// A Consul server, Vault (stored in Consul, unsealed by hand) and a Nomad server on each of three whole machines, by
// units as in HashiCorp's guides; a Consul agent and a client of all three on a fourth.
// The logs are one file: that of a central rsyslog, to which the machines forward everything.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { installFromConda } from '../conda.mjs';
import { volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  addMachines,
  append,
  attempt,
  boot,
  inside,
  onDisk,
  operate,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import { run, writeFile } from '../network.mjs';
import { addUnit, frozen, killed, killedAndRestarted, patient, paused } from '../stacks.mjs';

const HOSTS = ['fra1-core-a', 'fra1-core-b', 'fra1-core-c'];
const CLIENT = 'fra1-deploy';
const PROGRAM = new URL('../services/deployer.py', import.meta.url);
const COMMANDS = { consul: 'agent -config-file', vault: 'server -config', nomad: 'agent -config' };
const VAULT = 'env VAULT_ADDR=http://127.0.0.1:8200 /usr/local/bin/vault';

const settings = ({ name, ip }) => ({
  consul: {
    data_dir: '/opt/consul',
    bind_addr: ip,
    retry_join: HOSTS,
    ...(name === CLIENT ? {} : { server: true, bootstrap_expect: 3 }),
  },
  vault: {
    storage: { consul: { address: '127.0.0.1:8500', path: 'vault/' } },
    listener: { tcp: { address: '0.0.0.0:8200', tls_disable: true } },
    api_addr: `http://${ip}:8200`,
    disable_mlock: true,
  },
  nomad: {
    data_dir: '/opt/nomad',
    advertise: { http: ip, rpc: ip, serf: ip },
    server: { enabled: true, bootstrap_expect: 3 },
  },
});

const leaderOf = (port) => (lab) => {
  const address = get(lab, HOSTS[0], port, 'status/leader');
  return HOSTS.find((name) => address?.includes(`${lab.host(name).ip}:`));
};
const consulLeader = leaderOf(8500);
const nomadLeader = leaderOf(4646);
const activeVault = (lab) => HOSTS.find((name) => get(lab, name, 8200, 'sys/health'));

/** The same scenario; at its end the operator unseals Vault. */
const unsealed = (scenario) => ({
  ...scenario,
  async heal(lab, hosts) {
    await scenario.heal(lab, hosts);
    await unseal(lab, hosts[0]);
  },
});

export const system = {
  name: 'hashi-stack',
  packages: [...PACKAGES, ...Object.keys(COMMANDS).map((name) => `conda-forge::${name}`)],
  get version() {
    return [`${installFromConda('consul')}/bin/consul`, 'version'];
  },
  logFormat:
    "one file of a central rsyslog: all that the machines log, with Consul's, Vault's and Nomad's hclog",
  async prepare(lab) {
    await addMachines(lab, Object.fromEntries([...HOSTS, CLIENT].map((name) => [name, []])), {
      collect() {},
    });
    for (const host of lab.hosts()) {
      lab.node(host.name, host, 'all.log');
      append(host, '/etc/rsyslog.d/90-forward.conf', '*.* @@bastion:514\n');
      for (const name of host.name === CLIENT ? ['consul'] : Object.keys(COMMANDS)) install(host, name);
    }
    const client = lab.host(CLIENT);
    append(client, '/opt/deployer.py', readFileSync(PROGRAM));
    addUnit(
      client,
      'deployer',
      'Release publisher',
      `User=deploy\nSyslogIdentifier=deployer\nEnvironmentFile=/etc/default/deployer\nExecStart=python3 /opt/deployer.py ${HOSTS.join(' ')}`,
    );
    const bastion = lab.host('bastion');
    const central = `module(load="imtcp")\ninput(type="imtcp" port="514")\n*.* ${dirname(lab.logOf(bastion))}/all.log\n`;
    const file = writeFile(bastion, '/rsyslog.conf', central);
    lab.start(bastion, ['rsyslogd', '-n', '-iNONE', '-f', file], { log: null });
  },
  startHost: boot,
  async ready(lab) {
    await lab.until("Consul's leader", () => consulLeader(lab));
    const init = `${VAULT} operator init -key-shares=1 -key-threshold=1 -format=json`;
    lab.keys = JSON.parse(await lab.until('Vault', () => attempt(lab.host(HOSTS[0]), init)));
    for (const name of HOSTS) await unseal(lab, lab.host(name));
    const active = await lab.until('an active Vault', () => activeVault(lab));
    const token = `VAULT_TOKEN=${lab.keys.root_token}`;
    inside(lab.host(active), `${token} ${VAULT} secrets enable -path=secret kv`);
    await lab.until("Nomad's leader", () => nomadLeader(lab));
    append(lab.host(CLIENT), '/etc/default/deployer', `${token}\n`);
    await operate(lab, lab.host(CLIENT), 'systemctl enable --now deployer');
  },
  load: startVisits,
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart nomad', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart nomad'),
    ),
    'healthy-reboot': planned(`planned reboot of ${HOSTS[1]}, whose Vault is then unsealed`, async (lab) => {
      await reboot(lab, lab.host(HOSTS[1]));
      await unseal(lab, lab.host(HOSTS[1]));
    }),
    'vault-killed': unsealed(killed(activeVault, 'vault', 'the active Vault')),
    'nomad-killed-and-restarted': killedAndRestarted(nomadLeader, 'nomad', "Nomad's leader"),
    'consul-pause': paused(consulLeader, 'consul', "Consul's leader"),
    'nomad-port-blocked': blockPorts(nomadLeader, [4647], {
      fault: "packets to Nomad's RPC port 4647 of {culprits}, its leader, dropped; all other ports work",
      seconds: 45,
    }),
    'consul-disk-full': volumeFull(consulLeader, '/opt/consul'),
    isolate: cutOff(activeVault),
    'power-loss': unsealed(powerLoss(nomadLeader)),
    frozen: frozen(HOSTS[2], 'with Consul, Vault and Nomad'),
  }),
};

function install(host, name) {
  const [program, file] = [`/usr/local/bin/${name}`, `/etc/${name}.d/${name}.json`];
  onDisk(host, `useradd --system --no-log-init ${name}; touch ${program}; mkdir /opt/${name}`);
  run(host, ['mount', '--bind', '-r', `${installFromConda(name)}/bin/${name}`, `${host.root}${program}`]);
  run(host, ['mount', '-t', 'tmpfs', '-o', 'size=200m', 'tmpfs', `${host.root}/opt/${name}`]);
  append(host, file, JSON.stringify(settings(host)[name]));
  addUnit(
    host,
    name,
    `HashiCorp ${name[0].toUpperCase()}${name.slice(1)}`,
    `User=${name}\nExecStart=${program} ${COMMANDS[name]}=${file}\nKillSignal=${name === 'consul' ? 'SIGTERM' : 'SIGINT'}\nRestart=on-failure\nRestartSec=2`,
  );
  onDisk(host, `systemctl enable ${name}`);
}

function get(lab, name, port, path) {
  return attempt(lab.host(name), `curl -sf -m 2 127.0.0.1:${port}/v1/${path}`);
}

function unseal(lab, host) {
  const command = `${VAULT} operator unseal ${lab.keys.unseal_keys_b64[0]}`;
  return lab.until(`Vault on ${host.name}`, () => attempt(host, command));
}
