import type { Node } from '../../nodes/node-directory.ts';
import { placeOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { NO_ANSWER } from '../signal-groups.ts';
import type { Edge } from './reachability.ts';
import { isSlow, shareOfUsual } from './usual-rate.ts';

const TIMES = 3;
const LEAST_MS = 3_000;
const WORKS_ON = 0.5;
/** Of what the node writes meanwhile, so much are complaints: it gets nothing else done. */
const ALL_IT_WRITES = 0.5;

/**
 * Finds the node in the middle of a chain of calls that lost both sides: callers wait for it in vain, and it waits in
 * vain for callees that work on as fast as usual and that nobody else misses. It is cut off, whomever it blames.
 */
export function lostBothWays(model: ClusterModel, edges: readonly Edge[]): Node | undefined {
  const waits = edges.filter(({ seen }) => NO_ANSWER.includes(seen.signal));
  return distinct(waits.map(({ observer }) => observer)).find((node) => {
    const misses = waits.filter(({ observer }) => observer === node);
    const missed = waits.filter(({ subject }) => subject === node);
    const fromMs = misses[0]?.timeMs ?? 0;
    const toMs = misses.at(-1)?.timeMs ?? fromMs;
    if (misses.length < TIMES || missed.length < TIMES || toMs - fromMs < LEAST_MS) return false;
    const wrote = model.input.activity.get(node)?.count(fromMs, toMs) ?? 0;
    const lines = new Set(misses.map(({ seen }) => placeOf(seen)));
    if (lines.size < wrote * ALL_IT_WRITES) return false;
    return distinct(misses.map(({ subject }) => subject)).every(
      (callee) =>
        !edges.some(({ observer, subject }) => subject === callee && observer !== node) &&
        !missed.some(({ observer }) => observer === callee) &&
        !isSlow(model, callee, fromMs, toMs) &&
        (shareOfUsual(model, callee, fromMs, toMs) ?? 0) >= WORKS_ON,
    );
  });
}
