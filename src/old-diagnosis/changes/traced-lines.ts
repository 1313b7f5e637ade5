/** Joins log lines and traces by their ids. */

import { groupBy, memoize } from '../../common/collections.ts';
import { contains, type Interval } from '../../common/interval.ts';
import { findTraceIds } from '../../logs/fields/trace-ids.ts';
import type { Request } from '../../requests/request.ts';
import { hasExamples } from '../../requests/weights.ts';
import { normalizeId } from '../../traces/span.ts';
import { TIMEOUT_MS } from '../read/time-scales.ts';
import type { StoredRecord } from '../summary/summary.ts';
import { type Change, type ChangeInput, isAtLeast } from './change.ts';
import { type LoggedKind, wholeKind } from './logged-kinds.ts';
import type { Recount } from './recount.ts';

export interface TracedLines {
  /** The traces of a change, as far as its sampled records show them. */
  tracesOf(change: Change): string[];
  /** The complaints that were logged in some traces, the gravest and most frequent first. */
  linesOf(traces: ReadonlySet<string>, period: Interval): Change[];
}

export function tracedLines(
  kinds: readonly LoggedKind[],
  { scan }: ChangeInput,
  recount: Recount,
  spans: readonly Request[] = [],
): TracedLines {
  // Of a trace that stayed in the source, it is unknown which fault it is in.
  const fetched = hasExamples(spans) ? new Set(spans.map(({ trace }) => trace.id)) : undefined;
  const idOf = memoize((record: StoredRecord): string | undefined => {
    const ids = findTraceIds(scan.recordOf(record));
    return ids && !ids.isRequest ? normalizeId(ids.traceId) : undefined;
  });
  const recordsOf = ({ writers }: LoggedKind, period: Interval, slackMs: number) =>
    writers.flatMap(({ series, node }) =>
      series.samples.records.flatMap((record) =>
        contains(period, record.atMs, slackMs) ? { series, node, record } : [],
      ),
    );
  const byTemplate = groupBy(kinds, ({ templateId }): number | undefined => templateId);
  return {
    tracesOf({ requests, templateId, detail, severity, startMs = 0, endMs }) {
      if (requests) return [...requests.traces];
      return (byTemplate.get(templateId) ?? [])
        .filter((kind) => kind.detail === detail && kind.severity === severity)
        .flatMap((kind) => recordsOf(kind, { startMs, endMs }, 0))
        .flatMap(({ record }) => idOf(record) ?? [])
        .filter((id) => fetched?.has(id) ?? true);
    },
    linesOf: (traces, period) =>
      kinds
        .filter(({ severity }) => isAtLeast(severity, 'warning'))
        .flatMap((kind): Change | [] => {
          const found = recordsOf(kind, period, TIMEOUT_MS)
            .filter(({ record }) => traces.has(idOf(record) ?? ''))
            .sort((a, b) => a.record.atMs - b.record.atMs);
          const [first] = found;
          if (first === undefined) return [];
          return (
            recount({
              ...wholeKind(kind),
              sample: scan.sampleFrom(first.series, first.record.atMs),
              startMs: first.record.atMs,
              endMs: found.at(-1)?.record.atMs,
              nodes: [...new Set(found.map(({ node }) => node.name))],
              count: found.length,
              untested: 'rare',
              isInTraces: true,
            }) ?? []
          );
        })
        .sort(
          (a, b) =>
            Number(isAtLeast(b.severity, 'exception')) - Number(isAtLeast(a.severity, 'exception')) ||
            b.count - a.count,
        ),
  };
}
