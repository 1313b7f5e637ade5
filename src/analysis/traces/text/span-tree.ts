/**
 * Prints the tree of a trace as rows of text, one for each span or group of repeated spans. If not all rows fit, those
 * with errors or with time on the *critical path* (the chain of spans that the trace waited for) are kept first. The
 * tree is one section of the answer, and its `weight` sets its share of the rows.
 */

import { distinct, memoize } from '#common/collections';
import { highestFirst, sumBy } from '#common/counting';
import { columns, milliseconds } from '#common/format-numbers';
import { counted } from '#common/plural';
import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import { orderOf } from '#telemetry/spans/precision';
import { durationUs, isAsyncChild, type SpanNode, selfUs } from '#telemetry/spans/tree';
import { adjustSkew } from '../clock-skew.ts';
import { type DescribedTrace, timeExtent } from '../describe-trace.ts';
import { passesErrorOn } from '../error-flow.ts';
import { label } from '../render/layout.ts';
import { classifyCall } from '../usual-work.ts';
import { foldSpans, type SpanGroup } from './fold-spans.ts';
import type { Section } from './section.ts';
import { MAX_MESSAGE_CHARS, type SpanLabels } from './span-labels.ts';

/** Deeper rows give their depth as a number. */
const MAX_INDENT = 16;
/** A row brings this many of its ancestors with it. */
const MAX_ANCESTORS = 20;
/** This many top rows are chosen before any ancestors, so that even a small page has them. */
const LEADING_ROWS = 5;
/** More rows than any page has room for. */
const MAX_ROWS = 1000;

const ORDERS = { sequential: 'one after another', parallel: 'in parallel' };

const ms = (us: number): string => milliseconds(us / 1000);
const indent = (depth: number): string =>
  '  '.repeat(Math.min(depth, MAX_INDENT)) + (depth > MAX_INDENT ? `(depth ${depth}) ` : '');
const spansIn = (groups: readonly SpanGroup[]): number => sumBy(groups, ({ members }) => members.length);

export class SpanTree implements Section {
  readonly title: string;
  readonly weight: number = 8;
  readonly rows: number;
  /** In preorder. */
  readonly groups: readonly SpanGroup[];
  readonly #labels: SpanLabels;
  readonly #startUs: number;
  readonly #shifts: ReadonlyMap<SpanNode, number> | undefined;
  readonly #byPriority: readonly SpanGroup[];

  constructor(described: DescribedTrace, labels: SpanLabels) {
    const { tree, detail } = described;
    this.#labels = labels;
    this.groups = foldSpans(described, labels);
    this.#startUs = timeExtent(tree).startUs;
    this.#shifts = detail.adjusted_skew && adjustSkew(tree).shifts;
    this.#byPriority = prioritize(this.groups, described);
    this.rows = this.#byPriority.length;
    const folds = this.groups.length < tree.nodes.length ? '; Nx: N spans, times summed' : '';
    this.title = ` ${columns(['start', 'took', 'self'])}(ms; * critical path${folds})`;
  }

  /** The `count` most important rows in tree order, with one line for each stretch of rows that is left out. */
  lines(count: number): string[] {
    const shown = new Set(this.#byPriority.slice(0, count));
    const lines: string[] = [];
    let hidden: SpanGroup[] = [];
    for (const group of [...this.groups, undefined]) {
      if (group !== undefined && !shown.has(group)) {
        hidden.push(group);
        continue;
      }
      if (hidden.length > 0) lines.push(describeHidden(hidden));
      if (group !== undefined) lines.push(this.#describe(group));
      hidden = [];
    }
    return lines;
  }

  leftOut(count: number): string | undefined {
    const spans = spansIn(this.groups) - spansIn(this.#byPriority.slice(0, count));
    return spans > 0 ? counted(spans, 'span') : undefined;
  }

  readonly #describe = memoize((group: SpanGroup): string => {
    const { members, isCritical } = group;
    const [first] = members;
    const hasDuration = members.some(({ span }) => span.durationUs >= 0);
    const times = [
      Number.isNaN(first.span.startUs) ? Number.NaN : first.startUs - this.#startUs,
      ...[durationUs, selfUs].map((timeOf) => (hasDuration ? sumBy(members, timeOf) : Number.NaN)),
    ];
    const shiftUs = this.#shifts?.get(first);
    const remarks = [
      members.length > 1 && describeRepeats(members),
      first.isOrphan && 'its parent is missing',
      members.every(isAsyncChild) && 'asynchronous',
      shiftUs !== undefined && `adjusted start ${ms(first.startUs + shiftUs - this.#startUs)}`,
    ].filter(Boolean);
    return [
      isCritical ? '*' : ' ',
      columns(times.map(ms)),
      indent(first.depth),
      members.length > 1 ? `${members.length}x ` : '',
      this.#labels.nameOf(members),
      remarks.length > 0 ? ` (${remarks.join(', ')})` : '',
      this.#describeResult(members),
    ].join('');
  });

  /** The status and error of a row. A message that a failed child also has is shown only in the child's row. */
  #describeResult(members: SpanGroup['members']): string {
    const [first] = members;
    const { error, message } = first.span;
    const status = this.#labels.badStatusOf(first);
    if (!error) return status === undefined ? '' : `  ${status}`;
    const { unanswered, callee } = classifyCall(first);
    const isRepeated = first.children.some(({ span }) => span.error && span.message === message);
    const texts = isRepeated ? [] : distinct(members.flatMap(({ span }) => span.message || []));
    const [text] = texts;
    return [
      '  error',
      status !== undefined && ` ${status}`,
      unanswered &&
        callee !== undefined &&
        !this.#labels.operationOf(first).includes(callee) &&
        ` calling ${label(callee, 60)}`,
      text !== undefined &&
        `: ${label(text, passesErrorOn(first) ? MAX_MESSAGE_CHARS / 2 : MAX_MESSAGE_CHARS)}`,
      texts.length > 1 && ` (and ${counted(texts.length - 1, 'message')} with other numbers)`,
    ]
      .filter(Boolean)
      .join('');
  }
}

/** `4 ms each, one after another`. Spans of different parents are in no order. */
function describeRepeats(members: SpanGroup['members']): string {
  const sorted = sortedCopy(members.map(durationUs));
  const range = distinct([0, 1].map((share) => ms(quantileOfSorted(sorted, share)))).join(' to ');
  const [{ parent }] = members;
  const order = parent && members.every((node) => node.parent === parent) && orderOf(members, parent);
  return `${range} ms each${order ? `, ${ORDERS[order]}` : ''}`;
}

function describeHidden(hidden: readonly SpanGroup[]): string {
  const failed = spansIn(hidden.filter(({ members: [{ span }] }) => span.error));
  const depth = hidden.reduce((least, { members }) => Math.min(least, members[0].depth), MAX_INDENT);
  return ` ${columns(['', '', ''])}${indent(depth)}… ${counted(spansIn(hidden), 'span')}${failed > 0 ? `, ${failed} failed` : ''}`;
}

/**
 * Orders rows by importance: the first root, then the others, each with its nearest ancestors. An error that begins in
 * a row weighs as much as a tenth of the trace on the critical path. Self time weighs a hundredth as much as critical
 * time, and mainly breaks ties.
 */
function prioritize(groups: readonly SpanGroup[], { detail, problemIds }: DescribedTrace): SpanGroup[] {
  const totalUs = 1 + 1000 * detail.duration_ms;
  const problems = new Set(problemIds);
  const worthOf = ({ members, criticalUs }: SpanGroup): number => {
    const [first] = members;
    const isOrigin = (first.span.error && !passesErrorOn(first)) || problems.has(first.span.spanId);
    return Number(isOrigin) + (10 * criticalUs + Math.min(totalUs, sumBy(members, selfUs)) / 10) / totalUs;
  };
  const ranked = highestFirst(groups.map((group): [SpanGroup, number] => [group, worthOf(group)])).map(
    ([group]) => group,
  );
  const chosen = new Set([...groups.slice(0, 1), ...ranked.slice(0, LEADING_ROWS)]);
  for (const group of ranked) {
    if (chosen.size >= MAX_ROWS) break;
    let row: SpanGroup | undefined = group;
    for (let level = 0; row && level <= MAX_ANCESTORS; level++, row = row.parent) chosen.add(row);
  }
  return [...chosen];
}
