// OpenAFS: three database servers (ptserver and vlserver, each replicated by Ubik); a campus that makes accounts.
import { crash, cutOff, cutPair, pause, planned, restartEach, stopGently } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

/** The first has the lowest address, and so is elected. */
const SERVERS = ['afsdb1', 'afsdb2', 'afsdb3'];
const CELL = 'campus.example';
const PROGRAMS = { ptserver: { log: 'PtLog', port: '7002' }, vlserver: { log: 'VLLog', port: '7003' } };
const KEY = '5a'.repeat(32);
/** Ubik's timers are compiled in: a vote binds for 75 seconds. */
const ELECTION = { seconds: 115, after: 40 };
const LONG = { seconds: 70, after: 35 };
/** Makes an account every two seconds, and logs what the command answered. */
const ACCOUNTS = `for i in $(seq 1 200); do
  pts createuser "s$$n$i" -localauth 2>&1 | while read -r line; do echo "$(date '+%F %T') $line"; done
  sleep 2
done`;

export const system = {
  name: 'openafs',
  packages: ['openafs-dbserver'],
  version: ['dpkg-query', '-W', 'openafs-dbserver'],
  logFormat: 'OpenAFS: "Day Mon DD HH:MM:SS YYYY message"; a script: "date time message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'accounts'], {
      own: ['/etc/openafs', '/var/lib/openafs', '/var/log/openafs'],
    });
    lab.shareNames();
    const servers = SERVERS.map((name) => `${lab.host(name).ip} #${name}\n`).join('');
    for (const host of lab.hosts()) {
      for (const folder of ['/etc/openafs', '/etc/openafs/server']) {
        writeFile(host, `${folder}/ThisCell`, `${CELL}\n`);
        writeFile(host, `${folder}/CellServDB`, `>${CELL} #Campus\n${servers}`);
      }
      run(host, ['mkdir', '-m', '700', '/var/lib/openafs/db', '/var/lib/openafs/local']);
      setKey(host, KEY);
    }
    for (const name of SERVERS) {
      lab.node(name, lab.host(name), `${name}/PtLog`);
      for (const { log } of Object.values(PROGRAMS))
        lab.collect(lab.host(name), `/var/log/openafs/${log}`, `${name}/${log}`);
    }
    lab.node('accounts', lab.host('accounts'));
  },
  startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    for (const program of Object.keys(PROGRAMS))
      lab.start(host, [`/usr/lib/openafs/${program}`], { log: null });
  },
  async ready(lab) {
    const state = (port) => lab.ask(lab.host('accounts'), ['udebug', SERVERS[0], port]) ?? '';
    for (const { port } of Object.values(PROGRAMS))
      await lab.until(`a sync site on port ${port}`, () => /Recovery state 1?[7f]/.test(state(port)), 130);
    // Writes are taken only after the next round of votes.
    const first = ['pts', 'createuser', 'registrar', '-localauth'];
    await lab.until('a first account', () => lab.ask(lab.host('accounts'), first));
  },
  load(lab) {
    lab.start(lab.host('accounts'), ['bash', '-c', ACCOUNTS]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['afsdb3', 'afsdb2'], { settleSeconds: 85 }),
    'healthy-administration': planned(
      'groups made, filled and removed, the databases listed',
      async (lab) => {
        const admin = (command) => run(lab.host('accounts'), [...command.split(' '), '-localauth']);
        for (const group of ['physics', 'history', 'law']) {
          admin(`pts createuser dean-${group}`);
          admin(`pts creategroup ${group} -owner dean-${group}`);
          admin(`pts adduser dean-${group} ${group}`);
          admin('pts listentries');
          admin('vos listvldb');
          await lab.sleep(8);
        }
        admin('pts delete law');
      },
    ),
    'sync-site-crash': crash('afsdb1', ELECTION),
    'isolate-sync-site': cutOff('afsdb1', ELECTION),
    'secondary-pause': pause('afsdb2', LONG),
    'cut-pair': cutPair('afsdb3', 'afsdb1', {
      also: ['network-partition'],
      culpritsAccepted: ['afsdb1', 'afsdb3'],
      ...LONG,
    }),
    'majority-lost': crash(['afsdb2', 'afsdb3'], {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 80,
      after: 100,
    }),
    'other-key': {
      fault: '{culprits} restarted with another key than the cell has, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'afsdb3',
      ...LONG,
      inject: (lab, [host]) => restartWithKey(lab, host, 'c3'.repeat(32)),
      heal: (lab, [host]) => restartWithKey(lab, host, KEY),
    },
  },
};

function setKey(host, key) {
  run(host, ['rm', '-f', '/etc/openafs/server/KeyFileExt']);
  writeFile(host, '/etc/openafs/keytab', keytab(key));
  run(host, ['asetkey', 'add', 'rxkad_krb5', '1', '18', '/etc/openafs/keytab', 'afs@CAMPUS']);
}

/** A Kerberos keytab with one AES-256 key (given in hex), version 1, of afs@CAMPUS: no KDC is needed. */
function keytab(key) {
  const counted = (hex, digits = 4) => (hex.length / 2).toString(16).padStart(digits, '0') + hex;
  const [realm, name] = ['CAMPUS', 'afs'].map((text) => counted(Buffer.from(text).toString('hex')));
  const entry = ['0001', realm, name, '00000001', '00000000', '01', '0012', counted(key)].join('');
  return Buffer.from(`0502${counted(entry, 8)}`, 'hex');
}

async function restartWithKey(lab, host, key) {
  await stopGently(host);
  setKey(host, key);
  await lab.startHost(host);
}
