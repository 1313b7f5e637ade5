// Faults that are only partial ("grey"), or made in another way than in `faults.mjs`, as scenarios like those.
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { cutOff } from './faults.mjs';
import { pidsOn, run, signal } from './network.mjs';

const CGROUPS = '/sys/fs/cgroup/cpu';
const PERIOD_MICROSECONDS = 1_000_000;

/** Of the packets to and from a host, `percent` are lost at random. */
export const losePackets = (pick, percent, truth = {}) => ({
  fault: `${percent} % of the packets to and from {culprits} dropped at random`,
  ...firewall(pick, truth, dropOnTheWay(`-m statistic --mode random --probability ${percent / 100}`)),
});

/** An MTU black hole: packets of more than `bytes` to and from a host are lost, and nobody is told. */
export const loseLargePackets = (pick, bytes, truth = {}) => ({
  fault: `packets of more than ${bytes} bytes to and from {culprits} dropped`,
  ...firewall(pick, truth, dropOnTheWay(`-m length ! --length 0:${bytes}`)),
});

/** A host's firewall rejects all between it and `peers`; TCP with `answer`, as `--reject-with` takes it. */
export const reject = (pick, peers, answer, truth = {}) => ({
  fault: `the firewall of {culprits} rejects all from and to its peers (${answer})`,
  ...firewall(pick, truth, (lab, host) => {
    const addresses = peers.filter((name) => name !== host.name).map((name) => lab.host(name).ip);
    // The answers themselves (resets, ICMP) have to pass.
    return [`INPUT -s ${addresses}`, `OUTPUT -d ${addresses}`].flatMap((way) => [
      [host, `${way} -p tcp ! --tcp-flags RST RST -j REJECT --reject-with ${answer}`],
      [host, `${way} -p udp -j REJECT`],
    ]);
  }),
});

/** What others send to `ports` of a host is dropped; its other ports and the connections that it opens work. */
export const blockPorts = (pick, ports, truth = {}) => ({
  fault: `packets to port ${ports.join(', ')} of {culprits} dropped; its client port works`,
  also: ['asymmetric-partition'],
  ...firewall(pick, truth, (_lab, host) =>
    ['tcp', 'udp'].map((kind) => [host, `INPUT -i eth0 -p ${kind} -m multiport --dports ${ports} -j DROP`]),
  ),
});

/** A host's processes together get `percent` (0.1 at least) of one core, counted by the second. */
export const starve = (pick, percent, truth = {}) => ({
  fault: `processes of {culprits} limited to ${percent} % of a core`,
  pattern: 'process-pause',
  also: ['latency-spike'],
  pick,
  seconds: 40,
  ...truth,
  inject: (_lab, [host]) => {
    const group = groupOf(host);
    mkdirSync(group);
    writeFileSync(`${group}/cpu.cfs_period_us`, String(PERIOD_MICROSECONDS));
    moveTo(group, pidsOn(host));
    writeFileSync(`${group}/cpu.cfs_quota_us`, String(Math.round((PERIOD_MICROSECONDS * percent) / 100)));
  },
  heal: async (lab, [host]) => {
    const group = groupOf(host);
    writeFileSync(`${group}/cpu.cfs_quota_us`, '-1');
    await lab.until(`${group} is empty`, () => {
      const pids = readFileSync(`${group}/cgroup.procs`, 'utf8').match(/\d+/g) ?? [];
      moveTo(CGROUPS, pids);
      return pids.length === 0;
    });
    rmdirSync(group);
  },
});

/** A host loses power: its link goes before its processes, so no peer gets a reset. Later it boots. */
export const reboot = (pick, truth = {}) => ({
  fault: 'power loss of {culprits}: link down, then kill -9 to all; later link up and started again',
  pattern: 'node-crash',
  pick,
  seconds: 35,
  after: 25,
  ...truth,
  inject: (lab, [host]) => {
    // The kernel is to forget the connections of the dead, not to close them once the link is back.
    run(host, ['sysctl', 'net.ipv4.tcp_orphan_retries=1']);
    cutOff(pick).inject(lab, [host]);
    signal(host, 'SIGKILL');
  },
  heal: async (lab, [host]) => {
    cutOff(pick).heal(lab, [host]);
    await lab.sleep(2);
    await lab.startHost(host);
  },
});

/** A `leadUp`: from some seconds before the fault on, the client runs `command(lab, value)` with 4 KB twice a second. */
export const largeWrites = (command) => (lab) => {
  const loop = `for i in $(seq 200); do timeout 3 ${command(lab, 'x'.repeat(4000))}; sleep 0.5; done`;
  lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  return lab.sleep(5);
};

/** A partition by rules of iptables: `rulesOf(lab, host)` gives pairs of a host and a rule for it. */
function firewall(pick, truth, rulesOf) {
  const change =
    (action) =>
    (lab, [host]) => {
      for (const [where, rule] of rulesOf(lab, host)) run(where, ['iptables', action, ...rule.split(' ')]);
    };
  const usual = { pattern: 'network-partition', pick, seconds: 40, after: 20 };
  return { ...usual, ...truth, inject: change('-A'), heal: change('-D') };
}

/** Rules that drop where the packets arrive: a sender would be told of what its own firewall drops. */
function dropOnTheWay(match) {
  return (lab, host) =>
    lab.hosts().map((at) => [at, `INPUT ${at === host ? '-i eth0' : `-s ${host.ip}`} ${match} -j DROP`]);
}

const groupOf = (host) => `${CGROUPS}/lab-${host.holder.pid}`;

function moveTo(group, pids) {
  for (const pid of pids) {
    try {
      writeFileSync(`${group}/cgroup.procs`, String(pid));
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
  }
}
