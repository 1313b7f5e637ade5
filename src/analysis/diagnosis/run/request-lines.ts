/**
 * Collects request lines, which are log records of one request each, as in an access log. They are grouped by
 * operation (a writer and a route) and converted to traces of one span, so that the tests for spans work on
 * them. The wire is the traffic that the recorder captured, and a fold is a group of messages between
 * replicas that repeat, or that a partition stopped.
 */

import { memoize } from '#common/collections';
import { once } from '#common/once';
import type { Rows } from '#common/time-order';
import { splitRows, timedRows } from '#common/time-order';
import { eventAttributes } from '#formats/logs/fields/attributes';
import type { Attribute, AttributeRole } from '#telemetry/requests/attributes';
import { AttributeTable, roleOf } from '#telemetry/requests/attributes';
import type { Operation, Request, Trace } from '#telemetry/requests/request';
import { FieldColumn } from '#telemetry/table/field-column';
import { replicaTrafficOf } from '#telemetry/table/replica-traffic';
import type { RequestColumn, RequestKind } from '#telemetry/table/requests/request-column';
import { readRequestColumn, serviceOfNode } from '#telemetry/table/requests/request-column';
import { OperationTable } from '../../requests/operations.ts';
import { withoutDuplicates } from '../../requests/problems/logged-twice.ts';
import type { Outline, RequestLines } from '../../requests/problems/request-lines.ts';
import { NODE, UPSTREAM } from '../../requests/problems/request-lines.ts';
import { injectionsOf } from './injections.ts';
import type { Run } from './run.ts';

const MAX_ATTRIBUTES = 24;
/** Fields that name the route or the time, and so tell nothing about who is affected. */
const NOT_ATTRIBUTES =
  /(?:^|[._@])(?:method|path|url|uri|route|request|msg|message|level|time|timestamp|ts)$/i;

/**
 * Rows without a time are left out. The calls on the wire are added to the run's map.
 * @param traced the services that have spans, so that their replies on the wire would count twice
 */
export async function readRequestLines(
  run: Run,
  traced: ReadonlySet<string> = new Set(),
): Promise<RequestLines & RequestColumn> {
  const { table, access, rows, loaded, placeOf } = run;
  const column = await readRequestColumn(access);
  const kindOf = (row: number): RequestKind => {
    const kind = column.kindOf(row);
    if (kind === undefined) throw new RangeError('the row logs no request');
    return kind;
  };
  const operations = new OperationTable();
  const indexOf = new Map<Operation, number>();
  const indexes = column.kinds.map(({ writer, called, route, caller }) => {
    if (caller !== undefined && called !== undefined) {
      const callee = serviceOfNode(loaded, called);
      loaded.inputs.map.addCall(serviceOfNode(loaded, caller), callee);
      if (traced.has(called) || traced.has(callee)) return -1;
    }
    const operation = operations.intern(called === undefined ? writer : `${writer} to ${called}`, route);
    indexOf.getOrInsert(operation, indexOf.size);
    return indexOf.get(operation) ?? -1;
  });
  const { foldOf } = replicaTrafficOf(loaded);
  const counted = foldOf.size > 0 ? rows.filter((row) => !foldOf.get(row)?.isPartitioned) : rows;
  const lists =
    indexOf.size > 0
      ? splitRows(timedRows(table, counted), column.kindIds, Int32Array.from([-1, ...indexes]), indexOf.size)
      : [];
  const byOperation = new Map<Operation, Rows>();
  for (const [operation, index] of indexOf)
    if (lists[index]?.length) byOperation.set(operation, withoutDuplicates(table, lists[index], kindOf));
  const field = memoize((name: string): ((row: number) => string | undefined) => {
    const values = new FieldColumn(access, name);
    return (row) => values.valueOf(row)?.toString();
  });
  const { periods, delays } = injectionsOf(run);
  // How long a request waited for an injected fault says nothing about the system. A fold tells its own slowest answer.
  const ownDurationOf = (row: number): number => {
    const [durationMs, endMs] = [column.durationOf(row), table.timeOf(row)];
    return foldOf.has(row) || delays({ startMs: endMs - durationMs, endMs }) ? Number.NaN : durationMs;
  };
  return {
    ...column,
    durationOf: periods.length + foldOf.size > 0 ? ownDurationOf : column.durationOf,
    table,
    map: loaded.inputs.map,
    byOperation,
    kindOf,
    hasRoute: (row) => Boolean(column.kindOf(row)?.route),
    placeOf,
    field,
    fieldNames: (row) => fieldsIn(run, row).map(({ name }) => name),
    traceOf: requestMaker(run, ['request', 'version']),
    serviceOf: (node) => serviceOfNode(loaded, node),
  };
}

function fieldsIn({ access }: Run, row: number): { name: string; value: unknown }[] {
  const record = access.record(row);
  const { event } = record;
  return event.fields
    ? eventAttributes(event)
    : Array.from(record.writtenFields(), ([name, value]) => ({ name, value }));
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
  const fieldsOf = (row: number, upstream: string | undefined): Attribute[] =>
    fieldsIn(run, row)
      .filter(({ name, value }) => isAttribute(name) && value !== upstream)
      .slice(0, MAX_ATTRIBUTES)
      .flatMap(({ name, value }) => table.intern(name, value) ?? []);
  // A record of a batch is parsed with all others of it, so these are read together, in the order of their files.
  const batched: { row: number; read: () => unknown }[] = [];
  const readBatched = (): void => {
    for (const { read } of batched.splice(0).sort((a, b) => a.row - b.row)) read();
  };
  return (row, { operation, outcome, status = 0, durationMs, node, upstream, weight, isBare }) => {
    const attributes = once(() => [...upstreams(upstream), ...(isBare ? [] : fieldsOf(row, upstream))]);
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
