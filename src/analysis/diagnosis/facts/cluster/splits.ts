/**
 * Works out the sides of a network partition from which nodes complained about which. A loss is a period in
 * which other nodes could not reach a node, its peer. A link is what one node logged about another, and a
 * tenure is the time in which one node led.
 */

import { distinct } from '#common/collections';
import { overlap, type Period, spanOf } from '#common/interval';
import { rowsWithin } from '#common/time-order';
import type { Run } from '../../run/run.ts';
import { type Link, LOSS_SIGNALS } from './complaints.ts';
import { type Loss, reportersOf } from './losses.ts';
import { hasSignal } from './signal-rows.ts';
import type { Tenure } from './tenures.ts';

/** Groups of nodes that lost each other, in both directions. */
export interface Split {
  /**
   * The largest side first. Among sides of equal size, the leader's is last. No node complained about a node
   * on its own side.
   */
  readonly sides: readonly (readonly string[])[];
  readonly losses: readonly Loss[];
  /** From the first complaint to the last. */
  readonly period: Period;
}

/** All pairs of nodes are compared, so no sides are sought among more nodes than this. */
const MAX_NODES = 50;

/** @param successions the tenures of each service */
export function findSplits(
  run: Run,
  losses: readonly Loss[],
  links: readonly Link[],
  successions: readonly (readonly Tenure[])[],
): Split[] {
  const groups = new Map<Loss, Loss[]>();
  for (const loss of losses.filter(
    ({ answers, activity }) => answers.length > 0 && activity?.did !== 'restart',
  )) {
    const isRelated = (other: Loss): boolean =>
      overlap(other.period, loss.period) &&
      reportersOf(other).some((name) => reportersOf(loss).includes(name));
    groups.getOrInsert(groups.keys().find(isRelated) ?? loss, []).push(loss);
  }
  return [...groups.values()].flatMap((group) => splitOf(run, group, links, successions) ?? []);
}

/** Undefined if the complaints fit no sides, as when the sides changed or only some links failed. */
function splitOf(
  run: Run,
  losses: readonly Loss[],
  links: readonly Link[],
  successions: readonly (readonly Tenure[])[],
): Split | undefined {
  const answered = (loss: Loss): string[] => loss.answers.map(({ link }) => link.to);
  const { map } = run.loaded.inputs;
  const replicas = (loss: Loss): string[] =>
    reportersOf(loss).filter((name) => map.serviceOf(name) === map.serviceOf(loss.peer));
  const nodes = distinct(losses.flatMap((loss) => [loss.peer, ...answered(loss), ...replicas(loss)])).sort();
  if (nodes.length > MAX_NODES) return undefined;
  const period = spanOf(losses.map((loss) => loss.period));
  const broken = new Set(
    links.flatMap(({ from, to, complaints }) =>
      rowsWithin(run.table, complaints, period).length > 0
        ? [`${from.name}\n${to}`, `${to}\n${from.name}`]
        : [],
    ),
  );
  const reached = nodes.map((node) => nodes.filter((other) => !broken.has(`${node}\n${other}`)));
  const sides = [...new Map(reached.map((side) => [side.join('\n'), side])).values()];
  if (sides.flat().length !== nodes.length || sides.length === nodes.length) return undefined;
  const leaders = successions.map(
    (tenures) => tenures.findLast(({ startMs = 0 }) => startMs < period.startMs)?.leader,
  );
  const leads = (side: readonly string[]): number => Number(side.some((node) => leaders.includes(node)));
  return { sides: sides.sort((a, b) => b.length - a.length || leads(a) - leads(b)), losses, period };
}

/** The other replicas of a lost node that logged at the time, complained of no connection, and were not lost themselves. */
export function uninvolvedReplicas(run: Run, loss: Loss, losses: readonly Loss[]): string[] {
  const { map } = run.loaded.inputs;
  const service = map.serviceOf(loss.peer);
  if (!reportersOf(loss).some((name) => map.serviceOf(name) === service)) return [];
  const lost = losses.filter(({ period }) => overlap(period, loss.period)).map(({ peer }) => peer);
  const involved = new Set([...lost, ...reportersOf(loss)]);
  return run.nodes.flatMap(({ name, rows }) => {
    if (name === undefined || involved.has(name) || map.serviceOf(name) !== service) return [];
    const during = rowsWithin(run.table, rows, loss.period);
    return during.length > 0 && !during.some((row) => hasSignal(run, row, LOSS_SIGNALS)) ? name : [];
  });
}
