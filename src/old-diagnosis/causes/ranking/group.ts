import { groupBy } from '../../../common/collections.ts';
import { arePeers, type Node } from '../../../system/node.ts';
import { MIN_OUTAGE_MS, REACTION_MS } from '../../read/time-scales.ts';
import { rootOf } from './causes.ts';
import { LIKELY, type Scored } from './score.ts';

/** Candidates that are reported as one finding, in time order. */
export interface Group<T> {
  /** `recurring`: the same fault repeatedly. `parallel`: the same fault on several nodes, or with the same cause. */
  readonly kind: 'single' | 'recurring' | 'parallel';
  readonly members: readonly T[];
}

/** The fewest occurrences that form a recurring group. Fewer are reported one by one. */
const MIN_OCCURRENCES = 3;

/** Groups the candidates of one system so that each thing is reported once. */
export function groupAlike<T extends Scored>(selected: readonly T[], causes: ReadonlyMap<T, T>): Group<T>[] {
  const inTime = selected.toSorted((a, b) => a.candidate.interval.startMs - b.candidate.interval.startMs);
  const roots = inTime.filter((one) => !causes.has(one));
  const groups: Group<T>[] = [];
  const parallel: T[][] = [];
  for (const members of groupBy(roots, faultKey).values()) {
    if (members.length >= MIN_OCCURRENCES) groups.push({ kind: 'recurring', members });
    else
      for (const one of members) {
        const together = parallel.find(([first]) => first && happenTogether(first, one));
        if (together) together.push(one);
        else parallel.push([one]);
      }
  }
  groups.push(...parallel.map(asParallel));
  const groupOfRoot = new Map(groups.flatMap(({ members }, i) => members.map((one) => [one, i])));
  const effects = groupBy(
    inTime.filter((one) => causes.has(one)),
    (one) => `${groupOfRoot.get(rootOf(one, causes))} ${one.pattern.id}`,
  );
  return [...groups, ...[...effects.values()].map(asParallel)];
}

function asParallel<T>(members: readonly T[]): Group<T> {
  return { kind: members.length > 1 ? 'parallel' : 'single', members };
}

function faultKey({ candidate, score, isChronic }: Scored): string {
  const names = candidate.culprits.map(({ name }) => name).sort();
  return `${candidate.pattern} ${names} ${score >= LIKELY} ${isChronic}`;
}

/** Whether two candidates of one pattern began together, and are on peers or one machine, or also ended together. */
function happenTogether(a: Scored, b: Scored): boolean {
  const areRelated = (one: Node, other: Node): boolean =>
    arePeers(one, other) || one.colocated?.servers.includes(other) === true;
  const [first, second] = [a.candidate, b.candidate];
  const endsApartMs = Math.abs((first.interval.endMs ?? Infinity) - (second.interval.endMs ?? -Infinity));
  return (
    a.pattern === b.pattern &&
    a.score >= LIKELY === b.score >= LIKELY &&
    a.isChronic === b.isChronic &&
    Math.abs(first.interval.startMs - second.interval.startMs) <= MIN_OUTAGE_MS &&
    (first.culprits.some((one) => second.culprits.some((other) => areRelated(one, other))) ||
      (a.spec === b.spec && endsApartMs <= REACTION_MS))
  );
}
