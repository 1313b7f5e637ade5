import type { Suspect } from '../requests/suspects.ts';
import type { ChangeContext } from './changes/behavior.ts';
import type { Change } from './changes/change.ts';
import type { Episode } from './changes/episodes.ts';
import type { GrowthFacts } from './changes/growth.ts';
import type { Incident } from './changes/incident.ts';
import type { Precursor } from './changes/just-before.ts';
import type { ProjectFacts } from './changes/project.ts';
import type { Interest } from './changes/relevance.ts';
import type { Shift } from './changes/shifts.ts';
import type { Stop } from './changes/stops.ts';
import type { ClusterFacts } from './facts/cluster/cluster.ts';
import type { ProcessFacts } from './facts/processes.ts';
import type { RequestFault } from './facts/requests/fault.ts';
import type { StateFacts } from './facts/state/state.ts';
import type { WorkObservations } from './facts/work/work.ts';
import type { Question } from './run/question.ts';
import type { Observations, Statement } from './run/statement.ts';

/** All that was observed in the time in question. */
export interface Observed extends ChangeContext {
  readonly question: Question;
  readonly interest: Interest;
  /** Undefined for a healthy run. */
  readonly incident: Incident | undefined;
  readonly suspects: readonly Suspect[];
  readonly statements: readonly Statement[];
  /** One for each kind. */
  readonly changes: readonly Change[];
  readonly stops: readonly Stop[];
  readonly shifts: readonly Shift[];
  readonly episodes: readonly Episode[];
  readonly precursors: readonly Precursor[];
  readonly sources: readonly Observations[];
  readonly processes: ProcessFacts;
  readonly cluster: ClusterFacts;
  readonly state: StateFacts;
  readonly work: WorkObservations;
  readonly growth: GrowthFacts;
  readonly project: ProjectFacts;
  readonly requestFaults: readonly RequestFault[];
}
