/**
 * Makes one pass over all loaded traces. It collects a summary of each for ranking, and the totals: the usual times of
 * operations, clock skew, *flows* (messages between services) and AI agents.
 */

import { sumBy } from '#common/counting';
import { median } from '#common/statistics/quantile';
import type { TimeRange } from '#formats/logs/times/parse-time';
import type { LoadedTraces } from '#telemetry/spans/loaded';
import { buildTree, durationUs, type TraceTree } from '#telemetry/spans/tree';
import type { Flows, SkewRow } from './answer-schema.ts';
import { SkewMeter } from './clock-skew.ts';
import { timeExtent } from './describe-trace.ts';
import { FlowCounter } from './flows.ts';
import type { ServiceGraph } from './service-graph.ts';
import { type AgentReport, AgentSurvey } from './survey-agents.ts';
import { UsualWork } from './usual-work.ts';

/** The properties of a trace that ranking uses. */
export interface TraceSummary {
  /** The trace's number in the store. */
  number: number;
  /** The service and operation of its root span. */
  rootOperation: string;
  startUs: number;
  durationUs: number;
  /** From the first start to the last end of its spans. */
  extentUs: number;
  spans: number;
  errors: number;
  /** The service and operation of a span in which an error began, or empty. */
  failedOperation: string;
  /** Whether the trace is an agent's transcript or an MCP log, whose steps are not requests to compare. */
  isConversation: boolean;
  /** Its duration divided by the median for its root operation. */
  slowdown: number;
}

/** Aggregates over all loaded traces, and a summary of each. */
export interface TraceSurvey {
  /** Records that were copies or parts of other spans. */
  mergedRecords: number;
  summaries: TraceSummary[];
  /** Traces outside the requested time range. */
  outside: TraceSummary[];
  usual: UsualWork;
  skew: SkewRow[];
  flows: Flows | undefined;
  /** Covers only the requested trace if there is one, and otherwise all traces. */
  agents: AgentReport | undefined;
}

/** Aggregates all traces in the time range in one pass. The `requested` trace is included regardless of its time. */
export function surveyTraces(
  loaded: LoadedTraces,
  counters: { flows?: boolean; graph?: ServiceGraph | undefined },
  requested: TraceTree | undefined,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY }: TimeRange,
): TraceSurvey {
  const { store } = loaded;
  const usual = new UsualWork();
  const agents = new AgentSurvey();
  const skew = new SkewMeter();
  const flows = counters.flows ? new FlowCounter() : undefined;
  const summaries: TraceSummary[] = [];
  const outside: TraceSummary[] = [];
  const durations = new Map<string, number[]>();
  let mergedRecords = 0;
  const numbers = requested === undefined ? store.traceNumbers() : [REQUESTED_TRACE, ...store.traceNumbers()];
  for (const number of numbers) {
    const tree = loadTree(loaded, number, requested);
    mergedRecords += tree.mergedRecords;
    const summary = summarizeTrace(number, tree);
    const isOutside =
      summary.startUs / 1000 > untilMs || (summary.startUs + summary.durationUs) / 1000 < sinceMs;
    if (isOutside && number !== REQUESTED_TRACE) {
      outside.push(summary);
      continue;
    }
    usual.add(tree);
    skew.add(tree);
    if (requested === undefined || tree === requested) agents.add(tree);
    flows?.add(tree);
    counters.graph?.add(tree);
    summaries.push(summary);
    durations.getOrInsert(summary.rootOperation, []).push(summary.durationUs);
  }
  const medians = new Map([...durations].map(([rootOperation, list]) => [rootOperation, median(list)]));
  for (const summary of summaries) {
    const medianUs = medians.get(summary.rootOperation) ?? 0;
    if (medianUs > 0) summary.slowdown = summary.durationUs / medianUs;
  }
  if (loaded.messages !== undefined) flows?.addLogged(loaded.messages.list());
  return {
    summaries,
    outside,
    mergedRecords,
    usual,
    skew: skew.rows(),
    flows: flows?.flows(),
    agents: agents.report(),
  };
}

/** The trace number that stands for the requested trace. */
export const REQUESTED_TRACE = 0;

export function loadTree(
  { store }: LoadedTraces,
  number: number,
  requested: TraceTree | undefined,
): TraceTree {
  return number === REQUESTED_TRACE && requested !== undefined
    ? requested
    : buildTree(store.getSpans(number));
}

function summarizeTrace(number: number, tree: TraceTree): TraceSummary {
  const [root] = tree.roots;
  const span = root?.span;
  const failed = tree.nodes.findLast((node) => node.span.error)?.span;
  return {
    number,
    rootOperation: `${span?.service}\n${span?.operation}`,
    startUs: root?.startUs ?? 0,
    durationUs: root ? durationUs(root) : 0,
    extentUs: durationUs(timeExtent(tree)) || 0,
    spans: tree.nodes.length,
    failedOperation: failed ? `${failed.service}\n${failed.operation}` : '',
    errors: sumBy(tree.nodes, (node) => Number(node.span.error)),
    isConversation: span?.step?.isConversation === true,
    slowdown: 1,
  };
}
