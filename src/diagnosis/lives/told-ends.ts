import { isOverseer } from '../../scan/programs.ts';
import { type Observation, observationsOf } from '../case.ts';
import type { Span } from '../span.ts';

const ENDS = ['panic', 'oom-killed', 'process-killed', 'process-stopping'];

/** The ends of a server that systemd or the kernel tell of within a time, in order. `own`: what its node states. */
export function toldEnds(own: readonly Observation[], within: Partial<Span>): Observation[] {
  return observationsOf({ observations: own }, ENDS, within).filter(({ program }) => isOverseer(program));
}
