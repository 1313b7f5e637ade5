/**
 * Builds what the Kubernetes and Docker sources both produce: the files of events and objects in a capture (the folder
 * that a fetch stores), and the warning about restarted or unhealthy containers.
 */

import { listAndCount } from '#common/shorten';
import type { CaptureEntry } from '#formats/captures/entry';

const TROUBLED_SHOWN = 6;

/** Events as `kubectl get events --output=json` prints them, which the analysis reads as reports about nodes. */
export function eventEntries(items: readonly object[]): CaptureEntry[] {
  const text = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 2);
  return items.length === 0 ? [] : [{ file: ['events.json'], text, records: 0 }];
}

/** A JSON document in the capture's folder of objects. It holds no log records. */
export function objectsEntry(path: readonly string[], document: object): CaptureEntry {
  return { file: ['objects', ...path], text: JSON.stringify(document, undefined, 2), records: 0 };
}

/** One warning that names the objects that have problems, or none. */
export function troubleWarnings(
  objects: readonly { name: string; problems: (string | false)[] }[],
): string[] {
  const troubled = objects.filter(({ problems }) => problems.some(Boolean));
  const list = listAndCount(
    troubled,
    TROUBLED_SHOWN,
    ({ name, problems }) => `${name} (${problems.filter(Boolean).join(', ')})`,
  );
  return troubled.length === 0 ? [] : [`Restarted, or unhealthy now: ${list}.`];
}
