// Sphinx search: a distributed index over two shards, each on two mirrors; a site of small ads that searches and posts.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { outOfFiles } from '../limits.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SHARDS = [
  ['index1', 'index2'],
  ['index3', 'index4'],
];
const MIRRORS = SHARDS.flat();
const SERVERS = [...MIRRORS, 'search'];
const SETTINGS = '/srv/sphinx.conf';
const DATA = '/srv/data';
const LOGS = '/var/log/sphinxsearch';
const TIMES = { seconds: 30 };
const FILES = outOfFiles('index2', 9306, 'site', { match: 'searchd' });

export const system = {
  name: 'sphinx',
  packages: ['sphinxsearch', 'mariadb-client'],
  version: ['sh', '-c', 'searchd --help | head -1'],
  logFormat:
    'searchd.log: "[Day Mon DD HH:MM:SS.mmm YYYY] [thread] message", query.log, and what a start prints; the site: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'site'], { own: ['/srv', LOGS], reaps: true });
    lab.shareNames();
    lab.node('site', lab.host('site'));
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, LOGS, host.name);
      smallDisk(host, DATA, '16m');
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'site') return;
    lab.start(host, ['searchd', '--config', SETTINGS], {
      user: 'sphinxsearch',
      log: `${host.name}/start.log`,
    });
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all servers answer', () =>
      SERVERS.every((name) => lab.ask(lab.host('site'), ['sh', '-c', sql(name, 'SHOW TABLES')])),
    ),
  load(lab) {
    const site = lab.host('site');
    runErrands(lab, site, {
      'search ads': sql('search', "SELECT id FROM ads WHERE MATCH('bicycle') LIMIT 5"),
      'count ads': sql('search', "SELECT COUNT(*) FROM ads WHERE MATCH('red') AND price < 200"),
    });
    // Sphinx does not replicate: the site writes an ad to both mirrors of its shard.
    const posts = SHARDS.flatMap((mirrors, shard) =>
      mirrors.map((name) => [
        `post an ad to ${name}`,
        sql(
          name,
          `REPLACE INTO ads (id, body, price) VALUES ($((2 * i + ${shard})), 'red bicycle $(seq -s ' ' $i $((i + 200)))', $i)`,
        ),
      ]),
    );
    runErrands(lab, site, Object.fromEntries(posts), { everySeconds: 3 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate, settleSeconds: 5 }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    crash: crash('index1', TIMES),
    pause: pause('index3', TIMES),
    isolate: cutOff('index2', TIMES),
    'cut-pair': cutPair('search', 'index4', {
      also: ['network-partition'],
      culpritsAccepted: ['search', 'index4'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('index4', {
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/max_children/max_childs/', SETTINGS]),
      mend: configure,
    }),
    'out-of-files': {
      ...FILES,
      // searchd ends when it cannot accept a connection, and its watchdog with it.
      fault: `${FILES.fault}; searchd ends of it, and is started again`,
      also: ['node-crash'],
      heal: (lab, [host]) => {
        FILES.heal(lab, [host]);
        return lab.startHost(host);
      },
    },
    'unknown-name': namesLost('search'),
    flapping: flap('index1', { times: 4 }),
  },
};

const sql = (name, query) => `mariadb --no-defaults --connect-timeout=4 -h ${name} -P 9306 -e "${query}"`;

function configure(_lab, host) {
  const agents = SHARDS.map((mirrors) => `  agent = ${mirrors.map((name) => `${name}:9312`).join('|')}:ads`);
  const index = MIRRORS.includes(host.name)
    ? `  type = rt\n  path = ${DATA}/ads\n  rt_field = body\n  rt_attr_uint = price`
    : `  type = distributed\n${agents.join('\n')}\n  ha_strategy = nodeads`;
  const text = `index ads
{
${index}
}
searchd
{
  listen = 9312
  listen = 9306:mysql41
  log = ${LOGS}/searchd.log
  query_log = ${LOGS}/query.log
  read_timeout = 5
  max_children = 30
  pid_file = /srv/searchd.pid
  workers = threads
  binlog_path = ${DATA}
}
`;
  writeFile(host, SETTINGS, text);
}
