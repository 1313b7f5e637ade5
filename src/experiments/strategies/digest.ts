/** Hashes values into the keys that a saved search stores. */
import { hash } from 'node:crypto';

/** A short name for a value. It can be stored, since it shows none of the value's text, which may have a secret. */
export function digest(value: unknown): string {
  return hash('sha256', JSON.stringify(value)).slice(0, 12);
}
