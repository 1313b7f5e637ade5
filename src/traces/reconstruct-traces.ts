import { findFiles } from '../logs/files/find-files.ts';
import { counted } from '../logs/plural.ts';
import { TemplateMiner } from '../templates/template-miner.ts';
import { anomalyScore, findAnomalies } from './anomalies.ts';
import type { Omission, TraceAnswer, TraceRow } from './answer.ts';
import { analyseExecutions } from './causality/answer.ts';
import type { CausalOrder } from './causality/causal-order.ts';
import { addEvents, loadExecutions } from './causality/load-executions.ts';
import { skewedServices } from './clock-skew.ts';
import { criticalPath } from './critical-path.ts';
import { type DescribedTrace, describeTrace, traceRow } from './describe-trace.ts';
import { nothingFound, outsideTime, unknownTrace } from './explain-empty.ts';
import { type LoadedTraces, loadTraces, type TraceContext } from './load-traces.ts';
import { normalId } from './span.ts';
import { ASKED, type Outline, type Survey, splitTraces, surveyTraces } from './survey.ts';
import { rankSuspects, type Suspect } from './suspects/rank-suspects.ts';
import { buildTree, type TraceTree } from './tree.ts';

/** The arguments of `reconstruct_trace`. */
export interface TraceRequest {
  paths: readonly string[];
  traceId?: string;
  analyzeFlow: boolean;
  adjustClockSkew: boolean;
  /** A regular expression with the groups host, clock and event. */
  parser?: string;
  executionDelimiter?: string;
  /** Traces from a healthy period. */
  baselinePaths?: readonly string[];
  /** Selects the traces that overlap this range. A trace requested by id is always shown. */
  sinceMs?: number;
  untilMs?: number;
  /** The time zone of timestamps that have none. */
  timezone?: string;
  /** The maximum number of rows in the overview. */
  limit: number;
  /** Reconstruct the top trace for a diagram if no trace id is given. */
  pick: boolean;
}

/** The untruncated answer, with the data needed for diagrams. */
export interface Reconstruction {
  answer: TraceAnswer;
  described: DescribedTrace | undefined;
  orders: CausalOrder[];
}

/** Traces needed to compare affected with unaffected ones. */
const MIN_TRACES = 3;

/**
 * Analyzes span exports and logs. Returns either one trace with its tree, critical path, bottlenecks and
 * anomalies, or an overview of many. Adds suspect services, flows between services and the causal order of vector
 * clocks.
 * @throws UserError for problems that the caller can fix
 */
export async function reconstructTraces(
  request: TraceRequest,
  context: TraceContext,
): Promise<Reconstruction> {
  const found = await findFiles(request.paths, context);
  const clocks = await loadExecutions(
    found.files,
    {
      ...(request.parser !== undefined && { parser: request.parser }),
      ...(request.executionDelimiter !== undefined && { delimiter: request.executionDelimiter }),
    },
    context.signal,
  );
  const miner = new TemplateMiner();
  const wanted = request.traceId === undefined ? undefined : normalId(request.traceId);
  const loaded = await loadTraces(found, context, {
    miner,
    followMessages: request.analyzeFlow,
    collectClocks: request.parser === undefined,
    skip: clocks.files,
    ...(request.timezone !== undefined && { timezone: request.timezone }),
    ...(wanted !== undefined && { wanted }),
  });
  loaded.warnings.push(...clocks.warnings);
  if (loaded.clocks !== undefined) {
    const { warnings, ...found } = loaded.clocks.finish();
    addEvents(clocks.executions, found);
    loaded.warnings.push(...warnings);
  }
  const nothing = loaded.store.seen === 0 && clocks.executions.length === 0;
  if (nothing && (loaded.messages?.size ?? 0) === 0) throw nothingFound(loaded);
  const baseline =
    request.baselinePaths === undefined
      ? undefined
      : await loadTraces(await findFiles(request.baselinePaths, context), context, {
          miner,
          ...(request.timezone !== undefined && { timezone: request.timezone }),
        });
  context.signal?.throwIfAborted();
  const spans = loaded.store.keptSpans();
  if (wanted !== undefined && spans.length === 0) throw unknownTrace(request.traceId ?? '', loaded);
  const asked = wanted === undefined ? undefined : buildTree(spans);
  const survey = surveyTraces(loaded, request.analyzeFlow, asked, request);
  if (loaded.store.rows > 0 && survey.outlines.length === 0) throw outsideTime(survey);
  const omissions = omissionsOf(loaded, baseline, request);
  const answer: TraceAnswer = {
    root: loaded.root,
    summary: {
      files: loaded.files.length,
      traces: survey.outlines.length,
      spans: loaded.store.seen - survey.mergedParts,
      formats: [...loaded.formats].map(([format, spans]) => ({
        format,
        spans: format === 'zipkin' ? spans - survey.mergedParts : spans,
      })),
    },
    trace: null,
  };
  const suspects = suspectsOf(loaded, survey, baseline, asked);
  if (suspects.length > 0) answer.suspects = suspects;
  const ranked = rank(survey.outlines);
  let described: DescribedTrace | undefined;
  const treeWarnings: string[] = [];
  if (asked !== undefined) {
    described = describeTrace(asked, survey.all, request.adjustClockSkew);
    answer.trace = described.detail;
    answer.traces = [traceRow(asked, scoreOf(described, survey))];
  } else {
    const rows = overview(loaded, survey, ranked.slice(0, request.limit));
    answer.traces = rows.map(({ row }) => row);
    treeWarnings.push(...groupTreeWarnings(rows));
    if (ranked.length > request.limit)
      omissions.push({
        what: 'less anomalous traces (raise "limit")',
        count: ranked.length - request.limit,
      });
    const first = ranked[0];
    if (request.pick && first !== undefined) {
      described = describeTrace(
        buildTree(loaded.store.spansOf(first.number)),
        survey.all,
        request.adjustClockSkew,
      );
    }
  }
  if (survey.skew.length > 0) answer.clock_skew = survey.skew;
  if (survey.flows !== undefined) answer.flows = survey.flows;
  const causality = clocks.executions.length === 0 ? undefined : analyseExecutions(clocks.executions);
  if (causality !== undefined) answer.causality = causality.answer;
  const warnings = [
    ...(wanted === undefined ? treeWarnings : (described?.warnings ?? [])),
    ...warningsOf(loaded),
    ...loaded.warnings,
    ...(baseline?.warnings ?? []).map((warning) => `baseline: ${warning}`),
  ];
  if (warnings.length > 0) answer.warnings = warnings;
  if (omissions.length > 0) answer.omissions = omissions;
  return { answer, described, orders: causality?.orders ?? [] };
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

function warningsOf(loaded: LoadedTraces): string[] {
  const { logs, guessedTraces } = loaded;
  const warnings: string[] = [];
  if (guessedTraces > 0)
    warnings.push(
      `${counted(guessedTraces, 'trace was', 'traces were')} built from log lines with missing parent ids; the call structure was inferred from line order and span timing`,
    );
  if (logs.byRequest > 0)
    warnings.push(
      `${counted(logs.byRequest, 'log record has', 'log records have')} no trace id; records with the same request or correlation id were grouped into one trace`,
    );
  return warnings;
}

function omissionsOf(
  loaded: LoadedTraces,
  baseline: LoadedTraces | undefined,
  request: TraceRequest,
): Omission[] {
  const { store, logs, messages, unread } = loaded;
  const omissions: Omission[] = [];
  if (store.sampling > 1)
    omissions.push({
      what: `unsampled traces: the overview, suspects and flows use a uniform sample of 1 in ${store.sampling} trace ids${request.traceId === undefined ? '; "trace_id" still finds any trace' : ''}`,
    });
  if (store.keptOut > 0)
    omissions.push({ what: 'spans of the trace beyond the first million', count: store.keptOut });
  if (logs.leftOut > 0)
    omissions.push({ what: 'log records with trace ids beyond the first 500,000', count: logs.leftOut });
  if (messages !== undefined && messages.leftOut > 0)
    omissions.push({
      what: 'records of messages beyond the first 200,000 (not counted in flows)',
      count: messages.leftOut,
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

/** Sorts traces by errors and by slowdown relative to others with the same root operation, most anomalous first. */
function rank(outlines: readonly Outline[]): Outline[] {
  return [...outlines].sort(
    (a, b) => outlineScore(b) - outlineScore(a) || b.durationUs - a.durationUs || a.number - b.number,
  );
}

function outlineScore({ errors, timesUsual }: Outline): number {
  return (errors > 0 ? 1 : 0) + Math.min(3, Math.log2(Math.max(1, timesUsual)) / 3);
}

function overview(
  loaded: LoadedTraces,
  survey: Survey,
  chosen: readonly Outline[],
): { row: TraceRow; warnings: string[] }[] {
  return chosen.map((outline) => {
    const tree = buildTree(loaded.store.spansOf(outline.number));
    const anomalies = findAnomalies(tree, survey.all, criticalPath(tree));
    return { row: traceRow(tree, anomalyScore(anomalies, outline.timesUsual)), warnings: tree.warnings };
  });
}

function scoreOf(described: DescribedTrace, survey: Survey): number {
  const outline = survey.outlines.find(({ number }) => number === ASKED);
  return anomalyScore(described.detail.anomalies, outline?.timesUsual ?? 1);
}

function suspectsOf(
  loaded: LoadedTraces,
  survey: Survey,
  baseline: LoadedTraces | undefined,
  asked: TraceTree | undefined,
): Suspect[] {
  const templateText = (template: number): string => loaded.logs.templates().textOf(template);
  const skewed = skewedServices(survey.skew);
  if (baseline !== undefined && baseline.store.rows > 0) {
    const before = surveyTraces(baseline, false, undefined, {});
    return rankSuspects({
      before: before.all,
      during: survey.all,
      logsBefore: before.logs,
      logsDuring: survey.logs,
      templateText,
      skewed,
      baseline: true,
    });
  }
  const affected = survey.outlines.filter((outline) => outline.affected).length;
  if (affected < 1 || survey.outlines.length < MIN_TRACES) return [];
  return rankSuspects({
    ...splitTraces(loaded, survey.outlines, asked),
    templateText,
    skewed,
    baseline: false,
  });
}
