// gRPC: a hardware shop as a chain with deadlines: checkout (grpc-js), two replicas of pricing, stock (grpcio), PostgreSQL.
import { crash, cutOff, cutPair, fillDisk, pause, restartEach } from '../faults.mjs';
import { run } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startService, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/grpc-services.mjs';
import {
  addSite,
  install,
  killMain,
  listening,
  POSTGRES_PID,
  preparePostgres,
  psql,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES = 'python3-grpcio python3-grpc-tools python3-sqlalchemy python3-psycopg2 postgresql-15 curl';
const PRICING = ['pricing1', 'pricing2'];
const PYTHON = '/usr/bin/python3';
const PROTOC = '-m grpc_tools.protoc -I/srv/app --python_out=/srv/app --grpc_python_out=/srv/app shop.proto';
const TIMES = { before: 18, seconds: 24, after: 13 };
const TABLES = `create table articles (id int primary key, on_hand int, cents int);
create table reservations (id serial primary key, article int, slip text);
insert into articles select n, 500, 95 * n from generate_series(1, 39) n;
`;
const PAGES = { 'GET /articles/#/quote': 26, 'POST /articles/#/orders': 12, 'GET /favicon.ico': 1 };

export const system = {
  name: 'grpc-services',
  packages: PACKAGES.split(' '),
  version: [PYTHON, '-c', 'import grpc; print("grpcio", grpc.__version__)'],
  logFormat:
    'pino\'s JSON: {"level" (a number),"time" (ms),"err","msg"}; Python: "time LEVEL logger: message", tracebacks; PostgreSQL stderr',
  async prepare(lab) {
    installPackages(['@grpc/grpc-js', '@grpc/proto-loader', 'express', 'pino', 'pino-http']);
    await addSite(lab, ['db', 'stock', ...PRICING, 'checkout']);
    preparePostgres(lab.host('db'));
    for (const host of ['stock', ...PRICING, 'checkout', 'www'].map(lab.host))
      for (const file of ['shop.proto', 'front.mjs', 'back.py']) install(host, `../hardware/${file}`, file);
    for (const host of ['stock', ...PRICING].map(lab.host)) run(host, [PYTHON, ...PROTOC.split(' ')]);
  },
  async startHost(lab, host) {
    if (host.name === 'visitors') return;
    if (host.name === 'db') return startPostgres(lab, host, 'stock', TABLES);
    if (['www', 'checkout'].includes(host.name)) startFront(lab, host);
    else startService(lab, host, [PYTHON, '-u', '/srv/app/back.py', host.name.replace(/\d/, '')]);
    await listening(lab, host, host.name === 'www' ? 80 : 50051);
  },
  ready: (lab) => lab.until('the shop', () => visit(lab, '/articles/1/quote')),
  load: (lab) => startVisitors(lab, 3, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(PRICING, { settleSeconds: 11 }), before: 18, after: 8 },
    'healthy-steady': { ...steady('/articles/7/quote?quantity=0'), before: 10, seconds: 2, after: 5 },
    'stock-killed': crash('stock', TIMES),
    'pricing-pause': pause('pricing1', TIMES),
    'checkout-cut-off': cutOff('checkout', TIMES),
    'stock-link-cut': cutPair('pricing2', 'stock', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['pricing2', 'stock'],
    }),
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'table-locked': {
      fault:
        'a long transaction on {culprits} alters the table of articles and keeps its lock: calls wait beyond their deadlines',
      pattern: 'latency-spike',
      pick: 'db',
      ...TIMES,
      inject: (lab, [host]) => {
        const change = `begin; alter table articles add note text; select pg_sleep(${TIMES.seconds}); commit`;
        lab.start(host, [...psql('stock'), '-c', change], { user: 'postgres', log: null });
      },
      heal: () => {},
    },
    'wrong-password': wrongPassword('stock', TIMES),
    'release-too-early': badDeploy(
      'pricing2',
      { RELEASE: '1.9.0' },
      {
        fault: 'a release on {culprits} calls a method that stock does not have yet, later taken back',
        pattern: 'version-skew',
        culpritsAccepted: ['pricing2', 'stock'],
        ...TIMES,
      },
    ),
    'disk-full': fillDisk('db', '/srv/disk', TIMES),
    ...everydayScenarios(PRICING),
  },
};

function startFront(lab, host) {
  const replicas = PRICING.map((name) => `${lab.host(name).ip}:50051`);
  const env = { PACKAGES: PACKAGES_FOLDER, PRICING: `ipv4:${replicas}`, NODE_ENV: 'production' };
  const role = host.name === 'www' ? 'web' : 'checkout';
  lab.start(host, [process.execPath, '/srv/app/front.mjs', role], { env, log: `${host.name}/service.log` });
}
