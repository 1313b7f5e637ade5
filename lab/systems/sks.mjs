// SKS: three OpenPGP key servers that reconcile their keys by gossip; a registry of notaries that sends keys.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy, terminate } from '../operations.mjs';

const SERVERS = ['keys1', 'keys2', 'keys3'];
const DATA = '/var/lib/sks';
const SETTINGS = '/etc/sks/sksconf';
const AS = { user: 'debian-sks' };
const TIMES = { seconds: 32, after: 22 };

export const system = {
  name: 'sks',
  packages: ['sks', 'gpg', 'gpg-agent', 'curl'],
  version: ['dpkg-query', '-W', 'sks'],
  logFormat:
    'SKS, db.log and recon.log of each server: "YYYY-MM-DD HH:MM:SS message"; the registry: "time LEVEL message"',
  async prepare(lab) {
    const own = ['/srv', '/run', '/etc/sks', '/var/log/sks', '/var/spool/sks'];
    await lab.addHosts([...SERVERS, 'registry'], { own, reaps: true });
    lab.shareNames();
    lab.node('registry', lab.host('registry'));
    // An empty database cannot be built.
    const dump = `${lab.host('registry').dir}/srv/dump.pgp`;
    run(lab.host('registry'), ['sh', '-c', `${newKey('office', 'registrar')} > ${dump}`]);
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      smallDisk(host, DATA, '120m');
      run(host, ['install', '-d', '-o', AS.user, '/run/sks']);
      // TCP gives up within seconds.
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5', 'net.ipv4.tcp_syn_retries=2']);
      configure(host);
      const peers = SERVERS.filter((name) => name !== host.name);
      writeFile(host, '/etc/sks/membership', peers.map((name) => `${name} 11370\n`).join(''));
      run(host, ['sh', '-ec', `cd ${DATA}; sks build ${dump}; sks pbuild`], AS);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'registry') return;
    startPart(lab, host, 'db');
    await lab.sleep(1);
    startPart(lab, host, 'recon');
  },
  ready: (lab) =>
    lab.until('all listen', () =>
      SERVERS.every((name) => lab.ask(lab.host(name), ['ss', '-Hltn', 'sport = 11370'])),
    ),
  load(lab) {
    const errands = SERVERS.map((name) => [`send a key to ${name}`, send(name, 'notary$i')]);
    runErrands(lab, lab.host('registry'), Object.fromEntries(errands), { everySeconds: 4 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { settleSeconds: 12 }),
    'healthy-bulk-upload': planned(
      'sixty keys sent to keys2 in a row',
      (lab) => {
        const script = `for i in $(seq 60); do ${send('keys2', 'clerk$i')}; done`;
        lab.start(lab.host('registry'), ['bash', '-c', script], { log: null });
      },
      { seconds: 25 },
    ),
    crash: crash('keys1', TIMES),
    // Long enough for a peer to give up waiting.
    pause: pause('keys2', { ...TIMES, seconds: 60 }),
    isolate: cutOff('keys3', TIMES),
    'cut-pair': cutPair('keys1', 'keys3', {
      also: ['network-partition'],
      culpritsAccepted: ['keys1', 'keys3'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('keys2', {
      spoil: (_lab, host) => run(host, ['chown', '-R', 'root:', `${DATA}/DB`, `${DATA}/PTree`]),
      mend: (_lab, host) => run(host, ['chown', '-R', `${AS.user}:`, DATA]),
    }),
    'disk-full': {
      ...fillDisk('keys3', DATA, TIMES),
      fault: `${DATA} of {culprits} filled to the last byte, later freed, and the server killed and started`,
      // Berkeley DB maps files with holes; a write into one on a full disk would kill it without a word.
      leadUp: (_lab, [host]) =>
        run(host, ['sh', '-ec', `for f in ${DATA}/*/__db.*; do fallocate -l $(stat -c %s $f) $f; done`]),
      heal: async (lab, [host]) => {
        run(host, ['rm', `${DATA}/ballast`]);
        await stopBy('SIGKILL', 'sks')(lab, host);
        await lab.startHost(host);
      },
    },
    'recon-crash': {
      ...crash('keys3', { match: 'recon', ...TIMES }),
      heal: (lab, [host]) => startPart(lab, host, 'recon'),
    },
    'name-unknown': {
      fault: '{culprits} restarted, and resolves no name but its own; later it does again',
      pattern: 'dns-failure',
      pick: 'keys1',
      ...TIMES,
      inject: async (lab, [host]) => {
        forgetNames(host);
        await terminate(lab, host);
        await lab.startHost(host);
      },
      heal: (_lab, [host]) => recallNames(host),
    },
  },
};

const startPart = (lab, host, part) =>
  lab.start(host, ['sks', '-stdoutlog', part], { ...AS, log: `${host.name}/${part}.log` });

/** A shell command that makes a key in a key ring and prints it. */
function newKey(ring, owner, options = '') {
  const address = `${owner}@${ring}.example`;
  const gpg = `gpg --homedir /srv/${ring} --batch --quiet ${options}`;
  return `mkdir -p -m 700 /srv/${ring}; ${gpg} --passphrase '' --quick-gen-key ${address} ed25519 && ${gpg} --export ${address}`;
}

function send(server, owner) {
  return `${newKey(server, owner, '--armor')} | curl -sSf -m 5 --data-urlencode keytext@- http://${server}:11371/pks/add`;
}

function configure(host) {
  const text = `hostname: ${host.name}
hkp_address: 0.0.0.0
recon_address: 0.0.0.0
gossip_interval: 0.08
disable_mailsync:
pagesize: 16
ptree_pagesize: 16
`;
  writeFile(host, SETTINGS, text);
}
