import type { WorkerPool } from '../../facts/tasks/worker-pools.ts';
import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { median } from '../../statistics/quantile.ts';
import { factsOf, observationsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import {
  attemptsByTask,
  doneBetween,
  listTasks,
  proofsOfAttempts,
  whoNames,
  workersOf,
} from '../services/task-attempts.ts';
import { duration, during, opening } from '../wording.ts';

/** What is shared in a moment is copied: one member takes over another's data. */
const LASTING_MS = 5_000;
/** Whoever takes a task up later than that does it again, not as well. */
const TOGETHER_MS = 10_000;

/** Workers of one kind that had each task alone, and for a time both have it. */
export function doubleClaims(model: ClusterModel): Hypothesis[] {
  const shared = sharedTasks(model);
  const held = (model.input.tasks?.pools ?? []).flatMap((pool) => heldTwice(model, pool));
  return [...shared, ...held.filter((one) => !shared.some((other) => overlap(one, other, 0)))];
}

const TASKS = 3;
/** So many tasks were had by one alone before: some systems start each slow task a second time on purpose. */
const ALONE_BEFORE = 10;
/** Clocks of machines differ, and a worker tells of its end after it has let go. */
const CLOCKS_MS = 200;

/** Tasks that a second worker took while the first was still at them. */
function heldTwice({ input, pauses }: ClusterModel, pool: WorkerPool): Hypothesis[] {
  const pairs = attemptsByTask(pool).flatMap(([first, second]) =>
    first &&
    second &&
    first.worker !== second.worker &&
    first.last.timeMs > second.taken.timeMs + CLOCKS_MS &&
    !pauses.some(
      ({ node, toMs = 0 }) =>
        node.name === first.worker && toMs > first.taken.timeMs && toMs <= first.last.timeMs + CLOCKS_MS,
    )
      ? { first, second }
      : [],
  );
  const startMs = pairs[0]?.first.taken.timeMs ?? 0;
  const lastMs = pairs.at(-1)?.first.taken.timeMs ?? 0;
  if (
    pairs.length < TASKS ||
    lastMs - startMs < LASTING_MS ||
    doneBetween(pool, 0, startMs).length < ALONE_BEFORE
  )
    return [];
  const both = pairs.flatMap(({ first, second }) => [first, second]);
  const culprits = workersOf(
    input,
    pairs.map(({ first }) => first),
  );
  const afterMs = median(pairs.map(({ first, second }) => second.taken.timeMs - first.taken.timeMs));
  return [
    {
      pattern: 'task-double-claim',
      culprits,
      nodes: whoNames(input, both),
      startMs,
      endMs: Math.max(...both.map(({ last }) => last.timeMs)),
      title: `tasks of ${listNames(culprits)} were held by two workers at once`,
      summary: `A second worker claimed ${listTasks(both)} while the first was still working, typically ${duration(afterMs)} later${afterMs > pool.usualMs ? `. A task normally takes ${duration(pool.usualMs)}, so these may have outlasted their lease` : ''}.`,
      proofs: proofsOfAttempts(input, both),
      support: both.length,
      strength: Math.min(0.88, 0.66 + 0.02 * pairs.length),
      structural: true,
    },
  ];
}

/** The same where workers tell of a task in one record alone. */
function sharedTasks({ input, isExcused }: ClusterModel): Hypothesis[] {
  const facts = factsOf(input, 'shared-id').flatMap((fact) => {
    const other = input.nodes.find(({ name }) => name === fact.other);
    if (other === undefined || fact.endMs - fact.startMs < LASTING_MS || fact.apartMs > TOGETHER_MS)
      return [];
    const pair = [fact.node, other];
    // Replicas are meant to do what their primary does.
    const isMeant = (node: Node): boolean =>
      isExcused(node, fact.startMs) ||
      observationsOf(input, ['role-replica', 'role-primary']).some(
        (seen) => seen.observer.cluster === node.cluster,
      );
    // Before its log begins, nobody knows what a worker did.
    const isUnheard = (node: Node): boolean =>
      (input.activity.get(node)?.firstMs ?? 0) > fact.startMs - LASTING_MS;
    // Both serve a fellow that has just come.
    const isNewcomer = (node: Node): boolean =>
      node.cluster === other.cluster &&
      Math.abs((input.activity.get(node)?.firstMs ?? 0) - fact.startMs) <= LASTING_MS;
    return pair.some(isMeant) || pair.some(isUnheard) || input.nodes.some(isNewcomer) ? [] : [{ fact, pair }];
  });
  return facts.map(({ fact, pair }) => {
    const together = facts.filter(
      (each) => each.fact.startMs <= fact.endMs && each.fact.endMs >= fact.startMs,
    );
    const workers = distinct(...together.map((each) => each.pair));
    return {
      ...factBase(fact, Math.min(0.8, 0.6 + 0.01 * fact.ids)),
      pattern: 'task-double-claim',
      culprits: workers,
      nodes: workers,
      title: `${listNames(workers)} processed the same tasks`,
      summary: `${opening(during(fact.startMs, fact.endMs))}, ${listNames(pair)} both logged ${counted(fact.ids, 'value')} of ${fact.field || 'an ID'}, typically ${duration(fact.apartMs)} apart; previously each appeared on only one of them.`,
      proofs: fact.excerpts.map((excerpt, i) => ({
        ...excerpt,
        node: pair[i % 2] ?? fact.node,
        weight: 4,
      })),
      support: fact.ids * 2,
    };
  });
}
