// FastAPI: guided tours under uvicorn on two hosts behind HAProxy; MariaDB (SQLAlchemy), Redis, a rates service (httpx).
import { crash, cutOff, cutPair, fillDisk, pause, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { badDeploy, startRedis, startService, TIMES, wrongPassword } from '../services/deploys.mjs';
import { EVERYDAY } from '../services/everyday/fastapi.mjs';
import {
  APPS,
  addSite,
  install,
  killMain,
  listening,
  PASSWORD,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'python3-fastapi python3-uvicorn python3-sqlalchemy python3-pymysql python3-httpx python3-redis haproxy mariadb-server redis-server curl';
const PID = '/srv/mariadb.pid';
const MARIADB =
  `--no-defaults --datadir=/srv/disk/data --socket=/srv/db.sock --pid-file=${PID} --innodb-buffer-pool-size=32M --innodb-log-file-size=16M`.split(
    ' ',
  );
const UVICORN = '/usr/bin/python3 -u -m uvicorn --app-dir /srv/app --host 0.0.0.0'.split(' ');
const TABLES = `create database tours; use tours;
create user tours identified by '${PASSWORD}'; grant all on tours.* to tours;
create table tours (id int primary key, title varchar(80));
create table bookings (id int auto_increment primary key, tour_id int, voucher text);
insert into tours select seq, concat('Tour ', seq) from seq_1_to_40;
`;
const HAPROXY = `global
  log stdout format raw local0
defaults
  mode http
  log global
  option httplog
  option redispatch
  timeout connect 5s
  timeout client 30s
  timeout server 20s
frontend web
  bind :80
  default_backend api
backend api
  balance roundrobin
  option httpchk GET /health
${APPS.map((name) => `  server ${name} ${name}:8000 check`).join('\n')}
`;
const PAGES = {
  'GET /tours?page=#': 15,
  'GET /tours/#/price': 15,
  'POST /tours/#/bookings': 8,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};
// Each request that fails leaves a long traceback.
const SHORT = { ...TIMES, seconds: 20 };
const FULL = fillDisk('db', '/srv/disk', { ...SHORT, seconds: 12 });

export const system = {
  name: 'fastapi',
  packages: PACKAGES.split(' '),
  version: ['/usr/bin/python3', '-c', 'import fastapi; print("FastAPI", fastapi.__version__)'],
  logFormat:
    'uvicorn: "LEVEL:    message" without times, tracebacks; the application: "time - name - LEVEL - message"; HAProxy on stdout (raw); MariaDB stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', 'rates', ...APPS]);
    smallDisk(lab.host('db'), '/srv/disk', '150m');
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db'];
    run(lab.host('db'), ['mariadb-install-db', ...MARIADB, ...options], { user: 'mysql', seconds: 90 });
    install(lab.host('rates'), '../tours/rates.py', 'main.py');
    for (const host of APPS.map(lab.host)) install(host, '../tours/tours.py', 'main.py');
    writeFile(lab.host('www'), '/srv/haproxy.cfg', HAPROXY);
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startMariadb(lab, host);
    if (host.name === 'redis') startRedis(lab, host);
    if (host.name === 'www')
      lab.start(host, ['haproxy', '-db', '-f', '/srv/haproxy.cfg'], { log: 'www/haproxy.log' });
    if (!['rates', ...APPS].includes(host.name)) return;
    startService(lab, host, [...UVICORN, 'main:app']);
    await listening(lab, host, 8000);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/tours')),
  load: (lab) => startVisitors(lab, 1.8, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 13 }), before: 25 },
    'healthy-steady': { ...steady('/tours?page=last'), before: 20, seconds: 5, after: 10 },
    'database-killed': { ...killMain('db', 'mariadbd', PID), ...SHORT, seconds: 16 },
    'database-pause': pause('db', TIMES),
    'redis-killed': crash('redis', TIMES),
    'rates-pause': pause('rates', TIMES),
    'app-cut-off': cutOff('app1', TIMES),
    'rates-link-cut': cutPair('app2', 'rates', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app2', 'rates'],
    }),
    'pool-leak': badDeploy(
      'app1',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} takes connections from SQLAlchemy's pool and keeps them, later taken back",
        pattern: 'connection-exhaustion',
        seconds: 50,
      },
    ),
    'wrong-password': wrongPassword('app2'),
    'disk-full': {
      ...FULL,
      fault:
        '/srv/disk of {culprits} filled to the last byte, of which MariaDB aborts; later freed, and it is started',
      also: ['node-crash'],
      inject: async (lab, [host]) => {
        FULL.inject(lab, [host]);
        await lab.until('a booking that finds no room', () => !visit(lab, '/tours/1/bookings', 'POST'), 60);
      },
      heal: async (lab, [host]) => {
        FULL.heal(lab, [host]);
        if (pidsOn(host, 'mariadbd').length === 0) await lab.startHost(host);
      },
    },
    ...EVERYDAY,
  },
};

async function startMariadb(lab, host) {
  lab.start(host, ['mariadbd', ...MARIADB], { user: 'mysql', log: 'db/mariadb.log' });
  await listening(lab, host, 3306);
  if (!host.hasTables) run(host, ['mariadb', '--no-defaults', '-S', '/srv/db.sock'], { input: TABLES });
  host.hasTables = true;
}
