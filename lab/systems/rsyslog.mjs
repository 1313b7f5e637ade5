// rsyslog: two shops send their tills' records by RELP over TLS to a relay (else the other one), these to a centre.
import { certify, TLS } from '../certificates.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const TARGETS = {
  centre: [],
  relay1: ['centre'],
  relay2: ['centre'],
  shop1: ['relay1', 'relay2'],
  shop2: ['relay2', 'relay1'],
};
const HOSTS = Object.keys(TARGETS);
const SETTINGS = '/srv/rsyslog.conf';
const ARCHIVE = '/srv/archive';
const LONG = { seconds: 35, after: 25 };
const DAEMON = { match: 'rsyslogd', ...LONG };
const stop = stopBy('SIGTERM', 'rsyslogd');

export const system = {
  name: 'rsyslog',
  packages: ['rsyslog', 'rsyslog-relp'],
  version: ['dpkg-query', '-W', 'rsyslog'],
  logFormat: 'syslog: "RFC 3339 time host rsyslogd: message"; only what rsyslog says of itself',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    smallDisk(lab.host('centre'), ARCHIVE, '4m');
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      configure(host);
      lab.collect(host, '/srv/own.log', `${host.name}.log`);
    }
  },
  async startHost(lab, host) {
    lab.start(host, ['rsyslogd', '-n', '-iNONE', '-f', SETTINGS], { log: null });
    await lab.sleep(1);
  },
  load(lab) {
    const loop =
      'for i in $(seq 1 800); do logger -u /srv/log -t till "receipt $i $(seq -s , 60)"; sleep 0.5; done';
    for (const name of ['shop1', 'shop2']) lab.start(lab.host(name), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop }),
    'healthy-rotation': planned('the archive rotated, SIGHUP to all as logrotate sends it', async (lab) => {
      run(lab.host('centre'), ['mv', `${ARCHIVE}/tills.log`, `${ARCHIVE}/tills.log.1`]);
      for (const host of lab.hosts()) {
        signal(host, 'SIGHUP', 'rsyslogd');
        await lab.sleep(4);
      }
    }),
    'isolate-relay': cutOff('relay1', LONG),
    'centre-crash': crash('centre', DAEMON),
    'relay-pause': pause('relay2', DAEMON),
    'cut-pair': cutPair('relay2', 'centre', {
      also: ['network-partition'],
      culpritsAccepted: ['relay2', 'centre'],
      ...LONG,
    }),
    flapping: flap('centre', { times: 4, downSeconds: 12, upSeconds: 12 }),
    'disk-full': fillDisk('centre', ARCHIVE, { also: ['message-loss'], ...LONG }),
    'expired-certificate': {
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'relay1',
      notes: 'shop1 does not go back to relay1 before the logs end.',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'unknown-name': {
      fault: '{culprits} restarted, and no longer resolves any name; later it does again',
      pattern: 'dns-failure',
      pick: 'relay2',
      ...LONG,
      inject: (lab, [host]) => {
        writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        return restartWith(lab, host);
      },
      heal: (lab) => lab.shareNames(),
    },
  },
};

async function restartWith(lab, host, certificate) {
  await stop(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate = TLS.own) {
  const tls = `tls="on" tls.caCert="${TLS.authority}" tls.myCert="${certificate}" tls.myPrivKey="${TLS.key}"
  tls.authMode="certvalid"`;
  const input = host.name.startsWith('shop')
    ? 'module(load="imuxsock" SysSock.Use="off")\ninput(type="imuxsock" socket="/srv/log" ruleset="onward")'
    : `module(load="imrelp" tls.tlslib="openssl")\ninput(type="imrelp" port="2514" ruleset="onward" ${tls})`;
  const forwards = TARGETS[host.name].map(
    (target, i) => `action(name="to-${target}" type="omrelp" target="${target}" port="2514" ${tls}
  timeout="5" conn.timeout="3" windowSize="4" action.resumeInterval="5"
  action.resumeRetryCount="${TARGETS[host.name].length === 1 ? -1 : 0}"
  action.execOnlyWhenPreviousIsSuspended="${i === 0 ? 'off' : 'on'}")`,
  );
  const archive = `action(name="archive" type="omfile" file="${ARCHIVE}/tills.log")`;
  const text = `global(workDirectory="/srv" processInternalMessages="on")
module(load="omrelp" tls.tlslib="openssl")
${input}
ruleset(name="onward" queue.type="LinkedList" queue.filename="onward" queue.saveOnShutdown="on") {
${forwards.join('\n') || archive}
}
syslog.* /srv/own.log
`;
  writeFile(host, SETTINGS, text);
}
