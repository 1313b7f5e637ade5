import { identityOf, type Value } from './value.ts';

/** A `Map` key that is the same for equal values. */
export function sameAs(value: Value): string | number {
  return typeof value === 'number' ? value : identityOf(value);
}
