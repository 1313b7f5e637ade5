/**
 * The service map on the HTML page of `reconstruct_trace`: a chart and tables of who calls whom. An *edge* is a caller
 * and a callee. The chart is limited in size to stay readable.
 */

import { counted } from '#common/plural';
import type { Block, Detail, Text } from '#reports/document';
import { placeServices } from '#reports/map-layout';
import { formatDuration, type ServiceMapChart } from '#reports/trace-charts';
import type { ServiceEdge } from '../answer-schema.ts';
import { describeEdge } from '../render/flow-diagrams.ts';
import { label, percent } from '../render/layout.ts';

const MAX_SERVICES = 60;
const MAX_DRAWN_EDGES = 100;
const MAX_LISTED_EDGES = 1000;

/** @param edges those with failures first, then the busiest */
export function serviceMap(
  edges: readonly ServiceEdge[],
  suspects: readonly string[],
): { blocks: Block[]; details: Detail[] } {
  if (edges.length === 0) return { blocks: [], details: [] };
  const drawn = chooseEdges(edges, suspects);
  const services = placeServices(drawn).map((place, i) => ({ ...place, opens: `service-${i}` }));
  const index = new Map(services.map(({ name }, i) => [name, i]));
  const data: ServiceMapChart = {
    services: services.map((service) => ({
      ...service,
      name: label(service.name),
      ...(service.name === suspects[0] && { role: 'first suspect' }),
    })),
    edges: drawn.map((edge) => ({
      from: index.get(edge.from) ?? 0,
      to: index.get(edge.to) ?? 0,
      calls: edge.count,
      kind: edge.errors > 0 ? 'calls with failures' : 'calls',
      ...(edge.errors > 0 && { note: `${edge.errors} of ${edge.count} failed` }),
      title: `${label(edge.from)} → ${label(edge.to)}: ${describeEdge(edge)}`,
    })),
  };
  const limit = `The map draws ${drawn.length} of ${edges.length} edges: those of the top suspect, those with failures, then the busiest.`;
  return {
    blocks: [
      { chart: 'serviceMap', label: 'Map of the calls between services', data },
      ...(drawn.length < edges.length ? [{ paragraph: { faint: limit } }] : []),
      { summary: `${counted(edges.length, 'edge')} as a table`, folded: edgeTable(edges) },
    ],
    details: services.map(({ name, opens }) => ({
      id: opens,
      title: `Calls to and from ${label(name)}`,
      blocks: edgeTable(edges.filter(({ from, to }) => from === name || to === name)),
    })),
  };
}

function chooseEdges(edges: readonly ServiceEdge[], [suspect]: readonly string[]): ServiceEdge[] {
  const isSuspect = ({ from, to }: ServiceEdge): number => Number(from === suspect || to === suspect);
  const services = new Set<string>();
  const chosen: ServiceEdge[] = [];
  for (const edge of [...edges].sort((a, b) => isSuspect(b) - isSuspect(a))) {
    const added = [edge.from, edge.to].filter((name) => !services.has(name));
    if (chosen.length >= MAX_DRAWN_EDGES || services.size + added.length > MAX_SERVICES) continue;
    for (const name of added) services.add(name);
    chosen.push(edge);
  }
  return chosen;
}

function edgeTable(edges: readonly ServiceEdge[]): Block[] {
  const table = edges.slice(0, MAX_LISTED_EDGES).map((edge): Text[] => {
    const { count: calls, errors: failed } = edge;
    return [
      label(edge.from),
      label(edge.to),
      String(calls),
      failed > 0 ? { badge: `${failed} (${percent(failed / calls)})`, tone: 'critical' } : '0',
      String(edge.unanswered ?? 0),
      ...[edge.p50_ms, edge.p95_ms, edge.p99_ms].map((ms) =>
        ms === undefined ? '' : formatDuration(ms * 1000),
      ),
    ];
  });
  const hidden = edges.length - table.length;
  return [
    { head: ['From', 'To', 'Calls', 'Failed', 'No server span', 'p50', 'p95', 'p99'], table },
    ...(hidden > 0 ? [{ paragraph: { faint: `${counted(hidden, 'more edge')} not listed.` } }] : []),
  ];
}
