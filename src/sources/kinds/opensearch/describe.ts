/**
 * Describes an OpenSearch or Elasticsearch source: the indices and keyword fields of a time window, with their
 * commonest values.
 */

import { distinct } from '#common/collections';
import { increment } from '#common/counting';
import type { SourceDescription, SourceQuery } from '../../source.ts';
import { flatten } from '../flatten.ts';
import { byUsefulness, roleOf } from '../log-record.ts';
import type { SearchClient } from './client.ts';
import { usualName } from './documents.ts';
import { allows, streamOf } from './index-names.ts';
import { queryOf, sortOf } from './scan.ts';

/**
 * The number of newest documents that show which fields are used. Index templates map thousands of fields that no
 * document has.
 */
const SAMPLED = 200;
const MAX_FIELDS = 20;
const MAX_VALUES = 200;
const COUNTED_PER_SHARD = 200_000;

export async function describeIndices(
  client: SearchClient,
  request: SourceQuery,
): Promise<SourceDescription> {
  const { indices, timeField, warnings } = await client.layout();
  const { hits } = await client.search({
    size: SAMPLED,
    query: queryOf({ ...request, timeField, sinceMs: 0 }),
    sort: [sortOf(timeField, 'desc'), '_doc'],
  });
  const used = new Set(hits.flatMap(({ _source = {} }) => [...flatten(_source).keys()]));
  const shortName = (field: string): string => usualName(field).replace(/^resource\.|\.keyword$/g, '');
  const fields = (await client.keywords())
    .filter((field) => used.has(field.replace(/\.keyword$/, '')))
    .filter((field) => !/^(?:message|msg|log|body|event\.original)$/i.test(shortName(field)))
    .sort((a, b) => byUsefulness(shortName(a), shortName(b)))
    .slice(0, MAX_FIELDS);
  const terms = (field: string): object => ({ terms: { field, size: MAX_VALUES, execution_hint: 'map' } });
  const {
    aggregations,
    terminated_early: isSample,
    missing,
  } = await client.search({
    size: 0,
    terminate_after: COUNTED_PER_SHARD,
    query: queryOf({ ...request, timeField }),
    aggs: Object.fromEntries(['_index', ...fields].map((field, at) => [`f${at}`, terms(field)])),
  });
  const valuesAt = (at: number): { value: string; count: number }[] =>
    (aggregations?.[`f${at}`]?.buckets ?? []).map(({ key, doc_count }) => ({ value: key, count: doc_count }));
  const counts = new Map<string, number>();
  for (const { value, count } of valuesAt(0)) increment(counts, streamOf(value), count);
  const scopes = distinct([...counts.keys()], indices.map(streamOf).sort().reverse())
    .filter((name) => allows(client.index, name))
    .map((value) => ({ value, count: counts.get(value) }));
  return {
    labels: fields
      .map((name, at) => ({ name, values: valuesAt(at + 1) }))
      .filter(({ name, values }) => values.some(({ count }) => count > 1 || roleOf(shortName(name)))),
    scopes: scopes.length > 0 ? { name: 'index', values: scopes } : undefined,
    newestMs: hits[0]?.sort[0],
    warnings: [
      ...warnings,
      ...missing.map(({ what, why }) => `Not described: ${what}. ${why}`),
      ...(isSample
        ? [`Values and counts are from the first ${COUNTED_PER_SHARD} documents of each shard.`]
        : []),
    ],
  };
}
