// sanlock: three hypervisors that keep their leases on a shared disk, which a storage server exports by NBD.
import { fileURLToPath } from 'node:url';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const LIMITS_KEPT = fileURLToPath(new URL('../services/limits-kept.c', import.meta.url));
const HOSTS = ['hv1', 'hv2', 'hv3'];
const IMAGE = '/srv/leases.img';
const DISK = '/srv/san/leases';
const DAEMON = 'sanlock daemon';
const GUEST = 'sleep 900';
const LEASES = ['metadata', ...HOSTS.map((name) => `guest-${name}`)];
// A lease is renewed every 4 s and lost after 16 s: a fifth of the default.
const IO_TIMEOUT = '2';
const EXPORT = `nbdkit -f --log=stderr --filter=error --filter=rate file ${IMAGE}
  error=EIO error-rate=100% error-file=/srv/broken rate=1G rate-file=/srv/rate burstiness=0.1`;
const LONG = { seconds: 30, after: 10 };

const lease = (name, path = DISK) => `pool:${name}:${path}:${(LEASES.indexOf(name) + 1) * 2 ** 20}`;
const lockspace = (host) => `pool:${host.id ?? HOSTS.indexOf(host.name) + 1}:${DISK}:0`;
const holding = (name, command) => `sanlock client command -r ${lease(name)} -c /bin/${command}`;
const agentLog = (host) => ({ log: `${host.name}/agent.log` });

/** After the fault, hosts that have lost the lockspace join it again, as their manager would have them. */
const rejoined = (scenario) => ({
  ...LONG,
  ...scenario,
  heal: async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(5);
    await Promise.all(HOSTS.map(lab.host).map(lab.startHost));
  },
});

export const system = {
  name: 'sanlock',
  packages: ['sanlock', 'nbdkit', 'libnbd-bin', 'fuse3', 'gcc'],
  version: ['sanlock', 'version'],
  logFormat:
    'sanlock.log: "date time uptime [thread]: message", warnings and worse, without level; agent.log: "time LEVEL message"; nbdkit: no times',
  async prepare(lab) {
    await lab.addHosts(['san', ...HOSTS], { own: ['/srv', '/run', '/var/log'], reaps: true });
    lab.shareNames();
    const san = lab.host('san');
    lab.node('san', san);
    run(san, ['truncate', '-s', '8M', IMAGE]);
    run(san, ['sanlock', 'direct', 'init', '-s', `pool:0:${IMAGE}:0`, '-o', IO_TIMEOUT]);
    for (const name of LEASES) run(san, ['sanlock', 'direct', 'init', '-r', lease(name, IMAGE)]);
    for (const host of HOSTS.map(lab.host)) {
      run(host, ['mkdir', '/srv/san', '/run/sanlock']);
      run(host, ['gcc', '-shared', '-fPIC', '-o', '/srv/limits.so', LIMITS_KEPT]);
      lab.node(host.name, host, host.name);
      lab.collect(host, '/var/log/sanlock.log', `${host.name}/sanlock.log`);
    }
  },
  startHost: (lab, host) => (host.name === 'san' ? startStorage(lab, host) : startHypervisor(lab, host)),
  load(lab) {
    const update = `for try in $(seq 8); do said=$(${holding('metadata', 'true')} 2>&1) && exit; sleep 0.$((RANDOM % 5 + 2)); done; echo "$said"; exit 1`;
    const agent = { start: (host, argv) => lab.start(host, argv, agentLog(host)) };
    for (const host of HOSTS.map(lab.host))
      runErrands(agent, host, { 'update pool metadata': update }, { everySeconds: 4 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop: leave, settleSeconds: 4 }),
    'healthy-guest-moved': planned(
      'the guest of hv1 is shut down and started on hv2',
      async (lab) => {
        await stopBy('SIGTERM', GUEST)(lab, lab.host('hv1'));
        await lab.sleep(3);
        lab.start(lab.host('hv2'), holding('guest-hv1', GUEST).split(' '), { log: null });
      },
      { seconds: 20, after: 8 },
    ),
    'holder-crash': {
      ...crash('hv2', {
        fault:
          'kill -9 all processes on {culprits} while it holds the lease of the metadata, later started again',
        ...LONG,
      }),
      leadUp: async (lab, [host]) => {
        const hold = `until ${holding('metadata', 'sleep 5')}; do sleep 0.2; done`;
        lab.start(host, ['sh', '-c', hold], { log: null });
        await lab.until('the lease is held', () => client(lab, host, 'status')?.includes(':metadata:'));
        await lab.sleep(1);
      },
      heal: async (lab, [host]) => {
        await lab.startHost(host);
        system.load({ ...lab, start: (on, ...rest) => on === host && lab.start(on, ...rest) });
      },
    },
    'daemon-pause': rejoined(pause('hv1', { match: DAEMON })),
    'isolate-host': rejoined(cutOff('hv3')),
    'one-way': rejoined(
      oneWay('hv2', ['san'], { also: ['network-partition'], culpritsAccepted: ['hv2', 'san'] }),
    ),
    'storage-crash': rejoined(crash('san')),
    'storage-errors': rejoined({
      fault: 'the disk that {culprits} exports answers every request with an I/O error, later works again',
      pattern: 'disk-failure',
      pick: 'san',
      inject: (_lab, [host]) => run(host, ['touch', '/srv/broken']),
      heal: (_lab, [host]) => run(host, ['rm', '/srv/broken']),
    }),
    'storage-slow': rejoined({
      fault: 'the disk that {culprits} exports limited to 6 Mbit a second, later lifted',
      pattern: 'slow-disk',
      also: ['latency-spike'],
      pick: 'san',
      inject: (_lab, [host]) => writeFile(host, '/srv/rate', '6M\n'),
      heal: (lab, [host]) => {
        writeFile(host, '/srv/rate', '1G\n');
        // nbdkit reads the file every 10 s.
        return lab.sleep(12);
      },
    }),
    'lockspace-overwritten': rejoined({
      fault: 'the lockspace on the disk of {culprits} overwritten with random bytes, later made anew',
      pattern: 'data-corruption',
      pick: 'san',
      inject: (_lab, [host]) =>
        run(host, `dd if=/dev/urandom of=${IMAGE} bs=4k count=1 conv=notrunc`.split(' ')),
      heal: (_lab, [host]) =>
        run(host, ['sanlock', 'direct', 'init', '-s', `pool:0:${IMAGE}:0`, '-o', IO_TIMEOUT]),
    }),
    'host-id-twice': {
      fault: '{culprits} restarted with the host id of hv1, later with its own',
      pattern: 'duplicate-node-id',
      pick: 'hv3',
      culpritsAccepted: ['hv3', 'hv1'],
      seconds: 12,
      after: 10,
      inject: (lab, [host]) => restartWithId(lab, host, 1),
      heal: (lab, [host]) => restartWithId(lab, host, undefined),
    },
  },
};

const client = (lab, host, ...words) => lab.ask(host, ['sanlock', 'client', ...words], { seconds: 5 });

async function startStorage(lab, host) {
  lab.start(host, EXPORT.split(/\s+/));
  await lab.until('the disk is exported', () => lab.ask(host, ['ss', '-Hltn', 'sport = 10809']));
}

/** What runs is left alone. Never with a watchdog (`-w 0`): that would reset the machine. */
async function startHypervisor(lab, host) {
  if (lab.ask(host, ['dd', `if=${DISK}`, 'of=/dev/null', 'count=1', 'iflag=direct']) === undefined) {
    signal(host, 'SIGKILL', 'nbdfuse');
    lab.ask(host, ['umount', '-l', '/srv/san']);
    lab.start(host, ['nbdfuse', '-C', '1', DISK, 'nbd://san'], agentLog(host));
    await lab.until('the disk is there', () => lab.ask(host, ['ls', DISK]));
  }
  if (pidsOn(host, DAEMON).length === 0) {
    lab.start(
      host,
      `env LD_PRELOAD=/srv/limits.so ${DAEMON} -w 0 -h 0 -l 0 -U root -G root -e ${host.name}`.split(' '),
      agentLog(host),
    );
    await lab.until('the daemon answers', () => client(lab, host, 'status') !== undefined);
  }
  if (client(lab, host, 'inq_lockspace', '-s', lockspace(host)) === undefined) {
    const add = ['sanlock', 'client', 'add_lockspace', '-s', lockspace(host), '-o', IO_TIMEOUT];
    await new Promise((resolve) => lab.start(host, add, agentLog(host)).once('exit', resolve));
  }
  if (pidsOn(host, GUEST).length === 0)
    lab.start(host, holding(`guest-${host.name}`, GUEST).split(' '), agentLog(host));
}

/** The guest is shut down, the lockspace left, the daemon ended. */
async function leave(lab, host) {
  await stopBy('SIGTERM', GUEST)(lab, host);
  await lab.sleep(1);
  client(lab, host, 'shutdown', '-f', '1');
  await lab.until('the daemon has ended', () => pidsOn(host, DAEMON).length === 0);
}

async function restartWithId(lab, host, id) {
  await leave(lab, host);
  host.id = id;
  await lab.startHost(host);
}
