import { observationsOf } from '../../diagnosis/case.ts';
import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Testimony } from './part-families.ts';

/**
 * Gives each of several services on one framework a family of its own, by their names. Most of what they write is the
 * framework's, so that they pass for instances of one, and a gateway for a fellow of its backends. Where no two bear one name,
 * the names may be those of machines, and say nothing.
 * @returns whether any family was parted
 */
export function partServices(testimony: Pick<Testimony, 'observations'>): boolean {
  const applications = new Set(
    observationsOf(testimony, ['application-framework']).map(({ observer }) => observer),
  );
  const mixed = [...groupBy([...applications], ({ family }) => family).values()].filter(areNamedApart);
  for (const node of mixed.flat()) node.family = familyOf(node.name);
  return mixed.length > 0;
}

function areNamedApart(nodes: readonly Node[]): boolean {
  const names = new Set(nodes.map(({ name }) => familyOf(name)));
  return names.size > 1 && names.size < nodes.length;
}
