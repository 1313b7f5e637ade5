import type { ClusterModel } from '../diagnosis/hypothesis.ts';
import type { Node } from '../nodes/node-directory.ts';

/** Whether any node of the system of a node was starting or away as planned at a time. */
export function planTest(models: readonly ClusterModel[]): (node: Node, timeMs: number) => boolean {
  const modelOf = new Map(models.flatMap((model) => model.input.nodes.map(({ name }) => [name, model])));
  return ({ name }, timeMs) => {
    const model = modelOf.get(name);
    return model?.input.nodes.some((node) => model.isExcused(node, timeMs)) ?? false;
  };
}
