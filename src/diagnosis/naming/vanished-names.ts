import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { troublesOf } from '../stated-fault.ts';
import { type Search, whyUnlisted } from './why-unlisted.ts';

const NEAR_MS = 30_000;
/** What a caller would have said if the name had stayed. */
const SIGNALS = { ended: 'connection-refused', unready: 'peer-unreachable' } as const;

/**
 * In a container network the name of a process goes with it, and that of a pod with its readiness. So lookups that fail
 * while the one sought is away, and while the names of the others are found, tell of that one, not of the name server.
 */
export function tellVanishedNames(input: Case): Case {
  const lookups = observationsOf(input, ['dns-failure']);
  const told = new Map<Observation, Observation>();
  for (const search of searchesOf(lookups)) {
    const why = whyUnlisted(input, search);
    if (why === undefined) continue;
    for (const seen of search.lookups)
      told.set(seen, { ...seen, signal: SIGNALS[why], subjects: [search.sought] });
  }
  if (told.size === 0) return input;
  const inVain = lookups.filter((seen) => !told.has(seen) && soughtBy(seen).length > 0);
  const ofAway = [...told.values()];
  const retell = (seen: Observation): Observation => {
    const isNear = (other: Observation): boolean => Math.abs(other.timeMs - seen.timeMs) <= NEAR_MS;
    // Who misses another name as well has the fault itself.
    if (inVain.some((other) => other.observer === seen.observer && isNear(other))) return seen;
    const own = told.get(seen);
    if (own !== undefined) return own;
    // A lookup that names nobody is of the only name that is missed, unless it is by the bearer of that name.
    const like = inVain.some(isNear) ? undefined : ofAway.find(isNear);
    return like === undefined || like.subjects.includes(seen.observer)
      ? seen
      : { ...seen, signal: like.signal };
  };
  const observations = input.observations.map((seen) =>
    seen.signal === 'dns-failure' ? retell(seen) : seen,
  );
  return { ...input, observations };
}

function searchesOf(lookups: readonly Observation[]): Search[] {
  return distinct(lookups.flatMap(soughtBy)).flatMap((sought) => {
    const isOfIt = (seen: Observation): boolean => soughtBy(seen).includes(sought);
    const others = lookups.filter(
      (seen) => !isOfIt(seen) && soughtBy(seen).length > 0 && seen.observer !== sought,
    );
    return troublesOf(lookups.filter(isOfIt), NEAR_MS).map((spell) => {
      const [fromMs, toMs] = [spell[0]?.timeMs ?? 0, spell.at(-1)?.timeMs ?? 0];
      const isOnlyName = !others.some(({ timeMs }) => timeMs >= fromMs - NEAR_MS && timeMs <= toMs + NEAR_MS);
      return { sought, lookups: spell, fromMs, toMs, isOnlyName };
    });
  });
}

/** A name server that a failed lookup speaks of was asked, not sought. */
function soughtBy({ subjects }: Observation): Node[] {
  return subjects.filter(({ kind }) => kind !== 'nameserver');
}
