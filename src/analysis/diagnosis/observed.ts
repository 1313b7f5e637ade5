/**
 * Defines `Observed`: all that was found in the time in question, before it is judged or worded. A fact is
 * something logged or measured, such as a restart. A change says how one kind of log line behaves over time.
 * A stop is a regular line that ceases, a shift is a logged number that moves, and an episode is errors and
 * warnings that begin together.
 */

import type { BaselineFact } from './changes/baseline.ts';
import type { ChangeContext } from './changes/behavior.ts';
import type { Change } from './changes/change.ts';
import type { Episode } from './changes/episodes.ts';
import type { GrowthFact } from './changes/growth.ts';
import type { Mentions } from './changes/mentions.ts';
import type { ProjectFacts, ProjectMatch } from './changes/project.ts';
import type { Shift } from './changes/shifts.ts';
import type { Stop } from './changes/stops.ts';
import type { DifferenceFact } from './comparisons.ts';
import type { AgentFact } from './facts/agents.ts';
import type { ClusterFact, ClusterFacts } from './facts/cluster/cluster.ts';
import type { MetricFact, MetricFacts } from './facts/metrics/metrics.ts';
import type { ProcessFact } from './facts/processes.ts';
import type { RequestFact, RequestFacts } from './facts/requests.ts';
import type { StateFact, StateFacts } from './facts/state/state.ts';
import type { TestFact, TestFacts } from './facts/tests.ts';
import type { WorkFact } from './facts/work/work.ts';
import type { Coverage } from './run/observations.ts';
import type { Question } from './run/question.ts';

/** Every type of fact that an answer can list. */
export type Fact =
  | TestFact
  | ProjectMatch
  | ProcessFact
  | StateFact
  | AgentFact
  | RequestFact
  | ClusterFact
  | WorkFact
  | GrowthFact
  | MetricFact
  | DifferenceFact
  | BaselineFact;

export interface Observed extends ChangeContext {
  readonly question: Question;
  /** What the symptom names. */
  readonly mentions: Mentions;
  readonly facts: readonly Fact[];
  /** One for each kind. */
  readonly changes: readonly Change[];
  readonly stops: readonly Stop[];
  readonly shifts: readonly Shift[];
  /** The most relevant first. */
  readonly episodes: readonly Episode[];
  readonly sources: readonly Coverage[];
  readonly tests: TestFacts;
  readonly cluster: ClusterFacts;
  readonly state: StateFacts;
  readonly project: ProjectFacts;
  readonly requests: RequestFacts;
  readonly metrics: MetricFacts;
}

export type FactOf<Type extends Fact['type']> = Fact & { readonly type: Type };

export function factsOf<Type extends Fact['type']>({ facts }: Observed, ...types: Type[]): FactOf<Type>[] {
  return facts.filter((fact): fact is FactOf<Type> => types.some((type) => type === fact.type));
}
