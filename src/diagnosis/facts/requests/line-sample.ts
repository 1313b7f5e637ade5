/** The request lines that are tested, as objects. The tests only find leads, which are then counted over all lines. */

import { append, memoize } from '../../../common/collections.ts';
import { once } from '../../../common/once.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Rows } from '../../../common/time-order.ts';
import { eventAttributes } from '../../../logs/fields/attributes.ts';
import { type Attribute, type AttributeRole, AttributeTable, roleOf } from '../../../requests/attributes.ts';
import type { Request, Trace } from '../../../requests/request.ts';
import { FACTORS, OPENING, slowFrom } from '../../../requests/series.ts';
import type { RequestKind } from '../../../table/requests/request-column.ts';
import type { Run } from '../../run/run.ts';
import type { RequestLines } from './request-lines.ts';

/** The names of the attributes for the node that logged a request, and for the server that it was sent to. */
export const [NODE, UPSTREAM] = ['instance', 'upstream'];

/** About this many requests are tested, and at least `MIN_KEPT` of each class. */
const MAX_TESTED = 2_000;
const MIN_KEPT = 30;
const MAX_ATTRIBUTES = 24;
/** This many durations give the usual one. */
const MAX_DURATIONS = 200;
/** Fields that name the route or the time, and so tell nothing about who is affected. */
const NOT_ATTRIBUTES =
  /(?:^|[._@])(?:method|path|url|uri|route|request|msg|message|level|time|timestamp|ts)$/i;

/** A request is a trace by itself. Of a large class of requests, one stands for its neighbors. */
export function sampleLines(run: Run, lines: RequestLines): Trace[] {
  const classes = [...lines.byOperation].flatMap(([operation, rows]) =>
    classify(lines, rows).map((own) => ({ operation, rows: own })),
  );
  const level = Math.max(MIN_KEPT, fairLevel(classes.map(({ rows }) => rows.length)));
  const describe = requestMaker(run, ['request', 'version']);
  return classes.flatMap(({ operation, rows }) => {
    const kept = evenly(rows, level);
    const weight = rows.length / kept.length;
    return kept.map((row) =>
      describe(row, { ...lines.kindOf(row), operation, durationMs: lines.durationOf(row), weight }),
    );
  });
}

/** The greatest size of a class with which all fit into `MAX_TESTED`. */
function fairLevel(sizes: number[]): number {
  let left = MAX_TESTED;
  for (const [i, size] of sizes.sort((a, b) => a - b).entries()) {
    const share = Math.floor(left / (sizes.length - i));
    if (size > share) return share;
    left -= size;
  }
  return Infinity;
}

/** At most `count` items, evenly spaced, with the first and the last. */
export function evenly(items: ArrayLike<number>, count: number): number[] {
  if (items.length <= count) return Array.from(items);
  return Array.from(
    { length: count },
    (_, i) => items[Math.round((i * (items.length - 1)) / (count - 1))] ?? 0,
  );
}

/** Splits the rows of an operation by their status if it is bad, and else by how slow they are. Rare classes stay whole. */
function classify({ kindOf, durationOf }: RequestLines, rows: Rows): number[][] {
  const medianOf = (some: Rows): number =>
    median(
      evenly(some, MAX_DURATIONS)
        .map(durationOf)
        .filter((ms) => ms >= 0),
    );
  const usualMs = Math.min(
    medianOf(rows),
    medianOf(rows.subarray(0, Math.ceil(rows.length * OPENING.share))),
  );
  const limitsMs = FACTORS.map((factor) => slowFrom(usualMs, factor));
  const classes = new Map<number, number[]>();
  for (const row of rows) {
    const { outcome, status = 0 } = kindOf(row);
    let passed = 0;
    while (durationOf(row) > (limitsMs[passed] ?? Infinity)) passed++;
    append(classes, outcome === 'ok' ? -1 - passed : status, row);
  }
  return [...classes.values()];
}

/** What is known about the request of a row without parsing it. */
interface Outline
  extends Pick<Request, 'operation' | 'outcome' | 'durationMs'>,
    Pick<RequestKind, 'status' | 'node' | 'upstream'> {
  readonly weight: number;
}

/** @param roles those of the fields that become attributes */
export function requestMaker(
  run: Run,
  roles: readonly AttributeRole[],
): (row: number, outline: Outline) => Trace {
  const table = new AttributeTable();
  const instancesOf = (name: string) =>
    memoize((value: string | undefined): Attribute[] =>
      value === undefined ? [] : [{ name, value, role: 'instance' }],
    );
  const [nodes, upstreams] = [instancesOf(NODE), instancesOf(UPSTREAM)];
  const isAttribute = memoize(
    (name: string) => roles.some((role) => role === roleOf(name)) && !NOT_ATTRIBUTES.test(name),
  );
  const fieldsOf = (row: number, upstream: string | undefined): Attribute[] => {
    const record = run.access.record(row);
    const { event } = record;
    const fields = event.fields
      ? eventAttributes(event)
      : Array.from(record.writtenFields(), ([name, value]) => ({ name, value }));
    return fields
      .filter(({ name, value }) => isAttribute(name) && value !== upstream)
      .slice(0, MAX_ATTRIBUTES)
      .flatMap(({ name, value }) => table.intern(name, value) ?? []);
  };
  // A record of a batch is parsed with all others of it, so these are read together, in the order of their files.
  const batched: { row: number; read: () => unknown }[] = [];
  const readBatched = (): void => {
    for (const { read } of batched.splice(0).sort((a, b) => a.row - b.row)) read();
  };
  return (row, { operation, outcome, status = 0, durationMs, node, upstream, weight }) => {
    const attributes = once(() => [...upstreams(upstream), ...fieldsOf(row, upstream)]);
    if (!run.table.formOf(row).isScanned) batched.push({ row, read: attributes });
    const requests: Request[] = [];
    const trace = { id: undefined, requests, isBaseline: false };
    requests.push({
      operation,
      timeMs: run.table.timeOf(row),
      durationMs,
      ownMs: durationMs,
      outcome,
      error: outcome === 'ok' ? undefined : `status ${status}`,
      status,
      children: [],
      callee: undefined,
      isUnanswered: false,
      // The record is parsed only if a test needs its fields.
      get attributes() {
        if (batched.length > 0) readBatched();
        return attributes();
      },
      resource: nodes(node),
      parent: undefined,
      trace,
      ...run.placeOf(row),
      weight,
    });
    return trace;
  };
}
