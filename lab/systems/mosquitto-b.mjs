// Mosquitto as another team runs it: three pumping stations bridge both ways to a main broker, or else to a spare
// one, by name and with certificates of their own; default timeouts, sessions kept on disk, logs with dates in files.
import { certify, TLS } from '../certificates.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const HUBS = ['mqtt-core-a', 'mqtt-core-b'];
const STATIONS = ['gw-ps014', 'gw-ps027', 'gw-ps103'];
const LOG = '/srv/mosquitto.log';
const CLIENT = `-p 8883 --cafile ${TLS.authority} --cert ${TLS.own} --key ${TLS.key} -q 1`;
const TIMES = { before: 24, seconds: 36, after: 20 };

export const system = {
  name: 'mosquitto-b',
  packages: ['mosquitto', 'mosquitto-clients', 'openssl'],
  version: ['mosquitto', '-h'],
  logFormat: '"2006-01-02T15:04:05: message", with subscriptions',
  async prepare(lab) {
    await lab.addHosts(['scada', ...HUBS, ...STATIONS, 'field'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of [...HUBS, ...STATIONS].map(lab.host)) {
      lab.node(host.name, host, `${host.name}/mosquitto.log`);
      lab.collect(host, LOG, `${host.name}/mosquitto.log`);
      writeFile(host, LOG, '');
      run(host, ['chown', 'mosquitto', LOG]);
      smallDisk(host, '/srv/db', '32m');
      configure(host);
    }
  },
  startHost(lab, host) {
    if (host.name in lab.nodes)
      lab.start(host, ['sh', '-c', `exec mosquitto -c /srv/mosquitto.conf 2>>${LOG}`], { log: null });
    return lab.sleep(0.5);
  },
  ready: (lab) => lab.sleep(3),
  load(lab) {
    for (const hub of HUBS)
      shell(lab, 'scada', `mosquitto_sub -h ${hub} ${CLIENT} -c -i historian -t 'plant/#'`);
    for (const name of STATIONS) {
      const readings = 'for i in $(seq 1 900); do echo "{\\"bar\\": $RANDOM}"; sleep 0.5; done';
      shell(
        lab,
        'field',
        `${readings} | mosquitto_pub -h ${name} ${CLIENT} -l -i plc-${name.slice(3)} -t plant/${name}/pressure`,
      );
    }
    const poll = `timeout 5 mosquitto_sub -h $broker ${CLIENT} -i nagios -C 1 -t '$SYS/broker/uptime'`;
    const brokers = [...HUBS, ...STATIONS].join(' ');
    shell(lab, 'scada', `for i in $(seq 1 30); do for broker in ${brokers}; do ${poll}; sleep 3; done; done`);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([HUBS[1], ...STATIONS], { stop: terminate }),
      before: TIMES.before,
    },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-station': cutOff(STATIONS[1], { ...TIMES, seconds: 125, after: 35 }),
    'main-crash': crash(HUBS[0], TIMES),
    'main-pause': pause(HUBS[0], { ...TIMES, seconds: 125, after: 30 }),
    'crash-loop': crashLoop(STATIONS[0], {
      before: TIMES.before,
      times: 6,
      everySeconds: 5,
      spoil: (_lab, host) => run(host, ['sh', '-c', 'head -c 900 /dev/urandom > /srv/db/mosquitto.db']),
      mend: (_lab, host) => run(host, ['rm', '/srv/db/mosquitto.db']),
    }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate for its bridge, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: STATIONS[2],
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'disk-full': {
      ...fillDisk(HUBS[0], '/srv/db', { ...TIMES, seconds: 45 }),
      // A database of a few bytes fails to be saved without a word.
      pick: (lab) => {
        const publish = `mosquitto_pub -h ${HUBS[0]} ${CLIENT} -i planner -r -t plans/network -s`;
        run(lab.host('scada'), ['sh', '-c', `head -c 200000 /dev/zero | ${publish}`]);
        return HUBS[0];
      },
    },
    'memory-limit': {
      ...TIMES,
      fault:
        'a camera fills {culprits} with retained pictures up to its memory limit; later they are removed',
      pattern: 'memory-exhaustion',
      pick: STATIONS[0],
      inject: (lab, [host]) => shell(lab, 'field', pictures(host, '-s', 0.5)),
      heal: (lab, [host]) => {
        signal(lab.host('field'), 'SIGTERM', 'camera');
        shell(lab, 'field', pictures(host, '-n', 0));
      },
    },
  },
};

const shell = (lab, name, text) => lab.start(lab.host(name), ['bash', '-c', text], { log: null });

/** A loop that stores (`-s`) or removes (`-n`) retained pictures. */
function pictures(host, how, seconds) {
  const publish = `mosquitto_pub -h ${host.name} ${CLIENT} -i camera-1 -r -t pictures/$i ${how}`;
  return `for i in $(seq 1 60); do head -c 400000 /dev/zero | ${publish}; sleep ${seconds}; done`;
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate = TLS.own) {
  const broker = `listener 8883
cafile ${TLS.authority}
certfile ${TLS.own}
keyfile ${TLS.key}
require_certificate true
use_identity_as_username true
persistence true
persistence_location /srv/db/
autosave_interval 15
memory_limit 6000000
log_dest file ${LOG}
log_timestamp_format %Y-%m-%dT%H:%M:%S
${['error', 'warning', 'notice', 'information', 'subscribe', 'unsubscribe'].map((type) => `log_type ${type}`).join('\n')}
`;
  const bridge = `connection uplink
addresses ${HUBS.map((name) => `${name}:8883`).join(' ')}
topic plant/${host.name}/# out 1
topic setpoints/${host.name}/# in 2
bridge_cafile ${TLS.authority}
bridge_certfile ${certificate}
bridge_keyfile ${TLS.key}
`;
  writeFile(host, '/srv/mosquitto.conf', broker + (STATIONS.includes(host.name) ? bridge : ''));
}
