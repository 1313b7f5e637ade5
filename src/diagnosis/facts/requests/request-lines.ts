/** All requests that the rows of the table log, by operation. */

import { distinct, groupBy, memoize, soleItem } from '../../../common/collections.ts';
import { Routes } from '../../../logs/requests/routes.ts';
import { OperationTable } from '../../../requests/operations.ts';
import type { Operation, Request } from '../../../requests/request.ts';
import { baseName, serviceCalled } from '../../../system/names.ts';
import type { Run } from '../../run/run.ts';
import { type Rows, splitRows, timedRows } from '../../run/time-order.ts';
import { type Exchange, FormReader } from './form-reader.ts';
import { withoutTwins } from './logged-twice.ts';

/** What the requests of one exchange in one stream have in common. */
export interface LineKind extends Exchange {
  readonly node: string | undefined;
  /** Equal for the lines of one layout in one file. */
  readonly source: string;
  readonly outcome: Request['outcome'];
}

/** Who logged the requests of an operation. The replicas of a service are pooled. */
interface Party {
  /** A service, or a node if it has no replicas. Empty if nothing names it. */
  readonly writer: string;
  /** Set if they are calls that the writer made or forwarded to a service that it names. */
  readonly called: string | undefined;
}

export interface RequestLines {
  /** The name of an operation is its route, and empty if that is unknown. Each request has one row. */
  readonly byOperation: ReadonlyMap<Operation, { readonly party: Party; readonly rows: Rows }>;
  readonly isComplete: boolean;
  kindOf(row: number): LineKind;
  /** NaN if it is unknown. */
  durationOf(row: number): number;
}

/** Where ids make most paths distinct, this many are parsed. The requests of such a service are then counted as one. */
const MAX_TARGETS = 5_000;
/** nginx's status for a request whose client disconnected. */
const CLIENT_CLOSED = 499;

/** Rows without a time are left out. */
export async function readRequestLines(run: Run): Promise<RequestLines> {
  const { table } = run;
  const { kinds, kindIds, durations, isComplete } = await readRows(run);
  const kindOf = (row: number): LineKind => {
    const kind = kinds[(kindIds[row] ?? 0) - 1];
    if (kind === undefined) throw new RangeError('the row logs no request');
    return kind;
  };
  const named = nameOperations(run, kinds);
  const operations = [...named.parties];
  const indexOf = new Map(operations.map(([operation], index) => [operation, index]));
  const indexes = Int32Array.from([undefined, ...kinds], (kind) =>
    kind ? (indexOf.get(named.operationOf(kind)) ?? -1) : -1,
  );
  const lists =
    kinds.length > 0 ? splitRows(timedRows(table, run.rows), kindIds, indexes, operations.length) : [];
  const byOperation = new Map(
    operations.map(([operation, party], index) => {
      const rows = lists[index] ?? new Int32Array();
      return [operation, { party, rows: withoutTwins(table, rows, kindOf) }];
    }),
  );
  return { byOperation, isComplete, kindOf, durationOf: (row) => durations[row] ?? Number.NaN };
}

/** `kindIds` has the position of each row's kind from 1, and 0 for a row without a request. */
async function readRows(
  run: Run,
): Promise<{ kinds: LineKind[]; kindIds: Uint32Array; durations: Float64Array; isComplete: boolean }> {
  const { table, access, rowsByForm, loaded } = run;
  const kinds: LineKind[] = [];
  const [kindIds, durations] = [new Uint32Array(table.rows), new Float64Array(table.rows)];
  const budget = { targets: MAX_TARGETS };
  const readers: (FormReader | false | undefined)[] = new Array(table.forms.length);
  const layouts = new Map<unknown, number>();
  const idsByText = new Map<string, number>();
  // Most exchanges are seen again in the same stream, which saves building their key.
  const lastIds = new WeakMap<Exchange, Map<number, number>>();
  const addKind = (row: number, exchange: Exchange, { layout }: FormReader): number => {
    if (!layouts.has(layout)) layouts.set(layout, layouts.size);
    const source = `${table.fileOf(row).firstRow} ${layouts.get(layout)}`;
    const node = loaded.nodes.byStream[table.stream[row] ?? 0];
    const key = `${source}\n${node}\n${Object.values(exchange).join('\n')}`;
    const id = idsByText.get(key) ?? kinds.push({ ...exchange, node, source, outcome: outcomeOf(exchange) });
    idsByText.set(key, id);
    return id;
  };
  const visited = await access.forEach({ first: 0, end: table.rows }, (row) => {
    const [form, stream] = [table.form[row] ?? 0, table.stream[row] ?? 0];
    readers[form] ??= FormReader.open(access, row, rowsByForm[form]?.length ?? 0, budget) ?? false;
    const reader = readers[form];
    const exchange = reader === false ? undefined : reader.exchangeOf(row);
    if (!reader || !exchange) return;
    const ids = lastIds.get(exchange) ?? new Map<number, number>();
    if (!ids.has(stream)) lastIds.set(exchange, ids.set(stream, addKind(row, exchange, reader)));
    kindIds[row] = ids.get(stream) ?? 0;
    durations[row] = reader.durationMs;
  });
  return { kinds, kindIds, durations, isComplete: visited === table.rows };
}

/** A proxy logs the status 0 for a request that got no response. */
function outcomeOf({ status = 200 }: Exchange): Request['outcome'] {
  if (status >= 500 || status === 0) return 'failed';
  return status >= 400 && status !== CLIENT_CLOSED ? 'rejected' : 'ok';
}

/** The service of an instance, going by the map or else by its name: `api` for `api-2`. */
export function serviceOfNode({ loaded }: Run, name: string): string {
  return loaded.inputs.map.get(name)?.service ?? (baseName(name) || name);
}

function nameOperations(
  run: Run,
  kinds: readonly LineKind[],
): { parties: Map<Operation, Party>; operationOf: (kind: LineKind) => Operation } {
  const table = new OperationTable();
  const parties = new Map<Operation, Party>();
  const operations = new Map<LineKind, Operation>();
  const serviceOf = memoize((node: string | undefined) =>
    node === undefined ? '' : serviceOfNode(run, node),
  );
  for (const [service, ofService] of groupBy(kinds, ({ node }) => serviceOf(node))) {
    const writer = soleItem(distinct(ofService.map(({ node }) => node))) ?? service;
    // A sidecar names the service beside it.
    const calledBy = (kind: LineKind): string | undefined => {
      const called = serviceCalled(kind.service);
      return called === service ? undefined : called;
    };
    for (const [called, own] of groupBy(ofService, calledBy)) {
      const routes = own.some(({ isTargetUnread }) => isTargetUnread) ? undefined : new Routes();
      // A rejected request creates no route, but belongs to one that any other request has.
      for (const kind of own) routes?.routeOf(kind);
      for (const kind of own) {
        const operation = table.intern(
          called === undefined ? writer : `${writer} to ${called}`,
          routes?.routeOf(kind) ?? '',
        );
        parties.set(operation, { writer, called });
        operations.set(kind, operation);
      }
    }
  }
  return { parties, operationOf: (kind) => operations.get(kind) ?? table.intern('', '') };
}
