import type { Observation } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { CLOSED, WAITED } from '../signal-groups.ts';
import type { Absence } from './absences.ts';
import { LONG_AWAY_MS, nextLife, SAME_MOMENT_MS, testimonies } from './witnesses-of-death.ts';

/** The time in which others waited for a node that was later found to have ended. */
export interface Unanswered {
  /** Their first timeout. */
  waited: Observation;
  /** The first connection that its machine closed before the new start, where there is one: then the process ended. */
  closed: Observation | undefined;
}

/**
 * Where the loss of a node that ended without a word began with timeouts, and no connection was closed for long. The machine
 * of a process that ends closes its connections at once: this one hung first, or the machine was gone.
 */
export function unansweredBeforeDeath(model: ClusterModel, absence: Absence): Unanswered | undefined {
  const next = nextLife(model, absence);
  if (absence.life?.ending !== 'unclean' || next === undefined) return undefined;
  const told = testimonies(model, absence).filter(({ timeMs }) => timeMs < next.startMs);
  const waited = told.find(({ signal }) => WAITED.includes(signal));
  if (waited === undefined || waited.timeMs > (told[0]?.timeMs ?? 0) + SAME_MOMENT_MS) return undefined;
  const endedMs = told.find(({ signal }) => CLOSED.includes(signal))?.timeMs ?? next.startMs;
  if (endedMs - waited.timeMs < LONG_AWAY_MS) return undefined;
  // A machine that is gone has no route, and when it is back it resets what it does not know.
  const wasThere = !told.some(({ signal }) => signal === 'no-route');
  return { waited, closed: wasThere ? told.find(({ signal }) => signal === 'connection-reset') : undefined };
}
