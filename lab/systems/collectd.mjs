// collectd: three agents send, encrypted, to two collectors, which miss silent hosts and write to a Graphite carbon.
import { misconfigured } from '../changes.mjs';
import { crash, crashLoop, cutOff, cutPair, pause, planned, restartEach } from '../faults.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { startSyslog } from '../syslog.mjs';
import { OWN_DEVICES } from './booth.mjs';

const AGENTS = ['kiln1', 'kiln2', 'kiln3'];
const COLLECTORS = ['gather1', 'gather2'];
const match = 'collectd -f';
const SETTINGS = '/srv/collectd.conf';
const SECRET = 'stoneware';
const TIMES = { match, seconds: 35 };
const stop = stopBy('SIGTERM', match);

export const system = {
  name: 'collectd',
  packages: ['collectd-core', 'graphite-carbon', 'rsyslog'],
  version: ['dpkg-query', '-W', 'collectd-core'],
  logFormat: `syslog: "ISO-time host collectd[pid]: message"; carbon's log files: "DD/MM/YYYY HH:MM:SS :: message"`,
  async prepare(lab) {
    await lab.addHosts(['graphite', ...COLLECTORS, ...AGENTS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of [...COLLECTORS, ...AGENTS].map(lab.host)) {
      run(host, ['sh', '-c', `${OWN_DEVICES} && ln -s /srv/syslog.sock /dev/log`]);
      // TCP gives up within seconds.
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5', 'net.ipv4.tcp_syn_retries=2']);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      writeFile(host, '/srv/passwd', `kilns: ${SECRET}\n`);
      configure(lab, host);
    }
    const store = lab.host('graphite');
    lab.node('graphite', store, 'graphite');
    lab.collect(store, '/srv/log', 'graphite');
    writeFile(store, '/srv/carbon.conf', CARBON);
    writeFile(store, '/srv/storage-schemas.conf', '[all]\npattern = .*\nretentions = 5s:1h\n');
  },
  startHost(lab, host) {
    if (host.name === 'graphite') {
      run(host, ['rm', '-f', '/srv/carbon.pid']);
      const command =
        'carbon-cache --config=/srv/carbon.conf --logdir=/srv/log --pidfile=/srv/carbon.pid start';
      lab.start(host, command.split(' '), { log: null });
      return lab.until('carbon listens', () => lab.ask(host, ['ss', '-Hltn', 'sport = 2003']));
    }
    // What a start prints before it opens syslog goes there too, as under systemd.
    lab.start(host, ['sh', '-c', `collectd -f -C ${SETTINGS} 2>&1 | logger -e -t collectd`], { log: null });
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('carbon has all agents from both collectors', () =>
      lab.ask(lab.host('graphite'), [
        'ls',
        ...COLLECTORS.flatMap((via) => AGENTS.map((name) => `/srv/whisper/${via}/${name}`)),
      ]),
    ),
  scenarios: {
    'healthy-rolling-restart': restartEach([...COLLECTORS, ...AGENTS], { stop, settleSeconds: 6 }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    crash: crash('kiln1', TIMES),
    'store-crash': crash('graphite', { seconds: 30 }),
    pause: pause('kiln2', TIMES),
    isolate: cutOff('gather2', TIMES),
    'cut-pair': cutPair('gather1', 'graphite', {
      also: ['network-partition'],
      culpritsAccepted: ['gather1', 'graphite'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('gather1', {
      match,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/^LoadPlugin write_graphite/&e/', SETTINGS]),
      mend: configure,
    }),
    'wrong-password': misconfigured(
      'kiln3',
      {
        what: 'another password than the collectors have',
        make: (lab, host) => configure(lab, host, 'porcelain'),
        undo: configure,
      },
      { pattern: 'tls-auth-failure', stop, ...TIMES },
    ),
    'name-unknown': namesLost('kiln2', { stop, ...TIMES }),
  },
};

function configure(_lab, host, password = SECRET) {
  const servers = COLLECTORS.map(
    (name) => `  <Server "${name}" "25826">
    SecurityLevel Encrypt
    Username "kilns"
    Password "${password}"
  </Server>`,
  );
  const agent = `LoadPlugin cpu
LoadPlugin memory
LoadPlugin interface
<Plugin network>
${servers.join('\n')}
</Plugin>`;
  const collector = `LoadPlugin write_graphite
LoadPlugin threshold
<Plugin network>
  <Listen "0.0.0.0" "25826">
    SecurityLevel Encrypt
    AuthFile "/srv/passwd"
  </Listen>
</Plugin>
<Plugin write_graphite>
  <Node "graphite">
    Host "graphite"
    Port "2003"
    Protocol "tcp"
    Prefix "${host.name}."
  </Node>
</Plugin>
<Plugin threshold>
  <Type "uptime">
    WarningMin 1
    Interesting true
  </Type>
</Plugin>`;
  const text = `Hostname "${host.name}"
BaseDir "/srv"
Interval 5
Timeout 3
LoadPlugin syslog
<Plugin syslog>
  LogLevel info
  NotifyLevel OKAY
</Plugin>
LoadPlugin load
LoadPlugin uptime
LoadPlugin network
${AGENTS.includes(host.name) ? agent : collector}
`;
  writeFile(host, SETTINGS, text);
}

const CARBON = `[cache]
STORAGE_DIR = /srv
LOCAL_DATA_DIR = /srv/whisper
CONF_DIR = /srv
LINE_RECEIVER_PORT = 2003
ENABLE_TAGS = False
LOG_UPDATES = False
LOG_CREATES = False
LOG_CACHE_HITS = False
LOG_CACHE_QUEUE_SORTS = False
`;
