import { STARTING_MS } from '../background/old-complaints.ts';
import { type Case, type Observation, placeOf } from '../case.ts';
import { FIRST_TRY_MS } from '../forming/meetings.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { splitAtCalm } from '../split-at-calm.ts';
import { clock } from '../wording.ts';

const CALM_MS = 15_000;

/**
 * What goes wrong while a cluster forms is forgiven. A fault that lasts to the end, and whose words go back to that time without
 * a calm, was there at the start: it is dated so, and says that.
 */
export function sinceStart({ input, lives }: ClusterModel, fault: Hypothesis): Hypothesis {
  if (fault.endMs !== undefined || fault.background) return fault;
  // One that wrote and then died did run.
  if (fault.pattern === 'node-crash' && fault.culprits.some((node) => lives.get(node)?.length)) return fault;
  const first = firstOfItsWords(input, fault);
  const life = first && lives.get(first.observer)?.[0];
  if (!first || !life?.startBy || first.timeMs > life.startMs + FIRST_TRY_MS) return fault;
  // It is dated so already, or other logs tell of a time before.
  if (fault.startMs <= life.startMs || life.startMs > input.startMs + STARTING_MS) return fault;
  return {
    ...fault,
    startMs: Math.min(fault.startMs, first.timeMs),
    onset: undefined,
    summary: `${fault.summary} It has been present since ${first.observer.name} started at ${clock(life.startMs)}; these logs never show it working.`,
  };
}

/** Where the run of records begins that are like those which are quoted for a fault. */
function firstOfItsWords(input: Case, { proofs, startMs }: Hypothesis): Observation | undefined {
  const sayingOf = ({ signal, observer, subjects }: Observation): string =>
    `${signal} ${observer.name} ${subjects[0]?.name}`;
  const quoted = new Set(proofs.map(placeOf));
  const bad = input.observations.filter(({ tone, untimed }) => tone === 'bad' && !untimed);
  const sayings = new Set(bad.filter((seen) => quoted.has(placeOf(seen))).map(sayingOf));
  return splitAtCalm(
    bad.filter((seen) => sayings.has(sayingOf(seen))),
    CALM_MS,
    (seen) => seen,
  )
    .filter((run) => (run.at(-1)?.timeMs ?? 0) >= startMs - CALM_MS)
    .map(([first]) => first)
    .findLast((first) => first !== undefined && first.timeMs <= startMs + CALM_MS);
}
