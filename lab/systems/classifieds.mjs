// Small ads: eight Python services (redis-py; logging, structlog) on Redis Streams; PostgreSQL, three outside APIs.
// submissions > screener > geocoder > thumbnailer > publisher > indexer, and matcher > mailer
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { cutOff, pause } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { startRedis } from '../services/deploys.mjs';
import { edited, SWITCH } from '../services/everyday/shared.mjs';
import { pipeline, timed } from '../services/pipelines/pipeline.mjs';
import { PASSWORD, sql } from '../services/sites/site.mjs';

const TABLES = `create table banned_sellers as select generate_series(1, 40000, 250) seller;
create table saved_searches as select n buyer, n * 40 max_price from generate_series(1, 12) n;
create table listings (ref text primary key, title text, lat float, lon float);
create table search_index (ref text primary key, words tsvector);
`;
const SLOW_WRITES = `create function wait() returns trigger language plpgsql
  as 'begin perform pg_sleep(0.6 + random()); return new; end';
create trigger wait before insert on listings for each row execute function wait();
create trigger wait before insert on search_index for each row execute function wait();`;
const UPLOAD = '    album = upload(ad)';
const SLOW_RENDERING = [
  ['import time', 'import os, random, time'],
  [UPLOAD, `    time.sleep(random.uniform(0.7, 1.6) * os.path.exists("${SWITCH}"))\n${UPLOAD}`],
];
const redis = (lab, ...words) => run(lab.host('redis'), ['redis-cli', ...words]);
const passwordIs = (password) => `alter user classifieds password '${password}';`;

const { parts, incident } = pipeline({
  name: 'classifieds',
  stages: {
    submissions: 2,
    screener: 2,
    geocoder: 2,
    thumbnailer: 3,
    publisher: 1,
    indexer: 1,
    matcher: 1,
    mailer: 2,
  },
  outside: { 'maps-api': 85, 'media-store': 90, 'mail-api': 50 },
  broker: { host: 'redis', port: 6379, start: startRedis },
  tables: TABLES,
  fileOf: (stage) => `${stage}.py`,
  interpreter: ['/usr/bin/python3', '-u'],
  customers: 'sellers.mjs',
});
const { hostsOf } = incident;

export const system = {
  ...parts,
  packages: [
    'redis-server',
    'postgresql-15',
    ...['redis', 'structlog', 'psycopg2', 'requests', 'flask'].map((name) => `python3-${name}`),
  ],
  version: ['/usr/bin/python3', '--version'],
  logFormat: "Python's logging and structlog's console lines, tracebacks; Redis; PostgreSQL stderr",
  scenarios: timed({
    'healthy-release': incident.goodRelease('thumbnailer', 'mailer'),
    'healthy-scaled-down-and-up': incident.scaledDownAndUp('thumbnailer-3', 'screener-2'),
    'healthy-burst': incident.copedBurst(5),
    'stage-hangs': pause('publisher', { also: ['throughput-collapse'] }),
    'stage-cut-off': cutOff(hostsOf('screener')),
    'stage-slow': {
      fault: '{culprits} need ten times as long for each ad; nothing is restarted',
      pattern: 'latency-spike',
      also: ['throughput-collapse', 'message-delay'],
      pick: hostsOf('thumbnailer'),
      setUp: edited(hostsOf('thumbnailer'), 'thumbnailer.py', SLOW_RENDERING),
      inject: (_lab, hosts) => hosts.map((host) => writeFile(host, SWITCH, '')),
      heal: (_lab, hosts) => hosts.map((host) => rmSync(join(host.dir, SWITCH))),
    },
    'instance-stuck': {
      fault: '{culprits} waits for ever in a call without a timeout, but goes on reporting; later restarted',
      pattern: 'byzantine-silent-failure',
      also: ['process-pause', 'orphaned-task'],
      pick: 'geocoder-2',
      inject: (lab, [host]) => incident.behave(lab, 'maps-api', { silentTo: host.ip }),
      heal: (lab, [host]) => {
        signal(host, 'SIGKILL');
        return lab.startHost(host);
      },
    },
    'release-crashes': incident.release(
      'matcher',
      'needs a variable that is not set, and ends at each start',
      [
        ['import logging', 'import logging\nimport os'],
        ['db = Database()', 'db = Database()\nRADIUS_KM = int(os.environ["MATCH_RADIUS_KM"])'],
      ],
      { pattern: 'crash-loop', also: ['faulty-release'] },
    ),
    'schema-changed': incident.release(
      'geocoder',
      'nests the coordinates, which publisher, two stages on, does not find',
      [['{**ad, **place}', '{**ad, "geo": place}']],
      { pattern: 'version-skew', also: ['faulty-release'] },
    ),
    'poison-message': {
      fault: '{culprits} cannot save one ad and tries again and again, while all others wait, until a hotfix',
      pattern: 'poison-message',
      also: ['livelock'],
      pick: 'publisher',
      inject: (lab) => incident.sendOnce(lab, 'odd'),
      heal: (lab, [host]) => {
        signal(host, 'SIGKILL');
        return incident.hotfix(lab, 'publisher', [
          ['    row =', '    ad["title"] = ad["title"].replace("\\0", "")\n    row ='],
        ]);
      },
    },
    'redelivered-after-timeout': incident.outside(
      'mail-api',
      'mailer',
      { ms: 900 },
      {
        fault:
          "the mail API is slow; the mailers claim each other's unfinished batches and send alerts twice",
        pattern: 'message-duplication',
        also: ['latency-spike', 'task-double-claim', 'message-delay'],
      },
    ),
    'outside-api-fails': incident.outside(
      'media-store',
      'thumbnailer',
      { share: 0.85, status: 503 },
      {
        fault: 'the media store, which thumbnailer calls, answers most calls with 503',
        pattern: 'cascading-failure',
        also: ['throughput-collapse'],
      },
    ),
    'database-slow': {
      fault: 'each write at {culprits} takes about a second',
      pattern: 'latency-spike',
      also: ['throughput-collapse', 'slow-disk'],
      pick: 'db',
      inject: (lab) => sql(lab, 'classifieds', SLOW_WRITES),
      heal: (lab) =>
        sql(
          lab,
          'classifieds',
          "create or replace function wait() returns trigger language plpgsql as 'begin return new; end'",
        ),
    },
    'password-rotated': {
      fault: "the services' password at {culprits} is changed and their sessions ended; later changed back",
      pattern: 'tls-auth-failure',
      pick: 'db',
      inject: (lab) =>
        sql(
          lab,
          'postgres',
          `${passwordIs('of-next-year')} select pg_terminate_backend(pid) from pg_stat_activity where usename = 'classifieds';`,
        ),
      heal: (lab) => sql(lab, 'postgres', passwordIs(PASSWORD)),
    },
    'broker-paused': pause('redis'),
    'broker-memory-full': {
      fault: "somebody's export fills the memory that {culprits} may use, so that it takes no entries",
      pattern: 'memory-exhaustion',
      also: ['limit-reached'],
      pick: 'redis',
      inject: (lab) => {
        redis(lab, 'config', 'set', 'maxmemory', '32mb');
        redis(lab, 'setrange', 'export', '40000000', 'x');
      },
      heal: (lab) => redis(lab, 'del', 'export'),
    },
  }),
};
