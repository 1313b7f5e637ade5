// keepalived and HAProxy on each of two crowded machines, before nginx on two more, all by Debian's units.
// On one web server the Zabbix agent was left at its debug level. The logs are the whole journal, and no other file.

import { addMixed, badSetting, FURTHER_PACKAGES, healthyRuns, startBustle } from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  attempt,
  boot,
  inside,
  journal,
  onBastion,
  onDisk,
  powerLoss,
  signalled,
  unhurried,
} from '../machines.mjs';

const BALANCERS = ['edge1', 'edge2'];
const WEB = ['www1', 'www2'];
const ADDRESS = '10.90.1.100';
const CONF = '/etc/haproxy/haproxy.cfg';
const PROXY = `
frontend site
  bind :80
  monitor-uri /alive
  acl local src 127.0.0.1
  http-request set-log-level silent if local
  default_backend pages
backend pages
  option httpchk GET /
  option redispatch
  timeout connect 2s
${WEB.map((name) => `  server ${name} ${name}:80 check\n`).join('')}`;

const vrrp = (priority) => `global_defs {
  enable_script_security
  script_user nobody nogroup
}
vrrp_script chk_haproxy {
  script "/usr/bin/curl -sf -m 1 -o /dev/null http://127.0.0.1/alive"
  interval 2
  fall 2
  rise 2
}
vrrp_instance SITE {
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress {
    ${ADDRESS}/24
  }
  track_script {
    chk_haproxy
  }
}
`;

const unitsOf = (name) => (WEB.includes(name) ? ['nginx'] : ['haproxy', 'keepalived']);
const toAllOfHaproxy =
  (name) =>
  (_lab, [host]) =>
    inside(host, `pkill -${name} -x haproxy`);
const blackout = powerLoss('edge1');

export const system = {
  name: 'haproxy-systemd',
  packages: [...FURTHER_PACKAGES, 'haproxy', 'keepalived', 'nginx'],
  version: ['haproxy', '-v'],
  logFormat: "journalctl -o short-iso-precise of whole machines, with HAProxy's requests",
  async prepare(lab) {
    const units = Object.fromEntries([
      ...WEB.map((name) => [name, [...unitsOf(name), 'zabbix-agent', 'avahi-daemon']]),
      ...BALANCERS.map((name) => [name, [...unitsOf(name), 'zabbix-agent', 'snmpd', 'load-sampler']]),
    ]);
    await addMixed(lab, units, (host, save) => save(`${host.name}.log`, journal(host, 'short-iso-precise')));
    for (const host of lab.hosts()) lab.node(host.name, host);
    append(lab.host('www1'), '/etc/zabbix/zabbix_agentd.conf.d/site.conf', 'DebugLevel=4\n');
    for (const [i, host] of BALANCERS.map(lab.host).entries()) {
      // Over the host's own network namespace, for the shared address.
      host.capability = 'CAP_NET_ADMIN';
      append(host, CONF, PROXY);
      append(host, '/etc/keepalived/keepalived.conf', vrrp(150 - 50 * i));
      onDisk(host, 'echo DAEMON_ARGS=--vrrp > /etc/default/keepalived');
    }
  },
  startHost: boot,
  ready: (lab) => lab.until('the site', () => isWhole(lab)),
  load(lab) {
    startBustle(lab);
    onBastion(
      lab,
      `for i in $(seq 600); do curl --noproxy '*' -m 5 "${ADDRESS}/?page=$((i % 40))" & sleep 0.7; done`,
    );
  },
  scenarios: unhurried({
    ...healthyRuns('of nginx, or of haproxy and keepalived,', ['www2', 'edge2', 'edge1'], isWhole, (name) =>
      unitsOf(name).join(' '),
    ),
    'keepalived-killed': signalled('edge1', 'keepalived', 'KILL', {
      fault:
        'kill -9 to keepalived on {culprits}, which has the address; its unit has no Restart=; later started by the operator',
    }),
    'haproxy-pause': {
      fault: 'SIGSTOP to master and worker of HAProxy on {culprits}, which has the address; later SIGCONT',
      pattern: 'process-pause',
      pick: 'edge1',
      inject: toAllOfHaproxy('STOP'),
      heal: toAllOfHaproxy('CONT'),
    },
    'haproxy-bad-setting': badSetting('edge1', 'haproxy', CONF, 'balance leastcon', {
      pattern: 'crash-loop',
      also: ['node-crash'],
      notes: 'systemd tries five times within seconds, then gives up: HAProxy stays down.',
    }),
    'nginx-killed': signalled('www2', 'nginx', 'KILL', {
      fault: 'kill -9 to nginx on {culprits}, whose unit has no Restart=; later started by the operator',
    }),
    'isolate-web': cutOff('www1'),
    'power-loss': {
      ...blackout,
      inject: (lab, [host]) => {
        // Or it would be quick enough to log that the link went down.
        inside(host, 'pkill -STOP -x keepalived');
        blackout.inject(lab, [host]);
        lab.ask(host, ['ip', 'address', 'del', `${ADDRESS}/24`, 'dev', 'eth0']);
      },
    },
  }),
};

/** The first balancer has the address, and both serve the site. */
function isWhole(lab) {
  const serves = (name) => attempt(lab.host(name), 'curl -sf -m 2 localhost');
  return BALANCERS.every(serves) && attempt(lab.host('edge1'), `ip address show to ${ADDRESS}`);
}
