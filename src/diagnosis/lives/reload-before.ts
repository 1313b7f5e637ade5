import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { BANNER_MS, SOON_MS } from './lone-restart.ts';

/** Who reads its settings anew more often does so by a timer. */
const FEW_RELOADS = 6;
/** A member that is given another role writes that into its settings. */
const NEW_ROLE = ['role-primary', 'role-replica'];

/** The record in which a node reads its settings anew just before a time, as it seldom does. */
export function reloadBefore(
  { input, isForming }: ClusterModel,
  observer: Node,
  startMs: number,
): Observation | undefined {
  const all = observationsOf(input, ['config-reloaded'], { observer });
  if (all.length > FEW_RELOADS) return undefined;
  return all.find(
    ({ timeMs, untimed }) =>
      !untimed &&
      timeMs <= startMs &&
      timeMs >= startMs - SOON_MS &&
      !isForming(observer, timeMs) &&
      observationsOf(input, NEW_ROLE, { observer, fromMs: timeMs - BANNER_MS, toMs: timeMs }).length === 0,
  );
}
