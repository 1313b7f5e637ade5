// Rspamd: a proxy that hands mail, encrypted, to three scanners which share a Redis server; a mail gateway that asks.
// There is no Internet: the lists that Rspamd would fetch or ask there are off.
import { misconfigured } from '../changes.mjs';
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const SCANNERS = ['scan1', 'scan2', 'scan3'];
const SERVERS = [...SCANNERS, 'proxy'];
const LOCAL = '/etc/rspamd/local.d';
const LOGS = '/var/log/rspamd';
const PASSWORD = 'of-this-year';
const OFF = ['rbl', 'fuzzy_check', 'asn', 'phishing', 'multimap', 'rspamd_update'];
const RESOLVER =
  'dnsmasq --keep-in-foreground --conf-file= --pid-file= --no-resolv --local=/#/ --log-facility=-';
const MATCH = { match: 'rspamd' };
const TIMES = { seconds: 30, after: 20 };
const stop = stopBy('SIGTERM', 'rspamd');
const keys = {};

export const system = {
  name: 'rspamd',
  packages: ['rspamd', 'redis-server', 'dnsmasq-base'],
  version: ['rspamd', '--version'],
  logFormat:
    'Rspamd: "YYYY-MM-DD HH:MM:SS #pid(worker) <tag>; module; function: message", and what a start prints; Redis; the gateway: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts(['redis'], { own: ['/srv'] });
    await lab.addHosts(SERVERS, {
      own: ['/var/lib/rspamd', '/run', LOGS],
      copied: ['/etc/rspamd'],
      reaps: true,
    });
    await lab.addHosts(['gateway'], { own: ['/srv'] });
    lab.shareNames();
    for (const name of ['redis', 'gateway']) lab.node(name, lab.host(name));
    for (const name of ['own', 'other']) keys[name] = run(lab.host('proxy'), ['rspamadm', 'keypair', '-u']);
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, LOGS, host.name);
      run(host, ['install', '-d', '-o', '_rspamd', '/run/rspamd']);
      run(host, [
        'sh',
        '-c',
        `sed -i '/"https:..maps.rspamd.com/d; s/"fallback+file/"file/' /etc/rspamd/modules.d/*`,
      ]);
      lab.start(host, RESOLVER.split(' '), { log: null });
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'redis') lab.start(host, ['redis-server', '--dir', '/srv', '--requirepass', PASSWORD]);
    if (!SERVERS.includes(host.name)) return;
    const rspamd = ['setsid', 'rspamd', '-c', '/etc/rspamd/rspamd.conf', '-f'];
    lab.start(host, rspamd, { user: '_rspamd', log: `${host.name}/start.log` });
  },
  ready: (lab) =>
    lab.until(
      'all scanners and the proxy scan a message',
      () => SERVERS.every((name) => lab.ask(lab.host('gateway'), ['bash', '-c', scan('hello', name)])),
      90,
    ),
  load: (lab) =>
    runErrands(
      lab,
      lab.host('gateway'),
      { 'scan an order': scan('order'), 'scan an invoice': scan('invoice') },
      { everySeconds: 1.5, patience: 20 },
    ),
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop, settleSeconds: 10 }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    crash: crash('scan1', { ...MATCH, ...TIMES }),
    pause: pause('scan2', TIMES),
    isolate: cutOff('scan3', TIMES),
    'cut-pair': cutPair('proxy', 'scan1', {
      also: ['network-partition'],
      culpritsAccepted: ['proxy', 'scan1'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('scan2', {
      ...MATCH,
      after: 20,
      spoil: (_lab, host) => writeFile(host, `${LOCAL}/actions.conf`, 'reject = 15;\n}\nadd_header = "6;\n'),
      mend: (_lab, host) => run(host, ['rm', `${LOCAL}/actions.conf`]),
    }),
    'redis-crash': crash('redis', TIMES),
    'wrong-key': restartedWith('scan3', 'it has another key pair than the proxy knows', { key: 'other' }),
    'wrong-password': restartedWith('scan1', 'it has an old password for Redis', {
      password: 'of-last-year',
    }),
  },
};

function scan(what, name = 'proxy') {
  const from = `${what}$i@customer.example`;
  const headers = `From: ${from}\\nTo: office@mill.example\\nSubject: ${what} $i\\nDate: $(date -R)\\nMessage-ID: <$RANDOM.${from}>\\nMIME-Version: 1.0\\nContent-Type: text/plain\\nContent-Transfer-Encoding: 7bit`;
  const envelope = `-i 203.0.113.7 --hostname mx.customer.example --helo mx.customer.example -F ${from} -r office@mill.example`;
  return `said=$(printf "${headers}\\n\\nPlease find our ${what} $i below.\\n" | rspamc -t 15 -h ${name}:11333 ${envelope} 2>&1)
    echo "$said"; grep -q ^Action: <<<"$said"`;
}

function restartedWith(pick, what, settings) {
  const change = { what, make: (lab, host) => configure(lab, host, settings), undo: configure };
  return misconfigured(pick, change, { pattern: 'tls-auth-failure', stop, ...MATCH, ...TIMES });
}

function configure(_lab, host, { key = 'own', password = PASSWORD } = {}) {
  const isProxy = host.name === 'proxy';
  const proxy = `bind_socket = "*:11333";
milter = false;
timeout = 10s;
upstream "local" { disabled = true; }
upstream "scan" {
  default = yes;
  hosts = "round-robin:${SCANNERS.map((name) => `${name}:11333`).join(',')}";
  key = "${keys.own.match(/pubkey = "(\w+)"/)[1]}";
  compression = yes;
}`;
  const files = {
    // With the whole list of public suffixes a start compiles for Hyperscan for most of a minute.
    'options.inc': `disable_hyperscan = true;\nurl_tld = "${LOCAL}/suffixes";\ndns { nameserver = ["127.0.0.1"]; }`,
    suffixes: 'com\nnet\norg\nexample',
    'redis.conf': `servers = "redis";\npassword = "${password}";`,
    'worker-normal.inc': isProxy ? 'enabled = false;' : `bind_socket = "*:11333";\ncount = 1;\n${keys[key]}`,
    'worker-proxy.inc': isProxy ? proxy : 'enabled = false;',
    ...Object.fromEntries(OFF.map((name) => [`${name}.conf`, 'enabled = false;'])),
  };
  for (const [name, text] of Object.entries(files)) writeFile(host, `${LOCAL}/${name}`, `${text}\n`);
}
