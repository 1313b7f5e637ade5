/**
 * Finds the errors of spans that the logs do not already report, and silent nodes, whose spans are missing. A
 * phase is a time in which errors are expected, such as start-up. A complaint is a log line that is a warning
 * or worse.
 */

import { distinct, memoize } from '#common/collections';
import { once } from '#common/once';
import { countBefore } from '#common/time-order';
import type { Request } from '#telemetry/requests/request';
import { quoteRecord } from '#telemetry/table/quote-record';
import { serviceOfNode } from '#telemetry/table/requests/request-column';
import { type FailedSpans, findFailedSpans } from '../../requests/failed-spans.ts';
import { familyOfName } from '../../requests/peers/names.ts';
import { findSilentNodes, type SilentNode } from '../../requests/peers/silent-nodes.ts';
import { harmOf, type RequestProblem } from '../../requests/problems/problem.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import type { LoggedLine } from '../../requests/table/steps.ts';
import { countOf, hasExamples, isSampled } from '../../requests/weights.ts';
import { COMPLAINT } from '../run/error-score.ts';
import type { FactBase, Phase } from '../run/observations.ts';
import { quotedEvent, type Run, writersOf } from '../run/run.ts';

export interface FailedSpansFact extends FactBase, Omit<FailedSpans, 'passedTo'> {
  readonly type: 'failed-spans';
  /** The other nodes on which spans fail with the same error. */
  readonly passedTo: readonly string[];
  /** Set if the first and the last of the spans lie in the same phase, such as start-up. */
  readonly phase: Phase | undefined;
  /**
   * Whether the harm of these spans is counted elsewhere: by a problem of requests, or by an error line in
   * each of their traces.
   */
  readonly isCounted: boolean;
  /** The number of all traces. */
  readonly traces: number;
  readonly isEstimate: boolean;
  readonly hostAt: RequestSurvey['hostAt'];
}

export interface SilentNodeFact extends FactBase, SilentNode {
  readonly type: 'silent-node';
  /** Whether unexpected errors point to the node. */
  readonly isFailing: boolean;
}

export interface SpanContext {
  readonly run: Run;
  readonly survey: RequestSurvey;
  readonly lines: readonly LoggedLine[];
  readonly problems: readonly RequestProblem[];
  /** Whether only some of the input's traces were read. */
  readonly isSample: boolean;
  phaseOf(row: number): Phase | undefined;
}

/**
 * To bound the time, 100 kinds of failed spans are compared with 500 kinds of lines, by 300 characters of the
 * span's message.
 */
const MAX_COMPARED = { spans: 100, lines: 500, chars: 300 };
const MAX_SILENT = 5;
/** A span takes its phase, such as start-up, from a log line of its service within 2 s. */
const NEAR_MS = 2_000;

export function observeSpanErrors(context: SpanContext): (FailedSpansFact | SilentNodeFact)[] {
  const { run, survey, lines, problems, isSample } = context;
  const { nodeOf, hostAt } = survey;
  const entries = survey.entries.filter(({ trace }) => !trace.isBaseline);
  const counted = new Set(
    problems.flatMap((problem) =>
      problem.failureMode === 'failed' && harmOf(problem) > 0
        ? problem.routes.map((route) => `${problem.writer}\n${route}`)
        : [],
    ),
  );
  const common = {
    traces: countOf(entries),
    isEstimate: isSample || isSampled(entries) || hasExamples(entries),
  };
  const erring = new Set(
    lines.flatMap(({ isError, traceId, service }) => (isError ? `${traceId} ${service}` : [])),
  );
  const hasErrorLine = ({ trace, operation, callee }: Request): boolean =>
    [operation.service, callee].some((service) => erring.has(`${trace.id} ${service}`));
  const kinds = findFailedSpans(survey).map((kind, i): FailedSpansFact => {
    const { spans, example } = kind;
    const nodes = distinct(spans.map(nodeOf));
    const nodeNames = new Set(nodes);
    return {
      ...kind,
      ...common,
      type: 'failed-spans',
      passedTo: distinct(kind.passedTo.map(nodeOf)).filter((node) => !nodeNames.has(node)),
      phase: i < MAX_COMPARED.spans ? phaseOfSpans(context, spans) : undefined,
      isCounted:
        spans.some(({ operation }) => counted.has(`${operation.service}\n${operation.name}`)) ||
        spans.every(hasErrorLine),
      hostAt,
      place: { file: example.file, line: example.line },
      period: { startMs: spans[0].timeMs, endMs: (spans.at(-1) ?? example).timeMs },
      nodes,
    };
  });
  const excused = new Set(
    kinds.flatMap(({ behavior, phase, spans }) => (behavior === 'usual' || phase ? spans : [])),
  );
  const silent = (isSample ? [] : findSilentNodes(survey))
    .slice(0, MAX_SILENT)
    .map((found): SilentNodeFact => {
      const { node, spans, calls, failures, endMs } = found;
      const { file = '', line = 0, timeMs = 0 } = spans.at(-1) ?? calls[0] ?? {};
      return {
        ...found,
        type: 'silent-node',
        isFailing: failures.some((failure) => !excused.has(failure)),
        place: { file, line },
        period: { startMs: timeMs, endMs },
        nodes: [node],
      };
    });
  const isLogged = loggedTest(run, hasErrorLine);
  return [...kinds.filter((kind, i) => i >= MAX_COMPARED.spans || !isLogged(kind)), ...silent];
}

/**
 * The phase that the logs of the spans' service are in at both the first and the last span, if it is the
 * same.
 */
function phaseOfSpans({ run, phaseOf }: SpanContext, spans: readonly Request[]): Phase | undefined {
  const [first, last] = [spans[0], spans.at(-1)].map((span) => {
    const logs = run.nodes.filter(
      ({ name = '' }) => serviceOfNode(run.loaded, name) === span?.operation.service,
    );
    const { timeMs = 0 } = span ?? {};
    return logs
      .flatMap(({ rows }) => {
        const next = countBefore(run.table, rows, timeMs);
        return [...rows.subarray(Math.max(0, next - 1), next + 1)];
      })
      .filter((row) => Math.abs(run.table.timeOf(row) - timeMs) <= NEAR_MS)
      .map(phaseOf)
      .find((phase) => phase !== 'expected' && phase !== 'injected' && phase);
  });
  return first === last ? first : undefined;
}

/**
 * Returns a test for whether the logs already report some failed spans: their service logged the same message
 * at least as often as there are traces with such a span. Spans without a message count as reported if each
 * of their traces has an error line.
 */
function loggedTest(run: Run, hasErrorLine: (span: Request) => boolean): (kind: FailedSpansFact) => boolean {
  const familyOf = memoize((node: string) => familyOfName(serviceOfNode(run.loaded, node)));
  const complaints = once(() =>
    run.kinds
      .filter(({ errorScore }) => errorScore >= COMPLAINT)
      .slice(0, MAX_COMPARED.lines)
      .map(({ rows }) => ({
        text: withoutValues(quoteRecord(quotedEvent(run, rows[0] ?? 0))),
        families: writersOf(run, rows).map(familyOf),
        count: rows.length,
      })),
  );
  return ({ spans, example: { message = '', operation } }) => {
    if (message === '') return spans.every(hasErrorLine);
    const [wording, family] = [
      withoutValues(message.slice(0, MAX_COMPARED.chars)),
      familyOfName(operation.service),
    ];
    const same = complaints().filter(
      ({ text, families }) => families.includes(family) && text.includes(wording),
    );
    return same.reduce((all, { count }) => all + count, 0) >= new Set(spans.map(({ trace }) => trace)).size;
  };
}

/** The words of a text in lower case, with `0` for each that has a digit. */
function withoutValues(text: string): string {
  const words = text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  return ` ${words.map((word) => (/\d/.test(word) ? '0' : word)).join(' ')} `;
}
