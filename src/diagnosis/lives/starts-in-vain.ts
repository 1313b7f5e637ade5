import type { Absence } from '../absences/absences.ts';
import { type Case, type Observation, observationsAbout } from '../case.ts';
import { episodesOf } from '../stated-fault.ts';

/** Refusals with no longer breaks are of one outage. */
const UNBROKEN_MS = 3_000;
/** A start that fails has said all within the first of these times, and the next comes no sooner than the second. */
const BREATH_MS = 1_000;
const APART_MS = 2_000;
const MOST_STARTS = 100;

/**
 * How often a node wrote a few lines and fell silent again before its last words, while its port refused all callers: each
 * time a process that ended before it listened, whatever it said.
 */
export function startsInVain(
  input: Case,
  { node, fromMs }: Absence,
): { starts: number; refused: Observation[] } {
  const refusals = observationsAbout(input, node).filter(
    ({ signal }) => signal === 'connection-refused' || signal === 'connection-reset',
  );
  const refused =
    episodesOf(refusals, UNBROKEN_MS).find((episode) => (episode.at(-1)?.timeMs ?? 0) >= fromMs) ?? [];
  const activity = input.activity.get(node);
  let starts = 0;
  let atMs = refused[0] && activity?.firstAfter(refused[0].timeMs);
  while (atMs !== undefined && atMs <= fromMs + BREATH_MS && starts < MOST_STARTS) {
    const nextMs = activity?.firstAfter(atMs + BREATH_MS);
    if (nextMs !== undefined && nextMs < atMs + APART_MS) return { starts: 0, refused };
    starts++;
    atMs = nextMs;
  }
  return { starts, refused };
}

/** Supervisors wait ever longer between two starts; Kubernetes five minutes at the most. */
export const LONGEST_BACK_OFF_MS = 360_000;
