// Faults of leadership, clocks and replication that several systems share, as scenarios like those of `faults.mjs`.
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cutOff, faketime, pause, smallDisk } from './faults.mjs';
import { run } from './network.mjs';

const AWAY = {
  stopped: { maker: pause, pattern: 'process-pause' },
  'cut off': { maker: cutOff, pattern: 'network-partition' },
};

/** Whoever is `leader` (a function of the lab) is away, `how` being a key of AWAY, again and again. All those are culprits. */
export function churn(leader, how, { times = 4, awaySeconds = 6, backSeconds = 4, ...truth } = {}) {
  const { inject, heal } = AWAY[how].maker();
  const culprits = [];
  return {
    fault: `whichever member leads is ${how} for ${awaySeconds} s, ${times} times, with ${backSeconds} s between`,
    pattern: 'leader-election-churn',
    also: [AWAY[how].pattern],
    pick: [],
    culprits,
    seconds: 0,
    ...truth,
    inject: async (lab) => {
      for (let i = 0; i < times; i += 1) {
        if (i > 0) await lab.sleep(backSeconds);
        const host = lab.host(await lab.until('a leader', () => leader(lab)));
        if (!culprits.includes(host.name)) culprits.push(host.name);
        lab.say(`${host.name} leads and is ${how}`);
        inject(lab, [host]);
        await lab.sleep(awaySeconds);
        heal(lab, [host]);
      }
    },
    heal: () => {},
  };
}

/** The clock of the host `name` jumps by `offset` seconds under its running processes, and later back. Not for Go. */
export function stepClock(name, offset, truth = {}) {
  const fileOf = (lab) => join(lab.dir, 'clock');
  const set = (lab, seconds) => {
    writeFileSync(`${fileOf(lab)}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
    renameSync(`${fileOf(lab)}.new`, fileOf(lab));
  };
  return {
    fault: `the clock of {culprits} stepped by ${offset} s, later stepped back`,
    pattern: 'clock-skew',
    pick: name,
    seconds: 28,
    ...truth,
    setUp: (lab) => {
      set(lab, 0);
      // libfaketime shares memory under names of process ids, which other hosts have too.
      smallDisk(lab.host(name), '/dev/shm', '64m');
      lab.host(name).env = {
        // The allocator of the C library comes before jemalloc, with which libfaketime hangs.
        LD_PRELOAD: `${faketime()} libc.so.6`,
        FAKETIME_TIMESTAMP_FILE: fileOf(lab),
        FAKETIME_CACHE_DURATION: '1',
        FAKETIME_FORCE_MONOTONIC_FIX: '0',
        DONT_FAKE_MONOTONIC: '1',
      };
    },
    inject: (lab) => set(lab, offset),
    heal: (lab) => set(lab, 0),
  };
}

/** What is sent to a host arrives at `rate` (as `tc` takes it); `burden`, a function of the lab and the host, writes more than that. */
export const narrowLink = (pick, rate, burden, truth = {}) => ({
  fault: `the link to {culprits} carries ${rate}/s only, during a burst of writes`,
  pattern: 'replication-lag',
  pick,
  seconds: 35,
  ...truth,
  inject: (lab, [host]) => {
    shape(host, `add dev ${host.port} root tbf rate ${rate} burst 16kb latency 200ms`);
    return burden(lab, host);
  },
  heal: (_lab, [host]) => shape(host, `del dev ${host.port} root`),
});

/** Runs a shell `command` on a host again and again for `seconds`, `$i` counting; what it prints is not kept. */
export function repeat(lab, host, command, { seconds, apartSeconds = 0.3 }) {
  const loop = `for ((i = 1; SECONDS < ${seconds}; i++)); do ${command}; sleep ${apartSeconds}; done`;
  lab.start(host, ['bash', '-c', loop], { log: null });
}

const shape = (host, words) => run(host.network, ['tc', 'qdisc', ...words.split(' ')]);
