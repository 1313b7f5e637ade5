// Spring: orders of furniture (Spring MVC) on two hosts behind nginx, a workshop that listens by JMS; ActiveMQ, PostgreSQL.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, fillDisk, pause, restartEach } from '../faults.mjs';
import { writeFile } from '../network.mjs';
import { once } from '../once.mjs';
import { badDeploy, startService, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/spring-services.mjs';
import { tableLocked } from '../services/locks.mjs';
import {
  APPS,
  addSite,
  listening,
  preparePostgres,
  proxy,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';
import { system as activemq } from './activemq.mjs';

const PACKAGES =
  'openjdk-17-jdk-headless libhikaricp-java libpostgresql-jdbc-java liblogback-java libspring-jdbc-java libspring-transaction-java libspring-jms-java libspring-web-servlet-java libtomcat9-java activemq nginx postgresql-15 curl';
const FOLDER = fileURLToPath(new URL('../services/furniture', import.meta.url));
const JARS = [
  ...'HikariCP postgresql slf4j-api jul-to-slf4j jcl-over-slf4j logback-core logback-classic'.split(' '),
  ...'activemq-client hawtbuf geronimo-jms_1.1_spec geronimo-j2ee-management-1.1-spec'.split(' '),
  ...'catalina coyote util util-scan juli api jni servlet-api jaspic-api annotations-api'
    .split(' ')
    .map((name) => `tomcat9-${name}`),
  ...'core beans context aop expression jdbc transaction jms web web.servlet'
    .split(' ')
    .map((name) => `spring3-${name}`),
]
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':');
const JAVA = `java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp /srv/app:${JARS} com.example.furniture.Application`;
const BROKER = `<beans xmlns="http://www.springframework.org/schema/beans" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://www.springframework.org/schema/beans http://www.springframework.org/schema/beans/spring-beans-2.0.xsd http://activemq.apache.org/schema/core http://activemq.apache.org/schema/core/activemq-core.xsd">
<broker xmlns="http://activemq.apache.org/schema/core" useJmx="false" brokerName="broker1" dataDirectory="/srv/data">
<persistenceAdapter><kahaDB directory="/srv/data/kahadb" journalMaxFileLength="4mb"/></persistenceAdapter>
<systemUsage><systemUsage><memoryUsage><memoryUsage limit="32 mb"/></memoryUsage><storeUsage><storeUsage limit="100 mb"/></storeUsage><tempUsage><tempUsage limit="50 mb"/></tempUsage></systemUsage></systemUsage>
<transportConnectors><transportConnector name="openwire" uri="tcp://0.0.0.0:61616?wireFormat.maxInactivityDuration=10000"/></transportConnectors>
</broker></beans>
`;
const TABLES = `create table models (id serial primary key, name text, ordered int default 0);
create table orders (id serial primary key, model_id int references models, drawing text, planned timestamptz);
insert into models (name) select 'Model ' || i from generate_series(1, 40) i;
`;
const PAGES = { 'GET /models/#': 20, 'POST /models/#/orders': 18, 'GET /favicon.ico': 1, 'GET /.env': 1 };
const SERVICES = ['workshop', ...APPS];
const TIMES = { before: 16, seconds: 26, after: 14 };

export const system = {
  name: 'spring-services',
  packages: PACKAGES.split(' '),
  version: ['dpkg-query', '-W', 'libspring-core-java'],
  logFormat:
    'logback with Spring Boot\'s pattern: "time LEVEL pid --- [application] [thread] logger : message", stack traces; ActiveMQ: "time | LEVEL | message | logger | thread"; nginx access and error logs; PostgreSQL stderr',
  async prepare(lab) {
    await addSite(lab, ['db', 'broker1', ...SERVICES]);
    preparePostgres(lab.host('db'));
    // The disk and the log settings of that system's first broker, which has no bridges here.
    const broker = lab.host('broker1');
    await activemq.prepare({ ...lab, addHosts: () => {}, host: () => broker, node: () => {} });
    writeFile(broker, '/srv/activemq.xml', BROKER);
    broker.env = { JDK_JAVA_OPTIONS: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1' };
    lab.node('broker1', broker);
    for (const host of SERVICES.map(lab.host))
      await once('furniture', FOLDER, join(host.dir, 'srv/app'), (target) => build(FOLDER, target));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'furniture', TABLES);
    if (host.name === 'www') startNginx(lab, host, 8080, proxy(12));
    if (host.name === 'broker1') {
      activemq.startHost(lab, host);
      await listening(lab, host, 61616);
    }
    if (host.name === 'workshop') startService(lab, host, [...JAVA.split(' '), 'workshop']);
    if (!APPS.includes(host.name)) return;
    startService(lab, host, [...JAVA.split(' '), 'orders']);
    await listening(lab, host, 8080);
  },
  ready: (lab) => lab.until('the site', () => APPS.every(() => visit(lab, '/models/1/orders', 'POST'))),
  load: (lab) => startVisitors(lab, 2.5, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(SERVICES, { settleSeconds: 11 }), before: 14, after: 2 },
    'healthy-steady': { ...steady('/models/77'), before: 8, seconds: 1, after: 5 },
    'broker-killed': crash('broker1', { ...TIMES, seconds: 20 }),
    'database-pause': pause('db', TIMES),
    'app-cut-off': cutOff('app1', TIMES),
    'broker-link-cut': cutPair('workshop', 'broker1', {
      ...TIMES,
      seconds: 36,
      also: ['network-partition'],
      culpritsAccepted: ['workshop', 'broker1'],
    }),
    'database-disk-full': fillDisk('db', '/srv/disk', TIMES),
    'wrong-password': wrongPassword('workshop', TIMES),
    'pool-leak': badDeploy(
      'app2',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} begins transactions on connections of HikariCP's pool and never gives them back, later taken back",
        pattern: 'connection-exhaustion',
        ...TIMES,
        seconds: 75,
      },
    ),
    'poison-message': badDeploy(
      'app1',
      { RELEASE: '1.9.1' },
      {
        fault:
          'a release on {culprits} sends messages that workshop cannot read: each is delivered again until the broker gives it up; later taken back',
        pattern: 'poison-message',
        also: ['version-skew'],
        culpritsAccepted: ['app1', 'workshop'],
        ...TIMES,
        seconds: 30,
      },
    ),
    'table-locked': tableLocked('furniture', 'models', TIMES),
    ...everydayScenarios(FOLDER, build),
  },
};

function build(sources, target) {
  execFileSync('javac', ['-cp', JARS, '-d', target, join(sources, 'Application.java')]);
  cpSync(join(FOLDER, '../rentals/logback.xml'), join(target, 'logback.xml'));
  execFileSync('chmod', ['755', target]);
}
