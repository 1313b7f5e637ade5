/**
 * Draws a trace as text for an answer: a timeline of bars, or a Mermaid sequence diagram. The *critical path* is the
 * chain of spans that the trace waited for.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { callerName } from '#formats/logs/requests/wire-replies';
import type { WireSpans } from '#telemetry/spans/readers/wire-spans';
import { callerOf, durationUs } from '#telemetry/spans/tree';
import { describeFold } from '#telemetry/table/replica-traffic';
import { type DescribedTrace, timeExtent } from '../describe-trace.ts';
import { isUnanswered, type ServiceGraph } from '../service-graph.ts';
import { chooseSpans, criticalSections, label } from './layout.ts';

/** The width of the time axis, in characters. */
const BAR = 48;
/** A rough upper bound on the size of a line. */
const LINE_BYTES = 130;

export const maxLines = (maxBytes: number): number => Math.max(3, Math.floor(maxBytes / LINE_BYTES));
const ms = (us: number): string => `${us / 1000} ms`;

/** The spans on a time axis. `#` is the critical path and `=` is other work. */
export function drawTimeline(described: DescribedTrace, maxBytes: number): string {
  const { tree } = described;
  const { startUs, endUs } = timeExtent(tree);
  const scale = BAR / Math.max(1, endUs - startUs);
  const critical = criticalSections(described);
  const lines = [
    `0 ms${' '.repeat(Math.max(1, BAR - 4 - ms(endUs - startUs).length))}${ms(endUs - startUs)}`,
  ];
  for (const { node, skipped } of chooseSpans(described, maxLines(maxBytes))) {
    const { span } = node;
    if (skipped > 0) lines.push(`... ${skipped} more`);
    const bar = new Array<string>(BAR).fill(' ');
    const paint = (from: number, to: number, mark: string): void => {
      const first = Math.min(BAR - 1, Math.floor((from - startUs) * scale));
      const last = Math.max(first, Math.min(BAR - 1, Math.ceil((to - startUs) * scale) - 1));
      bar.fill(mark, first, last + 1);
    };
    paint(node.startUs, node.endUs, '=');
    for (const section of critical.get(node) ?? []) paint(section.startUs, section.endUs, '#');
    const took = ms(durationUs(node));
    lines.push(
      `|${bar.join('')}| ${label(span.service, 24)} ${label(span.operation, 36)} ${took}${span.error ? ' !' : ''}`,
    );
  }
  return lines.join('\n');
}

/** The calls between services as a Mermaid sequence diagram, with those that failed without a receiving span. */
export function drawSequence(described: DescribedTrace, graph: ServiceGraph, maxBytes: number): string {
  const { tree } = described;
  const steps: (Arrow & { us: number; order: number })[] = [];
  const chosen = chooseSpans(described, maxLines(maxBytes / 2));
  for (const { node } of chosen) {
    const { span, startUs: start, endUs: end, depth } = node;
    const caller = callerOf(node)?.span.service;
    const took = ms(end - start);
    const add = (from: string, arrow: string, to: string, us: number, order: number, text: string): void =>
      void steps.push({ from, arrow, to, us, order, text });
    if (caller !== undefined) {
      const isAsync = span.kind === 'consumer' || span.follows;
      const [arrow, reply] = span.error ? ['--x', `failed after ${took}`] : ['-->>', took];
      add(caller, isAsync ? '-)' : '->>', span.service, start, depth, escapeMermaid(span.operation));
      if (!isAsync) add(span.service, arrow, caller, end, -depth, reply);
    }
    if (span.error && isUnanswered(node)) {
      const why = span.message === undefined ? '' : `, ${escapeMermaid(span.message)}`;
      const text = `${escapeMermaid(span.operation)} (failed after ${took}, no server span${why})`;
      add(span.service, '-x', graph.receiverOf(span), start, depth, text);
    }
  }
  steps.sort((a, b) => a.us - b.us || a.order - b.order);
  const { service = '', operation = '' } = tree.roots[0]?.span ?? {};
  const alone = { from: service, arrow: '->>', to: service, text: escapeMermaid(operation) };
  const hidden = tree.nodes.length - chosen.length;
  return writeSequence(steps.length > 0 ? steps : [alone], hidden > 0 ? counted(hidden, 'span') : undefined);
}

/**
 * Draws the first recorded network messages, in order of delivery. A *fold*, or group of similar messages between
 * replicas, is drawn once.
 */
export function drawMessages({ first, count }: WireSpans, maxBytes: number): string {
  const shown = first.toSorted((a, b) => a.timeMs - b.timeMs).slice(0, maxLines(maxBytes));
  const arrows = shown.map(({ from, to, words, outcome, fault, held_ms, fold }) => ({
    from: callerName(from),
    to: callerName(to),
    arrow: (outcome ? '--' : '-') + (outcome === 'failed' || fault === 'cut' ? 'x' : '>>'),
    text:
      escapeMermaid(words || '(empty)') +
      (fault ? ` (${fault}${held_ms ? ` ${held_ms} ms` : ''})` : '') +
      (fold ? ` [${describeFold(fold)}]` : ''),
  }));
  const hidden = count - sumBy(shown, ({ fold }) => fold?.messages.length ?? 1);
  return writeSequence(arrows, hidden > 0 ? counted(hidden, 'message') : undefined);
}

/** A line of a sequence diagram. `text` must be free of Mermaid's syntax. */
interface Arrow {
  from: string;
  arrow: string;
  to: string;
  text: string;
}

/** @param hidden what the diagram leaves out, such as `3 spans` */
export function writeSequence(arrows: readonly Arrow[], hidden: string | undefined): string {
  const services = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const names = new Map(Array.from(services, (service, i) => [service, `s${i + 1}`]));
  return [
    'sequenceDiagram',
    ...Array.from(names, ([service, name]) => `  participant ${name} as ${escapeMermaid(service)}`),
    ...arrows.map(({ from, arrow, to, text }) => `  ${names.get(from)}${arrow}${names.get(to)}: ${text}`),
    ...(hidden === undefined ? [] : [`  Note over s1: ${hidden} not shown`]),
  ].join('\n');
}

/** Removes the characters that are syntax in Mermaid. */
function escapeMermaid(text: string): string {
  return (
    label(text, 60)
      .replace(/[;#:<>{}"%`]|\$\$/g, ' ')
      .replace(/ {2,}/g, ' ')
      .trim() || '(no name)'
  );
}
