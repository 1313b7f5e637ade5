import type { Attempt, WorkerPool } from '../../facts/tasks/worker-pools.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout, observationsBy } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import { doneBetween, listTasks, proofsOfAttempts, whoNames, workersOf } from '../services/task-attempts.ts';
import type { Span } from '../span.ts';
import { clock, duration } from '../wording.ts';

const IDLE_MS = 20_000;
const TIMES_USUAL = 10;
/** By its share before, it would have done so many tasks meanwhile. */
const EXPECTED = 8;
/** Records without a task by which it shows that it runs. */
const ALIVE = 2;
const EDGE_MS = 2_000;

/** A worker that runs, writes and is missed by nobody, but has no word of any task while its fellows do them all. */
export function idleWorker(model: ClusterModel): Hypothesis[] {
  const { input } = model;
  return (input.tasks?.pools ?? []).flatMap((pool) =>
    workersOf(input, pool.attempts).flatMap((node) =>
      lullsOf(model, pool, node)
        .filter((span) => isLeftOut(pool, node, span) && seemsWell(model, node, span))
        .map((span) => idle(model, pool, node, span)),
    ),
  );
}

/** Long times in which a worker names no task. One that tells of its progress with a long task has none. */
function lullsOf({ input }: ClusterModel, { attempts, usualMs }: WorkerPool, { name }: Node): Span[] {
  const mentions = input.tasks?.mentions.get(name);
  const times = [...new Set(attempts.map(({ id }) => id))]
    .flatMap((id) => mentions?.get(id) ?? [])
    .map(({ timeMs }) => timeMs)
    .sort((a, b) => a - b);
  return times
    .map((fromMs, i) => ({ fromMs, toMs: times[i + 1] ?? input.endMs }))
    .filter(({ fromMs, toMs }) => toMs - fromMs >= Math.max(IDLE_MS, TIMES_USUAL * usualMs));
}

function isLeftOut(pool: WorkerPool, { name }: Node, { fromMs, toMs }: Span): boolean {
  const before = doneBetween(pool, 0, fromMs);
  const share = before.filter(({ worker }) => worker === name).length / before.length;
  // One that did all before has handed over.
  return share < 1 && share * doneBetween(pool, fromMs, toMs).length >= EXPECTED;
}

function seemsWell({ input, lives, isExcused }: ClusterModel, node: Node, { fromMs, toMs }: Span): boolean {
  const middleMs = (fromMs + toMs) / 2;
  const said = [...observationsBy(input, node), ...observationsAbout(input, node)];
  return (
    (input.activity.get(node)?.count(fromMs + EDGE_MS, toMs - EDGE_MS) ?? 0) >= ALIVE &&
    (lives.get(node) ?? []).some(({ startMs, endMs }) => startMs <= fromMs && endMs >= middleMs) &&
    !isExcused(node, middleMs) &&
    !said.some(
      ({ tone, signal, timeMs }) =>
        (tone === 'bad' || signal === 'planned-maintenance') &&
        signal !== 'no-progress' &&
        timeMs >= fromMs - EDGE_MS &&
        timeMs <= toMs - EDGE_MS,
    )
  );
}

function idle({ input }: ClusterModel, pool: WorkerPool, node: Node, { fromMs, toMs }: Span): Hypothesis {
  const own = pool.attempts.filter(({ worker, taken }) => worker === node.name && taken.timeMs <= fromMs);
  const isHeld = ({ outcome, last }: Attempt): boolean => outcome === 'open' || last.timeMs >= toMs;
  const held = own.filter(isHeld);
  const done = doneBetween(pool, fromMs, toMs);
  const why =
    held.length > 0
      ? `It held ${listTasks(held)}, and a task normally takes ${duration(pool.usualMs)}. It is hung, unless that work is much larger than normal.`
      : 'No line shows it holding a task. It is hung, stopped polling for work, or is assigned none.';
  return {
    pattern: 'byzantine-silent-failure',
    culprits: [node],
    nodes: whoNames(input, own),
    startMs: fromMs,
    endMs: toMs < input.endMs ? toMs : undefined,
    title: `${node.name} was running but completed no tasks for ${duration(toMs - fromMs)}`,
    summary: `From ${clock(fromMs)} on, ${node.name} kept logging but mentioned no task, while ${listNames(workersOf(input, done))} completed ${done.length}. ${why}`,
    proofs: proofsOfAttempts(input, [...(held.length > 0 ? held : own.slice(-1)), ...done.slice(-1)]),
    support: done.length,
    strength: 0.58,
    structural: true,
  };
}
