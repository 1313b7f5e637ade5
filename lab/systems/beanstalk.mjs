// beanstalkd: billing asks for invoices, three workers render them, a dispatcher sends them, a monitor logs statistics.
// Most faults here leave no error line.
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, pause, planned, restartEach, stopGently } from '../faults.mjs';
import { writeFile } from '../network.mjs';

const WORKERS = ['render1', 'render2', 'render3'];
const TIMES = { before: 32, seconds: 40, after: 25 };

export const system = {
  name: 'beanstalk',
  packages: ['beanstalkd', 'python3'],
  version: ['beanstalkd', '-v'],
  logFormat: 'plain text (billing, monitor), logfmt (workers), JSON (dispatch); beanstalkd itself is silent',
  async prepare(lab) {
    await lab.addHosts(['queue', ...WORKERS, 'dispatch', 'monitor', 'billing'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    configure(lab, lab.hosts());
  },
  async startHost(lab, host) {
    if (host.name === 'queue') {
      lab.start(host, ['beanstalkd', '-b', '/srv', '-F']);
      await lab.until('beanstalkd listens', () => lab.ask(host, ['ss', '-Hltn']));
    } else if (host.name !== 'billing') startProgram(lab, host);
  },
  ready: (lab) => lab.sleep(2),
  load: (lab) => startProgram(lab, lab.host('billing')),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...WORKERS, 'dispatch']), before: 32 },
    'healthy-low-demand': change(
      'billing',
      { rate: 0.25 },
      { fault: 'none: demand falls to a tenth for a while', pattern: 'none' },
    ),
    'healthy-batch-import': planned(
      '180 invoices are imported at once and worked off',
      (lab) => startProgram(lab, lab.host('billing'), '180'),
      TIMES,
    ),
    'slow-workers': change(
      WORKERS,
      { effort: 9 },
      {
        fault: '{culprits} take nine times as long for a job, so that the queue grows',
        pattern: 'throughput-collapse',
        also: ['latency-spike', 'message-delay'],
      },
    ),
    'idle-workers': change(
      WORKERS,
      { tube: 'render-v2' },
      {
        fault: '{culprits} watch a wrong tube: they live and report, but take no jobs',
        pattern: 'zombie-process',
        also: ['throughput-collapse', 'message-delay'],
      },
    ),
    'downstream-stall': change(
      'dispatch',
      { blocked: true },
      {
        fault: '{culprits} lives and reports, but takes no jobs; the workers go on',
        pattern: 'zombie-process',
        also: ['throughput-collapse', 'message-delay'],
      },
    ),
    'short-ttr': change(
      'billing',
      { ttr: 1 },
      {
        fault: '{culprits} gives jobs 1 s to run, less than many take: several workers do the same job',
        pattern: 'task-double-claim',
        also: ['message-duplication'],
        culpritsAccepted: ['billing', ...WORKERS],
        settings: { effort: 2.4, rate: 0.9 },
        // Jobs keep their time to run: only quicker work ends those that still go round.
        heal: (lab) => configure(lab, lab.hosts(), { effort: 1.4 }),
      },
    ),
    'ping-pong': change(
      'dispatch',
      { paper: 'Letter' },
      {
        fault: '{culprits} wants a paper size that the workers do not make: the same jobs go to and fro',
        pattern: 'livelock',
        also: ['throughput-collapse', 'message-delay'],
        culpritsAccepted: ['dispatch', ...WORKERS],
      },
    ),
    'connection-leak': change(
      'render2',
      { leak: true },
      {
        fault: '{culprits} opens a connection for each page and closes none, later restarted',
        pattern: 'connection-exhaustion',
        notes: 'No limit is reached: the leak shows in statistics alone.',
        seconds: 60,
        heal: async (lab, [host]) => {
          configure(lab, [host]);
          await stopGently(host);
          await lab.startHost(host);
        },
      },
    ),
    'broker-crash': crash('queue', { ...TIMES, seconds: 25 }),
    'worker-pause': pause('render1', TIMES),
    'isolate-worker': cutOff('render3', TIMES),
  },
};

/** A scenario in which the picked hosts have other settings for a while. */
function change(pick, settings, truth) {
  return {
    pick,
    ...TIMES,
    inject: (lab, hosts) => configure(lab, hosts, settings),
    heal: configure,
    ...truth,
  };
}

function configure(lab, hosts, settings = {}) {
  const text = JSON.stringify({ ...lab.scenario.settings, ...settings });
  for (const host of hosts)
    renameSync(writeFile(host, '/srv/settings.new', text), join(host.dir, 'srv/settings.json'));
}

function startProgram(lab, host, ...rest) {
  const program = new URL(`../services/invoices/${host.name.replace(/\d$/, '')}.py`, import.meta.url);
  lab.start(host, ['/usr/bin/python3', '-B', fileURLToPath(program), ...rest]);
}
