import { isOverseer } from '../../scan/programs.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import type { Life } from './lives.ts';

const ENDS = ['panic', 'oom-killed', 'process-killed', 'process-stopping'];

/**
 * When a life ended whose last record is of `lastMs`: then, or when systemd or the kernel first tell of an end after it.
 * What they write is no sign of its life, and comes behind its last word.
 */
export function endToldAfter(
  own: readonly Observation[],
  lastMs: number,
  next: Observation | undefined,
): number {
  const after = { fromMs: lastMs, toMs: next?.timeMs ?? Number.POSITIVE_INFINITY };
  const told = observationsOf({ observations: own }, ENDS, after).find(({ program }) => isOverseer(program));
  return told?.timeMs ?? lastMs;
}

/**
 * The life of a server that was quiet from where its log begins until systemd or the kernel tell of its end; undefined where
 * they tell of none before its first record (`firstMs`).
 */
export function lifeEndedBefore(input: Case, own: readonly Observation[], firstMs: number): Life | undefined {
  const endBy = observationsOf({ observations: own }, ENDS, { toMs: firstMs - 1 }).find(({ program }) =>
    isOverseer(program),
  );
  if (endBy === undefined) return undefined;
  const { observer: node, timeMs: endMs, signal } = endBy;
  const unknown = { startBy: undefined, readyMs: undefined, lastLine: undefined };
  return {
    node,
    startMs: input.startMs,
    endMs,
    ending: signal === 'process-stopping' ? 'orderly' : 'panic',
    endBy,
    ...unknown,
  };
}
