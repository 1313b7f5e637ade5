import type { Case, Observation } from '../case.ts';
import type { Life } from './lives.ts';
import { toldEnds } from './told-ends.ts';

/**
 * The life of a server that was quiet from where its log begins until systemd or the kernel tell of its end; undefined where
 * they tell of none before its first record (`firstMs`).
 */
export function lifeEndedBefore(input: Case, own: readonly Observation[], firstMs: number): Life | undefined {
  const [endBy] = toldEnds(own, { toMs: firstMs - 1 });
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
