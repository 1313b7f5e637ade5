/**
 * What the open recordings of this thread have learned about secrets. Decoders add to it, and events and recordings are
 * masked with it. No analysis reads it, and a recording that is opened while no other is open starts without it.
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

/** @returns a function that ends the recording's part. What was learned stays until the next begins, for its answer. */
export function beginLearning(recording: object): () => void {
  if (recordings.size === 0) {
    secrets = new KnownSecrets();
    tables = new TableColumns(secrets);
  }
  recordings.add(recording);
  return () => void recordings.delete(recording);
}
