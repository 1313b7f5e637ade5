// UCARP: three web servers of a lido, of which the master holds the address that the turnstiles ask.
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { OWN_DEVICES, startSyslog } from '../syslog.mjs';

/** The first is the preferred master. */
const SERVERS = ['front1', 'front2', 'front3'];
const ADDRESS = '10.90.1.50';
const SECRET = 'deep-end';
const PASSWORD_FILE = '/srv/password';
const TIMES = { seconds: 28, after: 18 };
const stop = stopBy('SIGTERM', 'ucarp');

export const system = {
  name: 'ucarp',
  packages: ['ucarp', 'rsyslog', 'lighttpd', 'curl'],
  version: ['dpkg-query', '-W', 'ucarp'],
  logFormat: 'syslog: "ISO-time host ucarp[pid]: [LEVEL] message"; the turnstiles: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'turnstiles'], { own: ['/srv', '/run'], reaps: true });
    lab.node('turnstiles', lab.host('turnstiles'));
    for (const host of SERVERS.map(lab.host)) {
      run(host, ['sh', '-ec', OWN_DEVICES]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      writeFile(host, PASSWORD_FILE, SECRET, 0o600);
      writeFile(host, '/srv/up', '#!/bin/sh\nip address replace "$2/32" dev "$1"\n', 0o755);
      writeFile(host, '/srv/down', '#!/bin/sh\nip address flush dev "$1" to "$2"\n', 0o755);
      writeFile(host, '/srv/www/open', 'yes\n');
      writeFile(host, '/srv/lighttpd.conf', 'server.document-root = "/srv/www"\n');
      lab.start(host, ['lighttpd', '-D', '-f', '/srv/lighttpd.conf'], { log: null });
    }
  },
  startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    const command = `ucarp --daemonize --interface=eth0 --srcip=${host.ip} --vhid=7 --addr=${ADDRESS}
      --passfile=${PASSWORD_FILE} --advskew=${SERVERS.indexOf(host.name) * 100} --preempt --shutdown
      --upscript=/srv/up --downscript=/srv/down`;
    lab.start(host, command.split(/\s+/), { log: null });
  },
  ready: (lab) =>
    lab.until('a master', () => lab.ask(lab.host('turnstiles'), ['curl', '-sfm1', `http://${ADDRESS}/open`])),
  load: (lab) =>
    runErrands(lab, lab.host('turnstiles'), { 'check ticket': `curl -sSf -m 2 http://${ADDRESS}/open` }),
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    'master-crash': crash('front1', { match: 'ucarp', ...TIMES }),
    'master-pause': pause('front1', { match: 'ucarp', ...TIMES }),
    'isolate-master': cutOff('front1', TIMES),
    // At the bridge: UCARP reads its packets before iptables could drop them.
    'cut-pair': {
      ...cutPair('front1', 'front2', {
        also: ['network-partition', 'split-brain'],
        culpritsAccepted: ['front1', 'front2'],
        ...TIMES,
      }),
      inject: (lab, [host]) => keepApart([host, lab.host('front2')], 'on'),
      heal: (lab, [host]) => keepApart([host, lab.host('front2')], 'off'),
    },
    'master-flaps': flap('front1', { times: 4 }),
    'crash-loop': crashLoop('front1', {
      match: 'ucarp',
      spoil: (_lab, host) => run(host, ['rm', PASSWORD_FILE]),
      mend: (_lab, host) => writeFile(host, PASSWORD_FILE, SECRET, 0o600),
    }),
    'wrong-password': {
      fault: '{culprits} restarted with another password than its peers have, later with theirs',
      pattern: 'tls-auth-failure',
      also: ['split-brain'],
      pick: 'front3',
      ...TIMES,
      inject: (lab, [host]) => restartWith(lab, host, 'shallow-end'),
      heal: (lab, [host]) => restartWith(lab, host, SECRET),
    },
  },
};

async function restartWith(lab, host, password) {
  await stop(lab, host);
  writeFile(host, PASSWORD_FILE, password, 0o600);
  await lab.startHost(host);
}

function keepApart(hosts, state) {
  for (const host of hosts) run(host.network, ['bridge', 'link', 'set', 'dev', host.port, 'isolated', state]);
}
