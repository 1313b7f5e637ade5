// A shop for sheet music: five Python services (Tornado, Falcon, peewee, boto3, Paho, APScheduler), MinIO, Mosquitto, MariaDB.
// shop > uploads > rights over HTTP; uploads > engraver over MQTT; uploads, engraver and catalogue write to the store

import { readdirSync, readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { listening, PASSWORD } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const UPLOADS = ['uploads-1', 'uploads-2'];
const ENGRAVERS = ['engraver-1', 'engraver-2'];
const SERVICES = ['rights', 'catalogue', ...ENGRAVERS, ...UPLOADS, 'shop'];
const FOLDER = new URL('../services/sheet-music/', import.meta.url);
const PYTHON = ['/usr/bin/python3', '-B'];
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const SETTINGS = {
  VERSION: '3.6.0',
  DB_PASSWORD: PASSWORD,
  AWS_ACCESS_KEY_ID: 'music',
  AWS_SECRET_ACCESS_KEY: PASSWORD,
};
const TIMES = { before: 22, seconds: 28, after: 14 };
const MARIADB =
  '--no-defaults --datadir=/srv/data --socket=/srv/db.sock --skip-name-resolve --innodb-log-file-size=16M --tmpdir=/srv'.split(
    ' ',
  );
const CLIENT = ['mariadb', '--no-defaults', '-S', '/srv/db.sock'];
const TABLES = `create database music; use music;
create user music identified by '${PASSWORD}'; grant all on music.* to music;
create table score (id int auto_increment primary key, work int, source text, state varchar(20));
create table work (id int primary key, free bool) select seq id, seq % 40 > 0 free from seq_1_to_500;`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => `${host.name.replace(/-\d$/, '')}.py`;
const setRate = (lab, rate) => writeFile(lab.host('musicians'), '/srv/rate', String(rate));
const sql = (lab, input) => run(lab.host('db'), CLIENT, { input });

const lasting = lastingToTheEnd(35);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual musicians', () => {}, { seconds: 15 }),
  'healthy-rolling-restart': {
    ...restartEach([...UPLOADS, ...ENGRAVERS, 'catalogue'], { settleSeconds: 6 }),
    after: 6,
  },
  'healthy-rush': {
    ...planned('four times as many musicians for a while', (lab) => setRate(lab, 10), { seconds: 22 }),
    heal: (lab) => setRate(lab, 2.5),
  },
  'database-killed': crash('db', { seconds: 24, after: 18 }),
  'broker-killed': crash('broker', { after: 18 }),
  'instance-killed': lasting(crash('engraver-2'), 'kill -9 on {culprits}, one of two instances'),
  'store-frozen': pause('store'),
  'rights-cut-off': lasting(cutOff('rights'), 'link of {culprits} down'),
  'one-way': oneWay('db', ['uploads-2'], {
    also: ['network-partition'],
    culpritsAccepted: ['db', 'uploads-2'],
  }),
  'cut-pair': lasting(
    cutPair('engraver-1', 'store', {
      also: ['network-partition'],
      culpritsAccepted: ['engraver-1', 'store'],
    }),
  ),
  'store-full': lasting(fillDisk('store', '/srv/disk'), 'the disk of {culprits} filled to the last byte'),
  'crash-loop': {
    fault:
      'a release to {culprits} reads a setting that nobody has set, and ends at each start; later taken back',
    pattern: 'crash-loop',
    also: ['faulty-release'],
    pick: 'uploads-1',
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { VERSION: '3.7.0' }, (text) =>
        text
          .replace('import uuid', 'import os\nimport uuid')
          .replace('"http://rights:8080"', 'os.environ["RIGHTS_URL"]'),
      ),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'wrong-secret': lasting({
    fault: '{culprits} restarted with an old secret key for the store',
    pattern: 'tls-auth-failure',
    pick: 'engraver-2',
    inject: (lab, hosts) => redeploy(lab, hosts, { AWS_SECRET_ACCESS_KEY: 'of-last-year' }),
  }),
  'connections-used-up': {
    fault: 'a report opens 160 connections to {culprits} and keeps them; later it is ended',
    pattern: 'connection-exhaustion',
    pick: 'db',
    seconds: 35,
    inject: (lab) => {
      const client = `mariadb --no-defaults -h db -u music -p${PASSWORD} music`;
      const report = `for i in $(seq 160); do (until ${client} -e 'do sleep(300)'; do sleep 1; done) & done; wait`;
      lab.start(lab.host('reports'), ['sh', '-c', report], { log: null });
    },
    heal: (lab) => signal(lab.host('reports'), 'SIGKILL'),
  },
  'ids-used-up': lasting({
    fault: 'the counter of score ids on {culprits} reaches the largest value of its column',
    pattern: 'limit-reached',
    pick: 'db',
    inject: (lab) => sql(lab, 'alter table music.score auto_increment = 2147483645'),
  }),
};

async function startStore(lab, host) {
  const env = { MINIO_ROOT_USER: 'music', MINIO_ROOT_PASSWORD: PASSWORD, MINIO_UPDATE: 'off', HOME: '/srv' };
  lab.start(host, ['minio', 'server', '/srv/disk'], { env });
  const signed = ['--aws-sigv4', 'aws:amz:us-east-1:s3', '-u', `music:${PASSWORD}`];
  const create = ['curl', '-sf', '--noproxy', '*', ...signed, '-X', 'PUT', 'http://store:9000/scores'];
  host.hasBucket ??= await lab.until('a bucket', () => lab.ask(host, create) !== undefined);
}

export const system = {
  name: 'sheet-music',
  packages: [
    'conda-forge::minio-server',
    'mariadb-server',
    'mosquitto',
    'curl',
    ...'apscheduler boto3 falcon httpx paho-mqtt paste peewee pymysql tornado waitress'
      .split(' ')
      .map((name) => `python3-${name}`),
  ],
  version: ['dpkg-query', '-W', 'python3-falcon'],
  logFormat:
    'Python logging: "time LEVEL [logger] message", tracebacks, Falcon\'s own errors; MinIO; Mosquitto; MariaDB',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('minio-server')}/bin`]);
    const nodes = ['store', 'broker', 'db', ...SERVICES];
    await lab.addHosts([...nodes, 'musicians', 'reports'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of nodes) lab.node(name, lab.host(name));
    for (const host of [...SERVICES, 'musicians'].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of readdirSync(FOLDER)) writeFile(host, `/srv/app/${file}`, source(file));
    }
    setRate(lab, 2.5);
    smallDisk(lab.host('store'), '/srv/disk', '300m');
    writeFile(lab.host('broker'), '/srv/mosquitto.conf', 'listener 1883\nallow_anonymous true\n');
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db'];
    run(lab.host('db'), ['mariadb-install-db', ...MARIADB, ...options], { user: 'mysql', seconds: 90 });
  },
  async startHost(lab, host) {
    if (host.name === 'store') await startStore(lab, host);
    else if (host.name === 'broker') lab.start(host, ['mosquitto', '-c', '/srv/mosquitto.conf']);
    else if (host.name === 'db') {
      lab.start(host, ['mariadbd', ...MARIADB], { user: 'mysql' });
      await lab.until('MariaDB answers', () => lab.ask(host, [...CLIENT, '-e', 'select 1']));
      host.tables ??= sql(lab, TABLES);
    } else if (SERVICES.includes(host.name))
      lab.start(host, [...SUPERVISED, ...PYTHON, `/srv/app/${fileOf(host)}`]);
  },
  async ready(lab) {
    for (const name of ['rights', ...UPLOADS, 'shop']) await listening(lab, lab.host(name), 8080);
  },
  load: (lab) => lab.start(lab.host('musicians'), [...PYTHON, '/srv/app/musicians.py'], { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
