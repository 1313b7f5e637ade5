// HTCondor: a central manager, a submit host, three execute hosts, an observatory that has its exposures calibrated.
// Hosts know each other by tokens. Log levels are the default ones; updates, leases and negotiation take seconds, not minutes.
// conda-forge's `htcondor` has no daemons and Debian 12 no `condor`: that of Debian 13 is unpacked, and only the hosts see it.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, pidsOn, run, signal, writeFile } from '../network.mjs';

const WORKERS = ['exec1', 'exec2', 'exec3'];
const FOLDER = join(tmpdir(), 'lab-trixie-condor');
const UNPACK = `
  work=$(mktemp -d); trap 'rm -rf $work' EXIT; cd $work; mkdir -p lists/partial archives/partial; touch status
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -1)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" > list
  apt="apt-get -qy -o Dir::Etc::sourcelist=$work/list -o Dir::Etc::sourceparts=- -o Dir::Cache=$work"
  apt="$apt -o Dir::State::lists=$work/lists -o Dir::State::status=$work/status"
  $apt update; $apt install --download-only --no-install-recommends condor
  for file in archives/condor_*.deb archives/lib*.deb archives/zlib*.deb archives/openssl-*.deb; do dpkg-deb -x $file root; done
  mv -T root ${FOLDER}`;
const LOGS = [
  ...'Master SharedPort Collector Negotiator Sched Shadow Start'.split(' ').map((name) => `${name}Log`),
  ...[1, 2, 3, 4, 5, 6].map((slot) => `StarterLog.slot1_${slot}`),
];
const KEY = '/etc/condor/passwords.d/POOL';
const TOKEN = '/etc/condor/tokens.d/pool';
const POOL = `
RELEASE_DIR = /usr
LIBEXEC = /usr/libexec/condor
LOCAL_DIR = /srv
RUN = /srv/lock
LOCK = /srv/lock
CONDOR_HOST = central
UID_DOMAIN = observatory
TRUST_UID_DOMAIN = true
TRUST_DOMAIN = central
use SECURITY : recommended_v9_0
SEC_DEFAULT_AUTHENTICATION_METHODS = FS, IDTOKENS
SEC_CLIENT_AUTHENTICATION_METHODS = FS, IDTOKENS
SEC_PASSWORD_DIRECTORY = /etc/condor/passwords.d
SEC_TOKEN_SYSTEM_DIRECTORY = /etc/condor/tokens.d
ENABLE_IPV6 = false
ENABLE_KERNEL_TUNING = false
BASE_CGROUP =
MAIL = /bin/true
CONDOR_DEVELOPERS_COLLECTOR = NONE
RUNBENCHMARKS = false
NUM_CPUS = 3
MEMORY = 3000
UPDATE_INTERVAL = 5
MASTER_UPDATE_INTERVAL = 5
SCHEDD_INTERVAL = 5
NEGOTIATOR_UPDATE_INTERVAL = 5
COLLECTOR_UPDATE_INTERVAL = 5
NEGOTIATOR_INTERVAL = 5
NEGOTIATOR_CYCLE_DELAY = 3
NEGOTIATOR_MIN_INTERVAL = 3
CLASSAD_LIFETIME = 20
ALIVE_INTERVAL = 5
MAXJOBRETIREMENTTIME = 60
STARTER_UPDATE_INTERVAL = 5
`;
const JOB = `
executable = /srv/home/calibrate
arguments = $RANDOM_INTEGER(5,10)
initialdir = /srv/home
transfer_input_files = exposure.fits
should_transfer_files = YES
output = out.$(Cluster).$(Process)
log = jobs.log
request_memory = 200
request_disk = 2M
job_lease_duration = 20
periodic_release = true
`;
const SUBMIT = 'runuser -u vera -- condor_submit /srv/home/calibrate.sub -queue';

export const system = {
  name: 'htcondor',
  packages: ['debian-trixie::condor'],
  version: ['condor_version'],
  logFormat:
    'HTCondor: "MM/DD/YY HH:MM:SS message", a file a daemon; "YYYY-MM-DD HH:MM:SS.mmm LEVEL message" of the script that submits',
  async prepare(lab) {
    if (!existsSync(FOLDER)) execFileSync('sh', ['-ec', UNPACK], { stdio: 'pipe' });
    await lab.addHosts(['central', 'submit', ...WORKERS], { own: ['/srv', '/etc/condor'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) install(lab, host);
    const submit = lab.host('submit');
    writeFile(submit, '/srv/home/calibrate', '#!/bin/sh\nsleep $1\ncksum exposure.fits\n', 0o755);
    writeFile(submit, '/srv/home/exposure.fits', Buffer.alloc(200_000, 'stars'));
    writeFile(submit, '/srv/home/calibrate.sub', JOB);
    run(submit, ['chown', '-R', 'vera', '/srv/home']);
  },
  startHost(lab, host) {
    lab.start(host, ['condor_master', '-f'], { log: null });
  },
  async ready(lab) {
    const known = (kind) => lab.ask(lab.host('central'), ['condor_status', kind, '-af', 'Machine']) ?? '';
    await lab.until('three execute hosts', () => WORKERS.every((name) => known('-startd').includes(name)));
    await lab.until('the schedd', () => known('-schedd'));
  },
  load(lab) {
    const submit = lab.host('submit');
    const start = (host, argv) => lab.start(host, argv, { log: 'submit/calibrate.log' });
    runErrands({ start }, submit, { condor_submit: `${SUBMIT} 2` }, { everySeconds: 2.5 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...WORKERS, 'central'], { stop }),
    'healthy-busy': planned(
      '30 jobs on top of the usual ones',
      (lab) => run(lab.host('submit'), `${SUBMIT} 30`.split(' ')),
      { seconds: 35 },
    ),
    'healthy-drain': planned(
      'exec2 drained and put to use again, then the configuration read anew on all hosts',
      async (lab) => {
        const central = lab.host('central');
        run(central, ['condor_drain', '-graceful', 'slot1@exec2']);
        await lab.sleep(22);
        run(central, ['condor_drain', '-cancel', 'slot1@exec2']);
        await lab.sleep(6);
        for (const host of lab.hosts()) run(host, ['condor_reconfig']);
      },
    ),
    'exec-crash': crash('exec2', { seconds: 40, after: 20 }),
    'central-crash': crash('central', { seconds: 35, after: 25 }),
    'submit-crash': crash('submit', { match: 'condor_', seconds: 35, after: 25 }),
    'exec-pause': pause('exec1', { seconds: 45, after: 20 }),
    'isolate-exec': cutOff('exec3', { seconds: 45, after: 20 }),
    'crash-loop': {
      fault:
        'the startd of {culprits} killed (kill -9) again and again, each time its master had started it anew',
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: 'exec3',
      seconds: 1,
      after: 25,
      inject: async (lab, [host]) => {
        for (let i = 0; i < 4; i += 1) {
          await lab.until('a startd', () => pidsOn(host, 'condor_startd').length > 0);
          await lab.sleep(i === 0 ? 0 : 2);
          signal(host, 'SIGKILL', 'condor_startd');
          await lab.sleep(1);
        }
      },
      heal: () => {},
    },
    'disk-full': fillDisk('exec1', '/srv/execute', { disk: '200m', seconds: 35, after: 20 }),
    'wrong-token': {
      fault: '{culprits} restarted with a token signed by another key, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'exec2',
      seconds: 30,
      after: 20,
      leadUp: (lab, [host]) => stop(lab, host),
      inject: (lab, [host]) => {
        makeToken(host, 'key of the test pool');
        lab.startHost(host);
      },
      heal: async (lab, [host]) => {
        await stop(lab, host);
        makeToken(host);
        lab.startHost(host);
      },
    },
  },
};

function install(lab, host) {
  const role = { central: 'CentralManager', submit: 'Submit' }[host.name] ?? 'Execute';
  const users = 'condor:x:900:900::/srv:/bin/false\nvera:x:1900:1900::/srv/home:/bin/sh\n';
  lab.node(host.name, host, host.name);
  run(host, ['mount', '-t', 'overlay', '-o', `lowerdir=${FOLDER}/usr:/usr`, 'overlay', '/usr']);
  mountFile(host, '/etc/passwd', readFileSync('/etc/passwd', 'utf8') + users);
  // With a /tmp in common, hosts would pass each other's check by file system (FS) and need no token.
  smallDisk(host, '/tmp', '20m');
  writeFile(host, '/etc/condor/condor_config', `${POOL}use ROLE : ${role}\n`);
  run(host, 'install -d -o condor /srv/log /srv/lock /srv/spool /srv/execute'.split(' '));
  if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/execute', lab.scenario.disk);
  makeToken(host);
  for (const log of LOGS) lab.collect(host, `/srv/log/${log}`, `${host.name}/${log}`);
}

/** Gives a host the pool's signing key and a token made with it. */
function makeToken(host, key = 'key of the observatory') {
  writeFile(host, KEY, key, 0o600);
  writeFile(host, TOKEN, run(host, ['condor_token_create', '-identity', 'condor@central']), 0o600);
}

/** Jobs that run are finished first. */
async function stop(lab, host) {
  run(host, ['condor_off', '-peaceful', '-master']);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, 'condor_master').length === 0, 60);
}
