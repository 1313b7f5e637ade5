import { describe, expect, it } from 'vitest';
import { deepestOf, dependsOn } from '../../../../src/old-diagnosis/causes/timeline/dependencies.ts';
import { callTree } from '../../../synthetic/call-tree.ts';
import { type Logs, nodeNamed, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { member } from '../../../synthetic/members.ts';
import { every } from '../../../synthetic/write-log.ts';

/** A node that fails to call another some number of times. */
const calling = (callee: string, times = 5): string =>
  member(every(1, 50, 50 + times, `ERROR ${callee}:8000: Connection refused`));

/** All dependencies, as `caller>callee`. */
function dependenciesIn(logs: Logs): string[] {
  const { nodes, dependencies } = timelineOf(logs);
  return nodes
    .flatMap((caller) =>
      nodes
        .filter((callee) => dependsOn(dependencies, caller, callee))
        .map(({ name }) => `${caller.name}>${name}`),
    )
    .sort();
}

describe('dependencies', () => {
  it('follow failed calls, also through another node', () => {
    const logs = { 'shop.log': calling('orders'), 'orders.log': calling('stock'), 'stock.log': member() };
    expect(dependenciesIn(logs)).toEqual(['orders>stock', 'shop>orders', 'shop>stock']);
  });

  it('need more than one report', () =>
    expect(dependenciesIn({ 'shop.log': calling('orders', 1), 'orders.log': member() })).toEqual([]));

  it('do not hold between nodes that report each other equally', () =>
    expect(dependenciesIn({ 'shop.log': calling('orders'), 'orders.log': calling('shop') })).toEqual([]));

  it('do not hold within a cluster', () =>
    expect(dependenciesIn({ 'kv1.log': calling('kv2'), 'kv2.log': member() })).toEqual([]));

  it('count a line that matches several signals once', () => {
    const shop = member('50 ERROR 500 Server Error: Internal Server Error for url: http://orders:8000/a');
    expect(dependenciesIn({ 'shop.log': shop, 'orders.log': member() })).toEqual([]);
  });

  it('do not follow from durations alone', () =>
    expect(dependenciesIn(callTree({ format: 'no-ids' }))).toEqual([]));

  it('show which of some nodes call none of the others', () => {
    const timeline = timelineOf({
      'gateway.log': calling('pricing'),
      'pricing.log': member(),
      'payments.log': member(),
    });
    const nodes = ['gateway', 'pricing', 'payments'].map((name) => nodeNamed(timeline, name));
    expect(deepestOf(timeline.dependencies, nodes).map(({ name }) => name)).toEqual(['pricing', 'payments']);
  });
});
