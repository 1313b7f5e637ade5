/** Says what became of the faults of some runs. */

import { type FaultRecord, whyUnfired } from '#formats/files/recording-manifest';

/**
 * A line for each fault, first those that did not always fire, each with its nearest messages.
 * @param runs each with the same faults
 */
export function describeFaults(runs: readonly (readonly FaultRecord[])[]): string[] {
  const byFault = (runs[0] ?? []).map((_, i) => runs.flatMap((faults) => faults[i] ?? []));
  const hasMissed = (records: readonly FaultRecord[]): number => Number(records.some(({ fired }) => !fired));
  return byFault.sort((a, b) => hasMissed(b) - hasMissed(a)).flatMap(describe);
}

function describe(records: readonly FaultRecord[]): string[] {
  const missed = records.filter(({ fired }) => !fired);
  // The first run of new services is the least typical.
  const record = missed[0] ?? records.at(-1);
  if (record === undefined) return [];
  const { action, on, at, nearest = [] } = record;
  const name = `The ${action} on "${on}"`;
  const among = (count: number): string =>
    records.length > 1 ? ` in ${count} of ${records.length} runs` : '';
  if (missed.length === 0) return [`${name} fired${among(records.length)}, at ${at}`];
  return [
    `${name} did not fire${among(missed.length)}: ${whyUnfired(record)}.${nearest.length > 0 ? ' The nearest:' : ''}`,
    ...nearest.map((line) => `  ${line}`),
  ];
}
