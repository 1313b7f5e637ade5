/**
 * Counts the spans of a large time window in ClickHouse, and draws example traces to fetch in place of all. A span's
 * kind is its operation (service and name), span kind, outcome and band of duration, and whether it is a root. Kinds
 * that are too many to count apart share a coarser pool. A stratum is the spans of one kind or pool in one period, and
 * one trace is drawn from each. A phase is a period in which a kind has a steady rate, and a contrast pairs a phase
 * with other spans to compare it with; see `span-strata.ts`. No query groups by trace, so the shards of a Distributed
 * table do the work, in little memory.
 */

import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { distinct } from '#common/collections';
import { toNanos } from '#formats/captures/log-entry';
import type { SourceQuery } from '../../source.ts';
import { type ClickHouseClient, hashOf, literal, number } from './client.ts';
import { WORD_WITH_DIGIT } from './reduce-queries.ts';
import { contrastsOf, divide, type KindCounts, phasesOf, type RatePhase } from './span-strata.ts';
import type { SpanTable } from './span-table.ts';
import { rowsOf } from './table.ts';

const BUCKETS = 240;
/** Bands of duration double from here on. */
const FIRST_BAND_NS = 4_000_000;
const MAX_KINDS = 2_000;
const MAX_KINDS_PER_OPERATION = 60;
/**
 * The search for attribute values that set a phase apart. It samples about `spans` spans on each side of a contrast,
 * and keeps at most `values` values. A value must occur in at least `least` and `share` of the phase's sampled spans,
 * and at `factor` times its rate on the other side.
 */
const SEARCH = { spans: 5_000, values: 2, share: 0.2, least: 5, factor: 2 };
/** In choosing the kinds to count apart, a failed span counts as much as this many others. */
const PROBLEM_WEIGHT = 20;
/**
 * A kind is uneven in time if its spans lie too close together (`score`, about the negative logarithm of that chance),
 * or their mean time is `deviations` standard errors from the window's middle. Uneven kinds are counted apart first.
 */
const UNEVEN = { score: 8, deviations: 3.5 };
const ID_IN_NAME = '\\b(?:[0-9]+|[0-9a-f-]{8,})\\b';

/** What was drawn. It is part of the cursor, so that a continued fetch has the same examples. */
export const Examples = z.object({
  /** Services, each with an attribute value whose spans are counted apart. */
  segments: z.array(z.tuple([z.number(), z.string(), z.string()])),
  /**
   * Each stratum's kind or pool, count, and first and last time. Pool 0 holds the spans of all pools that are not
   * listed.
   */
  strata: z.array(z.tuple([z.number(), z.number(), z.number(), z.number()])),
  /**
   * The pools of spans without errors, and pool 0. Their kinds showed no change, so their examples stand for the whole
   * window and do not suggest one.
   */
  timeless: z.array(z.number()),
  /** Hashes of trace ids: those drawn at random, and those in which something occurs first or last. */
  drawn: z.array(z.number()),
  firsts: z.array(z.number()),
});
export type Examples = z.infer<typeof Examples>;

export const TRACE_HASH = hashOf('TraceId');
const SERVICE = hashOf('ServiceName');
const OPERATION = hashOf(
  'ServiceName',
  `if(SpanName LIKE '%/%', replaceRegexpAll(SpanName, ${literal(ID_IN_NAME)}, '*'), toString(SpanName))`,
);

/** SQL for what went wrong with a span. Empty text if nothing did. */
function problemOf({ textOf }: SpanTable): string {
  const status = ['http.response.status_code', 'http.status_code'].map((key) =>
    textOf('SpanAttributes', key),
  );
  const text = `replaceRegexpAll(substring(${textOf('StatusMessage')}, 1, 100), ${literal(WORD_WITH_DIGIT)}, '0')`;
  return `concat(if(${textOf('StatusCode')} ILIKE '%error', concat('!', ${text}), ''), extract(concat(${status.join(', ')}), '^[45]..'))`;
}

/** SQL for the hash of a span's kind. */
export function kindOf(table: SpanTable, segments: Examples['segments']): string {
  const band = `toUInt8(log2(greatest(Duration, ${FIRST_BAND_NS / 2}) / ${FIRST_BAND_NS / 2}))`;
  const flags = segments.map(([service, key, value]) => {
    const values = ['SpanAttributes', 'ResourceAttributes'].map((column) => table.textOf(column, key));
    return `${SERVICE} = ${service} AND has([${values.join(', ')}], ${literal(value)})`;
  });
  return hashOf(OPERATION, table.textOf('SpanKind'), "ParentSpanId = ''", problemOf(table), band, ...flags);
}

/** SQL for the hash of the pool in which a span is counted if there is no room for its kind. */
export function poolOf(table: SpanTable): string {
  return hashOf(
    SERVICE,
    table.textOf('SpanKind'),
    "ParentSpanId = ''",
    `substring(${problemOf(table)}, 1, 1)`,
  );
}

/** Divides the spans into strata, and draws one trace from each. @param traces about how many to draw */
export async function drawExamples(
  client: ClickHouseClient,
  table: SpanTable,
  { sinceMs, untilMs, selector }: SourceQuery,
  traces: number,
): Promise<Examples> {
  const source = rowsOf(table, sinceMs, untilMs, selector);
  const ms = `toUInt64(intDiv(${table.timeNs} - ${toNanos(sinceMs)}, 1000000))`;
  const lengthMs = untilMs - sinceMs;
  const bucket = `toUInt16(intDiv(${ms} * ${BUCKETS}, ${lengthMs}))`;
  const ask = <Row extends z.ZodRawShape>(sql: string, row: Row) =>
    client.all(sql, z.object(row), { isSlow: true });

  // Whether the spans of a kind lie too close together, or too far to one side, for chance.
  const isUneven = `((count() - 1) * log(${lengthMs} / (max(${ms}) - min(${ms}) + 1)) > ${UNEVEN.score}
    OR abs(avg(${ms}) / ${lengthMs} - 0.5) * sqrt(12 * count()) > ${UNEVEN.deviations})`;
  // At most half as many kinds as traces, since each kind needs at least one trace.
  const maxKinds = Math.min(MAX_KINDS, Math.ceil(traces / 2));
  const countKinds = async (
    kind: string,
    operation = OPERATION,
    among = '1',
    limit = maxKinds,
  ): Promise<RatePhase[]> => {
    const rows = await ask(
      `SELECT ${kind} AS _h, any(${operation}) AS _o, any(${problemOf(table)} != '') AS _p,
        sumMap([${bucket}], [toFloat64(1)]) AS _c ${source} AND ${among} GROUP BY _h
        ORDER BY ${isUneven} DESC, count() * if(_p, ${PROBLEM_WEIGHT}, 1) DESC, _h
        LIMIT ${MAX_KINDS_PER_OPERATION} BY _o, _p LIMIT ${limit}`,
      { _h: number, _o: number, _p: number, _c: z.tuple([z.array(number), z.array(number)]) },
    );
    const kinds = rows.map(({ _h, _o, _p, _c: [buckets, bucketCounts] }): KindCounts => {
      const counts = new Array<number>(BUCKETS).fill(0);
      for (const [i, at] of buckets.entries()) counts[at] = bucketCounts[i] ?? 0;
      return { hash: _h, operation: _o, isProblem: _p === 1, counts };
    });
    return phasesOf(kinds);
  };

  const plain = kindOf(table, []);
  let phases = await countKinds(plain);
  const segments: Examples['segments'] = [];
  // The query skips values that only the phase's spans have (`_g > 0`): such a value tells how they ended, or needs no
  // count of its own.
  for (const { phase, others, isOverTime } of table.hasMaps ? contrastsOf(phases) : []) {
    const within = `${bucket} >= ${phase.from} AND ${bucket} < ${phase.to}`;
    const [ofKind, pairs] = [`${plain} = ${phase.kind.hash}`, 'Array(Tuple(String, String))'];
    const [ofPhase = 0, rest = 0] = [phase.count, others].map((count) => Math.min(count, SEARCH.spans));
    const rows = await ask(
      `SELECT any(_ds_service) AS _s, _ds_pair.1 AS _k, _ds_pair.2 AS _v, countIf(_ds_own) AS _b, countIf(NOT _ds_own) AS _g
        FROM (SELECT ${SERVICE} AS _ds_service, ${ofKind} AND ${within} AS _ds_own,
          arrayJoin(arrayConcat(CAST(SpanAttributes, '${pairs}'), CAST(ResourceAttributes, '${pairs}'))) AS _ds_pair
          ${source} AND ${OPERATION} = ${phase.kind.operation} AND ${isOverTime ? ofKind : within}
          AND ${TRACE_HASH} < ${2 ** 48} * if(_ds_own, ${ofPhase / phase.count}, ${rest / others}))
        GROUP BY _k, _v HAVING _g > 0 AND length(_v) < 200 AND _b >= ${Math.max(SEARCH.least, SEARCH.share * ofPhase)}
          AND _b * ${rest} >= ${SEARCH.factor * ofPhase} * _g
        ORDER BY _b * _b / (_b + _g) DESC, _k, _v LIMIT 1 BY _b, _g LIMIT ${SEARCH.values}`,
      { _s: number, _k: z.string(), _v: z.string() },
    );
    for (const { _s, _k, _v } of rows)
      if (!segments.some((segment) => isDeepStrictEqual(segment, [_s, _k, _v]))) segments.push([_s, _k, _v]);
  }
  const kind = kindOf(table, segments);
  if (segments.length > 0) phases = await countKinds(kind);

  const hashesOf = (some: readonly RatePhase[]): number[] => distinct(some.map((phase) => phase.kind.hash));
  const [kinds, pool] = [hashesOf(phases), poolOf(table)];
  const pooled = await countKinds(
    pool,
    hashOf(SERVICE, "'pool'"),
    `${kind} NOT IN (${[0, ...kinds]})`,
    Math.ceil(maxKinds / 2),
  );
  const hashes = [...kinds, ...hashesOf(pooled)];
  const indexIn = (key: string, from: number, to: number, otherwise: string): string =>
    from < to
      ? `transform(${key}, [${hashes.slice(from, to)}], range(toUInt16(${from + 1}), ${to + 1}), ${otherwise})`
      : otherwise;
  const index = indexIn(kind, 0, kinds.length, indexIn(pool, kinds.length, hashes.length, 'toUInt16(0)'));

  // One axis holds the window once for each kind, so a stratum is an interval on it. Unlisted pools come first.
  const starts = divide([...phases, ...pooled], traces).map(({ kind: { hash }, at }) =>
    Math.ceil((hashes.indexOf(hash) + 1 + at / BUCKETS) * lengthMs),
  );
  // About 5% of the traces go to the unlisted pools. Onsets and releases are each limited to twice that number.
  const few = Math.ceil(traces / 20);
  starts.unshift(...Array.from({ length: few }, (_, i) => Math.floor((i * lengthMs) / few)));
  const strata = await ask(
    `SELECT any(_ds_kind) AS _k, count() AS _r, min(${ms}) AS _a, max(${ms}) AS _z, min(${TRACE_HASH}) AS _d,
      argMin(${TRACE_HASH}, ${table.timeNs}) AS _f ${source}
      GROUP BY roundDown(toUInt64(${index} AS _ds_kind) * ${lengthMs} + ${ms}, [${starts.join(',')}])
      ORDER BY _k, _a`,
    { _k: number, _r: number, _a: number, _z: number, _d: number, _f: number },
  );
  // The first span of a rise dates its onset. The first and last of a process date a release, and show that it ran.
  const onsets = phases
    .filter(({ rise }) => rise > 0)
    .sort((a, b) => a.from - b.from)
    .flatMap(({ kind: { hash }, from }) => {
      const stratum = strata.find(({ _k, _a }) => hashes[_k - 1] === hash && _a * BUCKETS >= from * lengthMs);
      return stratum?._f ?? [];
    });
  const process = ['service.version', 'k8s.pod.name'].map((key) => table.textOf('ResourceAttributes', key));
  const releases = await ask(
    `SELECT [argMin(${TRACE_HASH}, ${table.timeNs}), argMax(${TRACE_HASH}, ${table.timeNs})] AS _f ${source}
      GROUP BY ServiceName, ${process.join(', ')}
      ORDER BY min(${ms}) DESC, _f LIMIT ${2 * few}`,
    { _f: z.array(number) },
  );
  const drawn = new Set(strata.map(({ _d }) => _d));
  const firsts = new Set([...onsets.slice(0, 2 * few), ...releases.flatMap(({ _f }) => _f)]);
  return {
    segments,
    strata: strata.map(({ _k, _r, _a, _z }) => [hashes[_k - 1] ?? 0, _r, sinceMs + _a, sinceMs + _z]),
    timeless: [0, ...hashesOf(pooled.filter((phase) => !phase.kind.isProblem))],
    drawn: [...drawn],
    firsts: [...firsts.difference(drawn)],
  };
}
