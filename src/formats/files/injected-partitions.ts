/**
 * Reads the network partitions that an experiment injected from the manifest of its recording, and describes them in
 * words. A partition separates the services in a fault's `hit` from those in its `apart`.
 */

import type { Period } from '#common/interval';
import type { FaultRecord, RecordingState } from './recording-manifest.ts';

const LIST = new Intl.ListFormat('en');

export interface InjectedPartition extends Period {
  readonly fault: FaultRecord;
  /** The services on both sides. */
  readonly nodes: readonly string[];
  /** Whether it stops the messages from one service to another. */
  blocks(from: string, to: string): boolean;
}

/** The partitions that fired. A partition without a recorded end is taken to have lasted as long as planned. */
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

/** `cut db1 off from db2 and db3`, or `cut the messages from db1 to db2`. */
export function describePartition({
  hit = [],
  apart = [],
  direction,
  reset,
}: Pick<FaultRecord, 'apart' | 'direction' | 'reset'> & {
  readonly hit?: readonly string[] | undefined;
}): string {
  const [inside, outside] = [LIST.format(hit), LIST.format(apart)];
  const [senders, receivers] = direction === 'in' ? [outside, inside] : [inside, outside];
  const what =
    direction === undefined
      ? `cut ${inside} off from ${outside}`
      : `cut the messages from ${senders} to ${receivers}`;
  return reset ? `${what} by resetting connections` : what;
}

/** For each group whose roles a fault names: `db1 was taken to be the leader of db, as it logged`. */
export function describeLeaders({ leaders = [] }: Pick<FaultRecord, 'leaders'>): string[] {
  return leaders.map(({ group, name, why }) => `${name} was taken to be the leader of ${group}, ${why}`);
}
