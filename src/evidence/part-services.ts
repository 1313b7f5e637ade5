import { groupBy } from '../statistics/collections.ts';
import { familyOf } from '../topology/family-of.ts';
import type { Node } from '../topology/node.ts';
import type { Testimony } from './part-families.ts';

/**
 * Gives each of several services on one framework a family of its own, by their names. Most of what they write is the
 * framework's, so that they pass for instances of one, and a gateway for a fellow of its backends. Where no two bear one name,
 * the names may be those of machines, and say nothing, unless one tells of another's errors.
 * @returns whether any family was parted
 */
export function partServices(testimony: Pick<Testimony, 'observations'>): boolean {
  const applications = new Set(
    testimony.observations.find(['application-framework']).map(({ observer }) => observer),
  );
  const calls = testimony.observations.find(['upstream-failed']);
  const callEachOther = (nodes: readonly Node[]): boolean =>
    calls.some(
      ({ observer, subjects: [callee] }) =>
        callee !== undefined &&
        nodes.includes(observer) &&
        nodes.includes(callee) &&
        familyOf(callee.name) !== familyOf(observer.name),
    );
  const mixed = [...groupBy([...applications], ({ cluster: family }) => family).values()].filter(
    (nodes) => areNamedApart(nodes) || callEachOther(nodes),
  );
  for (const node of mixed.flat()) node.cluster = familyOf(node.name);
  return mixed.length > 0;
}

function areNamedApart(nodes: readonly Node[]): boolean {
  const names = new Set(nodes.map(({ name }) => familyOf(name)));
  return names.size > 1 && names.size < nodes.length;
}
