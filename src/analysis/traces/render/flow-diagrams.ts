/**
 * Draws the *flows*, the calls between services over all traces, as a text tree or a Mermaid diagram. An *edge* is a
 * caller and a callee.
 */

import { counted } from '#common/plural';
import { walkEdges } from '#reports/map-layout';
import { formatDuration } from '#reports/trace-charts';
import type { ServiceEdge } from '../answer-schema.ts';
import { label } from './layout.ts';
import { maxLines, writeSequence } from './text-diagrams.ts';

const MAX_INDENT = 10;

/** For example `40 calls, 12 failed, 12 without a server span, p95 80 ms`. */
export function describeEdge({ count, errors, unanswered, p95_ms }: ServiceEdge): string {
  return [
    counted(count, 'call'),
    ...(errors > 0 ? [`${errors} failed`] : []),
    ...(unanswered ? [`${unanswered === count ? 'all' : unanswered} without a server span`] : []),
    ...(p95_ms === undefined ? [] : [`p95 ${formatDuration(p95_ms * 1000)}`]),
  ].join(', ');
}

export function drawFlowTree(edges: readonly ServiceEdge[], maxBytes: number): string {
  const shown = edges.slice(0, maxLines(maxBytes));
  const hidden = edges.length - shown.length;
  return [...flowTreeLines(shown), ...(hidden > 0 ? [`... ${counted(hidden, 'more edge')}`] : [])].join('\n');
}

/** Each service with its callees below it, which are listed once. `!` marks failures. */
export function flowTreeLines(edges: readonly ServiceEdge[]): string[] {
  const lines: string[] = [];
  let root: string | undefined;
  for (const { edge, depth, closesCycle } of walkEdges(edges)) {
    if (depth === 0 && edge.from !== root) {
      root = edge.from;
      lines.push(`  ${label(root, 40)}`);
    }
    const arrow = `${edge.errors > 0 ? '!' : ' '} ${'   '.repeat(Math.min(depth, MAX_INDENT))}->`;
    lines.push(`${arrow} ${label(edge.to, 40)} (${describeEdge(edge)}${closesCycle ? ', loop' : ''})`);
  }
  return lines;
}

/** A Mermaid sequence diagram with one arrow for each pair of services. */
export function drawFlowSequence(edges: readonly ServiceEdge[], maxBytes: number): string {
  const shown = edges.slice(0, maxLines(maxBytes));
  const arrows = walkEdges(shown).map(({ edge }) => ({
    ...edge,
    arrow: edge.errors > 0 ? '-x' : '->>',
    text: describeEdge(edge),
  }));
  const hidden = edges.length - shown.length;
  return writeSequence(arrows, hidden > 0 ? counted(hidden, 'edge') : undefined);
}
