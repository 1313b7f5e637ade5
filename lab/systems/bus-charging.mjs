// Electric buses charged overnight: six Node.js services on Mosquitto (MQTT.js, log4js, Express, axios), PostgreSQL.
// arrivals > scheduler <> gridcheck > dispatcher > yardboard; arrivals and scheduler ask tariffs over HTTP

import { readdirSync, readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { listening, PASSWORD, preparePostgres, psql, sql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const SCHEDULERS = ['scheduler-1', 'scheduler-2'];
const ARRIVALS = ['arrivals-1', 'arrivals-2'];
const SERVICES = ['tariffs', 'yardboard', 'dispatcher', 'gridcheck', ...SCHEDULERS, ...ARRIVALS];
const FOLDER = new URL('../services/bus-charging/', import.meta.url);
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const SETTINGS = { BUILD: '2.7.3', DB_PASSWORD: PASSWORD, MQTT_PASSWORD: PASSWORD };
const TIMES = { before: 28, seconds: 35, after: 18 };
const TABLES = `create table wishes (id text primary key, bus int, kwh int);
create table bookings (id text primary key, charger text, kw int);
create table feeders as select * from (values ('eastgate', 150), ('harbour', 120), ('millfield', 110)) f (depot, kw);\n`;
const MOSQUITTO = `listener 1883
password_file /srv/passwords
persistence true
persistence_location /srv/
log_dest stderr
`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => `${host.name.replace(/-\d$/, '')}.cjs`;
const setRate = (lab, rate) => writeFile(lab.host('buses'), '/srv/rate', String(rate));

const lasting = lastingToTheEnd(45);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual buses', () => {}, { seconds: 25 }),
  'healthy-rolling-restart': { ...restartEach(SERVICES.slice(1), { settleSeconds: 4 }), after: 10 },
  'healthy-rush': {
    ...planned('four times as many buses for a while', (lab) => setRate(lab, 8), { seconds: 28 }),
    heal: (lab) => setRate(lab, 2),
  },
  'broker-killed': crash('broker', { seconds: 28 }),
  'broker-frozen': pause('broker', { seconds: 42 }),
  'database-frozen': pause('db'),
  'instance-cut-off': cutOff('scheduler-2', { seconds: 42 }),
  'tariffs-frozen': pause('tariffs'),
  'consumer-killed': lasting(
    crash('dispatcher', { fault: "kill -9 on {culprits}, its topic's only consumer" }),
  ),
  'proposals-circle': lasting({
    fault:
      "one depot's feeder is derated below the least power that the schedulers propose: they and gridcheck pass its plans back and forth for ever",
    pattern: 'livelock',
    pick: [...SCHEDULERS, 'gridcheck'],
    inject: (lab) => sql(lab, 'charging', "update feeders set kw = 40 where depot = 'harbour';"),
  }),
  'client-id-twice': {
    fault: '{culprits} deployed with the MQTT client id of scheduler-1, later with its own',
    pattern: 'duplicate-node-id',
    also: ['membership-flapping'],
    pick: 'scheduler-2',
    culpritsAccepted: SCHEDULERS,
    inject: (lab, hosts) => redeploy(lab, hosts, { CLIENT_ID: 'scheduler-1' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'poison-message': lasting({
    fault: 'a message that is no JSON is published; {culprits} dies of it, and gets it again at each start',
    pattern: 'poison-message',
    also: ['crash-loop'],
    pick: 'gridcheck',
    inject: (lab) => {
      const publish = `require('mqtt').connectAsync('mqtt://charging:${PASSWORD}@broker')
        .then((c) => c.publishAsync('charge/proposed', 'harbour;4177;100', { qos: 1 }).then(() => c.end()))`;
      run(lab.host('buses'), [process.execPath, '-e', publish], { env: { NODE_PATH: '/srv/node_modules' } });
    },
  }),
  'wrong-database-password': {
    fault: '{culprits} deployed with an old password for the database, later with the right one',
    pattern: 'tls-auth-failure',
    pick: 'dispatcher',
    inject: (lab, hosts) => redeploy(lab, hosts, { DB_PASSWORD: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'bad-release': {
    fault: 'a release to {culprits} fails on every nearly empty bus; later taken back',
    pattern: 'faulty-release',
    pick: SCHEDULERS,
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { BUILD: '2.8.0' }, (text) => text.replace('? 150', '? wish.battery.maxKw')),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'table-locked': {
    fault: 'a maintenance job on {culprits} holds a lock on the table of bookings for 35 s',
    pattern: 'latency-spike',
    also: ['connection-exhaustion', 'throughput-collapse', 'priority-inversion'],
    pick: 'db',
    culpritsAccepted: ['db', 'dispatcher'],
    inject: (lab, [host]) =>
      lab.start(host, [...psql('charging'), '-c', 'begin; lock bookings; select pg_sleep(35); commit'], {
        user: 'postgres',
        log: null,
      }),
    heal: () => {},
  },
};

export const system = {
  name: 'bus-charging',
  packages: ['mosquitto', 'postgresql-15'],
  version: ['dpkg-query', '-W', 'mosquitto'],
  logFormat: 'log4js: "[time] [LEVEL] category - message", stacks; Mosquitto: "seconds: message"; PostgreSQL',
  async prepare(lab) {
    installPackages(['mqtt', 'log4js', 'pg', 'axios', 'express']);
    await lab.addHosts(['broker', 'db', ...SERVICES, 'buses'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['broker', ...SERVICES]) lab.node(name, lab.host(name));
    lab.node('db', lab.host('db'), 'db');
    for (const host of [...SERVICES, 'buses'].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of readdirSync(FOLDER)) writeFile(host, `/srv/app/${file}`, source(file));
      run(host, ['mount', '--mkdir', '--bind', `${PACKAGES_FOLDER}/node_modules`, '/srv/node_modules']);
    }
    const broker = lab.host('broker');
    writeFile(broker, '/srv/mosquitto.conf', MOSQUITTO);
    run(broker, ['mosquitto_passwd', '-c', '-b', '/srv/passwords', 'charging', PASSWORD]);
    run(broker, ['chown', 'mosquitto', '/srv/passwords']);
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'charging', TABLES);
    else if (host.name === 'broker') lab.start(host, ['mosquitto', '-c', '/srv/mosquitto.conf']);
    else if (host.name !== 'buses') {
      lab.start(host, [...SUPERVISED, process.execPath, `/srv/app/${fileOf(host)}`]);
      await lab.sleep(0.5);
    }
  },
  async ready(lab) {
    for (const name of ['tariffs', ...ARRIVALS]) await listening(lab, lab.host(name), 8080);
  },
  load: (lab) => lab.start(lab.host('buses'), [process.execPath, '/srv/app/buses.cjs'], { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
