// Pacemaker as another team runs it: five nodes on encrypted knet links, known by name, with fencing, a web server
// with its address and a promotable clone; everything logs to syslog.
import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { crash, cutOff, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { OWN_DEVICES } from './booth.mjs';

const HOSTS = ['lis-ha-a01', 'lis-ha-a02', 'lis-ha-b01', 'lis-ha-b02', 'lis-ha-c01'];
const KEY = randomBytes(256);
const TIMES = { before: 22, seconds: 32, after: 22 };

export const system = {
  name: 'pacemaker-b',
  packages: ['corosync', 'pacemaker', 'pacemaker-cli-utils', 'resource-agents', 'rsyslog'],
  version: ['pacemakerd', '--version'],
  logFormat: 'syslog: "2006-01-02T15:04:05.000000+00:00 host process[pid]: message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, {
      own: ['/srv', '/var/lib/corosync', '/var/lib/pacemaker', '/run', '/var/log/pacemaker'],
      copied: ['/etc/corosync'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, `${host.name}/syslog`);
      lab.collect(host, '/srv/syslog', `${host.name}/syslog`);
      writeFile(host, '/etc/corosync/corosync.conf', COROSYNC);
      writeFile(host, '/etc/corosync/authkey', KEY, 0o600);
      writeFile(host, '/srv/rsyslog.conf', 'module(load="imuxsock")\n*.info /srv/syslog\n');
      writeFile(host, '/srv/sbin/fence_pdu', fenceAgent(lab), 0o755);
      writeFile(host, '/srv/portal', PORTAL, 0o755);
      smallDisk(host, '/var/lib/pacemaker', '16m');
      run(host, ['sh', '-ec', `${OWN_DEVICES}\n${MACHINE}`]);
    }
    setInterval(() => switchOffFenced(lab), 300).unref();
  },
  async startHost(lab, host) {
    if (pidsOn(host, 'rsyslogd').length === 0) {
      run(host, [
        'sh',
        '-c',
        'rm -rf /dev/shm/* /run/resource-agents/*; ip address del 10.90.1.80/24 dev eth0 || true',
      ]);
      lab.start(host, ['rsyslogd', '-n', '-iNONE', '-f', '/srv/rsyslog.conf'], { log: null });
      await lab.sleep(0.3);
    }
    lab.start(host, ['corosync', '-f'], { log: null });
    await lab.until('Corosync', () => lab.ask(host, ['corosync-cfgtool', '-s']));
    lab.start(host, ['pacemakerd'], { log: null, env: { PCMK_logfile: 'none' } });
  },
  async ready(lab) {
    const [first] = lab.hosts();
    await lab.until('all online', () => status(lab).match(/<node .*online="true"/g)?.length === 5, 90);
    // The load that a node sees is that of the whole machine.
    run(first, ['crm_attribute', '--name', 'load-threshold', '--update', '1000%']);
    run(first, ['cibadmin', '--replace', '--scope', 'resources', '--xml-text', RESOURCES]);
    await portal(lab);
    await lab.sleep(6);
  },
  load(lab) {
    const stamp = 'crm_attribute --type nodes --node $(hostname) --name last-export --update $(date +%s)';
    const loop = `for i in $(seq 1 30); do sleep $((8 + RANDOM % 8)); timeout 5 ${stamp}; done`;
    for (const name of [HOSTS[1], HOSTS[4]]) lab.start(lab.host(name), ['bash', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-standby-and-restart': planned(
      'the node of the portal put on standby, restarted, and taken back',
      async (lab) => {
        const host = lab.host(await portal(lab));
        run(host, ['crm_standby', '--update', 'on']);
        await lab.sleep(8);
        await restart(lab, host);
        await lab.sleep(12);
        run(host, ['crm_standby', '--delete']);
      },
      { before: TIMES.before, seconds: 2 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-coordinator': fenced(cutOff(coordinator, { ...TIMES, also: ['node-crash'] })),
    'corosync-pause': fenced(pause(portal, { ...TIMES, match: 'corosync -f', seconds: 11 })),
    'majority-lost': crash([HOSTS[0], HOSTS[2], HOSTS[3]], {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      after: 30,
    }),
    'wrong-key': {
      ...TIMES,
      fault: '{culprits} restarted with another key for Corosync, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['network-partition'],
      pick: HOSTS[3],
      inject: (lab, [host]) => restart(lab, host, randomBytes(256)),
      heal: (lab, [host]) => restart(lab, host),
    },
    'disk-full': fillDisk(HOSTS[2], '/var/lib/pacemaker', TIMES),
    'file-limit': fenced({
      ...TIMES,
      fault: 'a monitor leaks connections to the CIB manager of {culprits}, which may have 48 files open',
      pattern: 'connection-exhaustion',
      pick: HOSTS[1],
      inject: (lab, [host]) => {
        const lower = 'prlimit --nofile=48 --pid $(pidof pacemaker-based)';
        run(host, ['setpriv', '--reuid=hacluster', '--regid=haclient', '--clear-groups', 'sh', '-c', lower]);
        lab.start(host, ['/usr/bin/python3', '-c', LEAK], { log: null });
      },
      heal: (_lab, [host]) => signal(host, 'SIGKILL', 'cib_ro'),
    }),
    'portal-crash-loop': {
      ...TIMES,
      fault: 'the web server on {culprits} dies a few seconds after each start; later it is mended',
      pattern: 'crash-loop',
      pick: portal,
      seconds: 40,
      inject: (_lab, [host]) => {
        writeFile(host, '/srv/portal', '#!/bin/sh\nsleep 4\nexit 1\n');
        signal(host, 'SIGKILL', 'http.server');
      },
      heal: (_lab, [host]) => writeFile(host, '/srv/portal', PORTAL),
    },
  },
};

/** A fault for which a node may be fenced: afterwards an operator switches it on again. */
function fenced(scenario) {
  return {
    ...scenario,
    notes: 'The cluster may fence the node, which then stays off until the fault ends.',
    heal: async (lab, hosts) => {
      await scenario.heal(lab, hosts);
      for (const host of lab.hosts()) if (pidsOn(host, 'rsyslogd').length === 0) await lab.startHost(host);
    },
  };
}

function status(lab) {
  return lab.ask(lab.hosts().at(-1), ['crm_mon', '--output-as=xml']) ?? '';
}

function coordinator(lab) {
  return lab.until('a coordinator', () => /<current_dc [^>]* name="([^"]+)"/.exec(status(lab))?.[1]);
}

function portal(lab) {
  const started = /id="portal-http"[^>]*role="Started"[^>]*>\s*<node name="([^"]+)"/;
  return lab.until('the portal', () => started.exec(status(lab))?.[1]);
}

async function restart(lab, host, key = KEY) {
  for (const match of ['pacemakerd', 'corosync -f']) await stopBy('SIGTERM', match)(lab, host);
  writeFile(host, '/etc/corosync/authkey', key);
  await lab.startHost(host);
}

/** The power switch: it ends all on a host for which the fence agent has left a request. */
function switchOffFenced(lab) {
  for (const host of lab.hosts().filter(({ dir }) => existsSync(`${dir}/off`))) {
    lab.say(`${host.name} is fenced`);
    for (const name of ['SIGSTOP', 'SIGKILL']) signal(host, name);
    rmSync(`${host.dir}/off`);
  }
}

const fenceAgent = (lab) => `#!/bin/sh
while IFS== read -r name value; do case $name in action) action=$value;; plug|port|nodename) plug=$value;; esac; done
case $action in
  metadata) echo '<resource-agent name="fence_pdu"><parameters><parameter name="plug"/></parameters><actions>
    <action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>';;
  off|reboot) ip link show eth0 | grep -q LOWER_UP || exit 1
    touch ${lab.dir}/$plug/off; while [ -e ${lab.dir}/$plug/off ]; do sleep 1; done;;
esac
`;

const MACHINE = `mount -t tmpfs tmpfs /dev/shm
mount -t overlay -o lowerdir=/srv/sbin:/usr/sbin overlay /usr/sbin
mkdir -p /run/pacemaker /run/resource-agents /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/cores
chown -R hacluster:haclient /var/lib/pacemaker /run/pacemaker`;

const LEAK = `import socket, time
kept = [socket.socket(socket.AF_UNIX) for _ in range(50)]
for one in kept:
    any(one.connect_ex(name) == 0 for name in ('\\0cib_ro', '\\0cib_ro'.ljust(108, '\\0')))
    time.sleep(0.1)
time.sleep(90)`;

const PORTAL = '#!/bin/sh\nexec /usr/bin/python3 -m http.server --directory /usr/share/doc 8080\n';

const COROSYNC = `totem {
  version: 2
  cluster_name: lis-prod
  transport: knet
  crypto_cipher: aes256
  crypto_hash: sha256
  token: 5000
  interface {
    linknumber: 0
    mcastport: 5415
  }
}
nodelist {
${HOSTS.map((name, i) => `  node {\n    name: ${name}\n    ring0_addr: ${name}\n    nodeid: ${[11, 12, 21, 22, 31][i]}\n  }`).join('\n')}
}
quorum {
  provider: corosync_votequorum
}
logging {
  to_stderr: no
  to_syslog: yes
}
`;

const RESOURCES = `<resources>
<primitive id="pdu" class="stonith" type="fence_pdu">
  <instance_attributes id="pdu-a"><nvpair id="pdu-hosts" name="pcmk_host_list" value="${HOSTS.join(' ')}"/></instance_attributes>
  <operations><op id="pdu-m" name="monitor" interval="60s"/></operations>
</primitive>
<group id="portal">
  <meta_attributes id="portal-meta"><nvpair id="portal-stays" name="resource-stickiness" value="100"/></meta_attributes>
  <primitive id="portal-vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-a"><nvpair id="vip-ip" name="ip" value="10.90.1.80"/></instance_attributes>
    <operations><op id="vip-m" name="monitor" interval="15s"/></operations>
  </primitive>
  <primitive id="portal-http" class="ocf" provider="heartbeat" type="anything">
    <instance_attributes id="http-a"><nvpair id="http-bin" name="binfile" value="/srv/portal"/></instance_attributes>
    <operations><op id="http-m" name="monitor" interval="5s"/></operations>
  </primitive>
</group>
<clone id="results-clone">
  <meta_attributes id="results-meta">
    <nvpair id="results-promotable" name="promotable" value="true"/><nvpair id="results-max" name="clone-max" value="3"/>
  </meta_attributes>
  <primitive id="results" class="ocf" provider="pacemaker" type="Stateful">
    <operations>
      <op id="results-p" name="monitor" interval="10s" role="Promoted"/>
      <op id="results-u" name="monitor" interval="11s" role="Unpromoted"/>
    </operations>
  </primitive>
</clone>
</resources>`;
