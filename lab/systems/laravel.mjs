// Laravel: a dog school under PHP-FPM on two hosts behind nginx, a queue worker under Supervisor; MariaDB, Redis.
import { crash, cutOff, cutPair, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { badDeploy, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/laravel.mjs';
import {
  APPS,
  addSite,
  install,
  killMain,
  listening,
  PASSWORD,
  signalMain,
  startNginx,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'php-laravel-framework php8.2-fpm php8.2-mysql php8.2-redis supervisor nginx mariadb-server redis-server curl';
const MARIADB =
  '--no-defaults --datadir=/srv/data --socket=/srv/db.sock --pid-file=/srv/db.pid --skip-name-resolve --innodb-log-file-size=16M --max-connections=40'.split(
    ' ',
  );
const TABLES = `create database school; use school;
create user school identified by '${PASSWORD}'; grant all on school.* to school;
create table courses (id serial, title text);
create table enrolments (id serial, course_id int, confirmed bool);
create view attendance as select seq id, repeat('x', 900) remark from seq_1_to_200000;
insert into courses (title) select concat('Course ', seq) from seq_1_to_39;
`;
const FPM = `[global]
pid = /srv/fpm.pid
error_log = /srv/log/php8.2-fpm.log
[www]
user = www-data
listen = 0.0.0.0:9000
pm = dynamic
pm.max_children = 5
pm.start_servers = 2
pm.min_spare_servers = 1
pm.max_spare_servers = 3
`;
const SUPERVISOR = `[supervisord]
nodaemon = true
logfile = /srv/log/supervisord.log
pidfile = /srv/supervisord.pid
childlogdir = /srv
[program:laravel-worker]
command = php /srv/app/index.php queue:work redis --sleep=3 --tries=3 --backoff=10
user = www-data
autorestart = true
redirect_stderr = true
stdout_logfile = /srv/log/worker.log
`;
const FASTCGI = `include /etc/nginx/fastcgi_params;
      fastcgi_param SCRIPT_FILENAME $document_root/index.php;
      fastcgi_param SCRIPT_NAME /index.php;
      fastcgi_connect_timeout 5s;
      fastcgi_read_timeout 15s;
      fastcgi_pass app;`;
const PAGES = { 'GET /courses': 12, 'GET /courses/#': 14, 'POST /courses/#/enrolments': 12, 'GET /.env': 1 };
// Each request that fails leaves a trace of ten kilobytes.
const SHORT = { before: 25, seconds: 18, after: 18 };
const LONG = { ...SHORT, seconds: 32 };

export const system = {
  name: 'laravel',
  packages: PACKAGES.split(' '),
  version: ['dpkg-query', '-W', 'php-laravel-framework'],
  logFormat:
    'laravel.log (Monolog): "[YYYY-MM-DD HH:MM:SS] production.LEVEL: message {context}" with [stacktrace]; queue:work\'s output; Supervisor; PHP-FPM; nginx access and error logs; MariaDB stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', 'worker', ...APPS]);
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db'];
    run(lab.host('db'), ['mariadb-install-db', ...MARIADB, ...options], { user: 'mysql', seconds: 90 });
    smallDisk(lab.host('redis'), '/srv/disk', '4m');
    for (const host of ['worker', ...APPS].map(lab.host)) {
      install(host, '../dog-school/app.php', 'index.php');
      install(host, '../dog-school/config.php', 'config.php');
      for (const name of ['app', 'cache', 'database', 'logging', 'queue', 'view'])
        writeFile(
          host,
          `/srv/app/config/${name}.php`,
          `<?php return (require '/srv/app/config.php')['${name}'];`,
        );
      run(host, ['install', '-d', '-m', '777', '/srv/app/bootstrap/cache', '/srv/storage']);
      writeFile(host, '/srv/fpm.conf', FPM);
      writeFile(host, '/srv/supervisord.conf', SUPERVISOR);
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'www') startNginx(lab, host, 9000, FASTCGI);
    if (host.name === 'worker')
      lab.start(host, ['supervisord', '-c', '/srv/supervisord.conf'], { log: null });
    if (host.name === 'redis') {
      const options = '--dir /srv/disk --protected-mode no --save 15 1'.split(' ');
      lab.start(host, ['redis-server', ...options], { log: 'redis/redis-server.log' });
    }
    if (host.name === 'db') {
      lab.start(host, ['mariadbd', ...MARIADB], { user: 'mysql', log: 'db/mariadb.log' });
      await listening(lab, host, 3306);
      if (!host.hasTables) run(host, ['mariadb', '--no-defaults', '-S', '/srv/db.sock'], { input: TABLES });
      host.hasTables = true;
    }
    if (!APPS.includes(host.name)) return;
    lab.start(host, ['setsid', 'php-fpm8.2', '-F', '-y', '/srv/fpm.conf'], { log: null });
    await listening(lab, host, 9000);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/courses/1')),
  load: (lab) => startVisitors(lab, 1.2, PAGES),
  scenarios: {
    'healthy-rolling-deploy': planned(
      'a release: PHP-FPM reloaded on app1, then on app2, then `queue:restart`',
      async (lab) => {
        for (const host of APPS.map(lab.host)) {
          release(host, { RELEASE: '2.4.1' });
          await lab.sleep(10);
        }
        run(lab.host('worker'), ['php', '/srv/app/index.php', 'queue:restart'], { user: 'www-data' });
      },
      { before: 25 },
    ),
    'healthy-steady': { ...steady('/courses?pages=0'), before: 20, seconds: 5, after: 10 },
    'database-killed': { ...killMain('db', 'mariadbd', '/srv/db.pid'), ...SHORT },
    'database-pause': pause('db', LONG),
    'redis-killed': crash('redis', {
      ...SHORT,
      notes:
        'Supervisor gives up on the worker, which ends at each start without Redis: it stays away after the healing.',
    }),
    'app-cut-off': cutOff('app2', LONG),
    'worker-link-cut': cutPair('worker', 'redis', {
      ...LONG,
      seconds: 45,
      also: ['network-partition'],
      culpritsAccepted: ['worker', 'redis'],
    }),
    'connections-used-up': {
      fault:
        'slow reports that pile up, started on worker, hold all connections of {culprits}; later they are ended',
      pattern: 'connection-exhaustion',
      pick: 'db',
      culpritsAccepted: ['db', 'worker'],
      ...SHORT,
      inject: (lab) => {
        const report = `mariadb --no-defaults -h db -u school -p${PASSWORD} -e 'select sleep(${SHORT.seconds})'`;
        lab.start(lab.host('worker'), ['sh', '-c', `for i in $(seq 42); do ${report} & done; wait`], {
          log: null,
        });
      },
      heal: (lab) => signal(lab.host('worker'), 'SIGTERM', 'select sleep'),
    },
    'memory-limit': released(
      badDeploy('app1'),
      { RELEASE: '2.5.0' },
      {
        fault: "a release on {culprits} reads a whole table, beyond PHP's memory_limit; later taken back",
        pattern: 'memory-exhaustion',
        seconds: 40,
      },
    ),
    'wrong-password': released(wrongPassword('app2'), { DATABASE_PASSWORD: 'of-last-year' }),
    'redis-disk-full': fillDisk('redis', '/srv/disk', { ...SHORT, seconds: 24 }),
    ...everydayScenarios(release),
  },
};

function configure(host, settings) {
  const values = Object.entries({ DATABASE_PASSWORD: PASSWORD, RELEASE: '2.4.0', ...settings });
  writeFile(host, '/srv/app/.env', values.map(([name, value]) => `${name}=${value}\n`).join(''));
}

function release(host, settings) {
  configure(host, settings);
  signalMain(host, 'USR2', '/srv/fpm.pid');
}

/** A scenario of `deploys.mjs`, its deploys done by another `.env` and a reload. */
function released(scenario, settings, truth) {
  return {
    ...scenario,
    ...truth,
    inject: (_lab, [host]) => release(host, settings),
    heal: (_lab, [host]) => release(host),
  };
}
