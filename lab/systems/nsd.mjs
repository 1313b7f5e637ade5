// NSD: a primary whose zones change every few seconds, three secondaries that transfer them with a key.
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const PRIMARY = 'hidden';
const SECONDARIES = ['ns-east', 'ns-north', 'ns-west'];
const ZONES = ['orchard.example', 'cider.example'];
const SETTINGS = '/etc/nsd/nsd.conf';
const DATA = '/srv/data';
const LONG = { seconds: 40, after: 25 };
/** Writes all zones with the time as their serial number. */
const WRITE_ZONES = `for zone in ${ZONES.join(' ')}; do
printf '$TTL 60\\n@ SOA hidden hostmaster %s 10 5 3600 60\\n@ NS ns-east\\nns-east A 192.0.2.1\\n' $(date +%s) > /srv/new
mv /srv/new ${DATA}/$zone.zone; done`;

export const system = {
  name: 'nsd',
  packages: ['nsd'],
  version: ['sh', '-c', 'nsd -v 2>&1'],
  logFormat: 'NSD at verbosity 2: "[YYYY-MM-DD HH:MM:SS.mmm] nsd[pid]: level: message"',
  async prepare(lab) {
    await lab.addHosts([PRIMARY, ...SECONDARIES], { own: ['/srv', '/etc/nsd'], reaps: true });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, DATA, '4m');
      lab.collect(host, '/srv/nsd.log', `${host.name}.log`);
      configure(lab, host);
    }
    run(lab.host(PRIMARY), ['sh', '-c', WRITE_ZONES]);
  },
  startHost(lab, host) {
    lab.start(host, ['nsd', '-d', '-P', ''], { log: null });
    return lab.sleep(1);
  },
  ready: (lab) => lab.until('all serve the zones', () => lab.hosts().every((host) => serves(lab, host))),
  load(lab) {
    const loop = `for i in $(seq 1 70); do sleep 6; ${WRITE_ZONES}; nsd-control reload; done`;
    lab.start(lab.host(PRIMARY), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SECONDARIES, PRIMARY], { stop }),
    'healthy-administration': planned(
      'settings read anew, zones fetched in full and written',
      async (lab) => {
        for (const name of SECONDARIES)
          for (const command of ['reconfig', 'force_transfer', 'write']) {
            run(lab.host(name), ['nsd-control', command]);
            await lab.sleep(3);
          }
      },
    ),
    isolate: cutOff('ns-north', LONG),
    'primary-crash': crash(PRIMARY, { match: 'nsd -d', ...LONG }),
    pause: pause('ns-west', LONG),
    'cut-pair': cutPair('ns-east', PRIMARY, {
      also: ['network-partition'],
      culpritsAccepted: ['ns-east', PRIMARY],
      notes: 'Secondaries talk to the primary alone: in the logs this is like a secondary that is cut off.',
      ...LONG,
    }),
    flapping: flap(PRIMARY, { times: 4, downSeconds: 16, upSeconds: 12 }),
    'disk-full': fillDisk('ns-west', DATA, { also: ['replication-lag'], ...LONG }),
    'crash-loop': crashLoop('ns-north', {
      times: 6,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/ip-address: .*/ip-address: 192.0.2.53/', SETTINGS]),
      mend: configure,
    }),
    'wrong-key': {
      fault: '{culprits} reloaded with a wrong TSIG secret, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: 'ns-east',
      ...LONG,
      inject: (lab, [host]) => reload(lab, host, 'the secret of last autumn'),
      heal: (lab, [host]) => reload(lab, host),
    },
  },
};

const serves = (lab, host) =>
  lab.ask(host, ['nsd-control', 'zonestatus'])?.match(/state: (ok|master|primary)/g)?.length === ZONES.length;

async function stop(lab, host) {
  run(host, ['nsd-control', 'stop']);
  await lab.sleep(2);
}

function reload(lab, host, secret) {
  configure(lab, host, secret);
  run(host, ['nsd-control', 'reconfig']);
}

function configure(lab, host, secret = 'the secret of this autumn') {
  const [verbs, peers] =
    host.name === PRIMARY
      ? [['notify', 'provide-xfr'], SECONDARIES]
      : [['allow-notify', 'request-xfr'], [PRIMARY]];
  const rules = peers.flatMap((name) => verbs.map((verb) => `  ${verb}: ${lab.host(name).ip} transfer\n`));
  const settings = `server:
  ip-address: ${host.ip}
  verbosity: 2
  database: ""
  logfile: /srv/nsd.log
  zonesdir: ${DATA}
  xfrdir: ${DATA}
  xfrdfile: ${DATA}/xfrd.state
  zonelistfile: ${DATA}/zone.list
  tcp-timeout: 5
remote-control:
  control-enable: yes
  control-interface: /srv/nsd.ctl
key:
  name: transfer
  algorithm: hmac-sha256
  secret: "${Buffer.from(secret).toString('base64')}"
${ZONES.map((zone) => `zone:\n  name: ${zone}\n  zonefile: ${zone}.zone\n${rules.join('')}`).join('')}`;
  writeFile(host, SETTINGS, settings);
}
