/**
 * Builds the report's map of services and their calls. It marks the suspects, and the services that suffer
 * (fail only because of the first suspect).
 */

import { distinct, firstOfEach } from '#common/collections';
import { type MapLink, placeServices } from '#reports/map-layout';
import type { MapRole, ServiceMapChart } from '#reports/trace-charts';
import type { SystemMap } from '#telemetry/system/map';
import type { DiagnosisAnswer } from '../answer-schema.ts';

type Edge = MapLink & Pick<ServiceMapChart['edges'][number], 'kind' | 'note'>;

interface MapFigure {
  readonly chart: ServiceMapChart;
  /** The links that are not drawn, because they lie far from the suspects. */
  readonly hidden: number;
}

const MAX_EDGES = 40;

/**
 * Undefined without a suspect, or if nothing links it to another component.
 * @param components those that each suspect stands for
 */
export function mapFigure(
  map: SystemMap,
  { suspects = [], peers = [] }: DiagnosisAnswer,
  components: readonly (readonly string[])[],
): MapFigure | undefined {
  // The members of a cluster that cannot reach each other are drawn one by one.
  const members = new Set(
    peers.flatMap(({ from, to }) => (map.serviceOf(from) === map.serviceOf(to) ? [from, to] : [])),
  );
  const drawn = (name: string): string => (members.has(name) ? name : map.serviceOf(name));
  const blamed = components.map((names) => distinct(names.map(drawn)));
  const [first = []] = blamed;
  const suffering = (suspects[0]?.suffering ?? []).flatMap((name) => {
    const instances = map.instancesOf(name).filter((one) => members.has(one));
    return instances.length > 0 ? instances : drawn(name);
  });
  const roleOf = (name: string): MapRole | undefined => {
    if (first.includes(name)) return 'first suspect';
    if (suffering.includes(name)) return 'suffers';
    return blamed.flat().includes(name) ? 'other suspect' : undefined;
  };
  const known: Edge[] = [
    ...peers.map(
      ({ from, to, problem }): Edge => ({
        from: drawn(from),
        to: drawn(to),
        kind: 'calls with failures',
        note: problem,
      }),
    ),
    ...map.calls().map(([from, to]): Edge => ({ from, to, kind: 'calls' })),
  ];
  const [suspect] = first;
  const reaching = new Set(first);
  for (const name of reaching) for (const { from, to } of known) if (to === name) reaching.add(from);
  // A host, for example, is called by nobody.
  const unlinked = suffering.flatMap((from): Edge | [] =>
    suspect === undefined || reaching.has(from) ? [] : { from, to: suspect, kind: 'depends on' },
  );
  // Only `MAX_EDGES` links are drawn. A link of the first suspect (3) outranks one between two other marked
  // services (1 + 1).
  const nearness = ({ from, to }: MapLink): number =>
    [from, to].reduce((sum, name) => sum + (first.includes(name) ? 3 : roleOf(name) ? 1 : 0), 0);
  const all = firstOfEach(
    [...known, ...unlinked].filter(({ from, to }) => from !== to),
    ({ from, to }) => `${from}\n${to}`,
  );
  const edges = all.toSorted((a, b) => nearness(b) - nearness(a)).slice(0, MAX_EDGES);
  const services = placeServices(edges).map((place) => ({ ...place, role: roleOf(place.name) }));
  if (!services.some(({ role }) => role === 'first suspect')) return undefined;
  const indexOf = (name: string): number => services.findIndex((one) => one.name === name);
  return {
    chart: {
      services,
      edges: edges.map((edge) => ({
        ...edge,
        from: indexOf(edge.from),
        to: indexOf(edge.to),
        title: `${edge.from} → ${edge.to}: ${edge.note ?? edge.kind}`,
      })),
    },
    hidden: all.length - edges.length,
  };
}
