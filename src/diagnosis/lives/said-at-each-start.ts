import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placeOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Life } from './lives.ts';

const STARTING_MS = 60_000;

/**
 * Without what nodes say of an outsider once after each of their starts, the first included, before they run on: that it
 * cannot be reached is how their machines are set up, and no event. Who tries again and again needs the outsider.
 */
export function withoutSaidAtEachStart(input: Case, lives: ReadonlyMap<Node, readonly Life[]>): Case {
  const dropped = new Set<string>();
  for (const [node, own] of lives) {
    if (own.length < 2 || own[0]?.startBy === undefined) continue;
    for (const told of kindsOf(input, node)) {
      const isOnceEach =
        told.length === own.length && own.every((life, i) => isJustAfterStart(life, told[i], own[i + 1]));
      if (isOnceEach) for (const seen of told) dropped.add(placeOf(seen));
    }
  }
  if (dropped.size === 0) return input;
  return { ...input, observations: input.observations.filter((seen) => !dropped.has(placeOf(seen))) };
}

function isJustAfterStart(life: Life, seen: Observation | undefined, next: Life | undefined): boolean {
  return (
    seen !== undefined &&
    seen.timeMs >= life.startMs &&
    seen.timeMs <= life.startMs + STARTING_MS &&
    seen.timeMs < (next?.startMs ?? Number.POSITIVE_INFINITY)
  );
}

/** What a node says of outsiders that it cannot reach, one a record, by kind of record. */
function kindsOf(input: Case, observer: Node): Observation[][] {
  const kinds = new Map<number, Map<string, Observation>>();
  for (const seen of observationsOf(input, UNREACHABLE, { observer })) {
    const [subject, ...others] = seen.subjects;
    if (subject === undefined || others.length > 0 || input.activity.has(subject)) continue;
    const kind = kinds.get(seen.templateId) ?? new Map<string, Observation>();
    kinds.set(seen.templateId, kind.set(placeOf(seen), seen));
  }
  return [...kinds.values()].map((kind) => [...kind.values()]);
}
