import { isOverseer } from '../../scan/programs.ts';
import { type NodeActivity, type Observation, observationsOf } from '../case.ts';

/** Nobody restarts a server so soon after its death. */
const NOTICED_MS = 5_000;
/** Those who lose a process may write so just before its last record is dated. */
const SAME_MS = 1_000;

/**
 * What a node states, without systemd's stops of a server that had already gone: it does not watch what an init script has
 * started, and stops that like any other when somebody restarts it. `complaints`: what others say ill of the node.
 */
export function withoutStopsOfDead(
  own: readonly Observation[],
  activity: NodeActivity,
  complaints: readonly Observation[],
): Observation[] {
  return own.filter(({ signal, program, timeMs }) => {
    if (signal !== 'process-stopping' || !isOverseer(program)) return true;
    const lastMs = activity.lastBefore(timeMs);
    if (lastMs === undefined) return true;
    const since = { fromMs: lastMs - SAME_MS, toMs: timeMs - NOTICED_MS };
    const signs = [
      ...observationsOf({ observations: complaints }, ['connection-refused'], since),
      ...observationsOf({ observations: own }, ['startup-failed', 'panic'], since),
    ];
    return signs.length === 0;
  });
}
