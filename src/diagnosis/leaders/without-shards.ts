import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, placeOf } from '../case.ts';

/** Nobody wins so many elections of one group in so short a time. */
const LEADS = 4;
const AT_ONCE_MS = 1_000;
const LAST_WORDS = 24;

/**
 * Claims of leadership without those of partitions, ranges and placement groups, of which each member leads some at all
 * times: a kind of claim that a member makes several times at once, and claims that name one of several groups. `claims` are in order of time.
 */
export function withoutShards(claims: readonly Observation[]): Observation[] {
  const sharded = new Set(ofSeveralGroups(claims));
  for (const kindOf of [({ templateId }: Observation) => `${templateId}`, endingOf]) {
    for (const kind of groupBy(
      claims,
      (seen) => `${seen.observer.cluster} ${seen.signal} ${kindOf(seen)}`,
    ).values()) {
      if ([...groupBy(kind, ({ observer }) => observer).values()].some(areAtOnce))
        for (const seen of kind) sharded.add(seen);
    }
  }
  return claims.filter((seen) => !sharded.has(seen));
}

/** `region_id=42`, `partition orders-3`, `group: g1`; not `region=eu-west-1`, which is where a member runs. */
const GROUP =
  /(?<![a-z])(?:region(?![=:" ]{1,4}[a-z])|partition|shard|range|tablet|group)(?:[-_ ]?id)?"?(?:[=:] ?| )["']?([\w./-]{0,60}\d)/i;

/** `queue 'billing'`. */
const NAMED_GROUP = /(?<![a-z])queue '([^']{1,120})'/i;

/** The group that a claim of leadership is for, where it names one. */
export function groupOf({ attrs, text }: Observation): string | undefined {
  return attrs.word ?? (GROUP.exec(text) ?? NAMED_GROUP.exec(text))?.[1];
}

/** The claims of each software whose members lead different groups: as a phrase tells them, or a label. */
function ofSeveralGroups(claims: readonly Observation[]): Observation[] {
  const groups = new Map<string, string>();
  for (const seen of claims) {
    const group = groupOf(seen);
    if (group !== undefined) groups.set(placeOf(seen), group);
  }
  const grouped = claims.filter((seen) => groups.has(placeOf(seen)));
  return [...groupBy(grouped, ({ observer }) => observer.cluster).values()]
    .filter((own) => new Set(own.map((seen) => groups.get(placeOf(seen)))).size > 1)
    .flat();
}

/** A long state of the shard before the words gives one claim many templates. */
function endingOf({ text }: Observation): string {
  return text.slice(-LAST_WORDS);
}

function areAtOnce(own: readonly Observation[]): boolean {
  return own.some((seen, i) => {
    const next = own
      .slice(i, i + LEADS)
      .filter(({ timeMs, untimed }) => !untimed && timeMs - seen.timeMs < AT_ONCE_MS);
    return new Set(next.map(({ text }) => text)).size === LEADS;
  });
}
