import type { Said } from '../excerpt.ts';

/** How many messages one instance got done while a queue grew, and how many it would have at its pace before. */
export interface Pace {
  stream: string;
  done: number;
  expected: number;
}

/**
 * Messages pile up between two services. `startMs` is when the first was sent that had to wait, `endMs` when the queue was
 * longest; the stream is an instance of the receiver.
 */
export interface Queue {
  kind: 'queue';
  /** The instances of the sender. */
  senders: string[];
  field: string;
  /** The instances of the receiver. */
  paces: Pace[];
  /** It grew because more was sent, not because less was done. */
  isFlood: boolean;
  /** Messages sent in a second, before and while it grew. */
  usualPerS: number;
  sentPerS: number;
  /** Messages that waited at `endMs`. */
  depth: number;
  usualWaitMs: number;
  longestWaitMs: number;
  /** What became of them: all were done, it shrinks or grows as the logs end, or the receiver went on with later ones. */
  fate: 'drained' | 'draining' | 'growing' | 'lost';
  /** When the last of them was done, or the logs end. */
  untilMs: number;
  /** The sender's records of some that were never done. */
  undone: Said[];
  /** One message that the receiver fails at again and again meanwhile, by its first such record. */
  stuckAt: { tries: number; first: Said } | undefined;
  /** Who gets its messages by way of the receiver. */
  behind: string[];
  /** Whether some that the receiver has not logged stand in the logs of these. */
  cameFurther: boolean;
  /** Whether messages went from one service to another elsewhere meanwhile. */
  flowsElsewhere: boolean;
}

const STALLED = 0.05;
/** By chance so many are not missed once in 100,000 times. */
const MIN_EXPECTED = 12;

/** Whether an instance got next to nothing done. */
export function isStalled({ done, expected }: Pace): boolean {
  return expected >= MIN_EXPECTED && done <= expected * STALLED;
}
