import { workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { SILENT_FOR_GOOD } from '../absences/crashes.ts';
import { lastSilenceOf } from '../absences/gone-silent.ts';
import type { Case } from '../case.ts';
import type { Life } from './lives.ts';

/** Kubernetes waits five minutes for a machine that is gone before it starts its pods elsewhere. */
const REPLACED_WITHIN_MS = 420_000;
const RELEASED_WITHIN_MS = 120_000;

/**
 * The lives of all nodes, where a pod that fell silent amid its work has died if another of its template started afterwards:
 * a replica set starts one for each that it has lost. A pod that is deleted on purpose has its successor before it ends; one
 * that a release ends has one of another template.
 */
export function withSuccessors(input: Case, lives: ReadonlyMap<Node, Life[]>): Map<Node, Life[]> {
  const newcomers = [...lives.values()]
    .flatMap(([first]) => (first?.startBy ? first : []))
    .sort((a, b) => a.startMs - b.startMs);
  const silent = [...lives.values()]
    .flatMap((own) => own.at(-1) ?? [])
    .filter(({ node, ending }) => ending === 'running' && workloadOf(node.name) !== node.name)
    .filter(({ node }) => (lastSilenceOf(input, node)?.surprise ?? 0) >= SILENT_FOR_GOOD)
    .sort((a, b) => a.endMs - b.endMs);
  const told = new Map(lives);
  for (const life of silent) {
    const { node, endMs } = life;
    const successor = newcomers.find(
      ({ node: other, startMs }) =>
        templateOf(other) === templateOf(node) && startMs > endMs && startMs - endMs <= REPLACED_WITHIN_MS,
    );
    const older = (lives.get(node) ?? []).slice(0, -1);
    if (successor) {
      newcomers.splice(newcomers.indexOf(successor), 1);
      const lastLine = lastSilenceOf(input, node)?.before;
      told.set(node, [...older, { ...life, ending: 'unclean', lastLine, successor }]);
    } else if (newcomers.some((next) => isReleasedOver(life, next)))
      told.set(node, [...older, { ...life, ending: 'orderly' }]);
  }
  return told;
}

/** Whether a pod of another template of the same workload started about when one ended. */
function isReleasedOver({ node, endMs }: Life, next: Life): boolean {
  return (
    workloadOf(next.node.name) === workloadOf(node.name) &&
    templateOf(next.node) !== templateOf(node) &&
    Math.abs(next.startMs - endMs) <= RELEASED_WITHIN_MS
  );
}

/** `orders-7f9c8d6b5` of `orders-7f9c8d6b5-x2k4q`. */
function templateOf({ name }: Node): string {
  return name.slice(0, name.lastIndexOf('-'));
}
