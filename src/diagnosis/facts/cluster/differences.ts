/** What the facts about a cluster have against its nodes. A suspect is a node that was down or that peers lost. */

import { distinct, tally } from '../../../common/collections.ts';
import { overlap } from '../../../common/interval.ts';
import type { Difference } from '../../../requests/difference.ts';
import type { Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import type { Downtime } from './downtimes.ts';
import { type Loss, MIN_COMPLAINTS, reportersOf } from './losses.ts';

/** The harm of a loss that is no failure by itself. It is a little more than being where the errors begin. */
const MINOR_HARM = 0.25;

/** Nodes that fall silent together are no suspects, since they wait for something else. */
export function againstDownNodes(run: Run, told: ReadonlyMap<Downtime, Statement>): Difference[] {
  const down = [...told].filter(([, { failure, nodes }]) => failure && nodes.length === 1);
  const serviceOf = (node = ''): string => run.loaded.inputs.map.serviceOf(node);
  const replicas = tally(distinct(down.map(([{ node }]) => node.name)).map(serviceOf));
  return down.flatMap(([{ loss }, statement]) => {
    // The ranking merges the rows of a service's replicas, except those of their state.
    const measure = replicas.get(serviceOf(statement.nodes[0])) === 1 ? 'uptime' : 'state';
    const harm = statement.failure?.harm ?? 0;
    return differenceOf(run, statement, {
      measure,
      scope: 'own',
      harm,
      suffering: loss ? callersOf(run, loss) : [],
    });
  });
}

/** A peer that only answers late may be waiting for something that it calls. */
export function againstLostPeers(
  run: Run,
  told: ReadonlyMap<Loss, Statement>,
  downtimes: readonly Downtime[],
): Difference[] {
  const losses = [...told.keys()];
  const explained = new Set(downtimes.map(({ loss }) => loss));
  return [...told].flatMap(([loss, statement]) => {
    const harm = statement.failure?.harm ?? (loss.rows.length >= MIN_COMPLAINTS ? MINOR_HARM : 0);
    if (harm === 0 || explained.has(loss) || isLookupAtFault(loss)) return [];
    // If the peer lost the reporter too, this row is all that speaks against the reporter.
    if (isReporterCutOff(run, loss, losses))
      return loss.answers.length > 0
        ? differenceOf(
            run,
            { ...statement, nodes: reportersOf(loss) },
            { measure: 'state', scope: 'own', harm },
          )
        : [];
    const isSlow = loss.problems.every((problem) => problem === 'timeout' || problem === 'read timeout');
    const suffering = statement.failure ? callersOf(run, loss) : [];
    return differenceOf(run, statement, {
      measure: 'state',
      scope: isSlow ? 'inclusive' : 'own',
      harm,
      suffering,
    });
  });
}

/** The services that lost a peer without being lost by it. */
function callersOf(run: Run, loss: Loss): string[] {
  return loss.answers.length > 0
    ? []
    : distinct(reportersOf(loss).map((name) => run.loaded.inputs.map.serviceOf(name)));
}

/** The name of a stopped container is unknown too, but that of a running node is not its own to lose. */
function isLookupAtFault({ problems, activity, answers }: Loss): boolean {
  const onlyLookups =
    problems.includes('dns') && problems.every((problem) => problem === 'dns' || problem === 'unreachable');
  return onlyLookups && activity?.did === 'log' && answers.length === 0;
}

/**
 * A peer that only one node lost is no suspect if that node also loses others that nobody else does, or is lost itself:
 * by several, or by one while its own replicas do not miss the peer.
 */
export function isReporterCutOff(run: Run, loss: Loss, losses: readonly Loss[]): boolean {
  const [reporter, ...others] = reportersOf(loss);
  const { map } = run.loaded.inputs;
  const hasReplicas = map.instancesOf(map.serviceOf(reporter ?? '')).length > 1;
  const isAlso = (other: Loss): boolean =>
    other.peer === reporter
      ? reportersOf(other).length > 1 || hasReplicas
      : reportersOf(other).every((name) => name === reporter);
  return (
    others.length === 0 &&
    losses.some((other) => other !== loss && overlap(other.period, loss.period) && isAlso(other))
  );
}

function differenceOf(
  run: Run,
  { nodes: [component], text, place, period }: Statement,
  weight: Pick<Difference, 'measure' | 'scope' | 'harm' | 'suffering'>,
): Difference[] {
  if (component === undefined || place === undefined) return [];
  return [
    {
      ...weight,
      component,
      service: run.loaded.inputs.map.serviceOf(component),
      period,
      why: text,
      ...place,
    },
  ];
}
