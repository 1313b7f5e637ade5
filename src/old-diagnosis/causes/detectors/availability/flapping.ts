import { groupBy } from '../../../../common/collections.ts';
import { CLOCK_TOLERANCE_MS, SAME_MOMENT_MS } from '../../../read/time-scales.ts';
import { byTime, type Observation } from '../../../records/observations/observation.ts';
import { type ContactLoss, linkOf } from '../../timeline/reachability.ts';
import type { Suspect } from './suspects.ts';

/** The fewest losses and recoveries that count as flapping. */
export const MIN_FLAPS = 3;
/** Matches inbound connections, which show no recovery: any program can open one, even through a one-way fault. */
const INBOUND = /accept|incoming|connection from/i;

/** How often contact with a suspect was lost and then shown to be back, on the link that shows it most often. */
export function rejoinsOf({ losses, recoveries }: Suspect): number {
  const contacts = recoveries.filter(showsContact);

  const byLink = groupBy(losses, ({ observer, subject }) => linkOf(observer, subject));
  const recovered = groupBy(contacts, ({ observer, subjects: [subject = observer] }) =>
    linkOf(observer, subject),
  );
  const rejoins = [...byLink].map(([link, own]) => {
    // A recovery that names no node counts for the links of its observer.
    const unnamed = own
      .slice(0, 1)
      .flatMap(({ observer, subject }) => [linkOf(observer, observer), linkOf(subject, subject)]);
    return countRejoins(own, [link, ...unnamed].flatMap((key) => recovered.get(key) ?? []).sort(byTime));
  });
  return rejoins.reduce((a, b) => Math.max(a, b), 0);
}

function showsContact({ signal, text, inferredSubject }: Observation): boolean {
  return inferredSubject === undefined && (signal !== 'connection-established' || !INBOUND.test(text));
}

/** Counts the recoveries that follow a loss. What is logged right after a recovery is about the outage before it. */
function countRejoins(losses: readonly ContactLoss[], recoveries: readonly Observation[]): number {
  let [count, next] = [0, 0];
  for (const { timeMs } of recoveries) {
    if (timeMs < (losses[next]?.timeMs ?? Infinity) + SAME_MOMENT_MS) continue;
    count++;
    while ((losses[next]?.timeMs ?? Infinity) <= timeMs + CLOCK_TOLERANCE_MS) next++;
  }
  return count;
}
