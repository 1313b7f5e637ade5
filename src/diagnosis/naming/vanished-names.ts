import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';

/** A name that could not be found so soon after its caller started was perhaps never there. */
const FOUND_AT_FIRST_MS = 10_000;
const NEAR_MS = 30_000;

/**
 * In a container network the name of a process goes with it. So lookups of one fellow that fail, while it writes nothing
 * and the names of those who write are found, tell of that fellow, not of the name server: as a refused connection does.
 */
export function tellVanishedNames(input: Case): Case {
  const lookups = observationsOf(input, ['dns-failure']);
  const vanished = new Set(lookups.filter((seen) => isOfVanished(input, lookups, seen)));
  if (vanished.size === 0) return input;
  const observations = input.observations.map((seen) =>
    vanished.has(seen) ? { ...seen, signal: 'connection-refused' } : seen,
  );
  return { ...input, observations };
}

function isOfVanished(input: Case, lookups: readonly Observation[], seen: Observation): boolean {
  const { observer, timeMs } = seen;
  const sought = soughtBy(seen);
  const firstMs = input.activity.get(observer)?.firstMs ?? timeMs;
  if (sought === undefined || timeMs - firstMs < FOUND_AT_FIRST_MS) return false;
  if (!areFellows(observer, sought) || isWriting(input, sought, timeMs)) return false;
  const near = lookups.filter((other) => Math.abs(other.timeMs - timeMs) <= NEAR_MS);
  if (isSeenWell(input, sought, near)) return false;
  return near.every((other) => {
    const one = soughtBy(other);
    return one !== undefined && areFellows(observer, one) && !isWriting(input, one, timeMs);
  });
}

const IN_ROLE = ['leader-seen', 'follower-seen'];

/** Whether another finds a node in its role, or well, between lookups that fail: it is there, however quiet. */
function isSeenWell(input: Case, node: Node, lookups: readonly Observation[]): boolean {
  const [fromMs, toMs] = [lookups[0]?.timeMs ?? 0, lookups.at(-1)?.timeMs ?? 0];
  return observationsAbout(input, node).some(
    ({ tone, signal, timeMs }) =>
      (tone === 'good' || IN_ROLE.includes(signal)) && timeMs > fromMs && timeMs < toMs,
  );
}

/** Whose name was looked up; undefined where the record names none, or several. */
function soughtBy({ observer, subjects }: Observation): Node | undefined {
  const [sought, ...others] = subjects.filter((node) => node !== observer);
  return others.length === 0 ? sought : undefined;
}

/** Members of one software by their names: `kafka1` and `kafka3`, `db-0.db.example` and `db-1`. */
function areFellows(one: Node, other: Node): boolean {
  return stemOf(one) === stemOf(other);
}

function stemOf({ name }: Node): string {
  return familyOf(name.split('.', 1)[0] ?? name);
}

function isWriting({ activity }: Case, node: Node, timeMs: number): boolean {
  return (activity.get(node)?.count(timeMs - NEAR_MS / 2, timeMs + NEAR_MS / 2) ?? 0) > 0;
}
