// Faults, each as a scenario's parts: what it is, how it is done and undone, and the truth about it.
// `pick` is a host's name, several, or a function of the lab that says which (the leader, say).
// `{culprits}` in `fault` stands for the picked hosts. `truth` overrides any part of a scenario.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { pidsOn, run, signal } from './network.mjs';

const CGROUPS = '/sys/fs/cgroup/blkio';
const FAKETIME = '/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1';

/** The library that gives a process a wrong clock. Without it the loader only warns, and a fault would be recorded that never was. */
export function faketime() {
  if (!existsSync(FAKETIME)) throw new Error('a wrong clock needs libfaketime: apt-get install libfaketime');
  return FAKETIME;
}

/** A host's link goes down and comes back. */
export const cutOff = (pick, truth = {}) => ({
  fault: 'link of {culprits} down, then up again',
  pattern: 'network-partition',
  pick,
  ...truth,
  inject: (_lab, hosts) => setLinks(hosts, 'down'),
  heal: (_lab, hosts) => setLinks(hosts, 'up'),
});

/** What `from` sends no longer arrives at the picked host; the other direction works. */
export const oneWay = (pick, from, truth = {}) => ({
  fault: `packets from ${from.join(', ')} to {culprits} dropped, not the other way round`,
  pattern: 'asymmetric-partition',
  pick,
  ...truth,
  inject: (lab, hosts) => drop(lab, hosts, '-A', from),
  heal: (lab, hosts) => drop(lab, hosts, '-D', from),
});

/** One pair of hosts no longer reaches each other; both reach everyone else. */
export const cutPair = (pick, other, truth = {}) => ({
  fault: `no packets between {culprits} and ${other}`,
  pattern: 'asymmetric-partition',
  pick,
  ...truth,
  inject: (lab, hosts) => dropBetween(lab, hosts, '-A', other),
  heal: (lab, hosts) => dropBetween(lab, hosts, '-D', other),
});

/** A host's link goes down and comes back, again and again. */
export const flap = (pick, { times = 5, downSeconds = 7, upSeconds = 6, ...truth } = {}) => ({
  fault: `link of {culprits} ${times} times down for ${downSeconds} s and up for ${upSeconds} s`,
  pattern: 'membership-flapping',
  also: ['network-partition'],
  pick,
  seconds: 0,
  ...truth,
  inject: async (lab, hosts) => {
    for (let i = 0; i < times; i += 1) {
      setLinks(hosts, 'down');
      await lab.sleep(downSeconds);
      setLinks(hosts, 'up');
      await lab.sleep(upSeconds);
    }
  },
  heal: () => {},
});

/** SIGKILL to a host's processes (those whose command line holds `match`), later started again. */
export const crash = (pick, { match = '', ...truth } = {}) => ({
  fault: `kill -9 ${match || 'all processes'} on {culprits}, later started again`,
  pattern: 'node-crash',
  pick,
  ...truth,
  inject: (_lab, hosts) => signalAll(hosts, 'SIGKILL', match),
  heal: (lab, hosts) => Promise.all(hosts.map((host) => lab.startHost(host))),
});

/** SIGSTOP to a host's processes, later SIGCONT. */
export const pause = (pick, { match = '', ...truth } = {}) => ({
  fault: `SIGSTOP ${match || 'all processes'} on {culprits}, later SIGCONT`,
  pattern: 'process-pause',
  pick,
  ...truth,
  inject: (_lab, hosts) => signalAll(hosts, 'SIGSTOP', match),
  heal: (_lab, hosts) => signalAll(hosts, 'SIGCONT', match),
});

/** A host's processes are killed; `spoil` breaks their files, and each of several starts fails until `mend`. */
export const crashLoop = (pick, { spoil, mend, match = '', times = 5, everySeconds = 4, ...truth }) => ({
  fault: `kill -9 on {culprits}, its files broken, started ${times} times in vain, later mended and started`,
  pattern: 'crash-loop',
  also: ['node-crash'],
  pick,
  seconds: 1,
  ...truth,
  inject: async (lab, hosts) => {
    signalAll(hosts, 'SIGKILL', match);
    await lab.sleep(1);
    for (const host of hosts) await spoil(lab, host);
    for (let i = 0; i < times; i += 1) {
      for (const host of hosts) await lab.startHost(host);
      await lab.sleep(everySeconds);
    }
  },
  heal: async (lab, hosts) => {
    signalAll(hosts, 'SIGKILL', match);
    await lab.sleep(1);
    for (const host of hosts) await mend(lab, host);
    for (const host of hosts) await lab.startHost(host);
  },
});

/** A host is started anew with a clock that is `seconds` off, and later with the right one. */
export const skewClock = (pick, offset, { stop = (_lab, host) => stopGently(host), ...truth } = {}) => ({
  fault: `{culprits} restarted with its clock ${offset} s off, later restarted with the right one`,
  pattern: 'clock-skew',
  pick,
  ...truth,
  inject: (lab, hosts) =>
    restartWith(lab, hosts, stop, {
      LD_PRELOAD: faketime(),
      FAKETIME: `${offset > 0 ? '+' : ''}${offset}`,
      DONT_FAKE_MONOTONIC: '1',
    }),
  heal: (lab, hosts) => restartWith(lab, hosts, stop, {}),
});

/** The disk takes one write a second from a host's processes: the machine's, or the one at the host's `path`. */
export const slowDisk = (pick, { match = '', path, ...truth } = {}) => ({
  fault: 'disk of {culprits} limited to one write a second',
  pattern: 'slow-disk',
  pick,
  seconds: 30,
  ...truth,
  inject: (_lab, hosts) => {
    for (const host of hosts) {
      const group = `${CGROUPS}/lab-${host.holder.pid}`;
      const device = deviceOf(path ? `/proc/${host.holder.pid}/root${path}` : host.dir);
      mkdirSync(group);
      writeFileSync(`${group}/blkio.throttle.write_iops_device`, `${device} 1`);
      moveProcesses(host, match, group);
    }
  },
  heal: (_lab, hosts) => {
    for (const host of hosts) {
      moveProcesses(host, match, CGROUPS);
      rmdirSync(`${CGROUPS}/lab-${host.holder.pid}`);
    }
  },
});

/** Fills the small disk (see `smallDisk`) at `path` of the picked host. */
export const fillDisk = (pick, path, truth = {}) => ({
  fault: `${path} of {culprits} filled to the last byte, later freed`,
  pattern: 'disk-full',
  pick,
  ...truth,
  inject: (_lab, hosts) => {
    for (const host of hosts) run(host, ['sh', '-c', `cat /dev/zero > ${path}/ballast 2>/dev/null || true`]);
  },
  heal: (_lab, hosts) => {
    for (const host of hosts) run(host, ['rm', '-f', `${path}/ballast`]);
  },
});

/** No fault: each host in turn is stopped as an operator would (`stop`, else SIGTERM), and started again. */
export const restartEach = (names, { stop = (_lab, host) => stopGently(host), settleSeconds = 8 } = {}) => ({
  fault: `none: planned restart of ${names.join(', ')}, one after the other`,
  pattern: 'none',
  pick: [],
  seconds: 2,
  inject: async (lab) => {
    for (const host of names.map((name) => lab.host(name))) {
      lab.say(`planned restart of ${host.name}`);
      await stop(lab, host);
      await lab.sleep(1);
      await lab.startHost(host);
      await lab.sleep(settleSeconds);
    }
  },
  heal: () => {},
});

/** No fault: something an operator does or a busy day brings. */
export const planned = (what, inject, more = {}) => ({
  fault: `none: ${what}`,
  pattern: 'none',
  pick: [],
  seconds: 10,
  ...more,
  inject,
  heal: () => {},
});

/** Address space in use by the largest of a host's processes, in bytes. */
export function memoryOf(host, match = '') {
  const sizes = pidsOn(host, match).map(
    (pid) => Number(readFileSync(`/proc/${pid}/statm`, 'utf8').split(' ')[0]) * 4096,
  );
  return Math.max(...sizes);
}

/** Limits a resource (as `prlimit` names it) of the processes that run on a host, as their own user. */
export function limit(host, resource, value, match = '') {
  for (const pid of pidsOn(host, match)) {
    const { uid, gid } = statSync(`/proc/${pid}`);
    execFileSync('prlimit', ['--pid', String(pid), `--${resource}=${value}`], { uid, gid });
  }
}

/** Mounts a tmpfs of `size` (as mount takes it) at `path` on a host, writable for all. */
export function smallDisk(host, path, size) {
  run(host, ['mkdir', '-p', path]);
  run(host, ['mount', '-t', 'tmpfs', '-o', `size=${size},mode=1777`, 'tmpfs', path]);
}

/** SIGTERM to a host's processes, waiting up to 15 s for their end. */
export async function stopGently(host) {
  signal(host, 'SIGTERM');
  for (let i = 0; i < 75 && pidsOn(host).length > 0; i += 1) await new Promise((r) => setTimeout(r, 200));
}

async function restartWith(lab, hosts, stop, env) {
  for (const host of hosts) {
    await stop(lab, host);
    host.env = env;
    await lab.startHost(host);
  }
}

function moveProcesses(host, match, group) {
  for (const pid of pidsOn(host, match)) writeFileSync(`${group}/cgroup.procs`, String(pid));
}

/** The number of the device that a path is on, as `major:minor`. */
function deviceOf(path) {
  const { dev } = statSync(path);
  return `${dev >> 8}:${dev & 255}`;
}

function signalAll(hosts, name, match) {
  for (const host of hosts) signal(host, name, match);
}

function setLinks(hosts, state) {
  for (const host of hosts) run(host.network, ['ip', 'link', 'set', host.port, state]);
}

function drop(lab, hosts, action, from) {
  for (const host of hosts)
    for (const name of from) run(host, ['iptables', action, 'INPUT', '-s', lab.host(name).ip, '-j', 'DROP']);
}

function dropBetween(lab, hosts, action, other) {
  drop(lab, hosts, action, [other]);
  drop(
    lab,
    [lab.host(other)],
    action,
    hosts.map((host) => host.name),
  );
}

/** A command line that opens `count` connections to a port of a host and keeps them. */
export const leak = (host, port, count) => [
  'bash',
  '-c',
  `for i in $(seq ${count}); do exec {fd}<>/dev/tcp/${host.ip}/${port}; done; exec -a leak sleep 300`,
];
