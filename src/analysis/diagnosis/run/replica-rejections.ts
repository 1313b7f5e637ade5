/** Rejections that are part of a cluster's normal work, as when a follower refuses a write. */

import { partitionsOf } from '#formats/files/injected-partitions';
import { shapeOf } from '#formats/logs/templates/shape';
import type { RequestColumn } from '#telemetry/table/requests/request-column';
import type { Run } from './run.ts';

/**
 * Whether replicas rejected some requests, and another of their group accepted one like each. After a
 * failure of the command that no partition may have caused, the rejections may be its reason.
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
