// Limits of a process that are reached, as scenarios like those of `faults.mjs`.
// `match` is in the command line of the process; other options go into the scenario.
import { readdirSync, readFileSync } from 'node:fs';
import { leak, limit } from './faults.mjs';
import { pidsOn, signal } from './network.mjs';

/** A program on the host `from` leaks connections to a `port` until no file can be opened; `meet` brings about what needs one. */
export const outOfFiles = (pick, port, from, { match, meet, ...truth }) => ({
  fault: `{culprits} may open 20 files more than it has, and a program on ${from} leaks 100 connections to it; later that is ended and the limit raised`,
  pattern: 'connection-exhaustion',
  pick,
  culpritsAccepted: [...new Set([pick, from])],
  seconds: 25,
  ...truth,
  inject: async (lab, [host]) => {
    const open = Math.max(...pidsOn(host, match).map((pid) => readdirSync(`/proc/${pid}/fd`).length));
    limit(host, 'nofile', `${open + 20}:`, match);
    lab.start(lab.host(from), leak(host, port, 100), { log: null });
    await lab.sleep(1);
    await meet?.(lab, host);
  },
  heal: (lab, [host]) => {
    signal(lab.host(from), 'SIGKILL', 'leak');
    limit(host, 'nofile', '1024:', match);
  },
});

/** A process gets `megabytes` more memory and no more; `burden` asks for more. `node-crash` is added to `also` when it ends of that. */
export function outOfMemory(pick, megabytes, burden, { match, ...truth }) {
  const also = [];
  return {
    fault: `{culprits} may have ${megabytes} MB more memory than it has, during a burst of large writes; later the limit is lifted, and it is started if it has ended`,
    pattern: 'memory-exhaustion',
    pick,
    seconds: 25,
    ...truth,
    also,
    inject: (lab, [host]) => {
      const bytes = Math.max(...pidsOn(host, match).map(dataOf)) + megabytes * 1e6;
      limit(host, 'data', `${bytes}:`, match);
      return burden(lab, host);
    },
    heal: (lab, [host]) => {
      if (pidsOn(host, match).length > 0) return limit(host, 'data', 'unlimited:', match);
      also.push('node-crash');
      return lab.startHost(host);
    },
  };
}

const dataOf = (pid) =>
  Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmData:\s+(\d+)/)[1]) * 1024;
