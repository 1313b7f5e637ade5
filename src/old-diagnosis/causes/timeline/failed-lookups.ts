import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, soleItem } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { CLOCK_TOLERANCE_MS, LONG_TIMEOUT_MS, QUIET_GAP_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import { TIMED_OUT, UNREACHABLE } from '../../records/observations/signal-groups.ts';
import { lastOf, rangeOf, type Spell, spellsOf } from '../../records/observations/spells.ts';
import type { LogGaps } from './log-gaps.ts';

/** The signal and subject that a failed lookup gets if it shows a loss of contact. */
interface Loss {
  readonly signal: 'connection-refused' | 'peer-unreachable';
  readonly subjects: readonly [Node];
}

/**
 * Returns all observations, with a failed lookup rewritten as a loss of contact if its node was down or unready: a
 * container's name disappears with its process, and a pod's with its readiness. The line of any other lookup loses its
 * `UNREACHABLE` signals, because no connection was attempted.
 */
export function classifyLookups(observed: Observed, gaps: LogGaps): Observation[] {
  const lookups = observed.observations.find(['dns-failure'], { steady: true });
  const losses = new Map<Observation, Loss>();
  for (const [node, own] of groupBy(lookups, nameSought))
    for (const spell of spellsOf(own)) {
      const loss = node && lossBehind(observed, gaps, node, spell);
      if (loss)
        for (const lookup of [...spell, ...unnamedAround(observed, node, spell)]) losses.set(lookup, loss);
    }
  const unresolved = placesOf(lookups.filter((lookup) => !losses.has(lookup)));
  return observed.observations.all
    .filter((one) => !(UNREACHABLE.includes(one.signal) && unresolved.has(placeOf(one))))
    .map((one) => (losses.has(one) ? { ...one, ...losses.get(one) } : one));
}

/** The one node that a lookup seeks. Name servers are excluded, because they are asked, not looked up. */
function nameSought({ subjects }: Observation): Node | undefined {
  return soleItem(subjects.filter(({ kind }) => kind !== 'nameserver'));
}

function lossBehind(observed: Observed, gaps: LogGaps, node: Node, lookups: Spell): Loss | undefined {
  const [firstMs, lastMs] = [lookups[0].timeMs, lastOf(lookups).timeMs];
  // Resolvers cache a missing name, so lookups can fail for a while after the node is back.
  const own = gaps.get(node) ?? [];
  const gap = own.find((each) => contains(each, firstMs, CLOCK_TOLERANCE_MS));
  const endsWithGap = own.some((each) => lastMs >= each.startMs && lastMs <= each.endMs + LONG_TIMEOUT_MS);
  if (gap?.kind === 'exit' && endsWithGap) return { signal: 'connection-refused', subjects: [node] };
  const isOnlyName = lookupsAround(observed, lookups).every(
    (lookup) => lookup.observer === node || [node, undefined].includes(nameSought(lookup)),
  );
  const wasUnready = (gap !== undefined && endsWithGap) || timedOutBefore(observed, node, firstMs);
  return isOnlyName && wasUnready ? { signal: 'peer-unreachable', subjects: [node] } : undefined;
}

/** Whether a node's connections timed out, and the name server then answered that its name does not exist. */
function timedOutBefore({ observations }: Observed, node: Node, timeMs: number): boolean {
  const before = { fromMs: timeMs - LONG_TIMEOUT_MS, toMs: timeMs - 1 };
  const signals: readonly Signal[] = [...TIMED_OUT, 'no-route'];
  return (
    observations.has(['name-unknown'], { subject: node, fromMs: timeMs, toMs: timeMs + QUIET_GAP_MS }) &&
    (observations.has(signals, { ...before, subject: node }) ||
      observations.has(signals, { ...before, observer: node }))
  );
}

function lookupsAround({ observations }: Observed, lookups: Spell): Observation[] {
  return observations.find(['dns-failure'], rangeOf(lookups, CLOCK_TOLERANCE_MS));
}

/** The concurrent lookups of other nodes that name no host, if all that do name the same one. */
function unnamedAround(observed: Observed, node: Node, lookups: Spell): Observation[] {
  const others = lookupsAround(observed, lookups).filter(({ observer }) => observer !== node);
  const names = distinct(others.flatMap((lookup) => nameSought(lookup) ?? []));
  return names.length === 1 ? others.filter((lookup) => nameSought(lookup) === undefined) : [];
}
