// Redis and its sentinel on each of three whole machines, by Debian's units. The logs are the journal and /var/log/redis.

import { cutOff } from '../faults.mjs';
import {
  addMachines,
  append,
  boot,
  copyVarLog,
  inside,
  journal,
  onDisk,
  operate,
  override,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  signalled,
  startVisits,
  steady,
  unhurried,
} from '../machines.mjs';
import { run } from '../network.mjs';

const HOSTS = ['cache1', 'cache2', 'cache3'];
const UNIT = 'redis-server';
const DATA = '/var/lib/redis';
const MASTER =
  '$(timeout 1 redis-cli -h $(shuf -n1 -e cache1 cache2 cache3) -p 26379 sentinel get-master-addr-by-name mymaster | head -1)';

export const system = {
  name: 'redis-systemd',
  packages: [...PACKAGES, 'redis-server', 'redis-sentinel', 'redis-tools'],
  version: ['redis-server', '--version'],
  logFormat: "journalctl -o short-iso-precise of whole machines; Redis's and the sentinels' own files",
  async prepare(lab) {
    await addMachines(lab, Object.fromEntries(HOSTS.map((name) => [name, [UNIT, 'redis-sentinel']])), {
      syncing: ['cache2'],
      collect: (host, save) => {
        save(`${host.name}/journal.txt`, journal(host, 'short-iso-precise'));
        copyVarLog(host, save, 'redis');
      },
    });
    const first = lab.host('cache1');
    for (const host of lab.hosts()) {
      run(host, ['mount', '-t', 'tmpfs', '-o', 'size=200m,mode=750', 'tmpfs', `${host.root}${DATA}`]);
      onDisk(
        host,
        `chown redis: ${DATA}; sed -i 's/mymaster 127.0.0.1/mymaster ${first.ip}/; s/mymaster 30000/mymaster 5000/; s/mymaster 180000/mymaster 20000/' /etc/redis/sentinel.conf`,
      );
      append(
        host,
        '/etc/redis/redis.conf',
        `bind 0.0.0.0\nprotected-mode no\nrepl-timeout 20\n${lab.scenario.settings ?? ''}${host === first ? '' : `replicaof ${first.ip} 6379\n`}`,
      );
      lab.node(host.name, host, host.name);
    }
  },
  startHost: boot,
  ready: (lab) =>
    lab.until(
      'two replicas',
      () =>
        lab.ask(lab.host('bastion'), ['redis-cli', '-h', 'cache1', 'info', 'replication'])?.match(/online/g)
          ?.length === 2,
    ),
  load(lab) {
    startVisits(lab);
    onBastion(lab, `for i in $(seq 900); do timeout 1 redis-cli -h ${MASTER} set k$i $i; sleep 0.3; done`);
  },
  scenarios: unhurried({
    'healthy-rolling-restart': rolling(
      'systemctl restart of server and sentinel',
      ['cache3', 'cache2'],
      (lab, host) => operate(lab, host, `systemctl restart ${UNIT} redis-sentinel`),
    ),
    'healthy-rolling-reboot': rolling(
      'planned reboot (of the master after SENTINEL FAILOVER)',
      HOSTS.toReversed(),
      async (lab, host) => {
        if (host.name === 'cache1') {
          await operate(lab, host, 'redis-cli -p 26379 sentinel failover mymaster');
          await lab.sleep(15);
        }
        await reboot(lab, host);
      },
    ),
    'healthy-steady': steady(),
    'master-killed': signalled('cache1', UNIT, 'KILL', {
      fault:
        'kill -9 redis-server on {culprits}, the master, whose unit has Restart=no; later started by the operator',
      setUp: (lab) => {
        for (const host of lab.hosts()) override(host, UNIT, 'Restart=no');
      },
    }),
    'master-pause': signalled('cache1', UNIT, 'STOP', {
      fault: 'SIGSTOP redis-server on {culprits}, the master, later SIGCONT',
    }),
    'isolate-master': cutOff('cache1', { also: ['split-brain'] }),
    'power-loss': powerLoss('cache3'),
    'start-limit-hit': {
      fault:
        'redis-server on {culprits} restarted with a mistyped setting, until systemd gives up; later mended',
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: 'cache3',
      inject: (lab, [host]) => {
        append(host, '/etc/redis/redis.conf', 'maxmemory-polcy allkeys-lru\n');
        return operate(lab, host, `systemctl restart ${UNIT}`);
      },
      heal: (lab, [host]) =>
        operate(
          lab,
          host,
          'sed -i s/polcy/policy/ /etc/redis/redis.conf',
          `systemctl reset-failed ${UNIT}`,
          `systemctl start ${UNIT}`,
        ),
    },
    'memory-max': {
      fault:
        'the data outgrows MemoryMax=48M of redis-server on {culprits}, a replica: the kernel kills it at each resynchronisation; later the limit is raised',
      pattern: 'memory-exhaustion',
      also: ['crash-loop', 'node-crash'],
      pick: 'cache3',
      notes:
        'The machine has no kernel log, and under cgroup v1 systemd does not report OOM kills: the logs show SIGKILL, not its cause.',
      seconds: 40,
      setUp: (lab) => override(lab.host('cache3'), UNIT, 'MemoryMax=48M'),
      inject: (lab) =>
        onBastion(
          lab,
          'for i in $(seq 60); do head -c 1000000 /dev/zero | redis-cli -h cache1 -x set page$i; done',
        ),
      heal: (lab, [host]) =>
        operate(
          lab,
          host,
          `systemctl set-property ${UNIT} MemoryMax=1G`,
          `systemctl reset-failed ${UNIT}`,
          `systemctl start ${UNIT}`,
        ),
    },
    'stop-times-out': {
      fault: `${DATA} of {culprits}, a replica, is full when the operator restarts it: it cannot save and will not end, and systemd kills it; later freed`,
      pattern: 'disk-full',
      also: ['node-crash'],
      pick: 'cache3',
      seconds: 15,
      setUp: (lab) => override(lab.host('cache3'), UNIT, 'TimeoutStopSec=15'),
      inject: (lab, [host]) => {
        inside(host, `cat /dev/zero > ${DATA}/ballast || true`);
        return operate(lab, host, `systemctl restart ${UNIT}`);
      },
      heal: (lab, [host]) => operate(lab, host, `rm ${DATA}/ballast`),
    },
    'disk-full': {
      fault: `${DATA} of {culprits}, the master, filled to the last byte, so that snapshots fail; later freed`,
      pattern: 'disk-full',
      also: ['node-crash'],
      notes:
        'Made a replica by the failover, it aborts over its failed snapshot, which may be just after the disk is freed.',
      pick: 'cache1',
      settings: 'save 15 1\n',
      seconds: 40,
      inject: (_lab, [host]) => inside(host, `cat /dev/zero > ${DATA}/ballast || true`),
      heal: (lab, [host]) => operate(lab, host, `rm ${DATA}/ballast`),
    },
  }),
};

const onBastion = (lab, script) => lab.start(lab.host('bastion'), ['bash', '-c', script], { log: null });
