import type { Excerpt } from '../facts/excerpt.ts';
import type { Node } from '../nodes/node-directory.ts';
import type { Observation } from './case.ts';
import { type Proof, proofOf } from './hypothesis.ts';
import type { Life } from './lives/lives.ts';

// Lines that prove something by where they stand, whatever they say: each tells the reader why it is quoted.

/** The records on either side of a silence, as far as they are known. */
export function proofsOfSilence(
  { before, after }: { before?: Excerpt | undefined; after?: Excerpt | undefined },
  node: Node,
  weight: number,
): Proof[] {
  return [
    ...(before ? [{ ...before, node, weight, note: 'last line before the gap' }] : []),
    ...(after ? [{ ...after, node, weight, note: 'first line after the gap' }] : []),
  ];
}

/** The record with which a life begins, where there is one. A banner without a time is no part of the record before it. */
export function proofOfStart(life: Life | undefined, weight: number): Proof[] {
  return life?.startBy ? [{ ...proofOf(life.startBy, weight), head: undefined, note: 'process start' }] : [];
}

/** The last record of a life, where it is known. */
export function proofOfEnd(life: Life | undefined, weight: number): Proof[] {
  return life?.lastLine ? [{ ...life.lastLine, node: life.node, weight, note: 'last line before exit' }] : [];
}

/** What tells when last words without a time were said. */
export function recordBefore({ untimed, previous, observer }: Observation): Proof[] {
  return untimed && previous?.timeMs !== undefined
    ? [{ ...previous, node: observer, weight: 3, note: 'last timestamped line before exit' }]
    : [];
}
