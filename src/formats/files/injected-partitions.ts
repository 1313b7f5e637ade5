/** The partitions that fired in a recording. */

import type { Period } from '#common/interval';
import type { FaultRecord, RecordingState } from './recording-manifest.ts';

export interface InjectedPartition extends Period {
  readonly fault: FaultRecord;
  /** The services on both sides. */
  readonly nodes: readonly string[];
  /** Whether it stops the messages from one service to another. */
  blocks(from: string, to: string): boolean;
}

/** One without a recorded end is taken to have lasted as planned. */
export function partitionsOf({ faults = [] }: RecordingState): InjectedPartition[] {
  return faults.flatMap((fault): InjectedPartition | [] => {
    const { hit = [], apart, direction, fired_at = '', ended_at = '', ms = 0 } = fault;
    const startMs = Date.parse(fired_at);
    if (apart === undefined || !fault.fired || Number.isNaN(startMs)) return [];
    const leaves = (from: string, to: string): boolean => hit.includes(from) && apart.includes(to);
    return {
      fault,
      nodes: [...hit, ...apart],
      startMs,
      endMs: Date.parse(ended_at) || startMs + ms,
      blocks: (from, to) =>
        (direction !== 'in' && leaves(from, to)) || (direction !== 'out' && leaves(to, from)),
    };
  });
}
