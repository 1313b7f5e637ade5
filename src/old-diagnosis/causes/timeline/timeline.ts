import { groupBy } from '../../../common/collections.ts';
import { contains, lengthOf } from '../../../common/interval.ts';
import type { Change } from '../../changes/change.ts';
import { isErrorBurst } from '../../changes/change.ts';
import type { ChangeList } from '../../changes/find-changes.ts';
import type { ValueFact } from '../../changes/values/value-facts.ts';
import { hitsMostWork } from '../../episodes/harm.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { Maintenance, MaintenanceWindow } from '../../lifecycle/maintenance.ts';
import type { OfNode } from '../../read/fact.ts';
import { ofNodes } from '../../read/fact.ts';
import { CLOCK_TOLERANCE_MS, SAME_MOMENT_MS, SETTLE_MS } from '../../read/time-scales.ts';
import type { RecordFact } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { byTime } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import { revised } from '../../records/observations/observed.ts';
import type { SystemWork, Work, WorkFact } from '../../work/work.ts';
import { workOfSystem } from '../../work/work.ts';
import { resolveAliases } from './aliases.ts';
import type { Dependencies } from './dependencies.ts';
import { dependenciesOf } from './dependencies.ts';
import { classifyLookups } from './failed-lookups.ts';
import type { Handover, Leadership } from './leadership.ts';
import { leadershipOf } from './leadership.ts';
import { logGapsOf } from './log-gaps.ts';
import { memberListChanges } from './member-lists.ts';
import type { Outage } from './reachability.ts';
import { outagesOf } from './reachability.ts';
import { type LogRow, rowsOf } from './rows/rows.ts';
import { inferSubjects } from './subjects.ts';

export type Fact = RecordFact | ValueFact | WorkFact;
export type NodeFact = OfNode<Fact>;
export type FactOf<Kind extends Fact['kind']> = Extract<NodeFact, { kind: Kind }>;

/** One system over time: all that the detectors read. It is built once and never changed. */
export interface ClusterTimeline extends Omit<Lifecycle, 'facts'>, Omit<SystemWork, 'facts'> {
  readonly facts: readonly NodeFact[];
  /** The changes in the lines of its nodes. */
  readonly changes: readonly Change[];
  readonly leadership: Leadership;
  readonly outages: readonly Outage[];
  readonly dependencies: Dependencies;
  /** What its logs add to the table of differences. */
  readonly rows: readonly LogRow[];
}

/** Builds the timeline. Each part reads only the parts before it. */
export function buildTimeline(
  lifecycle: Lifecycle,
  work: Work,
  changeList: ChangeList,
  onsetMs?: number,
): ClusterTimeline {
  const attributed = withSubjects(lifecycle);
  const observed = revised(attributed, markSteady(attributed.observations.all, changeList, lifecycle));
  const leadership = leadershipOf(observed);
  const maintenance = withHandovers(lifecycle.maintenance, leadership.handovers);
  const own = workOfSystem(work, lifecycle, onsetMs);
  const names = new Set(lifecycle.nodes.map(({ name }) => name));
  const values = ofNodes(changeList.values, lifecycle.nodes);
  const { observations } = observed;
  const system = { ...lifecycle, observations, maintenance, dependencies: dependenciesOf(observed) };
  return {
    ...system,
    ...own,
    facts: [...lifecycle.facts, ...values, ...ofNodes(own.facts, lifecycle.nodes)],
    changes: changeList.changes.filter(({ nodes }) => nodes.some((name) => names.has(name))),
    leadership,
    outages: outagesOf(observed, maintenance, lifecycle.downtime),
    rows: rowsOf(system, values, changeList.map),
  };
}

/** Infers the subjects of the records that name no known node. */
function withSubjects(lifecycle: Lifecycle): Observed {
  const gaps = logGapsOf(lifecycle);
  const resolved = revised(lifecycle, resolveAliases(lifecycle, gaps));
  const classified = revised(resolved, classifyLookups(resolved, gaps));
  const inferred = [...inferSubjects(classified, gaps), ...memberListChanges(classified.observations)];
  const attributed = revised(classified, inferred.sort(byTime));
  // An inferred subject can be an alias too.
  return revised(attributed, resolveAliases(attributed, gaps));
}

/** The shortest log without new errors in which errors count as steady. A shorter one was likely collected for them. */
const LONG_LOG_MS = 600_000;
/** A steady error must reach within this share of both ends of the log, since a fault can fill most of a short one. */
const EDGE_SHARE = 0.25;

/**
 * Sets `isSteady` on the errors that the changes list as steady or as startup advice, outside the periods in which they
 * surged. An error that hits most of the work is left to the detectors.
 */
function markSteady(
  all: readonly Observation[],
  { steady, changes, span }: ChangeList,
  { incarnations }: Lifecycle,
): Observation[] {
  const readyMs = new Map(
    [...incarnations].map(([{ name }, [first]]) => [name, first?.readyMs ?? first?.startMs]),
  );
  const mayHideSteady = lengthOf(span) >= LONG_LOG_MS || changes.some(isErrorBurst);
  const isThroughout = ({ startMs = Infinity, endMs = 0 }: Change): boolean =>
    Math.max(startMs - span.startMs, span.endMs - endMs) <= lengthOf(span) * EDGE_SHARE;
  const byTemplate = ({ templateId }: Change): number | undefined => templateId;
  const usual = groupBy(
    [
      ...steady.filter((one) => mayHideSteady && !hitsMostWork(one) && isThroughout(one)),
      ...changes.filter((one) => isAdvice(one, readyMs)),
    ],
    byTemplate,
  );
  const changed = groupBy(
    changes.filter(({ change, untested }) => change !== 'value' && untested !== 'startup'),
    byTemplate,
  );
  return all.map((one) => {
    const { templateId, signal, observer, timeMs, tone, untimed } = one;
    const isOwn = ({ signals, nodes }: Change): boolean =>
      signals?.includes(signal) === true && nodes.includes(observer.name);
    const isDuring = ({ startMs = -Infinity, endMs }: Change): boolean =>
      contains({ startMs, endMs }, timeMs, SAME_MOMENT_MS);
    const isSteady =
      tone === 'bad' &&
      !untimed &&
      usual.get(templateId)?.some(isOwn) &&
      !changed.get(templateId)?.some((change) => isOwn(change) && isDuring(change));
    return isSteady ? { ...one, isSteady } : one;
  });
}

/** Whether several nodes log a warning before they are first ready, and never again. */
function isAdvice(
  { untested, severity, nodes, startMs = Infinity }: Change,
  readyMs: ReadonlyMap<string, number | undefined>,
): boolean {
  const isEarly = nodes.every((name) => startMs <= (readyMs.get(name) ?? 0) + SAME_MOMENT_MS);
  return untested === 'startup' && severity === 'warning' && nodes.length > 1 && isEarly;
}

/** Adds a window for both nodes of each planned change of leader. */
function withHandovers(maintenance: Maintenance, handovers: readonly Handover[]): Maintenance {
  const windows = handovers.flatMap(({ from, to, timeMs }) =>
    [from, to].map(
      (node): MaintenanceWindow => ({
        kind: 'handover',
        node,
        startMs: timeMs - CLOCK_TOLERANCE_MS,
        endMs: timeMs + SETTLE_MS,
      }),
    ),
  );
  return groupBy([...[...maintenance.values()].flat(), ...windows], ({ node }) => node);
}
