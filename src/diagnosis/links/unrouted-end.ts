import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';
import type { Span } from '../span.ts';

/** A machine finds out so late that nobody answers for an address. */
const FINDS_OUT_MS = 10_000;

/**
 * Of two that lost each other, the one that alone finds no route, where it has fellows that do not miss the other: its own
 * link is down, and who has nothing to ask of it does not miss it. A firewall between two would leave both their routes.
 */
export function unroutedEnd(input: Case, ends: readonly Node[], { fromMs, toMs }: Span): Node | undefined {
  const told = observationsOf(input, ['no-route'], { fromMs, toMs: toMs + FINDS_OUT_MS });
  const end = told[0]?.observer;
  if (end === undefined || !ends.includes(end) || told.some(({ observer }) => observer !== end))
    return undefined;
  return input.nodes.some((node) => node.cluster === end.cluster && !ends.includes(node)) ? end : undefined;
}
