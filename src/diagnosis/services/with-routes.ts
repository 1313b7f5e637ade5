import type { BadRouteFact } from '../../facts/fact.ts';
import { countedOf } from '../../logs/plural.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { distinct, type Hypothesis } from '../hypothesis.ts';
import { befallen, wellRoutesTold } from './bad-calls.ts';

/** A route's trouble is that of a fault where this much of it lies in the fault's time. */
const WITHIN = 0.7;
const NAMED = 3;
/** Below the lines that prove the fault. */
const WEIGHT = 3.5;

/** A root cause with the routes that suffered meanwhile, where others did not: they tell which code, and which users, it hit. */
export function withRoutes(input: Case, fault: Hypothesis): Hypothesis {
  if (fault.background || fault.route !== undefined) return fault;
  const all = factsOf(input, 'bad-route')
    .filter((fact) => isWithin(fact, fault))
    .sort((a, b) => b.count - a.count);
  const [worst] = all;
  if (worst === undefined || worst.wellRoutes === 0) return fault;
  const { node, route, count, among, wellRoutes, excerpts } = worst;
  const others = distinct(
    all.flatMap((fact) => (fact.node === node && fact.route !== route ? fact.route : [])),
  );
  const also =
    others.length === 0
      ? ''
      : `; ${others.length < NAMED ? others.join(' and ') : `${others.length} more routes`} also had problems`;
  return {
    ...fault,
    summary: `${fault.summary} Meanwhile ${countedOf(count, among, 'request')} for ${route} on ${node.name} ${befallen(worst)}${also}. ${wellRoutesTold(wellRoutes)}`,
    proofs: [...fault.proofs, ...excerpts.slice(0, 1).map((seen) => ({ ...seen, node, weight: WEIGHT }))],
  };
}

function isWithin({ startMs, endMs }: NodeFact & BadRouteFact, fault: Hypothesis): boolean {
  const sharedMs = Math.min(endMs, fault.endMs ?? endMs) - Math.max(startMs, fault.startMs);
  return sharedMs >= (endMs - startMs) * WITHIN;
}
