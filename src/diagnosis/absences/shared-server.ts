import type { Node } from '../../nodes/node-directory.ts';
import type { Case } from '../case.ts';
import type { Span } from '../span.ts';

/**
 * The one server that all of a group may depend on: a broker, a store or the like of another software, whose log says
 * nothing in a time of trouble. Undefined where none or several come into question.
 */
export function sharedServerOf(
  input: Case,
  clients: readonly Node[],
  { fromMs, toMs }: Span,
): Node | undefined {
  const [server, ...others] = input.nodes.filter(
    (node) =>
      node.kind !== undefined &&
      !clients.some((client) => client === node || client.cluster === node.cluster) &&
      (input.activity.get(node)?.count(fromMs, toMs) ?? 1) === 0,
  );
  return others.length === 0 ? server : undefined;
}
