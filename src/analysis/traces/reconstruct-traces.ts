/**
 * The core of `reconstruct_trace`: turns loaded spans into the full answer, which other files then shorten and render.
 * A *suspect* is a service that is likely at fault, the *baseline* is traces of a healthy period, and *flows* are the
 * messages between services.
 */

import { distinct, firstOfEach, maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Omission } from '#common/omission';
import { counted, countedOf } from '#common/plural';
import { UserError } from '#common/user-error';
import type { TimeRange } from '#formats/logs/times/parse-time';
import type { LoadedTraces } from '#telemetry/spans/loaded';
import type { Annotations } from '#telemetry/spans/readers/span-annotations';
import { normalizeId, type Span } from '#telemetry/spans/span';
import { buildTree } from '#telemetry/spans/tree';
import type { SystemMap } from '#telemetry/system/map';
import { anomalyScore, findAnomalies } from './anomalies.ts';
import type { ServiceEdge, ServiceSuspect, TraceAnswer, TraceRow } from './answer-schema.ts';
import type { TraceArguments } from './arguments.ts';
import { analyzeExecutions } from './causality/answer.ts';
import type { CausalOrder } from './causality/causal-order.ts';
import { significantSkew } from './clock-skew.ts';
import { criticalPath } from './critical-path.ts';
import { type DescribedTrace, describeTrace, formatTimestamp, traceRow } from './describe-trace.ts';
import { ServiceGraph } from './service-graph.ts';
import { REQUESTED_TRACE, surveyTraces, type TraceSummary, type TraceSurvey } from './survey.ts';
import type { TraceSet } from './trace-suspects.ts';
import { MAX_TESTED_SPANS, traceSuspects } from './trace-suspects.ts';

/** The range selects the traces that overlap it. A trace requested by id is always shown. */
export type TraceRequest = TraceArguments & TimeRange;

/** The untruncated answer, with the data needed for diagrams. */
export interface Reconstruction {
  answer: TraceAnswer;
  described: DescribedTrace | undefined;
  orders: CausalOrder[];
  loaded: LoadedTraces;
  baseline: LoadedTraces | undefined;
  /** The traces in the time range, and those of them that the overview lists. */
  summaries: TraceSummary[];
  listed: TraceSummary[];
  /** Filled by `loadAnnotations`. */
  annotations: Map<Span, Annotations>;
  /** Empty unless flows or a diagram are requested. */
  graph: ServiceGraph;
  edges: ServiceEdge[];
  /** Analyzes a trace of the overview, by its position in the list. */
  describeListed(index: number): DescribedTrace | undefined;
}

/** Without a baseline, suspects need at least this many traces. Fewer give nothing to compare. */
export const MIN_TRACES = 3;
/** The omission of the traces beyond `limit`. */
export const UNLISTED_TRACES = 'further traces (raise "limit")';

/**
 * Analyzes span exports and logs. Returns either the requested or only trace with its tree, critical path, bottlenecks and
 * anomalies, or an overview of many. Adds suspect services, flows between services and the causal order of vector
 * clocks.
 * @throws UserError for problems that the caller can fix
 */
export function reconstructTraces(
  loaded: LoadedTraces,
  baseline: LoadedTraces | undefined,
  request: TraceRequest,
): Reconstruction {
  // A diagram needs the service graph, and the top trace if no trace id is given.
  const isDrawn = request.visualize !== 'none' || request.output_path !== undefined;
  const requestedId = request.trace_id === undefined ? undefined : normalizeId(request.trace_id);
  const { executions, map } = loaded;
  if (loaded.store.added + executions.length + (loaded.messages?.size ?? 0) === 0) throw noSpansError(loaded);
  const spans = loaded.store.requestedSpans();
  if (requestedId !== undefined && spans.length === 0)
    throw unknownTraceError(request.trace_id ?? '', loaded);
  const requested = requestedId === undefined ? undefined : buildTree(spans);
  const graph = new ServiceGraph();
  const counters = isDrawn || request.analyze_flow ? { flows: true, graph } : {};
  const survey = surveyTraces(loaded, counters, requested, request);
  if (loaded.store.rows > 0 && survey.summaries.length === 0) throw emptyRangeError(survey);
  const omissions = loadOmissions(loaded, baseline, request);
  const answer: TraceAnswer = {
    root: loaded.root,
    summary: {
      files: loaded.files.length,
      traces: survey.summaries.length,
      spans: loaded.store.added - survey.mergedRecords,
      formats: [...loaded.formats].map(([format, spans]) => ({
        format,
        spans: format === 'zipkin' ? spans - survey.mergedRecords : spans,
      })),
    },
    trace: null,
  };
  const tested = survey.summaries.filter(({ isConversation }) => !isConversation);
  const numbers = tested.map(({ number }) => number);
  const input = { loaded, numbers, spans: sumBy(tested, (summary) => summary.spans), requested };
  const suspects = findSuspects(input, survey, baseline, map);
  if (input.spans > MAX_TESTED_SPANS && numbers.length >= MIN_TRACES)
    omissions.push({
      what: 'spans outside the sample of traces that suspects are tested on (narrow "since" and "until")',
      count: input.spans - MAX_TESTED_SPANS,
    });
  if (suspects.length > 0) answer.suspects = suspects;
  if (survey.agents) answer.agents = survey.agents.agents;
  if (survey.agents?.problems.length) answer.agent_problems = survey.agents.problems;
  const ranked = rank(survey.summaries);
  const describeListed = (index: number): DescribedTrace | undefined => {
    const summary = ranked[index];
    return (
      summary &&
      describeTrace(buildTree(loaded.store.getSpans(summary.number)), survey.usual, request.adjust_clock_skew)
    );
  };
  let described: DescribedTrace | undefined;
  const treeWarnings: string[] = [];
  const listed = ranked.slice(0, request.limit);
  if (requested !== undefined) described = describeTrace(requested, survey.usual, request.adjust_clock_skew);
  else if (ranked.length === 1 && loaded.store.sampling === 1) described = describeListed(0);
  if (described !== undefined) {
    described.problemIds = answer.agent_problems?.map(({ span_id }) => span_id) ?? [];
    answer.trace = described.detail;
    answer.traces = [traceRow(described.tree, requestedScore(described, survey))];
  } else {
    const rows = overview(loaded, survey, listed);
    answer.traces = rows.map(({ row }) => row);
    treeWarnings.push(...groupTreeWarnings(rows));
    if (ranked.length > request.limit)
      omissions.push({
        what: UNLISTED_TRACES,
        count: ranked.length - request.limit,
      });
    if (isDrawn) described = describeListed(0);
  }
  if (survey.skew.length > 0)
    answer.clock_skew = significantSkew(survey.skew, answer.traces, request.adjust_clock_skew);
  const flows = survey.flows && graph.complete(survey.flows);
  if (request.analyze_flow && flows !== undefined) answer.flows = flows;
  const causality = executions.length === 0 ? undefined : analyzeExecutions(executions);
  if (causality !== undefined) answer.causality = causality.answer;
  const warnings = [
    ...(answer.trace === null ? treeWarnings : (described?.warnings ?? [])),
    ...loaded.warnings,
    ...(baseline?.warnings ?? []).map((warning) => `baseline: ${warning}`),
  ];
  if (warnings.length > 0) answer.warnings = warnings;
  if (omissions.length > 0) answer.omissions = omissions;
  const edges = flows?.edges ?? [];
  return {
    answer,
    described,
    orders: causality?.orders ?? [],
    loaded,
    baseline,
    summaries: survey.summaries,
    listed,
    annotations: new Map(),
    graph,
    edges,
    describeListed,
  };
}

/** Merges the warnings of several traces that differ only in numbers. */
function groupTreeWarnings(rows: readonly { row: TraceRow; warnings: readonly string[] }[]): string[] {
  const groups = new Map<string, { first: string; traces: number }>();
  for (const { row, warnings } of rows) {
    for (const warning of warnings) {
      const key = warning.replace(/\d+/g, '#');
      const known = groups.get(key);
      if (known === undefined) groups.set(key, { first: `trace ${row.trace_id}: ${warning}`, traces: 1 });
      else known.traces += 1;
    }
  }
  return [...groups.values()].map(({ first, traces }) =>
    traces === 1 ? first : `${first} (also in ${counted(traces - 1, 'other listed trace')})`,
  );
}

function loadOmissions(
  loaded: LoadedTraces,
  baseline: LoadedTraces | undefined,
  request: TraceRequest,
): Omission[] {
  const { store, droppedRecords, messages, unread } = loaded;
  const omissions: Omission[] = [];
  if (store.sampling > 1)
    omissions.push({
      what: `unsampled traces: the overview, suspects and flows use a uniform sample of 1 in ${store.sampling} trace ids${request.trace_id === undefined ? '; "trace_id" still finds any trace' : ''}`,
    });
  if (store.requestedDropped > 0)
    omissions.push({ what: 'spans of the trace beyond the first million', count: store.requestedDropped });
  if (droppedRecords > 0)
    omissions.push({ what: 'log records with trace ids beyond the first 500,000', count: droppedRecords });
  if (messages !== undefined && messages.dropped > 0)
    omissions.push({
      what: 'records of messages beyond the first 200,000 (not counted in flows)',
      count: messages.dropped,
    });
  if (unread.length > 0)
    omissions.push({
      what: 'files not read completely (the time budget ran out; pass fewer paths)',
      count: unread.length,
      see: {
        tool: 'reconstruct_trace',
        arguments: { paths: unread.slice(0, 20).map(({ path }) => path) },
      },
    });
  if (baseline !== undefined && baseline.unread.length > 0)
    omissions.push({
      what: 'files of "baseline_paths" not read completely (the time budget ran out)',
      count: baseline.unread.length,
    });
  return omissions;
}

/**
 * Orders traces for the overview, by errors and by slowdown against traces with the same root operation. The top trace
 * and the longest trace lead, followed by the failed traces, the unusually slow ones and the rest. Among the failed and
 * the slow, one example of each root operation and failure comes first, then up to three, for variety.
 */
function rank(summaries: readonly TraceSummary[]): TraceSummary[] {
  const sorted = summaries.toSorted(
    (a, b) => rankScore(b) - rankScore(a) || b.durationUs - a.durationUs || a.number - b.number,
  );
  const failed = sorted.filter(({ errors }) => errors > 0);
  const leaders = [failed[0] ?? sorted[0], maxBy(sorted, ({ extentUs }) => extentUs)];
  const unusual = sorted.filter((summary) => rankScore(summary) >= UNUSUAL_SCORE);
  const kindOf = (summary: TraceSummary): string => `${summary.rootOperation}\n${summary.failedOperation}`;
  const varied = (some: TraceSummary[]): TraceSummary[] =>
    distinct(firstOfEach(some, kindOf), firstOfEach(some, kindOf, 3), some);
  return distinct(
    leaders.filter((leader) => leader !== undefined),
    varied(failed),
    varied(unusual),
    sorted,
  );
}

/** The `rankScore` of a trace that took twice the median. Traces below it are not moved up for variety. */
const UNUSUAL_SCORE = 1 / 3;

/** 1 for having errors, plus a third for each doubling of the median duration, up to 3. */
function rankScore({ errors, slowdown }: TraceSummary): number {
  return (errors > 0 ? 1 : 0) + Math.min(3, Math.log2(Math.max(1, slowdown)) / 3);
}

function overview(
  loaded: LoadedTraces,
  survey: TraceSurvey,
  chosen: readonly TraceSummary[],
): { row: TraceRow; warnings: string[] }[] {
  return chosen.map((traceSummary) => {
    const tree = buildTree(loaded.store.getSpans(traceSummary.number));
    const anomalies = findAnomalies(tree, survey.usual, criticalPath(tree));
    return { row: traceRow(tree, anomalyScore(anomalies, traceSummary.slowdown)), warnings: tree.warnings };
  });
}

function requestedScore(described: DescribedTrace, survey: TraceSurvey): number {
  const traceSummary = survey.summaries.find(({ number }) => number === REQUESTED_TRACE);
  return anomalyScore(described.detail.anomalies, traceSummary?.slowdown ?? 1);
}

function findSuspects(
  input: TraceSet,
  survey: TraceSurvey,
  baseline: LoadedTraces | undefined,
  map: SystemMap,
): ServiceSuspect[] {
  const healthy = baseline?.store.rows
    ? { loaded: baseline, numbers: baseline.store.traceNumbers(), spans: baseline.store.rows }
    : undefined;
  if (healthy === undefined && input.numbers.length < MIN_TRACES) return [];
  return traceSuspects(input, healthy, map, survey.skew);
}

const MAX_SUGGESTED_IDS = 5;
const MAX_REASONS = 4;

/** The error for input without spans. It lists the supported formats. */
function noSpansError(loaded: LoadedTraces): UserError {
  if (loaded.unread.length > 0)
    return new UserError(
      `The time budget ran out before any span was read: ${countedOf(loaded.unread.length, loaded.files.length, 'file')} not read completely. Pass fewer paths, or raise DSDEBUG_BUDGET_MS.`,
    );
  const reasons = loaded.warnings.slice(0, MAX_REASONS).map((reason) => reason.slice(0, 200));
  return new UserError(
    `No spans and no records with trace ids in ${counted(loaded.files.length, 'file')}. ` +
      'Supported inputs are OTLP, Jaeger, Zipkin v2 and Tempo JSON, OpenTelemetry console spans, the debug output of its Collector (with verbosity: detailed), CSV, TSV or JSON rows of spans, Chrome trace events, agent transcripts and exports, log lines with trace ids (fields: trace_id, traceId, traceparent, ...), and logs with vector clocks (set "parser" for a custom format). ' +
      `For other logs use analyze_logs. ${reasons.join(' ')}`,
  );
}

/** The error for a time range without traces. It gives the range that the input covers. */
function emptyRangeError({ outside }: TraceSurvey): UserError {
  let from = Number.POSITIVE_INFINITY;
  let to = Number.NEGATIVE_INFINITY;
  for (const { startUs, durationUs } of outside) {
    from = Math.min(from, startUs);
    to = Math.max(to, startUs + durationUs);
  }
  return new UserError(
    `No trace is between "since" and "until". The input has ${counted(outside.length, 'trace')}, from ${formatTimestamp(from) ?? 'an unknown time'} to ${formatTimestamp(to) ?? 'an unknown time'}. Widen the time range or omit it.`,
  );
}

/** The error for an unknown trace id. It suggests similar ids. */
function unknownTraceError(given: string, loaded: LoadedTraces): UserError {
  const ids = loaded.store.traceIds();
  const wanted = normalizeId(given);
  const near = nearestIds(wanted, ids);
  const known =
    near.length > 0
      ? `Similar ids: ${near.join(', ')}.`
      : `Example ids: ${ids.slice(0, MAX_SUGGESTED_IDS).join(', ')}.`;
  return new UserError(
    `No trace "${given.slice(0, 80)}" in ${loaded.store.sampling > 1 ? `the input (suggestions come from a sample of ${counted(ids.length, 'trace')})` : counted(ids.length, 'trace')}. ${known} Omit "trace_id" to list the most anomalous traces.`,
  );
}

/** Ids that contain each other or agree in at least half of their positions. */
function nearestIds(wanted: string, ids: readonly string[]): string[] {
  const scored: { id: string; score: number }[] = [];
  for (const id of ids) {
    const score = similarity(wanted, normalizeId(id));
    if (score >= 0.5) scored.push({ id, score });
  }
  return scored
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SUGGESTED_IDS)
    .map(({ id }) => id);
}

/**
 * The share of positions at which two ids agree, or 1 if one contains the other. For that, `a` needs 4 characters,
 * since a shorter text occurs in many ids by chance.
 */
function similarity(a: string, b: string): number {
  if (a === '' || b === '') return 0;
  if (a.length >= 4 && (b.includes(a) || a.includes(b))) return 1;
  const max = Math.min(a.length, b.length);
  let same = 0;
  for (let i = 0; i < max; i++) if (a.charCodeAt(i) === b.charCodeAt(i)) same += 1;
  return same / Math.max(a.length, b.length);
}
