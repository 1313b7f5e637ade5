// fastd: four huts of a mountain club with tunnels between each two, and an office that pings them through the first.
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const HUTS = ['valley', 'ridge', 'tarn', 'saddle'];
const TUNNELS = '172.31.0';
const FOLDER = '/srv/fastd';
const DAEMON = '/usr/bin/fastd';
/** A silent peer is given up after 90 s, which cannot be set; handshakes are tried every 20 s. */
const LONG = { seconds: 105, after: 25 };
const SHORT = { seconds: 45, after: 22 };
const stop = stopBy('SIGTERM', DAEMON);

export const system = {
  name: 'fastd',
  packages: ['fastd', 'rsyslog', 'iputils-ping'],
  version: ['fastd', '--version'],
  logFormat: 'syslog: "ISO-time host fastd@huts[pid]: message"; the office: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...HUTS, 'office'], { own: ['/srv', '/run'], reaps: true });
    const huts = HUTS.map(lab.host);
    for (const host of huts) host.keys = keyPair(host);
    for (const host of huts) {
      run(host, ['sh', '-ec', OWN_DEVICES]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      configure(host);
      for (const peer of huts.filter((other) => other !== host))
        writeFile(
          host,
          `${FOLDER}/peers/${peer.name}`,
          `key "${peer.keys.open}";\nremote ${peer.ip}:10000;\n`,
        );
    }
    const [gateway] = huts;
    run(gateway, ['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
    run(gateway, 'iptables -t nat -A POSTROUTING -o huts -j MASQUERADE'.split(' '));
    run(lab.host('office'), ['ip', 'route', 'add', `${TUNNELS}.0/24`, 'via', gateway.ip]);
    lab.node('office', lab.host('office'));
  },
  startHost(lab, host) {
    if (!HUTS.includes(host.name)) return;
    // As Debian's unit starts it.
    const command = `${DAEMON} --syslog-level info --syslog-ident fastd@huts -c ${FOLDER}/fastd.conf`;
    lab.start(host, intoSyslog('fastd', command.split(' ')), { log: null });
  },
  async ready(lab) {
    for (const name of HUTS)
      await lab.until(`a tunnel to ${name}`, () =>
        lab.ask(lab.host('office'), ['ping', '-c1', '-W1', tunnel(name)]),
      );
  },
  load(lab) {
    const pings = HUTS.slice(1).map((name) => [`ping ${name}`, `ping -q -c1 -W2 ${tunnel(name)}`]);
    runErrands(lab, lab.host('office'), Object.fromEntries(pings), { everySeconds: 2 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HUTS, { stop }),
    'healthy-peer-enrolled': planned(
      "the key of a warden's laptop added on each hut, and reloaded",
      async (lab) => {
        const { open } = keyPair(lab.host('office'));
        for (const host of HUTS.map(lab.host)) {
          writeFile(host, `${FOLDER}/peers/warden`, `key "${open}";\n`);
          signal(host, 'SIGHUP', DAEMON);
          await lab.sleep(4);
        }
      },
    ),
    crash: crash('tarn', { match: DAEMON, ...LONG }),
    pause: pause('saddle', { match: DAEMON, ...LONG }),
    isolate: cutOff('ridge', LONG),
    'cut-pair': cutPair('ridge', 'saddle', {
      also: ['network-partition'],
      culpritsAccepted: ['ridge', 'saddle'],
      ...LONG,
    }),
    flapping: flap('tarn', { times: 4, downSeconds: 12, upSeconds: 10 }),
    'crash-loop': crashLoop('saddle', {
      match: DAEMON,
      spoil: (_lab, host) => run(host, ['truncate', '-s', '40', `${FOLDER}/secret.conf`]),
      mend: (_lab, host) => configure(host),
    }),
    'interface-deleted': {
      fault: 'the tunnel interface of {culprits} deleted under fastd, which ends; later started again',
      pattern: 'node-crash',
      pick: 'ridge',
      ...SHORT,
      inject: (_lab, [host]) => run(host, ['ip', 'link', 'delete', 'huts']),
      heal: (lab, [host]) => lab.startHost(host),
    },
    'wrong-key': restartedWith('ridge', (host) => ({ secret: keyPair(host).secret }), {
      fault: '{culprits} restarted with a new key that its peers do not know, later with the old one',
      pattern: 'tls-auth-failure',
      ...LONG,
    }),
    'other-cipher': restartedWith('tarn', () => ({ method: 'aes128-gcm' }), {
      fault: '{culprits} restarted with a cipher that its peers do not offer, later with theirs',
      pattern: 'tls-auth-failure',
      ...SHORT,
    }),
  },
};

function restartedWith(pick, changesOf, truth) {
  const restart = async (lab, host, changes) => {
    await stop(lab, host);
    configure(host, changes);
    await lab.startHost(host);
  };
  return {
    pick,
    ...truth,
    inject: (lab, [host]) => restart(lab, host, changesOf(host)),
    heal: (lab, [host]) => restart(lab, host),
  };
}

function keyPair(host) {
  const [secret, open] = run(host, ['fastd', '--generate-key']).match(/[0-9a-f]{64}/g);
  return { secret, open };
}

const tunnel = (name) => `${TUNNELS}.${HUTS.indexOf(name) + 1}`;

function configure(host, { secret = host.keys.secret, method = 'salsa2012+umac' } = {}) {
  const hardware = `02:00:00:00:00:0${HUTS.indexOf(host.name) + 1}`;
  const settings = `interface "huts";
mode tap;
mtu 1400;
bind ${host.ip}:10000;
method "${method}";
include "secret.conf";
include peers from "peers";
on up "ip link set $INTERFACE address ${hardware} up && ip address add ${tunnel(host.name)}/24 dev $INTERFACE";
`;
  writeFile(host, `${FOLDER}/fastd.conf`, settings);
  writeFile(host, `${FOLDER}/secret.conf`, `secret "${secret}";\n`, 0o600);
}
