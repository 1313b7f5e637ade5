/**
 * Gives the instances that export spans and metric series the names that they have in the logs, so that one process has
 * one name in all three. In a series, `node` is the instance and `group` is its service.
 */

import { distinct, memoize, soleItem } from '#common/collections';
import type { Series } from './series/series.ts';
import type { LoadedTable } from './table/load-table.ts';

/** @param place the pod, instance or host that an export names beside its service */
export type InstanceNamer = (service: string, place: string | undefined) => string;

/** An instance that has no log is named after its place, or else its service. */
export function instanceNamer({ table, nodes }: LoadedTable): InstanceNamer {
  const byInstance = new Map<string, string[]>();
  for (const [i, { node, resource }] of table.streams.entries()) {
    const name = nodes.byStream[i];
    if (name === undefined || resource?.service === undefined) continue;
    for (const place of [node, resource.host])
      byInstance.getOrInsert(`${resource.service}\n${place}`, []).push(name);
  }
  const named = memoize((key: string) => soleItem(distinct(byInstance.get(key) ?? [])));
  return (service, place) =>
    named(`${service}\n${place ?? service}`) ?? named(`${service}\n${service}@${place}`) ?? place ?? service;
}

export function withNodeNames<Named extends Pick<Series, 'node' | 'group'>>(
  all: readonly Named[],
  nameNode: InstanceNamer,
): Named[] {
  return all.map((series) => {
    const { group, node } = series;
    const name = group === undefined ? node : nameNode(group, node === group ? undefined : node);
    return name === node ? series : { ...series, node: name };
  });
}
