/**
 * Assembles the answer of `reconstruct_trace` as a *page* of plain text: a *verdict* that sums it up, sections of rows,
 * and closing lines with follow-up calls. If not all rows fit in the answer, each section gets rows in proportion to
 * its `weight`.
 */

import { distinct } from '#common/collections';
import type { Omission } from '#common/omission';
import { counted } from '#common/plural';
import type { SuggestedCall } from '#common/safety/markup';
import { codeBlock } from '#common/safety/markup';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { Visualization } from '../answer-schema.ts';
import { formatTimestamp } from '../describe-trace.ts';
import { followUpCall } from '../fit-answer.ts';
import { type Reconstruction, UNLISTED_TRACES } from '../reconstruct-traces.ts';
import { label } from '../render/layout.ts';
import { type Closing, fitPage, type TextPage } from './fit-page.ts';
import { describeOneTrace } from './one-trace.ts';
import { describeOverview } from './overview.ts';
import { listSection, type Section } from './section.ts';
import { agentSections, clockSection, flowSections, suspectSection } from './system-sections.ts';
import { describeCausality } from './vector-clocks.ts';

/** The size of the answer that holds a page, unless the caller sets one. */
export const PAGE_BYTES = 8_000;
const MAX_NAMES_CHARS = 120;

/**
 * @param maxBytes if undefined, the page has the default size and each section ends at its `usualRows`
 * @param call the arguments that a follow-up call repeats
 */
export function buildPage(
  found: Reconstruction,
  maxBytes: number | undefined,
  call: Record<string, unknown>,
): TextPage {
  const { answer, described, summaries } = found;
  const limit = maxBytes ?? PAGE_BYTES;
  const overview = answer.trace === null && summaries.length > 0 ? describeOverview(found) : undefined;
  const ofSpans =
    answer.trace && described ? describeOneTrace(found, described, limit, maxBytes === undefined) : overview;
  const ofClocks = answer.causality && describeCausality(answer.causality, found.orders);
  const [problem] = answer.agent_problems ?? [];
  const verdict = [
    describeLimit(found),
    problem && `${problem.summary}.`,
    ofSpans?.verdict,
    ofClocks?.verdict,
  ];
  const [suspects, spans] = [suspectSection(answer, found.baseline !== undefined), ofSpans?.sections ?? []];
  const sections = [
    ...agentSections(answer),
    ...(overview ? [suspects, ...spans] : [...spans, suspects]),
    clockSection(answer),
    ...(answer.flows ? flowSections(answer.flows) : []),
    ...(ofClocks?.sections ?? []),
    ...diagramSection(answer.visualization),
    listSection(answer.warnings ?? [], {
      title: 'Notes',
      weight: 2,
      usualRows: 6,
      isAdvice: true,
      count: (rows) => counted(rows, 'note'),
      describe: (warning) => label(warning, 600),
    }),
  ];
  const path = answer.visualization?.path;
  const { analyze_flow, visualize, output_path, ...ofInput } = call;
  const next = overview?.firstId && traceCall({ ...ofInput, trace_id: overview.firstId });
  // The page never lists ordinary traces, so only failed and slow traces count as left out.
  const omissions = (answer.omissions ?? [])
    .map((omission) =>
      overview && omission.what === UNLISTED_TRACES ? { ...omission, count: overview.unlisted } : omission,
    )
    .filter(({ count }) => count !== 0);
  const closing: Closing[] = [
    { text: describeReading(found) },
    ...(path ? [{ text: `Diagram: ${path}` }] : []),
    ...(next ? [{ text: 'For the attributes and logs of a trace, pass its id:', call: next }] : []),
    ...omissions.map(describeOmission),
  ];
  return fitPage(
    {
      verdict:
        verdict.filter(Boolean).join(' ') ||
        `No spans; ${counted(answer.flows?.messages ?? 0, 'message')} in log records.`,
      root: answer.root,
      sections,
      closing,
      // At the maximum size, the only way to see more is a diagram file, which needs spans.
      forMore: limit < MAX_ANSWER_BYTES || ofSpans ? traceCall(followUpCall(limit, call, answer)) : undefined,
    },
    limit,
    maxBytes === undefined,
  );
}

function traceCall(args: Record<string, unknown>): SuggestedCall {
  return { tool: 'reconstruct_trace', arguments: args };
}

/** Says why the result is partial, if it is. Sampling does not affect a trace that was requested by id. */
function describeLimit({
  loaded: { unread, spanFiles, store, droppedRecords },
  answer,
}: Reconstruction): string {
  const limit = [
    unread.length > 0 && 'the time budget ran out',
    spanFiles.some(({ isDamaged }) => isDamaged) && 'a file was not read in full',
    (store.requestedDropped > 0 || droppedRecords > 0) && 'the input is too large',
    store.sampling > 1 &&
      answer.trace === null &&
      `all counts are of a sample of 1 in ${store.sampling} traces`,
  ].find(Boolean);
  return limit ? `Partial result: ${limit}.` : '';
}

/** A diagram is shown whole or not at all. The tree is on the page anyway. */
function diagramSection(diagram: Visualization | undefined): Section[] {
  if (!diagram?.text) return [];
  const text = diagram.text.startsWith('sequenceDiagram') ? codeBlock(diagram.text, 'mermaid') : diagram.text;
  return [
    {
      title: 'Diagram',
      weight: 10,
      rows: 1,
      lines: () => text.split('\n'),
      leftOut: (count) => (count === 0 ? 'the diagram' : undefined),
    },
  ];
}

function describeReading({
  answer: { summary, trace, agents },
  loaded,
  baseline,
  summaries,
}: Reconstruction): string {
  const names = distinct(loaded.files.map(({ name }) => name)).join(', ');
  const files = names.length <= MAX_NAMES_CHARS ? names : counted(summary.files, 'file');
  if (summary.spans === 0) return `Read ${files}`;
  const starts = summaries.flatMap(({ startUs }) => (startUs > 0 ? startUs : []));
  const [first, last] = [Math.min, Math.max].map((pick) =>
    formatTimestamp(starts.reduce((a, b) => pick(a, b), starts[0] ?? Number.NaN))
      ?.slice(0, 19)
      .replace('T', ' '),
  );
  const fromLogs = summary.formats?.find(({ format }) => format === 'log')?.spans;
  const spans = counted(summary.spans, 'span') + (fromLogs ? ` (${fromLogs} built from log lines)` : '');
  const compared = baseline ? `, and ${counted(baseline.store.added, 'span')} of the baseline` : '';
  if (trace === null)
    return `Read ${spans}${compared}: ${files}.${first ? ` The traces start from ${first} to ${last?.replace(first.slice(0, 11), '')} UTC` : ''}`;
  const start = trace.start ? `, at ${trace.start.slice(0, 23).replace('T', ' ')} UTC` : '';
  // An agent takes the place of the service in its steps.
  const { length } = trace.services;
  const owners = agents
    ? counted(length, 'service or agent', 'services or agents')
    : counted(length, 'service');
  const scope = `${counted(trace.span_count, 'span')} of ${owners}`;
  const isAll = summary.spans === trace.span_count && !fromLogs && !baseline;
  return `Trace ${label(trace.trace_id, 100)}${start}: ${scope}. Read ${isAll ? '' : `${spans}${compared}: `}${files}`;
}

function describeOmission({ what, count, see }: Omission): Closing {
  return {
    text: `Left out: ${what}${count === undefined ? '' : `: ${count}`}.${see ? ' To go on:' : ''}`,
    call: see,
  };
}
