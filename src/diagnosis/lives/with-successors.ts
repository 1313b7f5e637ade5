import { isPod, templateOf, workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { lastSilenceOf } from '../absences/gone-silent.ts';
import type { Case } from '../case.ts';
import type { Life } from './lives.ts';

/** Kubernetes waits five minutes for a machine that is gone before it starts its pods elsewhere. */
const REPLACED_WITHIN_MS = 420_000;
const RELEASED_WITHIN_MS = 120_000;
/** Pods that begin within so long were started together. */
const TOGETHER_MS = 10_000;
/** Records that a pod would have written since its last, had it gone on. */
const MISSING = 10;

/**
 * The lives of all nodes, where a pod that fell silent amid its work has died if another of its template began afterwards:
 * a replica set starts one for each that it has lost. One that a release ends has a successor of a newer template, and
 * one that is moved on purpose has its successor before it ends.
 */
export function withSuccessors(input: Case, lives: ReadonlyMap<Node, Life[]>): Map<Node, Life[]> {
  const pods = [...lives].filter(([{ name }]) => isPod(name)).map(([, own]) => own);
  const firsts = pods
    .flatMap((own) => own[0] ?? [])
    .filter(({ node }) => !input.activity.get(node)?.isTailed)
    .sort((a, b) => a.startMs - b.startMs);
  const lasts = pods
    .flatMap((own) => own.at(-1) ?? [])
    .filter(({ ending }) => ending === 'running')
    .sort((a, b) => a.endMs - b.endMs);
  const told = new Map(lives);
  const taken = new Set<Life>();
  for (const life of lasts) {
    const silence = lastSilenceOf(input, life.node);
    const isSilent = silence
      ? silence.expected >= MISSING
      : taken.has(life) && isOutlived(input, life, lasts);
    if (!isSilent) continue;
    const older = (lives.get(life.node) ?? []).slice(0, -1);
    const successor = firsts.find((next) => !taken.has(next) && replaces(next, life));
    const beside = firsts.filter((next) => beganAround(next, life));
    const isReleased = beside.some(({ node }) => templateOf(node.name) !== templateOf(life.node.name));
    if (isReleased || (successor === undefined && beside.some(({ startMs }) => startMs <= life.endMs)))
      told.set(life.node, [...older, { ...life, ending: 'orderly' }]);
    else if (successor) {
      taken.add(successor);
      told.set(life.node, [...older, { ...life, ending: 'unclean', lastLine: silence?.before, successor }]);
    }
  }
  return told;
}

/** A pod that wrote too little to have a habit is held against its replicas: whether one of them works on. */
function isOutlived({ activity, endMs }: Case, life: Life, others: readonly Life[]): boolean {
  return others.some(
    ({ node, startMs }) =>
      templateOf(node.name) === templateOf(life.node.name) &&
      startMs < life.startMs &&
      (activity.get(node)?.count(life.endMs, endMs) ?? 0) >= MISSING,
  );
}

function replaces(next: Life, { node, endMs }: Life): boolean {
  return (
    templateOf(next.node.name) === templateOf(node.name) &&
    next.startMs > endMs &&
    next.startMs - endMs <= REPLACED_WITHIN_MS
  );
}

/** Whether a younger pod of the same workload began about when one ended. */
function beganAround(next: Life, { node, startMs, endMs }: Life): boolean {
  return (
    workloadOf(next.node.name) === workloadOf(node.name) &&
    next.startMs > startMs + TOGETHER_MS &&
    Math.abs(next.startMs - endMs) <= RELEASED_WITHIN_MS
  );
}
