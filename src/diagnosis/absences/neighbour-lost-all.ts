import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { GIVEN_UP } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { BORDER_MS } from './silent-nodes.ts';

const MACHINES = 2;

/**
 * Whether another program on the machine of a silent node loses several other machines just when that node is first missed,
 * well before it speaks again: the machine ran, and was cut off.
 */
export function neighbourLostAll(
  input: Case,
  node: Node,
  { toMs }: Span,
  [first]: readonly Observation[],
): boolean {
  if (first === undefined) return false;
  const isHere = ({ hosts }: Node): boolean => [...hosts].some((host) => node.hosts.has(host));
  const span = {
    fromMs: first.timeMs - BORDER_MS,
    toMs: Math.min(first.timeMs + BORDER_MS, toMs - BORDER_MS),
  };
  const lost = observationsOf(input, GIVEN_UP, span)
    .filter(({ observer }) => observer !== node && isHere(observer))
    .flatMap(({ subjects }) => subjects.filter((other) => !isHere(other)));
  return new Set(lost.flatMap(({ hosts }) => [...hosts].slice(0, 1))).size >= MACHINES;
}
