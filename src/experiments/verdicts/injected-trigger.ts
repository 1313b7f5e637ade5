/**
 * Treats the faults that were injected into the earlier, failed runs as the trigger of the failure, and checks whether
 * later runs repeat exactly those faults.
 */

import { maxBy } from '#common/collections';
import { type FaultRecord, settingsOf } from '#formats/files/recording-manifest';
import { matcherOf } from '../faults/matcher.ts';
import { describeAim, describeMiss } from './missed-fault.ts';
import { differenceOf, type EarlierFault } from './same-fault.ts';
import { type LackOfRival, lackOfRival } from './same-rival.ts';
import type { FaultedRun, Trigger } from './trial.ts';

export interface InjectedTrigger extends Trigger<FaultedRun> {
  /** If an additional fault fired in these runs, the reason why they prove nothing. */
  furtherIn(runs: readonly FaultedRun[]): string | undefined;
  /** What a run in which the faults fired again lacks of the rival, the other side of the race. */
  lackOfRivalIn(run: FaultedRun): LackOfRival | undefined;
}

/** The trigger is the set of faults of the earlier run in which the most fired. Undefined if no fault fired. */
export async function injectedTrigger(earlier: readonly FaultedRun[]): Promise<InjectedTrigger | undefined> {
  const all = await earlierFaults(earlier);
  const fullest = maxBy(earlier.map(firedIn), ({ length }) => length) ?? [];
  const needed = all.filter(({ firings }) => firings.some((firing) => fullest.includes(firing)));
  const [first] = needed;
  if (first === undefined) return undefined;
  const name = needed.length === 1 ? first.fault.action : `${needed.length} faults`;
  const optional = all.filter((old) => !needed.includes(old));
  return {
    present: ` under the same ${name}`,
    absent: ` without the same ${name}`,
    isIn: (run) => pair(needed, run).repeats.size === needed.length,
    furtherIn: (runs) => describeFurther(runs.flatMap((run) => pair([...needed, ...optional], run).further)),
    lackOfRivalIn: (run) =>
      Array.from(pair(needed, run).repeats, ([old, now]) => lackOfRival(old, now, run)).find(Boolean),
    async lackIn(runs) {
      const misses = needed.flatMap((old) => {
        const lacking = runs.filter((run) => !pair(needed, run).repeats.has(old));
        return lacking.length > 0 || runs.length === 0 ? describeMiss(old, lacking) : [];
      });
      return (await Promise.all(misses)).join('; and ');
    },
  };
}

/** If the earlier runs had no fault, and a fault fired in a later run, the reason why the later runs prove nothing. */
export function furtherFault(later: readonly FaultedRun[]): string | undefined {
  return describeFurther(later.flatMap(firedIn));
}

function describeFurther([fault]: readonly FaultRecord[]): string | undefined {
  return fault && `a further ${describeAim(fault)} fired, which may hide the failure; record without it`;
}

function firedIn({ faults }: FaultedRun): FaultRecord[] {
  return faults.filter(({ fired }) => fired);
}

/** Pairs each earlier fault with at most one fault of a run, since two holds in place of one may hide a race. */
function pair(
  faults: readonly EarlierFault[],
  run: FaultedRun,
): { further: FaultRecord[]; repeats: Map<EarlierFault, FaultRecord> } {
  const further = firedIn(run);
  const repeats = new Map<EarlierFault, FaultRecord>();
  for (const old of faults) {
    const index = further.findIndex((now) => differenceOf(old, now, run) === undefined);
    const [now] = index < 0 ? [] : further.splice(index, 1);
    if (now) repeats.set(old, now);
  }
  return { further, repeats };
}

async function earlierFaults(runs: readonly FaultedRun[]): Promise<EarlierFault[]> {
  const firings = runs.flatMap((run) =>
    run.faults.flatMap((fault, i) => {
      const key = JSON.stringify([i, settingsOf(fault)]);
      return fault.fired ? { key, fault, run } : [];
    }),
  );
  const faults: EarlierFault[] = [];
  for (const same of Map.groupBy(firings, ({ key }) => key).values()) {
    const [first] = same;
    if (first === undefined) continue;
    // Masking may have broken a regular expression. Every message then matches, so the old message never seems to be
    // gone.
    const matches = await matcherOf(first.fault.on).catch(() => () => true);
    faults.push({
      fault: first.fault,
      firings: same.map(({ fault }) => fault),
      messages: same.flatMap(({ run }) => run.messages?.listed ?? []),
      runs: same.map(({ run }) => run),
      roles: first.run.roles ?? new Map(),
      matches: (message) => matches(message.text, () => message),
    });
  }
  return faults;
}
