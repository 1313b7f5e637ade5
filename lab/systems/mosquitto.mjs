// Mosquitto: a central MQTT broker, two of sites that bridge to it, sensors at the sites and a reader at the centre.

import { edited, failsAgain, inSteps, unreachable } from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
import { ownDisk, readOnlyDisk } from '../disks.mjs';
import { crash, cutOff, flap, pause, restartEach, smallDisk } from '../faults.mjs';
import { absent, lateMember, portsClosed, walledOff, wrongSecret } from '../first-start.mjs';
import { reject } from '../grey-faults.mjs';
import { outOfFiles } from '../limits.mjs';
import { byNames, namesLost } from '../names.mjs';
import { signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { repeat, stepClock } from '../rare-faults.mjs';
import { killedByProbe, restartedInVain } from '../responses.mjs';
import { allFrozen, briefCrash, duringRestart } from '../timings.mjs';

const SITES = ['north', 'south'];
const BROKER = { stop: stopBy('SIGTERM', 'mosquitto -c'), match: 'mosquitto -c' };
const ARCHIVER = 'mosquitto_sub -i archiver -c -q 1 -t sensors/#'.split(' ');
const OLD_PASSWORD = edited('/srv/mosquitto.conf', 'remote_password secret', 'remote_password outdated');

const PERSISTENT = 'persistence true\npersistence_location /srv/data\nautosave_interval 5\n';

export const system = {
  name: 'mosquitto',
  packages: ['mosquitto', 'mosquitto-clients'],
  version: ['mosquitto', '-h'],
  logFormat: '"epoch seconds: message"',
  async prepare(lab) {
    await lab.addHosts(['centre', ...SITES], { own: ['/srv'] });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      this.configure(lab, host);
    }
  },
  configure(lab, host, password = 'secret') {
    const secured = lab.scenario.secured === true;
    const listener =
      secured && host.name === 'centre'
        ? 'allow_anonymous false\npassword_file /srv/passwords\n'
        : 'allow_anonymous true\n';
    const bridge = SITES.includes(host.name)
      ? `connection to-centre\naddress ${lab.host('centre').ip}:1883\ntopic sensors/# out 1\nkeepalive_interval 10\nrestart_timeout 3\n${secured ? `remote_username site\nremote_password ${password}\n` : ''}`
      : '';
    writeFile(
      host,
      '/srv/mosquitto.conf',
      `listener 1883 0.0.0.0\n${lab.scenario.limits ?? ''}${listener}log_dest stderr\nlog_type error\nlog_type warning\nlog_type notice\nlog_type information\nconnection_messages true\n${bridge}`,
    );
  },
  async startHost(lab, host) {
    if (host.name === 'centre' && lab.scenario.secured)
      lab.ask(host, ['mosquitto_passwd', '-b', '-c', '/srv/passwords', 'site', 'secret']);
    lab.start(host, ['mosquitto', '-c', '/srv/mosquitto.conf']);
  },
  async ready(lab) {
    await lab.sleep(4);
  },
  load(lab) {
    for (const site of SITES) {
      const loop = `for i in $(seq 1 300); do timeout 3 mosquitto_pub -i ${site}-sensor -t sensors/${site}/temperature -m $((RANDOM % 30)) -q 1 >/dev/null 2>&1; sleep 0.7; done`;
      lab.start(lab.host(site), ['bash', '-c', loop], { log: null });
    }
    if (!lab.scenario.secured)
      lab.start(
        lab.host('centre'),
        [
          'bash',
          '-c',
          'while true; do mosquitto_sub -i reader -t "sensors/#" -q 1 >/dev/null 2>&1; sleep 1; done',
        ],
        { log: null },
      );
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['centre', ...SITES]),
    'centre-crash': crash('centre', { match: 'mosquitto -c', seconds: 20 }),
    'isolate-site': cutOff('north', { seconds: 40 }),
    'centre-pause': pause('centre', { match: 'mosquitto -c', seconds: 35 }),
    'site-crash': crash('south', { match: 'mosquitto -c', seconds: 20 }),
    flapping: flap('north', { times: 3, downSeconds: 20, upSeconds: 10 }),
    'many-connections': {
      fault: 'a client opens 60 connections to {culprits} and keeps them; it allows 20',
      pattern: 'connection-exhaustion',
      pick: 'centre',
      seconds: 30,
      limits: 'max_connections 20\n',
      inject: (lab, [host]) => {
        const loop =
          'for i in $(seq 1 60); do (timeout 28 mosquitto_sub -i display-$i -t none >/dev/null 2>&1 &); sleep 0.05; done; sleep 28';
        lab.start(host, ['bash', '-c', loop], { log: null });
      },
      heal: () => {},
    },
    'wrong-password': {
      ...restartEach(['south']),
      fault: '{culprits} restarted with a wrong password for the central broker',
      pattern: 'tls-auth-failure',
      also: [],
      pick: 'south',
      secured: true,
      seconds: 25,
      inject: (lab, hosts) => restartWithPassword(lab, hosts, 'outdated'),
      heal: (lab, hosts) => restartWithPassword(lab, hosts, 'secret'),
    },
    'setting-mistyped': failsAgain(
      'south',
      edited('/srv/mosquitto.conf', 'keepalive_interval', 'keep_alive_interval'),
      BROKER,
    ),
    'bound-to-localhost': unreachable(
      'centre',
      edited('/srv/mosquitto.conf', '0.0.0.0', '127.0.0.1'),
      BROKER,
    ),
    rejected: reject('centre', SITES, 'icmp-host-prohibited'),
    'from-start-isolate': walledOff('south'),
    'from-start-absent': absent('centre'),
    'from-start-port-blocked': portsClosed('centre', [1883]),
    'from-start-wrong-password': wrongSecret('north', OLD_PASSWORD, { secured: true }),
    'healthy-late-member': lateMember('south', 30),
    'pause-killed-by-probe': killedByProbe(pause('north', { match: 'mosquitto -c' })),
    'isolate-restarted-in-vain': restartedInVain(cutOff('south'), { match: 'mosquitto -c' }),
    'brief-crash': briefCrash('centre', { match: BROKER.match }),
    'isolate-during-restart': duringRestart(cutOff('north'), ['south', 'centre'], { stop: BROKER.stop }),
    'all-frozen': allFrozen(['centre', ...SITES]),
    'queue-overflow': {
      fault:
        'an archiver with a lasting session at {culprits} is away during a burst: all beyond 50 queued messages is dropped',
      pattern: 'message-loss',
      pick: 'centre',
      limits: 'max_queued_messages 50\n',
      seconds: 25,
      leadUp: (lab, [host]) => lab.ask(host, [...ARCHIVER, '-W', '3']),
      inject: (lab) =>
        repeat(
          lab,
          lab.host('north'),
          'mosquitto_pub -i north-meter -t sensors/north/power -m $i -q 1 --repeat 30',
          { seconds: 25, apartSeconds: 1 },
        ),
      heal: (lab, [host]) => lab.start(host, ARCHIVER, { log: null }),
    },
    'memory-limit': {
      fault:
        'a camera publishes retained pictures of 300 KB to {culprits}, which may use 4 MB; later the broker is restarted',
      pattern: 'memory-exhaustion',
      pick: 'centre',
      limits: 'memory_limit 4000000\n',
      seconds: 28,
      inject: (lab, [host]) =>
        repeat(lab, host, 'head -c 300000 /dev/zero | mosquitto_pub -i camera -t pictures/$i -r -q 1 -s', {
          seconds: 27,
        }),
      heal: async (lab, [host]) => {
        await BROKER.stop(lab, host);
        await lab.startHost(host);
      },
    },
    'unknown-name': namesLost('north', {
      ...BROKER,
      setUp: byNames(['centre', ...SITES], '/srv/mosquitto.conf'),
    }),
    'clock-stepped': stepClock('south', 3600),
    'disk-read-only': readOnlyDisk('centre', '/srv/data', {
      match: BROKER.match,
      limits: PERSISTENT,
      setUp: (lab) => lab.hosts().map((host) => ownDisk(host, '/srv/data')),
    }),
    'open-files': outOfFiles('centre', 1883, 'south', {
      match: BROKER.match,
      limits: 'user root\n',
      meet: (lab, host) =>
        repeat(
          lab,
          lab.host('north'),
          `timeout 2 mosquitto_pub -h ${host.ip} -i meter -t sensors/power -m $i`,
          { seconds: 23, apartSeconds: 1 },
        ),
    }),
    'healthy-reload': inSteps(
      'on each broker the settings reloaded by SIGHUP',
      (lab, name) => {
        signal(lab.host(name), 'SIGHUP', BROKER.match);
        return true;
      },
      ['centre', ...SITES],
      { apartSeconds: 5 },
    ),
    'damaged-data': rotAtRest('centre', 'the file of sessions and retained messages', {
      ...BROKER,
      also: ['crash-loop'],
      limits: PERSISTENT,
      setUp: (lab) => lab.hosts().map((host) => smallDisk(host, '/srv/data', '16m')),
      where: () => ({ files: '/srv/data/mosquitto.db', at: 4, bytes: 40 }),
    }),
  },
};

async function restartWithPassword(lab, hosts, password) {
  for (const host of hosts) {
    lab.ask(host, ['pkill', '-TERM', '-x', 'mosquitto']);
    await lab.sleep(1);
    system.configure(lab, host, password);
    await system.startHost(lab, host);
  }
}
