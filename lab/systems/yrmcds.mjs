// yrmcds: three session stores; the one to which keepalived gives the shared address is master, the others copy it.
// A master that loses the address ends itself, and nothing here starts it again.
import { runErrands } from '../errands.mjs';
import { crash, cutOff, flap, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const STORES = ['sess1', 'sess2', 'sess3'];
const SHARED = '10.90.1.100';
const TIMES = { seconds: 25, after: 20 };

export const system = {
  name: 'yrmcds',
  packages: ['yrmcds', 'keepalived', 'python3-pymemcache'],
  version: ['dpkg-query', '-W', 'yrmcds'],
  logFormat:
    'yrmcds: "YYYY-MM-DD HH:MM:SS level message"; keepalived: "ctime: message"; "time LEVEL message" of the client',
  async prepare(lab) {
    await lab.addHosts([...STORES, 'portal'], { own: ['/srv', '/run'], reaps: true });
    lab.node('portal', lab.host('portal'));
    for (const host of STORES.map(lab.host)) {
      lab.node(host.name, host, host.name);
      writeFile(host, '/srv/yrmcds.conf', STORE);
      writeFile(host, '/srv/keepalived.conf', vrrp(host));
    }
  },
  startHost(lab, host) {
    if (!STORES.includes(host.name)) return;
    run(host, ['sh', '-c', `rm -f /run/*.pid; ip address del ${SHARED}/24 dev eth0 || true`]);
    const log = `${host.name}/keepalived.log`;
    lab.start(host, ['keepalived', '-n', '-l', '-G', '-P', '-f', '/srv/keepalived.conf'], { log });
    lab.start(host, ['yrmcdsd', '-f', '/srv/yrmcds.conf'], { log: `${host.name}/yrmcds.log` });
  },
  async ready(lab) {
    const links = (host) => lab.ask(host, ['ss', '-Htn', 'state', 'established', 'sport = :11213']);
    await lab.until('two replicas', () =>
      STORES.some((name) => links(lab.host(name))?.split('\n').length === 2),
    );
  },
  load(lab) {
    runErrands(lab, lab.host('portal'), { 'save a session': save('session-$i', 1) });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(STORES.toReversed(), { settleSeconds: 10 }),
    'healthy-rush': planned('5000 sessions saved at once', (lab) =>
      run(lab.host('portal'), ['sh', '-c', save('rush', 5000)]),
    ),
    'master-crash': crash(master, TIMES),
    'replica-pause': pause(replica, TIMES),
    'master-pause': pause(master, TIMES),
    'isolate-master': cutOff(master, TIMES),
    'one-way': oneWay('sess3', ['sess1', 'sess2'], { also: ['network-partition', 'split-brain'], ...TIMES }),
    flapping: flap(replica, { times: 4, downSeconds: 7, upSeconds: 7 }),
    'vrrp-blocked': {
      fault:
        'the firewall of {culprits} drops the VRRP that comes in: it takes the shared address while the master keeps it',
      pattern: 'split-brain',
      also: ['asymmetric-partition'],
      pick: replica,
      ...TIMES,
      inject: (_lab, [host]) => run(host, ['iptables', '-A', 'INPUT', '-p', '112', '-j', 'DROP']),
      heal: (_lab, [host]) => run(host, ['iptables', '-F', 'INPUT']),
    },
  },
};

const STORE = `virtual_ip = ${SHARED}
temp_dir = "/srv"
buckets = 10000
memory_limit = 64M
workers = 2
`;

const vrrp = (host) => `vrrp_instance sessions {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority ${100 - STORES.indexOf(host.name)}
  nopreempt
  virtual_ipaddress {
    ${SHARED}/24
  }
}
`;

const save = (name, count) =>
  `/usr/bin/python3 -c "from pymemcache import Client; c = Client('${SHARED}', connect_timeout=2, timeout=2); [c.set(f'${name}-{n}', 'x' * 500, noreply=False) for n in range(${count})]"`;

function master(lab) {
  return STORES.find((name) => lab.ask(lab.host(name), ['ip', 'address'])?.includes(SHARED));
}

function replica(lab) {
  return STORES.findLast((name) => name !== master(lab));
}
