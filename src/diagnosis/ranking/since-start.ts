import { observationsOf } from '../case.ts';
import { FIRST_TRY_MS } from '../forming/meetings.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { splitAtCalm } from '../split-at-calm.ts';
import { clock } from '../wording.ts';

const CALM_MS = 15_000;

/**
 * What goes wrong while a cluster forms is forgiven. A fault that lasts to the end, and whose words go back to that time without
 * a calm, was there at the start: it is dated so, and says that nothing broke.
 */
export function sinceStart({ input, lives }: ClusterModel, fault: Hypothesis): Hypothesis {
  if (fault.endMs !== undefined || fault.background || fault.firstMove) return fault;
  const quoted = new Set(fault.proofs.map(({ file, line }) => `${file}:${line}`));
  const sayings = input.observations.filter(
    (seen) => seen.tone === 'bad' && quoted.has(`${seen.file}:${seen.line}`),
  );
  const alike = observationsOf(input, [...new Set(sayings.map(({ signal }) => signal))]).filter(
    (seen) =>
      !seen.untimed &&
      sayings.some(
        (one) =>
          one.signal === seen.signal &&
          one.observer === seen.observer &&
          one.subjects[0] === seen.subjects[0],
      ),
  );
  const [first] =
    splitAtCalm(alike, CALM_MS, (seen) => seen).findLast(
      ([one]) => one !== undefined && one.timeMs <= fault.startMs + CALM_MS,
    ) ?? [];
  const life = first && lives.get(first.observer)?.[0];
  if (!first || !life?.startBy || first.timeMs > life.startMs + FIRST_TRY_MS) return fault;
  return {
    ...fault,
    startMs: Math.min(fault.startMs, first.timeMs),
    summary: `${fault.summary} It has been so since ${first.observer.name} started at ${clock(life.startMs)}: these logs show no time when it worked.`,
  };
}
