/** What the facts about a cluster have against its nodes. A suspect is a node that was down or that peers lost. */

import { overlap } from '../../../common/interval.ts';
import type { Difference } from '../../../requests/difference.ts';
import type { Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import type { Downtime } from './downtimes.ts';
import { type Loss, MIN_COMPLAINTS, reportersOf } from './losses.ts';

/** The harm of a loss that is no failure by itself. It is a little more than being where the errors begin. */
const MINOR_HARM = 0.25;

/** Nodes that fall silent together are no suspects, since they wait for something else. */
export function againstDownNodes(run: Run, statements: readonly Statement[]): Difference[] {
  return statements.flatMap((statement) => {
    const { failure, nodes } = statement;
    const row = { measure: 'uptime', scope: 'own' } as const;
    return failure && nodes.length === 1 ? differenceOf(run, statement, { ...row, harm: failure.harm }) : [];
  });
}

/** A peer that only answers late may be waiting for something that it calls. */
export function againstLostPeers(
  run: Run,
  told: readonly { statement: Statement; loss: Loss }[],
  downtimes: readonly Downtime[],
): Difference[] {
  const losses = told.map(({ loss }) => loss);
  const explained = new Set(downtimes.map(({ loss }) => loss));
  return told.flatMap(({ statement, loss }) => {
    const harm = statement.failure?.harm ?? (loss.rows.length >= MIN_COMPLAINTS ? MINOR_HARM : 0);
    if (harm === 0 || explained.has(loss) || isReporterCutOff(loss, losses)) return [];
    const isSlow = loss.problems.every((problem) => problem === 'timeout' || problem === 'read timeout');
    return differenceOf(run, statement, { measure: 'state', scope: isSlow ? 'inclusive' : 'own', harm });
  });
}

/** If a node loses several peers that nobody else loses, or is lost itself, that says nothing against the peer. */
function isReporterCutOff(loss: Loss, losses: readonly Loss[]): boolean {
  const [reporter, ...others] = reportersOf(loss);
  const isAlso = (other: Loss): boolean =>
    other.peer === reporter
      ? reportersOf(other).length > 1
      : reportersOf(other).every((name) => name === reporter);
  return (
    others.length === 0 &&
    losses.some((other) => other !== loss && overlap(other.period, loss.period) && isAlso(other))
  );
}

function differenceOf(
  run: Run,
  { nodes: [component], text, place, period }: Statement,
  weight: Pick<Difference, 'measure' | 'scope' | 'harm'>,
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
