/**
 * Holds the secrets that the open recordings of this thread have learned. Decoders add secrets, and events and
 * recordings are masked with them. No analysis reads this state, which is reset when a recording opens while no other
 * is open.
 */

import { KnownSecrets } from '#common/safety/known-secrets';
import { TableColumns } from './table-columns.ts';

let secrets = new KnownSecrets();
let tables = new TableColumns(secrets);
const recordings = new Set<object>();

export function runSecrets(): KnownSecrets {
  return secrets;
}

export function runTables(): TableColumns {
  return tables;
}

/**
 * Registers an open recording. The learned secrets outlive the recording, so that its answer can still be masked.
 * @returns a function that unregisters the recording
 */
export function beginLearning(recording: object): () => void {
  if (recordings.size === 0) {
    secrets = new KnownSecrets();
    tables = new TableColumns(secrets);
  }
  recordings.add(recording);
  return () => void recordings.delete(recording);
}
