// Limits of a process that are reached, as scenarios like those of `faults.mjs`.
// `match` is in the command line of the process; other options go into the scenario.
import { readFileSync } from 'node:fs';
import { limit } from './faults.mjs';
import { pidsOn } from './network.mjs';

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
