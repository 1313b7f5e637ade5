import { describe, expect, it } from 'vitest';
import { mapFigure } from '../../../src/old-diagnosis/answer/map-chart.ts';
import { SystemMap } from '../../../src/system/map.ts';
import { sampleAnalysis } from '../sample-analysis.ts';

function draw(component: string | undefined, suffering: string[], peers = []) {
  const map = new SystemMap();
  for (const name of ['db-1', 'db-2']) map.add({ name, kind: 'instance', service: 'db' });
  for (const [caller, callee] of [
    ['web', 'orders'],
    ['orders', 'db'],
    ['web', 'search'],
  ])
    map.addCall(caller, callee);
  const suspects = component ? [{ component, why: ['it is'], file: 'a.log', line: 1, suffering }] : [];
  const chart = mapFigure(map, sampleAnalysis(0, { suspects, peers }))?.chart;
  return (
    chart && {
      roles: Object.fromEntries(chart.services.flatMap(({ name, role }) => (role ? [[name, role]] : []))),
      edges: chart.edges.map(({ title }) => title),
    }
  );
}

describe('the map of a report', () => {
  it('marks the service of a suspect and those who suffer', () => {
    const { roles, edges } = draw('db-2', ['orders', 'web']);
    expect(roles).toEqual({ db: 'first suspect', orders: 'suffers', web: 'suffers' });
    expect(edges).toHaveLength(3);
  });

  it('marks the user of a broken object', () => {
    expect(draw('Secret db-login of orders', []).roles).toEqual({ orders: 'first suspect' });
  });

  it('links a host to those who suffer from it', () => {
    expect(draw('kubelet on node-3', ['search']).edges).toContain('search → node-3: depends on');
  });

  it('draws the members of a cluster that cannot reach each other', () => {
    const { roles, edges } = draw('db-2', [], [{ from: 'db-1', to: 'db-2', problem: 'refused', count: 3 }]);
    expect(roles).toEqual({ 'db-2': 'first suspect' });
    expect(edges[0]).toBe('db-1 → db-2: refused');
  });

  it('is absent without a suspect on it', () => {
    expect([draw(undefined, []), draw('mail', [])]).toEqual([undefined, undefined]);
  });
});
