import type { Observation } from '../case.ts';

/** The period for which Linux grants a CPU quota, by default (sched-bwc of the kernel's documentation). */
const PERIOD_MS = 100;
/** A process that is throttled so hard that others lose it has used up its quota within so long. */
const RUNS_MS = 15;
/** Records that follow each other closer than this were written in one go. */
const APART_MS = 60;
const LEAST_MOMENTS = 6;
/** Fewer kinds of records may all be written by one timer. */
const LEAST_KINDS = 5;

/**
 * One record of each moment in which a process wrote, where all of these, of many kinds, fall on the same few milliseconds of
 * the scheduler's period: it runs only when its CPU quota is renewed. Empty where they do not.
 * @param records of one node, in order of time
 */
export function inOnePhase(records: readonly Observation[]): Observation[] {
  const moments = records.filter(
    ({ timeMs, untimed }, i) => !untimed && timeMs - (records[i - 1]?.timeMs ?? 0) > APART_MS,
  );
  const phases = moments.map(({ timeMs }) => timeMs % PERIOD_MS).sort((a, b) => a - b);
  // Times to the second or its tenth are all of one phase.
  if (moments.length < LEAST_MOMENTS || phases.every((phase) => phase === 0)) return [];
  if (new Set(moments.map(({ templateId }) => templateId)).size < LEAST_KINDS) return [];
  const idleMs = phases.reduce(
    (most, phase, i) => Math.max(most, (phases[i + 1] ?? (phases[0] ?? 0) + PERIOD_MS) - phase),
    0,
  );
  return PERIOD_MS - idleMs <= RUNS_MS ? moments : [];
}
