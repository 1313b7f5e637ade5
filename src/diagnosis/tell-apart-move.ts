import type { Hypothesis } from './hypothesis.ts';

/** What to do first about a node of which the logs do not tell whether it stood still or was cut off. */
export function tellApartMove(who: string): Hypothesis['firstMove'] {
  return {
    lasting: `ping ${who} from a node that cannot reach it: if the host responds, check the process (state T or D in ps, garbage collection, CPU limit); if not, check the host and the network`,
    over: `check the host metrics of ${who} for whether it was paused at <time> (garbage collection, CPU limit, hypervisor) or partitioned (link events, firewall changes)`,
  };
}
