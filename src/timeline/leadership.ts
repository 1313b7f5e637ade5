import type { Observation } from '../evidence/observation.ts';
import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/** A node's time as leader, primary or master. */
export interface LeaderTerm {
  readonly leader: Node;
  readonly startMs: number;
  /** It already led when the logs began; `startMs` is when that first shows. */
  readonly isIncumbent: boolean;
  /** The term or epoch number, if one is logged. */
  readonly term: number | undefined;
  readonly lines: readonly Observation[];
}

/** A leader change that no failure preceded. */
export interface Handover {
  readonly from: Node;
  readonly to: Node;
  readonly timeMs: number;
}

/** Who led when. */
export interface Leadership {
  /** In time order, of all clusters. */
  readonly terms: readonly LeaderTerm[];
  readonly handovers: readonly Handover[];
}

/** Reads the leader changes from what the nodes log about themselves and each other. */
export function leadershipOf(_observed: Observed): Leadership {
  return { terms: [], handovers: [] };
}
