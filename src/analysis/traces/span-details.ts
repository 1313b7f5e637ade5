/**
 * Selects the attributes, events and log lines that an answer shows for one trace. There is room only for those of the
 * *key spans*, the few spans that explain the trace. A span's *resource* is the attributes of its process.
 */

import { firstOfEach } from '#common/collections';
import { highestFirst } from '#common/counting';
import { truncateText } from '#common/shorten';
import { leadingRows } from '#common/size/choose-rows';
import { DECLARED_PLACES } from '#common/writer-keys';
import type { Annotations, Attribute } from '#telemetry/spans/readers/span-annotations';
import type { Span, TraceRecord } from '#telemetry/spans/span';
import type { SpanNode, TraceTree } from '#telemetry/spans/tree';
import type { EventRow, LogRow, SpanDetailsRow } from './answer-schema.ts';
import { criticalTimes } from './critical-path.ts';
import { type DescribedTrace, formatTimestamp, takeTop } from './describe-trace.ts';
import { passesErrorOn } from './error-flow.ts';
import { matchLogRecords } from './load-annotations.ts';
import { beyondRow, isBoilerplate } from './minor-attributes.ts';

const MAX_KEY_SPANS = 12;
const MAX_ORIGINS = 4;
const MAX_SLOW_SPANS = 3;
/** A span counts as slow if it has this share of the trace's duration on the critical path. */
const MIN_SLOW_SHARE = 0.1;
const MAX_VALUE_CHARS = 200;

/**
 * The spans that explain a trace, most important first: those where AI agents had problems, the deepest failures, the
 * slowest spans, the root, spans with anomalies, and other failures. Of several spans with the same service, host,
 * operation and result, only one is taken.
 */
export function keySpans({ tree, path, detail, problemIds = [] }: DescribedTrace): SpanNode[] {
  const distinct = (nodes: readonly SpanNode[]): SpanNode[] =>
    firstOfEach(nodes, ({ span }) =>
      [span.service, span.host, span.operation, span.error, span.message].join('\n'),
    );
  const failed = tree.nodes.filter(({ span }) => span.error).sort((a, b) => b.depth - a.depth);
  const slow = highestFirst(criticalTimes(path)).flatMap(([node, us]) =>
    us / 1000 >= MIN_SLOW_SHARE * detail.duration_ms ? node : [],
  );
  const unusual = new Set(detail.anomalies.map(({ span_ids }) => span_ids[0]));
  const first = new Set([
    ...problemIds
      .slice(0, MAX_ORIGINS)
      .flatMap((id) => tree.nodes.find(({ span }) => span.spanId === id) ?? []),
    ...distinct(failed.filter((node) => !passesErrorOn(node))).slice(0, MAX_ORIGINS),
    ...distinct(slow).slice(0, MAX_SLOW_SPANS),
    ...tree.roots.slice(0, 1),
  ]);
  const others = [...tree.nodes.filter(({ span }) => unusual.has(span.spanId)), ...failed];
  return [...new Set([...first, ...distinct([...first, ...others])])].slice(0, MAX_KEY_SPANS);
}

/** Attributes that the row of a span already expresses, or that describe the instrumentation. */
const REDUNDANT =
  /^(?:span\.kind$|service\.name$|internal\.span\.|otel\.|telemetry\.|sampler\.|thread\.id$|tool\.call\.digest$)/;
const OUTCOME = /error|exception|status/i;
/** The attributes that identify a process, best first. */
const IDENTITY = ['service.version', ...DECLARED_PLACES.map(({ name }) => name)];

/**
 * The details of some spans in tree order, and the number of attributes and events that had no room. Nothing is
 * repeated: not an attribute that the nearest ancestor with that key shows, a resource attribute that the service last
 * showed, or an event of a more important span.
 * @param chosen most important first
 * @param partBytes the room for the attributes of a span, and that for its events
 * @param rowOf the text that is shown for a span anyway. With it, minor attributes are left out.
 */
export function detailSpans(
  tree: TraceTree,
  chosen: readonly SpanNode[],
  annotations: ReadonlyMap<Span, Annotations>,
  partBytes: number,
  rowOf?: (node: SpanNode) => string,
): { rows: SpanDetailsRow[]; omitted: number } {
  let omitted = 0;
  const fit = <Item>(items: readonly Item[], maxBytes: number): Item[] => {
    const kept = leadingRows(items, maxBytes, (item) => item);
    omitted += items.length - kept.length;
    return kept;
  };
  const major = (node: SpanNode, all: Attribute[]): Attribute[] => {
    if (rowOf === undefined) return all;
    omitted += all.filter(isBoilerplate).length;
    return beyondRow(all, rowOf(node)).filter((attribute) => !isBoilerplate(attribute));
  };
  const seen = new Set<string>();
  const eventsOf = (span: Span, { events }: Annotations): EventRow[] => {
    const alike = Map.groupBy(events, ({ name, attributes }) => JSON.stringify([name, attributes]));
    const rows = [...alike].flatMap(([key, group]): EventRow[] => {
      const [first] = group;
      if (first === undefined || (seen.has(key) && first.attributes.length > 0)) return [];
      seen.add(key);
      const offset_ms = (first.timeUs - span.startUs) / 1000;
      // Leave a tenth of the room for the event's name and time.
      const attributes = Object.fromEntries(fit(shorten(first.attributes), partBytes * 0.9));
      return [{ name: first.name, offset_ms, ...(group.length > 1 && { count: group.length }), attributes }];
    });
    const isFailure = ({ name }: EventRow): number => Number(OUTCOME.test(name));
    return fit(
      rows.sort((a, b) => isFailure(b) - isFailure(a)),
      partBytes * 1.2,
    );
  };
  const found = chosen.flatMap((node) => {
    const spanAnnotations = annotations.get(node.span);
    return spanAnnotations
      ? {
          node,
          spanAnnotations,
          events: eventsOf(node.span, spanAnnotations),
          position: tree.nodes.indexOf(node),
        }
      : [];
  });
  const inherited = new Map<SpanNode, ReadonlyMap<string, string>>();
  const resources = new Map<string, ReadonlyMap<string, string>>();
  const rows: SpanDetailsRow[] = [];
  for (const { node, spanAnnotations, events } of found.sort((a, b) => a.position - b.position)) {
    const { span } = node;
    let above = node.parent;
    while (above !== undefined && !inherited.has(above)) above = above.parent;
    const [fromAbove, fromService] = [above && inherited.get(above), resources.get(span.service)];
    const fresh = shorten(spanAnnotations.attributes)
      .filter(
        ([key, value]) => fromAbove?.get(key) !== value && !(key === 'error' && value === `${span.error}`),
      )
      .sort(([a], [b]) => Number(OUTCOME.test(b)) - Number(OUTCOME.test(a)));
    const attributes = fit(major(node, fresh), partBytes);
    inherited.set(node, new Map([...(fromAbove ?? []), ...attributes]));
    const process = identify(spanAnnotations.resource, span.service);
    const resource = fit(
      major(
        node,
        process.filter(([key, value]) => fromService?.get(key) !== value),
      ),
      partBytes / 2,
    );
    resources.set(span.service, new Map(process));
    omitted += spanAnnotations.omitted;
    if (attributes.length + events.length + resource.length === 0) continue;
    rows.push({
      span_id: span.spanId,
      service: span.service,
      operation: span.operation,
      attributes: Object.fromEntries(attributes),
      events,
      resource: Object.fromEntries(resource),
    });
  }
  return { rows, omitted };
}

/** One short value for each key. A stack trace is dropped if it has a summary under `KEY.frame`. */
function shorten(attributes: readonly Attribute[]): Attribute[] {
  const byKey = Map.groupBy(
    attributes.filter(([key, value]) => value !== '' && !REDUNDANT.test(key)),
    ([key]) => key,
  );
  return [...byKey]
    .filter(([key]) => !byKey.has(`${key}.frame`))
    .map(([key, items]) => [key, truncateText(items.map(([, value]) => value).join(', '), MAX_VALUE_CHARS)]);
}

/** The attributes of a resource, version and instance first, with each name under one key only. */
function identify(resource: readonly Attribute[], service: string): Attribute[] {
  const rank = ([key]: Attribute): number =>
    IDENTITY.includes(key) ? IDENTITY.indexOf(key) : IDENTITY.length;
  return shorten(resource)
    .sort((a, b) => rank(a) - rank(b))
    .filter(([, value], i, all) => value !== service && all.findIndex(([, other]) => other === value) === i);
}

/**
 * The log lines of a trace in time order, with repeats counted. The priority is errors, then lines of the key spans or
 * of no span, then the rest.
 */
export function listLogs(
  { nodes }: TraceTree,
  key: readonly SpanNode[],
  records: readonly TraceRecord[],
  maxRows: number,
): { items: LogRow[]; priority: number[]; total: number } {
  const spans = nodes.map(({ span }) => span);
  const matched = matchLogRecords(spans, records).sort((a, b) => a.record.timeMs - b.record.timeMs || 0);
  const alike = Map.groupBy(
    matched,
    ({ record, span }) => `${record.service}\n${span?.spanId}\n${record.message}`,
  );
  const groups = [...alike.values()].flatMap((group) =>
    group[0] ? { ...group[0], count: group.length } : [],
  );
  const { chosen, priority } = takeTop(
    groups,
    ({ record, span }) => {
      const position = span === undefined ? 0 : key.findIndex((node) => node.span === span);
      return (record.error ? 2 * MAX_KEY_SPANS : 0) - (position < 0 ? MAX_KEY_SPANS : position);
    },
    maxRows,
  );
  const items = chosen.map(({ record, span, count }): LogRow => {
    const { timeMs, service, spanId, error, message, file, line } = record;
    const [time, span_id] = [formatTimestamp(timeMs * 1000), span?.spanId ?? spanId];
    return {
      ...(time && { time }),
      service,
      ...(span_id && { span_id }),
      ...(error && { error }),
      message,
      ...(count > 1 && { count }),
      file,
      line,
    };
  });
  return { items, priority, total: groups.length };
}
