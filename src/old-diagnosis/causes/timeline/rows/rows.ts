/** The rows that the logs of one system add to the table of differences. */

import { distinct } from '../../../../common/collections.ts';
import { overlap } from '../../../../common/interval.ts';
import type { Difference, Measure } from '../../../../requests/difference.ts';
import type { SystemMap } from '../../../../system/map.ts';
import { componentName } from '../../../../system/node.ts';
import { type Sighting, whyOf } from '../../../records/requests/sighting.ts';
import { intervalOf, isPlanned, type Surroundings } from '../periods.ts';
import { reportedSpells, risenDurations, type ValueFacts } from './line-rows.ts';
import { badRequestLines } from './request-rows.ts';

/** A row with what it takes to name it with a pattern. */
export type LogRow = Difference & Sighting;

/** The measure of each kind that is not about errors. */
const MEASURES: Readonly<Partial<Record<Sighting['kind'], Measure>>> = {
  slow: 'time',
  timeouts: 'time',
  'slow-operations': 'time',
  'held-workers': 'time',
  'pool-waits': 'pool',
  rejected: 'rejections',
  overload: 'rejections',
  retries: 'calls',
};
/** What a component cannot have passed on from its callees. */
const OWN: readonly Sighting['kind'][] = ['refused', 'unreachable', 'unreached', 'pool-waits'];
/** What a row keeps of its harm if its component waits for or fails on a callee that no line names. */
const PASSED_ON = 0.5;

/** What comes from planned work is left out. */
export function rowsOf(system: Surroundings, values: ValueFacts, map: SystemMap): LogRow[] {
  const sightings = [
    ...system.requestFaults.flatMap((fault) => badRequestLines(system, fault) ?? []),
    ...reportedSpells(system),
    ...risenDurations(system, values),
  ].filter((one) => !isPlanned(system, one.nodes, one));
  const calls = sightings.filter(({ kind }) => kind === 'failed-calls' || kind === 'timeouts');
  return sightings.map((one): LogRow => {
    const { kind, nodes, writers, harm, observations, excerpts } = one;
    const [node = writers[0]] = nodes;
    const [service, period] = [map.serviceOf(node.name), intervalOf(system, one)];
    const { file = '', line = 0 } = observations?.[0] ?? excerpts?.[0] ?? {};
    const isOwn = OWN.includes(kind) && nodes.length > 0;
    const isPassedOn = calls.some(
      (call) => call.nodes[0] === node && call.writers.includes(node) && overlap(call, one),
    );
    return {
      ...one,
      measure: MEASURES[kind] ?? 'errors',
      component: nodes.length > 1 ? service : componentName(node),
      service,
      harm: isPassedOn && !isOwn ? harm * PASSED_ON : harm,
      scope: isOwn ? 'own' : 'inclusive',
      period,
      why: whyOf(one, period),
      file,
      line,
      suffering: distinct(writers.map(({ name }) => map.serviceOf(name))).filter((name) => name !== service),
    };
  });
}
