// Java: cars for rent on two hosts behind nginx (embedded Tomcat, HikariCP, Spring JDBC), a pricing service, PostgreSQL.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, fillDisk, pause, restartEach } from '../faults.mjs';
import { once } from '../once.mjs';
import { badDeploy, startService, TIMES, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/java-services.mjs';
import {
  APPS,
  addSite,
  killMain,
  listening,
  POSTGRES_PID,
  preparePostgres,
  proxy,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'openjdk-17-jdk-headless libhikaricp-java libpostgresql-jdbc-java liblogback-java libspring-jdbc-java libspring-transaction-java libspring-web-java libtomcat10-embed-java libjakarta-annotation-api-java nginx postgresql-15 curl';
const FOLDER = fileURLToPath(new URL('../services/rentals', import.meta.url));
const JARS =
  'HikariCP postgresql slf4j-api jul-to-slf4j jcl-over-slf4j logback-core logback-classic tomcat10-embed-core jakarta-annotation-api spring3-core spring3-beans spring3-context spring3-jdbc spring3-transaction spring3-web'
    .split(' ')
    .map((name) => `/usr/share/java/${name}.jar`)
    .join(':');
const JAVA = `java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp /srv/app:${JARS} com.example.rentals.Application`;
const TABLES = `create table cars (id serial primary key, model text, views int default 0);
create table rentals (id serial primary key, car_id int references cars, price int, contract text);
insert into cars (model) select 'Model ' || i from generate_series(1, 40) i;
`;
const PAGES = { 'GET /cars?page=#': 22, 'POST /rentals?car=#': 16, 'GET /favicon.ico': 1, 'GET /.env': 1 };

export const system = {
  name: 'java-services',
  packages: PACKAGES.split(' '),
  version: ['java', '--version'],
  logFormat:
    'logback with Spring Boot\'s pattern: "time LEVEL pid --- [application] [thread] logger : message", stack traces; nginx access and error logs; PostgreSQL stderr',
  async prepare(lab) {
    await addSite(lab, ['db', 'pricing', ...APPS]);
    preparePostgres(lab.host('db'));
    for (const host of ['pricing', ...APPS].map(lab.host))
      await once('rentals', FOLDER, join(host.dir, 'srv/app'), (target) => build(FOLDER, target));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'rentals', TABLES);
    if (host.name === 'www') startNginx(lab, host, 8080, proxy(15));
    if (!['pricing', ...APPS].includes(host.name)) return;
    startService(lab, host, [...JAVA.split(' '), host.name === 'pricing' ? 'pricing' : 'rentals']);
    await listening(lab, host, 8080);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/rentals?car=1', 'POST')),
  load: (lab) => startVisitors(lab, 2, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 13 }), before: 25 },
    'healthy-steady': { ...steady('/cars?page=last'), before: 20, seconds: 5, after: 10 },
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES, seconds: 25 },
    'database-pause': pause('db', TIMES),
    'pricing-killed': crash('pricing', TIMES),
    'app-cut-off': cutOff('app2', TIMES),
    'database-link-cut': cutPair('app1', 'db', {
      ...TIMES,
      seconds: 38,
      also: ['network-partition'],
      culpritsAccepted: ['app1', 'db'],
    }),
    'pool-leak': badDeploy(
      'app2',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} takes connections from HikariCP's pool and keeps them, later taken back",
        pattern: 'connection-exhaustion',
        seconds: 55,
      },
    ),
    'heap-full': badDeploy(
      'app1',
      { RELEASE: '1.9.1' },
      {
        fault: 'a release on {culprits} keeps 5 MB of each page until its heap is full, later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak'],
        seconds: 50,
      },
    ),
    'wrong-password': wrongPassword('app2'),
    'disk-full': fillDisk('db', '/srv/disk', TIMES),
    ...everydayScenarios(FOLDER, build),
  },
};

function build(sources, target) {
  execFileSync('javac', ['-cp', JARS, '-d', target, join(sources, 'Application.java')]);
  cpSync(join(sources, 'logback.xml'), join(target, 'logback.xml'));
  execFileSync('chmod', ['755', target]);
}
