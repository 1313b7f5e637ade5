// Icecream: a scheduler, three compile hosts, and a developer's laptop that has them compile its C files.
// The daemons run with `-vv`: by default they log errors alone.
import { execSync } from 'node:child_process';
import { failsAgain, readOnly } from '../changes.mjs';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { once } from '../once.mjs';
import { leftStopped, terminate } from '../operations.mjs';

const BUILDERS = ['build1', 'build2', 'build3'];
const CACHE = '/srv/cache';
const SOURCE = Array.from(
  { length: 12 },
  (_, i) => `int f${i}(int n) { int s = 0; while (n--) s += n * n % ${i + 3}; return s; }\n`,
).join('');

export const system = {
  name: 'icecream',
  packages: ['icecc', 'gcc'],
  version: ['icecc', '--version'],
  logFormat:
    'Icecream: "[pid] YYYY-MM-DD HH:MM:SS: message"; the builds: "YYYY-MM-DD HH:MM:SS.mmm LEVEL errand: message"',
  async prepare(lab) {
    await lab.addHosts(['scheduler', ...BUILDERS, 'laptop'], {
      own: ['/srv', '/run', '/var/log'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      const log = logOf(host).replace('/var/log', host.name);
      lab.node(host.name, host, log);
      lab.collect(host, logOf(host), log);
      run(host, ['install', '-o', 'icecc', '/dev/null', logOf(host)]);
      smallDisk(host, CACHE, '400m');
    }
    const laptop = lab.host('laptop');
    writeFile(laptop, '/srv/sums.c', SOURCE);
    lab.collect(laptop, '/srv/build.err', 'laptop/build.err');
    await once('icecream', '/usr/lib/icecc/bin', `${laptop.dir}/srv/compiler`, (cwd) =>
      execSync('icecc-create-env /usr/bin/gcc --compression gzip && mv *.tar.gz gcc.tar.gz', {
        cwd,
        stdio: 'pipe',
      }),
    );
  },
  startHost(lab, host) {
    const role =
      host.name === 'scheduler'
        ? 'icecc-scheduler'
        : `iceccd -s scheduler -b ${CACHE}/icecc ${host.name === 'laptop' ? '--no-remote -m 0' : '-m 2'}`;
    lab.start(host, `${role} -n firmware -u icecc -vv -l ${logOf(host)}`.split(' '), { log: null });
  },
  async ready(lab) {
    const links = () =>
      lab.ask(lab.host('scheduler'), ['ss', '-Htn', 'state', 'established', 'sport = 8765']);
    await lab.until('four daemons', () => links()?.split('\n').length >= 4);
    run(lab.host('laptop'), ['sh', '-c', compile('first')], { seconds: 90 });
  },
  load: (lab) => build(lab, ['boot', 'radio', 'sensors']),
  scenarios: {
    // A daemon that lost its scheduler waits 20 to 50 s before it looks for one again.
    'healthy-rolling-restart': { ...restartEach([...BUILDERS, 'scheduler'], { stop: terminate }), after: 55 },
    'healthy-steady': planned('files are compiled, nothing else', () => {}, { seconds: 25 }),
    'healthy-busy': planned(
      'a second build on top of the usual one',
      (lab) => build(lab, ['menu', 'fonts', 'update']),
      { seconds: 20 },
    ),
    'healthy-builder-retired': leftStopped(busiest, { seconds: 20 }),
    'builder-crash': crash(busiest, { seconds: 30 }),
    'scheduler-crash': crash('scheduler', { seconds: 30, after: 35 }),
    'builder-pause': pause(busiest, { seconds: 40 }),
    'isolate-builder': cutOff(busiest, { seconds: 40, after: 35 }),
    'isolate-scheduler': cutOff('scheduler', { seconds: 40, after: 35 }),
    'crash-loop': failsAgain('build2', readOnly(CACHE)),
    'disk-full': fillDisk(busiest, CACHE, { seconds: 35 }),
  },
};

const logOf = (host) => `/var/log/${host.name === 'scheduler' ? 'icecc_scheduler' : 'iceccd'}.log`;
const compile = (name) =>
  `cd /srv && cp sums.c ${name}.c && ICECC_VERSION=/srv/compiler/gcc.tar.gz icecc gcc -O2 -c ${name}.c 2>>build.err`;

function build(lab, names) {
  const errands = Object.fromEntries(names.map((name) => [`compile ${name}.c`, compile(name)]));
  runErrands(lab, lab.host('laptop'), errands, { everySeconds: 2, patience: 60 });
}

/** The scheduler prefers whichever host was fastest; a fault of an idle one might go unnoticed. */
function busiest(lab) {
  const jobs = (name) =>
    Number(lab.ask(lab.host(name), ['grep', '-c', 'Remote compilation', '/var/log/iceccd.log']) ?? 0);
  return BUILDERS.toSorted((a, b) => jobs(b) - jobs(a))[0];
}
