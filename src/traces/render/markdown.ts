import { omissionLines } from '../../common/omission.ts';
import { counted } from '../../common/plural.ts';
import {
  codeBlock,
  joinParts,
  listSection,
  type MarkdownStyle,
  section,
} from '../../common/safety/markup.ts';
import { describeAgent, describeProblem } from '../agents/survey-agents.ts';
import type {
  LogRow,
  SpanDetails,
  SpanRow,
  TraceAnswer,
  TraceDetail,
  TraceRow,
  Visualization,
} from '../answer.ts';
import type { CausalityAnswer, ExecutionAnswer } from '../causality/answer.ts';
import type { SkewRow } from '../clock-skew.ts';
import type { Flows } from '../flows.ts';
import { percent } from './layout.ts';

/** Renders the answer of `reconstruct_trace` as compact Markdown with the same content as the JSON. */
export function renderTraceMarkdown(answer: TraceAnswer, style: MarkdownStyle): string {
  const { summary, trace, traces, flows, causality, visualization } = answer;
  const formats = summary.formats.map(({ format, spans }) => `${format} ${spans}`).join(', ');
  const suspects = answer.suspects?.map(({ service, score, why }) => `${service} (${score}): ${why}`);
  const agents = answer.agents?.map((row) => `${'  '.repeat(row.depth)}- ${describeAgent(row)}`);
  return joinParts([
    summary.traces > 0 &&
      `${counted(summary.traces, 'trace')}, ${counted(summary.spans, 'span')} (${formats}) in ${counted(summary.files, 'file')} under ${answer.root}`,
    listSection('Suspects', suspects),
    section('Agents', agents),
    listSection('Problems of agents', answer.agent_problems?.map(describeProblem)),
    trace
      ? renderDetail(trace, traces?.[0])
      : section('Traces, most anomalous first', traces?.map(traceLine)),
    section('Clock skew', answer.clock_skew?.map(skewLine)),
    flows && renderFlows(flows),
    causality && renderCausality(causality),
    visualization && renderDiagram(visualization),
    listSection('Warnings', answer.warnings),
    section('Left out', omissionLines(answer.omissions ?? [], style)),
  ]);
}

function renderDiagram({ format, text, path }: Visualization): string {
  const body = text ? [codeBlock(text, format === 'sequence' ? 'mermaid' : 'text')] : [];
  return section(`Diagram (${format})`, path === undefined ? body : [`Written to ${path}`, ...body]);
}

function skewLine({ caller, callee, calls, min_ms, max_ms, skew_ms, varies, pairs }: SkewRow): string {
  const lead =
    pairs === undefined ? '' : `None significant in ${counted(pairs, 'pair')} of services, such as `;
  const skew = skew_ms === undefined ? '' : `: skew ${skew_ms} ms${varies === true ? ', not constant' : ''}`;
  return `- ${lead}${callee} relative to ${caller}${skew} (between ${min_ms} and ${max_ms} ms, ${counted(calls, 'call')})`;
}

function traceLine(row: TraceRow): string {
  const { trace_id, start, duration_ms, spans, services, errors, anomaly_score, root } = row;
  return `- ${trace_id} ${start ?? ''} ${root.service} ${root.operation}: ${duration_ms} ms, ${counted(spans, 'span')}, ${counted(errors, 'error')}, anomaly score ${anomaly_score}; ${services.join(', ')}`;
}

function renderDetail(trace: TraceDetail, row: TraceRow | undefined): string {
  const adjusted = trace.adjusted_skew?.map(({ service, skew_ms }) => `${service} by ${-skew_ms} ms`);
  const bottlenecks = trace.bottlenecks.map(
    ({ service, operation, critical_ms, share, saves_ms }) =>
      `${service} ${operation}: ${critical_ms} ms (${percent(share)}); without it the trace ends ${saves_ms} ms sooner`,
  );
  const anomalies = trace.anomalies.map(
    ({ type, severity, service, summary, evidence, span_ids }) =>
      `${severity} ${type} (${service}): ${summary}. ${evidence} [${span_ids.join(', ')}]`,
  );
  const details = trace.span_details?.flatMap(detailLines);
  const logs = trace.logs?.map((log) => logLine(log, trace.start));
  const spans = trace.spans.map((span) => spanLine(span, trace.start));
  const path = trace.critical_path.map(
    ({ span_id, service, operation, start_us, end_us }) =>
      `${offset(start_us - (trace.start_us ?? 0))} for ${(end_us - start_us) / 1000} ms: ${service} ${operation} [${span_id}]`,
  );
  return joinParts([
    `# Trace ${trace.trace_id}\n${trace.start ?? 'no start time'}, ${trace.duration_ms} ms, ${counted(trace.span_count, 'span')}, ${counted(row?.errors ?? 0, 'error')}, ${counted(trace.orphans, 'orphan')}, anomaly score ${row?.anomaly_score ?? 0}; services: ${trace.services.join(', ')}`,
    adjusted &&
      `Clocks adjusted: ${adjusted.join(', ') || 'none needed'}. Start times are raw; adjusted times follow in brackets.`,
    listSection('Bottlenecks (time on the critical path)', bottlenecks),
    listSection('Anomalies', anomalies),
    section('Span details (values that an ancestor shows are not repeated)', details),
    section('Logs', logs),
    section('Spans (offsets from the start of the trace)', spans),
    listSection('Critical path', path),
  ]);
}

const times = (count: number | undefined): string => (count === undefined ? '' : ` (${count} times)`);
const between = (from: string, to: string): string => offset((Date.parse(to) - Date.parse(from)) * 1000);

function detailLines({ span_id, service, operation, attributes, events, resource }: SpanDetails): string[] {
  const pairs = (lead: string, values: Record<string, string>): string => {
    const list = Object.entries(values).map(([key, value]) => `${key}=${value}`);
    return list.length === 0 ? '' : lead + list.join('; ');
  };
  return [
    `- ${service} ${operation} [${span_id}]${pairs(': ', attributes)}`,
    ...events.map(
      ({ name, offset_ms, count, attributes }) =>
        `  - event ${name}${Number.isNaN(offset_ms) ? '' : ` after ${offset_ms} ms`}${times(count)}${pairs(': ', attributes)}`,
    ),
    pairs('  - resource: ', resource),
  ].filter((line) => line !== '');
}

function logLine(
  { time, service, span_id, error, message, count, file, line }: LogRow,
  start?: string,
): string {
  const when = time === undefined ? '' : `${start === undefined ? time : between(start, time)} `;
  return `- ${when}${service}${span_id ? ` [${span_id}]` : ''}${error ? ' ERROR' : ''}: ${message}${times(count)} (${file}:${line})`;
}

function spanLine(span: SpanRow, traceStart = ''): string {
  const since = (time: string): string => between(traceStart, time);
  const start = span.start === undefined ? '' : ` ${since(span.start)}`;
  const indent = '  '.repeat(Math.min(span.depth, 20));
  const deep = span.depth > 20 ? `(depth ${span.depth}) ` : '';
  const adjusted = span.adjusted_start === undefined ? '' : ` [${since(span.adjusted_start)}]`;
  const failed =
    span.status === 'error' ? ` ERROR${span.message === undefined ? '' : ` ${span.message}`}` : '';
  const links = span.links === undefined ? '' : ` linked to ${span.links.join(', ')}`;
  return `${indent}- ${deep}${span.service} ${span.operation} (${span.kind})${start}${adjusted} for ${span.duration_ms} ms, self ${span.self_ms} ms [${span.span_id}]${links}${failed}`;
}

function renderFlows(flows: Flows): string {
  const lines = [
    `${counted(flows.messages, 'message')}; ${counted(flows.unmatched_sends, 'unmatched send')}; ${counted(flows.unmatched_receives, 'unmatched receive')}; ${counted(flows.duplicates, 'duplicate')}; ${flows.reordered} out of order`,
    ...flows.edges.map(
      ({ from, to, count, errors, unanswered, p50_ms, p95_ms, p99_ms }) =>
        `- ${from} -> ${to}: ${counted(count, 'message')}, ${counted(errors, 'error')}${unanswered ? `, ${unanswered} without a server span` : ''}${p50_ms === undefined ? '' : `, p50 ${p50_ms} ms, p95 ${p95_ms} ms, p99 ${p99_ms} ms`}`,
    ),
    ...flows.loops.map(
      ({ services, traces }) => `- loop in ${counted(traces, 'trace')}: ${services.join(' -> ')}`,
    ),
    ...flows.broadcast_storms.map(
      ({ service, operation, messages, trace_id }) =>
        `- broadcast storm: ${service} ${operation} sent ${counted(messages, 'message')} in trace ${trace_id}`,
    ),
  ];
  return section('Flows between services', lines);
}

function renderCausality(causality: CausalityAnswer): string {
  if (!('executions' in causality)) return section('Causal order', executionLines(causality));
  const lines = causality.executions.flatMap((execution, i) => [
    `### ${execution.label ?? `Execution ${i + 1}`}`,
    ...executionLines(execution),
  ]);
  const { differences } = causality;
  if (differences) {
    const [first, second] = differences.between;
    const list = (name: string, items: readonly string[] | undefined): string[] =>
      items === undefined || items.length === 0 ? [] : [`- only in ${name}: ${items.join('; ')}`];
    const events = (rows: typeof differences.events_only_in_first): string[] =>
      (rows ?? []).map(({ host, event, count }) => `${count} x ${host} "${event}"`);
    lines.push(
      '### Differences',
      ...list(first, differences.hosts_only_in_first),
      ...list(second, differences.hosts_only_in_second),
      ...list(first, events(differences.events_only_in_first)),
      ...list(second, events(differences.events_only_in_second)),
    );
  }
  return section('Causal order', lines);
}

function executionLines(execution: ExecutionAnswer): string[] {
  const { motifs } = execution;
  const motif = (name: string, one: { count: number; example?: string[] }): string =>
    `${one.count} ${name}${one.example === undefined ? '' : ` (for example ${one.example.join(', ')})`}`;
  const lines = [
    `${counted(execution.hosts, 'host')}, ${counted(execution.events, 'event')}, ${counted(execution.messages, 'message')}, ${counted(execution.concurrent_pairs, 'concurrent pair')}, longest chain ${counted(execution.longest_chain, 'event')}`,
    `Hosts: ${execution.by_host.map(({ host, events }) => `${host} ${events}`).join(', ')}`,
    `Patterns: ${motif('request-response', motifs.request_response)}, ${motif('broadcast', motifs.broadcast)}, ${motif('gather', motifs.gather)}`,
  ];
  for (const { type, summary, events } of execution.violations ?? [])
    lines.push(`- violation ${type}: ${summary} [${events.join(', ')}]`);
  for (const gap of execution.gaps ?? []) lines.push(`- gap: ${gap}`);
  if (execution.unreadable_clocks !== undefined)
    lines.push(`- ${counted(execution.unreadable_clocks, 'event has', 'events have')} an unreadable clock`);
  return lines;
}

function offset(us: number): string {
  return `${us < 0 ? '' : '+'}${us / 1000} ms`;
}
