/**
 * The text answer of `reconstruct_trace` for several traces: the *verdict* that sums them up, the failed and slow
 * traces, where errors began, the totals by operation, and the tree of the top trace. If not all rows fit in the
 * answer, each section gets rows in proportion to its `weight`.
 */

import { distinct, firstOfEach, maxBy, memoize } from '#common/collections';
import { columns, milliseconds } from '#common/format-numbers';
import { counted, countedOf, plural } from '#common/plural';
import { interpolatedMedian } from '#common/statistics/quantile';
import { nameOf, type Request } from '#telemetry/requests/request';
import type { LoadedTraces } from '#telemetry/spans/loaded';
import { buildTree } from '#telemetry/spans/tree';
import { OPERATIONS_TITLE, OperationTotals } from '../../requests/operation-totals.ts';
import { OperationTable } from '../../requests/operations.ts';
import { type DescribedTrace, formatTimestamp } from '../describe-trace.ts';
import { ExampleWeights } from '../example-weights.ts';
import type { Reconstruction } from '../reconstruct-traces.ts';
import { label } from '../render/layout.ts';
import { traceOf } from '../span-requests.ts';
import type { TraceSummary } from '../survey.ts';
import { listSection, type Section } from './section.ts';
import { errorKindOf, quoteMessage, SpanLabels } from './span-labels.ts';
import { SpanTree } from './span-tree.ts';

/** The spans of one operation that fail alike, and not because a span below them did. */
interface Origin {
  readonly first: Pick<Request, 'operation' | 'error' | 'outcome'>;
  readonly traceId: string;
  spans: number;
}

const USUAL_ROWS = { operations: 15, tree: 25 };

/** A suspect with a lower score is a weak lead, which the verdict does not name. */
const MIN_SUSPECT_SCORE = 0.5;
/** Fewer traces of a root operation have no median worth stating. */
const MIN_ALIKE = 3;
/** A trace is slow if it exceeds this multiple of the median of its root operation. */
const SLOW_FACTOR = 1.5;

/** `firstId` is that of the trace whose tree is shown. `unlisted` counts the failed and slow traces beyond `limit`. */
export function describeOverview(found: Reconstruction): {
  verdict: string;
  sections: Section[];
  firstId: string | undefined;
  unlisted: number;
} {
  const { summaries, listed, loaded, answer } = found;
  const { totals, origins } = countSpans(found);
  const byRoot = Map.groupBy(summaries, ({ rootOperation }) => rootOperation);
  const medianOf = memoize((rootOperation: string): number => {
    const alike = byRoot.get(rootOperation) ?? [];
    return alike.length < MIN_ALIKE
      ? Number.NaN
      : interpolatedMedian(alike.map(({ extentUs }) => extentUs)) / 1000;
  });
  const medianMs = ({ rootOperation }: TraceSummary): number => medianOf(rootOperation);
  const failed = summaries.filter(({ errors }) => errors > 0).length;
  const slowest = maxBy(summaries, ({ extentUs }) => extentUs);
  const usual = slowest && medianMs(slowest) >= 0 ? ` (median ${milliseconds(medianMs(slowest))} ms)` : '';
  const [suspect] = answer.suspects ?? [];
  const verdict = [
    failed > 0
      ? `${countedOf(failed, summaries.length, 'trace')} ${plural(failed, 'has', 'have')} failed spans.`
      : `No span of ${counted(summaries.length, 'trace')} is marked as failed.`,
    !answer.agent_problems && describeTopOrigin(origins),
    slowest?.extentUs &&
      `The slowest trace, ${rootOf(loaded, slowest).name}, lasts ${milliseconds(slowest.extentUs / 1000)} ms${usual}.`,
    suspect && suspect.score >= MIN_SUSPECT_SCORE && `First suspect: ${label(suspect.service, 60)}.`,
  ];
  // A trace without a median may be slow.
  const isOrdinary = (summary: TraceSummary): boolean =>
    summary.errors === 0 &&
    summary.extentUs / 1000 <= (summary === slowest ? 1 : SLOW_FACTOR) * medianMs(summary);
  const sorted = listed.toSorted(
    (a, b) => Math.sign(b.errors) - Math.sign(a.errors) || b.extentUs - a.extentUs,
  );
  const traces = sorted.filter((summary) => !isOrdinary(summary));
  const leaders = firstOfEach(traces, ({ errors }) => errors > 0);
  const top = traces[0] ?? sorted[0];
  const first = top && found.describeListed(listed.indexOf(top));
  return {
    verdict: verdict.filter(Boolean).join(' '),
    firstId: first?.detail.trace_id,
    unlisted: summaries.filter((summary) => !isOrdinary(summary)).length - traces.length,
    sections: [
      listSection(traces, {
        title: `${columns(['spans', 'errors', 'lasts', 'median'])}Failed and slow traces (ms; the median is that of their root operation)`,
        weight: 4,
        priority: distinct(leaders, listed)
          .map((summary) => traces.indexOf(summary))
          .filter((i) => i >= 0),
        count: (rows) => counted(rows, 'listed trace'),
        describe: (summary) => describeListed(loaded, summary, medianMs(summary)),
      }),
      listSection(origins, {
        title: 'Errors, where they began (Nx: spans like this one)',
        weight: 4,
        count: (rows) => `${counted(rows, 'kind')} of error`,
        describe: ({ first: { operation, error }, spans, traceId }) =>
          `${spans}x ${label(nameOf(operation), 120)}${quoteMessage(error)}, as in ${label(traceId)}`,
      }),
      listSection(totals.rows(), {
        title: OPERATIONS_TITLE,
        weight: 4,
        usualRows: USUAL_ROWS.operations,
        count: (rows) => counted(rows, 'operation'),
        describe: (describe) => describe(),
      }),
      ...(first && first.tree.nodes.length > 1 ? [firstTree(first)] : []),
    ],
  };
}

function countSpans({ loaded, baseline, summaries }: Reconstruction): {
  totals: OperationTotals;
  origins: Origin[];
} {
  const operations = new OperationTable([loaded.store, ...(baseline ? [baseline.store] : [])]);
  const totals = new OperationTotals();
  const origins = new Map<string, Origin>();
  const weights = new ExampleWeights();
  for (const { number } of summaries) {
    const trace = traceOf(buildTree(loaded.store.getSpans(number)), operations, false, weights);
    totals.add(trace);
    for (const { operation, error, outcome } of trace.requests) {
      if (error === undefined) continue;
      origins.getOrInsertComputed(`${nameOf(operation)}\n${errorKindOf(error)}`, () => ({
        first: { operation, error, outcome },
        traceId: trace.writtenId ?? '',
        spans: 0,
      })).spans += 1;
    }
  }
  if (baseline !== undefined)
    for (const number of baseline.store.traceNumbers())
      totals.add(traceOf(buildTree(baseline.store.getSpans(number)), operations, true));
  const isFailed = ({ first }: Origin): number => Number(first.outcome === 'failed');
  return {
    totals,
    origins: [...origins.values()].sort((a, b) => isFailed(b) - isFailed(a) || b.spans - a.spans),
  };
}

function rootOf({ store }: LoadedTraces, { number }: TraceSummary): { id: string; name: string } {
  const tree = buildTree(store.getSpans(number));
  const [root] = tree.roots;
  if (root === undefined) return { id: '', name: '' };
  const name = new SpanLabels(tree).nameOf([root]);
  return { id: root.span.traceId, name: root.isOrphan ? `${name} (its parent is missing)` : name };
}

function describeListed(loaded: LoadedTraces, summary: TraceSummary, medianMs: number): string {
  const { extentUs, spans, errors, startUs } = summary;
  const { id, name } = rootOf(loaded, summary);
  const time = startUs > 0 ? formatTimestamp(startUs)?.slice(11, 19) : undefined;
  const cells = [spans, errors, milliseconds(extentUs / 1000), milliseconds(medianMs)];
  return columns(cells) + [label(id, 100), time, name].filter(Boolean).join(' ');
}

/** @param origins failures before client errors, each the most frequent first */
function describeTopOrigin(origins: readonly Origin[]): string | undefined {
  const [top] = origins;
  if (top?.first.outcome !== 'failed') return undefined;
  const { operation, error } = top.first;
  const which = origins.some(({ spans }) => spans > top.spans) ? 'Apart from client errors, the' : 'The';
  const where = `${label(nameOf(operation), 120)}${quoteMessage(error, 160)}`;
  return `${which} most frequent error began in ${where} (${counted(top.spans, 'span')}).`;
}

/** The tree of the first trace, which often spares the second call. */
function firstTree(described: DescribedTrace): Section {
  const tree = new SpanTree(described, new SpanLabels(described.tree));
  return {
    title: `Trace ${label(described.detail.trace_id, 100)}`,
    weight: 3,
    rows: tree.rows,
    usualRows: USUAL_ROWS.tree,
    lines: (count) => [tree.title, ...tree.lines(count)],
    leftOut: (count) => tree.leftOut(count)?.concat(' of the first trace'),
  };
}
