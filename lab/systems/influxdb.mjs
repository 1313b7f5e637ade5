// InfluxDB 1: a hub takes the readings of greenhouses and forwards them by subscriptions to two mirrors, which a dashboard reads.
import { certify, TLS } from '../certificates.mjs';
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const HUB = 'hub';
const MIRRORS = ['mirror1', 'mirror2'];
const SERVERS = [...MIRRORS, HUB];
const CLIENT = 'greenhouse';
const SETTINGS = '/srv/influxdb.conf';
const DATA = '/srv/data';
const SECRET = 'tomato';
const MOST_SERIES = 1000;
const TIMES = { seconds: 30, after: 18 };
const CURL = `curl -sS --fail-with-body -m 4 --cacert ${TLS.authority} -u grower:${SECRET}`;
const write = (name) => `${CURL} 'https://${name}:8086/write?db=climate' --data-binary @-`;
const query = (name, text) => `${CURL} 'https://${name}:8086/query?db=climate' --data-urlencode "q=${text}"`;

export const system = {
  name: 'influxdb',
  packages: ['influxdb', 'curl', 'openssl'],
  version: ['influxd', 'version'],
  logFormat:
    'InfluxDB: logfmt "ts=ISO-time lvl=level msg=…" and access lines "[httpd] …" in one stream; the greenhouse: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, CLIENT], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, DATA, '96m');
      configure(host);
    }
  },
  startHost(lab, host) {
    if (host.name !== CLIENT) lab.start(host, ['influxd', '-config', SETTINGS]);
  },
  async ready(lab) {
    for (const name of SERVERS) {
      await lab.until(`${name} listens`, () => lab.ask(lab.host(name), ['ss', '-Hltn', 'sport = 8086']));
      administer(lab, name, `CREATE USER grower WITH PASSWORD '${SECRET}' WITH ALL PRIVILEGES`);
      administer(lab, name, 'CREATE DATABASE climate');
    }
    for (const name of MIRRORS) {
      administer(lab, name, `CREATE USER relay WITH PASSWORD '${SECRET}'; GRANT WRITE ON climate TO relay`);
      const destination = `'https://relay:${SECRET}@${name}:8086'`;
      administer(lab, HUB, `CREATE SUBSCRIPTION ${name} ON climate.autogen DESTINATIONS ALL ${destination}`);
    }
  },
  load(lab) {
    const readings = 'for bed in $(seq 40); do echo "air,bed=$bed celsius=$((18 + RANDOM % 9))"; done';
    runErrands(lab, lab.host(CLIENT), { [`write to ${HUB}`]: `${readings} | ${write(HUB)}` });
    const mean = 'SELECT mean(celsius) FROM air WHERE time > now() - 1m';
    const reads = MIRRORS.map((name) => [`read from ${name}`, query(name, mean)]);
    runErrands(lab, lab.host(CLIENT), Object.fromEntries(reads), { everySeconds: 4 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate }),
    'healthy-import-and-backup': planned(
      'old readings imported, then a backup of each server',
      async (lab) => {
        const old = `seq 5000 | awk -v t=$(date +%s) '{ printf "air,bed=%d celsius=21 %d000000000\\n", $1 % 40, t - $1 }'`;
        for (let i = 0; i < 6; i += 1) {
          run(lab.host(CLIENT), ['sh', '-c', `${old} | ${write(HUB)}`]);
          await lab.sleep(1);
        }
        for (const host of SERVERS.map(lab.host))
          run(host, ['influxd', 'backup', '-portable', '/srv/backup']);
      },
    ),
    crash: crash('mirror1', TIMES),
    pause: pause('mirror2', TIMES),
    isolate: cutOff(HUB, TIMES),
    'cut-pair': cutPair('mirror1', HUB, {
      also: ['network-partition'],
      culpritsAccepted: ['mirror1', HUB],
      ...TIMES,
    }),
    'crash-loop': crashLoop('mirror2', {
      times: 7,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', `cd ${DATA}/meta && cp meta.db /srv && truncate -s 101 meta.db`]),
      mend: (_lab, host) => run(host, ['mv', '/srv/meta.db', `${DATA}/meta`]),
    }),
    // The write-ahead log keeps its error until the server is restarted.
    'disk-full': {
      ...fillDisk('mirror1', DATA, TIMES),
      fault: `${DATA} of {culprits} filled to the last byte, later freed and the server restarted`,
      heal: (lab, [host]) => {
        run(host, ['rm', `${DATA}/ballast`]);
        return restartWith(lab, host);
      },
    },
    'wrong-password': {
      fault: 'the password with which the hub writes to {culprits} changed there alone, later changed back',
      pattern: 'tls-auth-failure',
      pick: 'mirror2',
      culpritsAccepted: ['mirror2', HUB],
      ...TIMES,
      inject: (lab, [{ name }]) => administer(lab, name, "SET PASSWORD FOR relay = 'cucumber'"),
      heal: (lab, [{ name }]) => administer(lab, name, `SET PASSWORD FOR relay = '${SECRET}'`),
    },
    'certificate-expired': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'certificate-rotation',
      also: ['tls-auth-failure'],
      pick: 'mirror1',
      ...TIMES,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'series-at-maximum': {
      fault: `a new writer tags each reading with a new id, until {culprits} has its ${MOST_SERIES} series and refuses more; later restarted without a limit`,
      pattern: 'limit-reached',
      pick: HUB,
      ...TIMES,
      leadUp: async (lab) => {
        const trays = 'for n in $(seq 200); do echo "soil,tray=$i-$n damp=$n"; done';
        runErrands(lab, lab.host(CLIENT), { [`write trays to ${HUB}`]: `${trays} | ${write(HUB)}` });
        await lab.sleep(4);
      },
      inject: () => {},
      heal: (lab, [host]) => restartWith(lab, host, TLS.own, 0),
    },
  },
};

const administer = (lab, name, text) => run(lab.host(CLIENT), ['sh', '-c', query(name, text)]);

async function restartWith(lab, host, certificate, mostSeries) {
  await terminate(lab, host);
  configure(host, certificate, mostSeries);
  lab.startHost(host);
}

function configure(host, certificate = TLS.own, mostSeries = host.name === HUB ? MOST_SERIES : 0) {
  const text = `reporting-enabled = false
[meta]
dir = "${DATA}/meta"
[data]
dir = "${DATA}/data"
wal-dir = "${DATA}/wal"
max-series-per-database = ${mostSeries}
[monitor]
store-enabled = false
[http]
auth-enabled = true
https-enabled = true
https-certificate = "${certificate}"
https-private-key = "${TLS.key}"
[subscriber]
http-timeout = "5s"
ca-certs = "${TLS.authority}"
`;
  writeFile(host, SETTINGS, text);
}
