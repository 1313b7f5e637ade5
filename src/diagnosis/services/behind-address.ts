import { isAddress } from '../../nodes/address.ts';
import { AWAY, type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';

import { silentCallees, toldOf } from './silent-callees.ts';

/** The loss of an address that no log claims, laid at the callees that were silent just then: it is that of their service. */
export function behindAddress({ input }: ClusterModel, loss: Hypothesis): Hypothesis {
  const [address, ...others] = loss.culprits;
  const isLoss = AWAY.has(loss.pattern) || loss.pattern === 'node-crash';
  if (!isLoss || address === undefined || address.streams.length > 0 || others.length > 0) return loss;
  const callers = loss.nodes.filter((node) => node !== address);
  const silent = isAddress(address.name) ? silentCallees(input, callers, loss) : undefined;
  if (silent === undefined) return loss;
  return {
    ...loss,
    culprits: silent.nodes,
    nodes: distinct(silent.nodes, callers),
    title: `${loss.title}, along with ${listNames(silent.nodes)}`,
    summary: `${loss.summary} ${toldOf(silent, callers)} The address may belong to that service or to one in front of it.`,
    proofs: [...loss.proofs.slice(0, 1), ...silent.proofs, ...loss.proofs.slice(1)],
  };
}
