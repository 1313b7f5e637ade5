import { familyOf } from './family-of.ts';
import type { Node } from './node.ts';

/** Whether none of the `nodes` of a machine serves a port that others among `all` are known to serve: its log is missing. */
export function isAnothersPort(all: readonly Node[], nodes: readonly Node[], port: number): boolean {
  if (nodes.some((node) => node.ports.size === 0 || node.ports.has(port))) return false;
  // A log that begins amid a life may tell one port of its node and not the other: its namesakes tell that.
  const serving = all.filter((node) => node.ports.has(port)).map(({ name }) => familyOf(name));
  return (
    serving.length > 0 && !(nodes.length === 1 && nodes.some(({ name }) => serving.includes(familyOf(name))))
  );
}
