// distcc: three compile servers, and two workstations that have them compile their C files.
import { misconfigured } from '../changes.mjs';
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
import { terminate } from '../operations.mjs';

const SERVERS = ['farm1', 'farm2', 'farm3'];
const DESKS = ['desk1', 'desk2'];
const FILES = ['motor', 'brake', 'panel'];
const OPTIONS = '/srv/options';
const SCRATCH = '/srv/scratch';
const LOG = '/var/log/distccd.log';
// A client leaves a server alone for a minute after it failed, unless told otherwise.
const CLIENT = 'DISTCC_DIR=/srv/distcc DISTCC_BACKOFF_PERIOD=15 DISTCC_IO_TIMEOUT=15';
const BUILD = `cd /srv && ${CLIENT} make -sB -j3 CC='distcc gcc' ${FILES.map((name) => `${name}.o`).join(' ')}`;
const TIMES = { seconds: 35, after: 20 };

export const system = {
  name: 'distcc',
  packages: ['distcc', 'gcc', 'make'],
  version: ['distccd', '--version'],
  logFormat:
    'distccd and distcc: "program[pid] (function) message", without times; the builds: "YYYY-MM-DD HH:MM:SS.mmm LEVEL errand: message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...DESKS], { own: ['/srv', '/var/log'], reaps: true });
    lab.shareNames();
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, LOG, `${host.name}/distccd.log`);
      run(host, ['install', '-o', 'distccd', '-m', '644', '/dev/null', LOG]);
      smallDisk(host, SCRATCH, '16m');
      configure(lab, host);
    }
    for (const host of DESKS.map(lab.host)) {
      lab.node(host.name, host);
      writeFile(host, '/srv/distcc/hosts', `--randomize ${SERVERS.map((name) => `${name}/2`).join(' ')}\n`);
      for (const name of FILES)
        writeFile(host, `/srv/${name}.c`, `int ${name}(int n) { return n * n + 1; }\n`);
    }
  },
  startHost(lab, host) {
    if (DESKS.includes(host.name)) return;
    const distccd = `distccd --pid-file=/srv/distccd.pid --log-file=${LOG} --daemon $(cat ${OPTIONS})`;
    lab.start(host, ['sh', '-c', distccd], { env: { TMPDIR: SCRATCH }, log: `${host.name}/start.log` });
  },
  ready: (lab) =>
    lab.until('all servers listen', () =>
      SERVERS.every((name) => lab.ask(lab.host(name), ['ss', '-Htln', 'sport = 3632'])),
    ),
  load(lab) {
    // What distcc warns of belongs in the log of the builds, also when they succeed.
    for (const host of DESKS.map(lab.host)) {
      const errands = { 'build the firmware': `${BUILD} 2>>${lab.logOf(host)}` };
      runErrands(lab, host, errands, { everySeconds: 2, patience: 60 });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate }),
    'healthy-steady': planned('nothing but the usual builds', () => {}, { seconds: 20 }),
    crash: crash('farm1', TIMES),
    pause: pause('farm2', TIMES),
    isolate: cutOff('farm3', TIMES),
    'cut-pair': cutPair('desk1', 'farm2', {
      also: ['network-partition'],
      culpritsAccepted: ['desk1', 'farm2'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('farm3', {
      after: 20,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's,/24,/244,', OPTIONS]),
      mend: configure,
    }),
    'disk-full': fillDisk('farm1', SCRATCH, TIMES),
    'clients-not-allowed': misconfigured(
      'farm2',
      {
        what: 'it allows the clients of another network alone',
        make: (_lab, host) => run(host, ['sed', '-i', 's,--allow [^ ]*,--allow 10.91.1.0/24,', OPTIONS]),
        undo: configure,
      },
      { pattern: 'tls-auth-failure', ...TIMES },
    ),
    'unknown-name': {
      fault: '{culprits} resolves no name but its own, later all again',
      pattern: 'dns-failure',
      pick: 'desk2',
      ...TIMES,
      inject: (_lab, [host]) => forgetNames(host),
      heal: (_lab, [host]) => recallNames(host),
    },
  },
};

function configure(_lab, host) {
  writeFile(
    host,
    OPTIONS,
    `--allow ${host.ip.replace(/\d+$/, '0/24')} --listen ${host.ip} --nice 10 --jobs 4\n`,
  );
}
