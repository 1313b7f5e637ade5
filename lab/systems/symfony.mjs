// Symfony: a wine club under PHP-FPM on two hosts behind nginx, two Messenger workers, a carrier's API; PostgreSQL, Redis.
import { crash, cutOff, cutPair, pause, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { badDeploy, startRedis, startService, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/symfony.mjs';
import {
  APPS,
  addSite,
  ended,
  install,
  killMain,
  listening,
  POSTGRES_PID,
  preparePostgres,
  signalMain,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'php-symfony-framework-bundle php-symfony-console php-symfony-messenger php-symfony-redis-messenger php-symfony-http-client php-symfony-monolog-bridge php-doctrine-dbal php8.2-fpm php8.2-pgsql php8.2-redis php8.2-curl php8.2-xml supervisor nginx postgresql-15 redis-server curl';
const WORKERS = ['worker1', 'worker2'];
const TABLES = `create table wines (id serial primary key, name text);
create table orders (id serial primary key, wine_id int references wines, label text);
insert into wines (name) select 'Wine ' || i from generate_series(1, 40) i;
`;
const FPM = `[global]
pid = /srv/main.pid
error_log = /srv/log/php8.2-fpm.log
[www]
listen = 0.0.0.0:9000
clear_env = no
pm = dynamic
pm.max_children = 5
pm.start_servers = 2
pm.min_spare_servers = 1
pm.max_spare_servers = 3
`;
const SUPERVISOR = `[supervisord]
nodaemon = true
silent = true
logfile = /srv/log/supervisord.log
pidfile = /srv/main.pid
childlogdir = /srv
[program:messenger-consume]
command = php -d memory_limit=128M /srv/app/index.php messenger:consume async --time-limit=3600 -vv
autorestart = true
startretries = 10
redirect_stderr = true
stdout_logfile = /srv/log/messenger.log
`;
const FASTCGI = `include /etc/nginx/fastcgi_params;
      fastcgi_param SCRIPT_FILENAME $document_root/index.php;
      fastcgi_param SCRIPT_NAME /index.php;
      fastcgi_connect_timeout 5s;
      fastcgi_read_timeout 12s;
      fastcgi_pass app;`;
const PAGES = { 'GET /wines/#': 20, 'POST /wines/#/orders': 18, 'GET /favicon.ico': 1, 'GET /.env': 1 };
const TIMES = { before: 16, seconds: 24, after: 14 };

export const system = {
  name: 'symfony',
  packages: PACKAGES.split(' '),
  version: ['dpkg-query', '-W', 'php-symfony-messenger'],
  logFormat:
    'prod.log (Monolog, fingers crossed): {"message","context","level","level_name","channel","datetime"}; messenger:consume -vv: "HH:MM:SS LEVEL [channel] message [context]"; Supervisor; PHP-FPM; PHP\'s own server; nginx access and error logs; PostgreSQL stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', 'carrier', ...APPS, ...WORKERS]);
    preparePostgres(lab.host('db'));
    install(lab.host('carrier'), '../wine-club/carrier.php', 'carrier.php');
    lab.host('carrier').env = { PHP_CLI_SERVER_WORKERS: '4' };
    for (const host of [...APPS, ...WORKERS].map(lab.host)) {
      host.env = { CONSUMER: host.name };
      install(host, '../wine-club/app.php', 'index.php');
      writeFile(host, '/srv/fpm.conf', FPM);
      writeFile(host, '/srv/supervisord.conf', SUPERVISOR);
      run(host, ['php', '/srv/app/index.php', 'cache:warmup'], { user: 'www-data', seconds: 60 });
    }
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'club', TABLES);
    if (host.name === 'redis') startRedis(lab, host);
    if (host.name === 'www') startNginx(lab, host, 9000, FASTCGI);
    if (host.name === 'carrier')
      startService(lab, host, ['php', '-S', '0.0.0.0:8000', '/srv/app/carrier.php']);
    if (WORKERS.includes(host.name)) startService(lab, host, ['supervisord', '-c', '/srv/supervisord.conf']);
    if (!APPS.includes(host.name)) return;
    startService(lab, host, ['setsid', 'php-fpm8.2', '-F', '-y', '/srv/fpm.conf']);
    await listening(lab, host, 9000);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/wines/1/orders', 'POST')),
  load: (lab) => startVisitors(lab, 2.5, PAGES),
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([...WORKERS, ...APPS], { stop, settleSeconds: 12 }),
      before: 12,
      after: 4,
    },
    'healthy-steady': { ...steady('/wines/red'), before: 8, seconds: 1, after: 5 },
    'redis-killed': crash('redis', TIMES),
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'app-pause': pause('app2', TIMES),
    'worker-cut-off': cutOff('worker1', { ...TIMES, seconds: 28 }),
    'database-link-cut': cutPair('app1', 'db', {
      ...TIMES,
      seconds: 36,
      also: ['network-partition'],
      culpritsAccepted: ['app1', 'db'],
    }),
    'carrier-slow': {
      fault: 'the API on {culprits} takes 3 to 7 s for an answer; the workers wait for 4',
      pattern: 'latency-spike',
      pick: 'carrier',
      ...TIMES,
      seconds: 28,
      inject: (_lab, [host]) => run(host, ['touch', '/srv/busy']),
      heal: (_lab, [host]) => run(host, ['rm', '/srv/busy']),
    },
    'wrong-password': wrongPassword('worker2', TIMES),
    'worker-memory': badDeploy(
      'worker1',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} keeps 30 MB of each message until PHP's memory_limit ends the worker, again and again; later taken back",
        pattern: 'memory-exhaustion',
        also: ['memory-leak', 'crash-loop'],
        ...TIMES,
        seconds: 36,
      },
    ),
    'unknown-message': badDeploy(
      'app2',
      { RELEASE: '1.9.1' },
      {
        fault:
          'a release on {culprits} alone sends a class of message that the workers do not have; later taken back',
        pattern: 'poison-message',
        also: ['version-skew', 'crash-loop'],
        culpritsAccepted: ['app2', ...WORKERS],
        ...TIMES,
      },
    ),
    ...everydayScenarios(stop),
  },
};

async function stop(lab, host) {
  signalMain(host, APPS.includes(host.name) ? 'QUIT' : 'TERM', '/srv/main.pid');
  await ended(lab, host);
}
