/** The rows of an answer that are about the state: broken objects, what is fine, and the last changes. */

import { iso } from '../../common/iso.ts';
import { listAndCount } from '../../common/shorten.ts';
import { PROCESS } from '../../system/dumps/processes.ts';
import { describeObject } from '../../system/objects/find-problems.ts';
import { describeFine } from '../../system/objects/fine-objects.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import type { Analysis } from './types.ts';

const NAMES_SHOWN = 8;

/** The fields about objects. None if no object was observed. */
export function stateRows(
  state: StateDiagnosis | undefined,
): Pick<Analysis, 'objects' | 'objects_fine' | 'rollouts'> {
  if (!state?.cluster.objects.length) return {};
  const { faults, rollouts, cluster } = state;
  const fine = describeFine(cluster, faults);
  return {
    objects: faults
      .filter(({ object }) => object.kind !== PROCESS)
      .map((fault) => {
        const {
          text,
          evidence: [{ file, line }],
          members,
          culprits,
        } = fault;
        const isMany = members.length > 1 && culprits.length > 1;
        return {
          object: describeObject(fault),
          problem: isMany ? `${text} (the same for ${listAndCount(culprits.slice(1), NAMES_SHOWN)})` : text,
          file,
          line,
        };
      }),
    ...(fine && { objects_fine: fine }),
    rollouts: rollouts.map((one) => ({
      object: describeObject(one),
      ...(one.timeMs !== undefined && cluster.clock.basis !== 'none' && { time: iso(one.timeMs) }),
      change: one.text,
      file: one.place.file,
      line: one.place.line,
    })),
  };
}
