import type { Hypothesis } from './hypothesis.ts';

/** What to do first about a node of which the logs do not tell whether it stood still or was cut off. */
export function tellApartMove(who: string): Hypothesis['firstMove'] {
  return {
    lasting: `see whether ${who} answers a ping from a node that misses it: if the machine does, look at the process (state T or D in ps, its collector, its CPU limit); if not, at the machine and the network`,
    over: `find whether ${who} stood still at <time> (its collector, its CPU limit, the hypervisor) or was cut off (link events, firewall changes): the metrics of its machine tell`,
  };
}
