/**
 * The text answer of `reconstruct_trace` for one trace: the *verdict*, a few sentences on what failed and where the
 * time went, and the sections below it. The *key spans* are the few spans that explain the trace. If not all rows fit
 * in the answer, each section gets rows in proportion to its `weight`.
 */

import { distinct, maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { milliseconds, percent } from '#common/format-numbers';
import { counted, countedOf } from '#common/plural';
import { sanitize } from '#common/safety/safe-output';
import { listAndCount } from '#common/shorten';
import { durationUs, isAsyncChild, type SpanNode } from '#telemetry/spans/tree';
import type { LogRow, SpanDetailsRow, TraceAnomaly } from '../answer-schema.ts';
import type { DescribedTrace } from '../describe-trace.ts';
import { isSurvived, passesErrorOn } from '../error-flow.ts';
import type { Reconstruction } from '../reconstruct-traces.ts';
import { label } from '../render/layout.ts';
import { detailSpans, keySpans, listLogs } from '../span-details.ts';
import { listSection, type Section } from './section.ts';
import { errorKindOf, quoteMessage, SpanLabels } from './span-labels.ts';
import { SpanTree } from './span-tree.ts';

/** Exporters round times by up to this much. */
const ROUNDING_US = 1000;
/** The anomalies that the rows of the tree already show. */
const SHOWN_IN_TREE: ReadonlySet<TraceAnomaly['type']> = new Set([
  'error-origin',
  'n-plus-1',
  'fan-out',
  'late-async',
]);
/** The part of the page's size for the attributes of one span. */
const ATTRIBUTE_SHARE = 1 / 32;
const MAX_LOG_ROWS = 400;

/** @param isUsual whether the page has the usual size, and so leaves out minor attributes */
export function describeOneTrace(
  found: Reconstruction,
  described: DescribedTrace,
  maxBytes: number,
  isUsual: boolean,
): { verdict: string; sections: Section[] } {
  const labels = new SpanLabels(described.tree, found.annotations);
  const tree = new SpanTree(described, labels);
  const key = keySpans(described);
  const { items, ...logs } = listLogs(described.tree, key, found.loaded.records, MAX_LOG_ROWS);
  // If AI agents had problems, those lead the verdict. The errors that their tools returned are not evidence.
  const errors = !found.answer.agent_problems && describeErrors(described, labels);
  const verdict = [describeRoot(described, labels), errors, describeTime(described, tree, labels)];
  return {
    verdict: verdict.filter(Boolean).join(' '),
    sections: [
      tree,
      anomalySection(described),
      detailSection(found, described, key, labels, maxBytes * ATTRIBUTE_SHARE, isUsual),
      listSection(items, {
        ...logs,
        title: 'Log lines',
        weight: 3,
        usualRows: Math.max(
          12,
          sumBy(items, ({ error }) => Number(error === true)),
        ),
        count: (rows) => counted(rows, 'log line'),
        describe: describeLog,
      }),
    ],
  };
}

function describeRoot({ tree, detail }: DescribedTrace, labels: SpanLabels): string {
  const [root] = tree.roots;
  if (root === undefined) return '';
  const name = labels.nameOf([root]);
  const lasts = `${milliseconds(detail.duration_ms)} ms`;
  if (root.isOrphan)
    return `The root span is missing; ${counted(tree.nodes.length, 'span')} in ${lasts}, from ${name} on.`;
  const status = labels.badStatusOf(root);
  const took =
    root.span.durationUs >= 0 ? `took ${milliseconds(durationUs(root) / 1000)} ms` : 'has no duration';
  const result = root.span.error
    ? ` and failed${status ? ` with ${status}` : ''}`
    : status && ` and gave ${status}`;
  return `${name} ${took}${result ?? ''}${isOutlasted(root, detail) ? `; the whole trace lasts ${lasts}` : ''}.`;
}

/** Whether the whole trace lasts noticeably longer than its root span: by over 10%, plus rounding. */
function isOutlasted(root: SpanNode, { duration_ms }: DescribedTrace['detail']): boolean {
  return 1000 * duration_ms > 1.1 * durationUs(root) + ROUNDING_US;
}

function describeErrors({ tree: { nodes, roots } }: DescribedTrace, labels: SpanLabels): string {
  const failed = nodes.filter(({ span }) => span.error);
  const [root] = roots;
  const isRootFailed = root?.span.error === true && !root.isOrphan;
  const tops = failed.filter(({ parent }) => !parent?.span.error);
  const top = isRootFailed ? root : maxBy(tops, ({ endUs }) => endUs);
  if (top === undefined) return 'No span is marked as failed.';
  const origin = originOf(top, labels);
  const kindOf = (node: SpanNode): string =>
    `${node.span.service}\n${labels.operationOf(node)}\n${errorKindOf(node.span.message)}`;
  const others = failed.filter((node) => !passesErrorOn(node) && kindOf(node) !== kindOf(origin));
  const names = distinct(others.map((node) => labels.nameOf([node])));
  const status = labels.badStatusOf(origin);
  const where =
    labels.nameOf([origin]) + (quoteMessage(origin.span.message) || (status ? `, with ${status}` : ''));
  const which = names.length > 0 && !isRootFailed ? 'last error' : 'error';
  // A failed child that its parent did not wait for may be the cause or the effect.
  const ofOrigin = passesErrorOn(origin) ? `Failed: ${where}.` : `The ${which} began in ${where}.`;
  return [
    !isRootFailed && `${countedOf(failed.length, nodes.length, 'span')} failed.`,
    origin === root && isRootFailed
      ? origin.span.message && `Its error${quoteMessage(origin.span.message)}.`
      : ofOrigin,
    names.length > 0 && `Also failed: ${listAndCount(names, 1)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * The span in which an error began. At each level, it follows the last failed child whose error the parent waited for
 * and passed on.
 */
function originOf(top: SpanNode, labels: SpanLabels): SpanNode {
  let origin = top;
  for (;;) {
    const limitUs = origin.span.durationUs >= 0 ? durationUs(origin) + ROUNDING_US : Infinity;
    const status = labels.badStatusOf(origin);
    // A server may end its span after it has answered, so an equal status shows the wait too.
    const isAwaited = (child: SpanNode): boolean =>
      durationUs(child) <= limitUs || (status !== undefined && labels.badStatusOf(child) === status);
    const causes = origin.children.filter(
      (child) => child.span.error && !isAsyncChild(child) && isAwaited(child) && !isSurvived(child),
    );
    const last = maxBy(causes, ({ endUs }) => endUs);
    if (last === undefined) return origin;
    origin = last;
  }
}

function describeTime({ tree, detail }: DescribedTrace, { groups }: SpanTree, labels: SpanLabels): string {
  // With several roots, apparent self time may really be a wait for a span whose link to its parent is missing.
  if (tree.roots.length > 1) return `${counted(tree.roots.length, 'span')} have no parent in the trace.`;
  const totalUs = sumBy(groups, ({ criticalUs }) => criticalUs);
  const top = maxBy(groups, ({ criticalUs }) => criticalUs);
  if (top === undefined || totalUs === 0 || groups.length === 1) return '';
  const { members, criticalUs } = top;
  const hasChildren = members.some(({ children }) => children.length > 0);
  const where = `${members.length > 1 ? `${members.length} spans of ` : ''}${labels.nameOf(members)}`;
  const whole = tree.roots.some((root) => isOutlasted(root, detail))
    ? `the top span's ${milliseconds(totalUs / 1000)} ms`
    : 'the critical path';
  return `${percent(criticalUs / totalUs)} of ${whole} is ${hasChildren ? 'self time of' : 'in'} ${where}.`;
}

function anomalySection({ detail, tree }: DescribedTrace): Section {
  const orphans = new Set(tree.roots.flatMap(({ isOrphan, span }) => (isOrphan ? span.spanId : [])));
  const isOrphan = ({ type, span_ids }: TraceAnomaly): boolean =>
    type === 'missing-span' && span_ids.every((id) => orphans.has(id));
  const unshown = detail.anomalies.filter(
    (anomaly) => !SHOWN_IN_TREE.has(anomaly.type) && !isOrphan(anomaly),
  );
  const texts = unshown.map(({ type, summary, evidence }) =>
    label(type === 'slow' || type === 'retry' ? `${summary}; ${evidence}` : summary, 400),
  );
  return listSection(distinct(texts), {
    title: 'Unusual',
    weight: 2,
    usualRows: 5,
    count: (rows) => counted(rows, 'anomaly'),
    describe: String,
  });
}

/** @param key the most important first */
function detailSection(
  { annotations }: Reconstruction,
  { tree }: DescribedTrace,
  key: readonly SpanNode[],
  labels: SpanLabels,
  partBytes: number,
  isUsual: boolean,
): Section {
  const rowOf = (node: SpanNode): string => `${labels.nameOf([node])} ${labels.badStatusOf(node) ?? ''}`;
  const detailsOf = (nodes: readonly SpanNode[]): ReturnType<typeof detailSpans> =>
    detailSpans(tree, nodes, annotations, partBytes, isUsual ? rowOf : undefined);
  const detailed = key.filter((node) =>
    detailsOf([node]).rows.some((row) => describeDetails(row, node.span.message) !== ''),
  );
  const describe = (row: SpanDetailsRow): string | [] => {
    const node = detailed.find(({ span }) => span.spanId === row.span_id && span.service === row.service);
    // A secret is also known by the name of its attribute, so a row is masked while it is still data.
    const text = describeDetails(sanitize(row), node?.span.message);
    return node && text ? `${labels.nameOf([node])}: ${text}` : [];
  };
  return {
    title: 'Attributes and events of the key spans',
    weight: 1,
    rows: detailed.length,
    usualRows: 2,
    lines: (count) => detailsOf(detailed.slice(0, count)).rows.flatMap(describe),
    leftOut(count) {
      const { omitted } = detailsOf(detailed.slice(0, count));
      const parts = [
        omitted > 0 && counted(omitted, 'attribute or event', 'attributes and events'),
        count < detailed.length && `the attributes of ${counted(detailed.length - count, 'span')}`,
      ];
      return parts.filter(Boolean).join(', ') || undefined;
    },
  };
}

/** @param message the span's, which the tree shows */
function describeDetails(
  { attributes, events = [], resource }: SpanDetailsRow,
  message: string | undefined,
): string {
  const pairs = (values: object = {}): string =>
    Object.entries(values)
      .filter(([, value]) => value !== message)
      .map(([name, value]) => `${name}=${value}`)
      .join(', ');
  const ofEvents = events.map(({ name, count, offset_ms = Number.NaN, attributes: values }) => {
    const when = Number.isFinite(offset_ms) ? ` at +${milliseconds(offset_ms)} ms` : '';
    return `${count ? `${count}x ` : ''}event "${name}"${when} ${pairs(values)}`.trimEnd();
  });
  return [pairs(attributes), ...ofEvents, pairs(resource)].filter(Boolean).join('; ');
}

function describeLog({ time, count, error, service, message = '', file, line }: LogRow): string {
  const words = [
    time?.slice(11, 23),
    count && `${count}x`,
    error && 'error',
    service && `${label(service, 60)}:`,
  ];
  return `${[...words, label(message, 300)].filter(Boolean).join(' ')}  ${file}:${line}`;
}
