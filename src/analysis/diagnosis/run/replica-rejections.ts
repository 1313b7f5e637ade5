/**
 * Recognizes rejected requests that are part of a cluster's normal work, as when a follower refuses a write
 * and the leader accepts it. A group is the replicas of one service in a recording.
 */

import { partitionsOf } from '#formats/files/injected-partitions';
import { shapeOf } from '#formats/logs/templates/shape';
import type { RequestColumn } from '#telemetry/table/requests/request-column';
import type { Run } from './run.ts';

/**
 * Whether, for each rejected request in `rows`, another replica of the same group accepted a similar request.
 * False if the recorded command failed and no partition was injected, because the rejections may then be why
 * it failed.
 */
export function areAcceptedElsewhere(
  { loaded }: Run,
  lines: Pick<RequestColumn, 'kinds' | 'kindOf'>,
  rows: Iterable<number>,
): boolean {
  const { recordings } = loaded.inputs;
  if (recordings.some((recording) => recording.failure && partitionsOf(recording).length === 0)) return false;
  const groupOf = new Map(
    recordings.flatMap(({ services = [] }) => services.map(({ name, group }) => [name, group])),
  );
  if (!groupOf.values().some(Boolean)) return false;
  const accepted = lines.kinds.filter(({ outcome }) => outcome === 'ok');
  return new Set([...rows].flatMap((row) => lines.kindOf(row) ?? []))
    .values()
    .every(({ called = '', target = '' }) =>
      accepted.some(
        (other) =>
          shapeOf(other.target ?? '') === shapeOf(target) &&
          other.called !== called &&
          groupOf.get(called) !== undefined &&
          groupOf.get(other.called ?? '') === groupOf.get(called),
      ),
    );
}
