import { countedOf, plural } from '../../logs/plural.ts';
import { factsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';

/** Reads that give older versions than were there long before: a cache that is not refreshed, a replica that is behind. */
export function staleReads({ input }: ClusterModel): Hypothesis[] {
  return factsOf(input, 'stale-version').map((fact) => ({
    ...factBase(fact, Math.min(0.92, 0.7 + 0.01 * fact.stale)),
    pattern: 'stale-read',
    title: `${fact.node.name} returns stale versions`,
    summary: `${countedOf(fact.stale, fact.among, 'line')} on ${fact.node.name} from ${clock(fact.startMs)} to ${clock(fact.endMs)} ${plural(fact.stale, 'has', 'have')} an older version of the same ${fact.field} than was seen at least half a second earlier.`,
    support: fact.stale,
  }));
}
