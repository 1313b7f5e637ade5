/**
 * The request that each row of a table logs: its route, its status, its duration, and who logged it. The result is a
 * further column of the table, which has a row for each log record.
 *
 * A target is a method and a path, and a route is a target with `*` for its ids. An exchange is a request without its
 * duration and ids. A message on the wire is one that a recording proxy logged. A long poll is a request that is meant
 * to stay open. A node is the process, pod or machine that wrote a log.
 */

import { distinct, memoize, memoizeWeakly, soleItem } from '#common/collections';
import { Routes } from '#formats/logs/requests/routes';
import { isLongPoll } from '../../requests/long-polls.ts';
import type { Request } from '../../requests/request.ts';
import { baseName, serviceCalled } from '../../system/names.ts';
import type { LoadedTable } from '../load-table.ts';
import type { TableAccess } from '../table-access.ts';
import { createFormOpener, type Exchange, type FormReader } from './form-reader.ts';

/** An exchange, and where it was logged. */
interface Logged extends Exchange {
  /** For a reply on the wire, the caller. */
  readonly node: string | undefined;
  /** Equal for the lines of one layout in one file. */
  readonly source: string;
}

/** Who logged some requests. The replicas of a service are pooled. */
interface Party {
  /** A service, or a node if it has no replicas. Empty if nothing names it. */
  readonly writer: string;
  /** Set if the requests are calls that the writer made or forwarded to a service that it names. */
  readonly called: string | undefined;
}

/** All that many requests have in common. Its texts are not masked. */
export interface RequestKind extends Logged, Party {
  /** `GET /orders/*`. Empty if it is unknown, as where a service has too many different paths to read them. */
  readonly route: string;
  readonly outcome: Request['outcome'];
}

export interface RequestColumn {
  /** Empty if no row logs a request. */
  readonly kinds: readonly RequestKind[];
  /** By row: the position of its kind from 1, or 0 if it logs no request. */
  readonly kindIds: Uint32Array;
  /** False if the time ran out, so that later rows seem to log no request. */
  readonly isComplete: boolean;
  /** Undefined if the row logs no request. A request that was logged twice has two rows. */
  kindOf(row: number): RequestKind | undefined;
  /** In milliseconds. NaN if it is unknown, and for a long poll. */
  durationOf(row: number): number;
}

/** nginx's status for a request whose client disconnected. */
export const CLIENT_CLOSED = 499;

/**
 * The request column of a table. The column is computed once for each tool call.
 * @throws the reason of the signal when aborted
 */
export const readRequestColumn: (access: TableAccess) => Promise<RequestColumn> = memoizeWeakly(readColumn);

async function readColumn(access: TableAccess): Promise<RequestColumn> {
  const { table, nodes } = access.loaded;
  const logged: Logged[] = [];
  const [kindIds, durations] = [new Uint32Array(table.rows), new Float64Array(table.rows)];
  const open = createFormOpener(access);
  const readers: (FormReader | false | undefined)[] = new Array(table.forms.length);
  const layouts = new Map<unknown, number>();
  const idsByText = new Map<string, number>();
  // Most exchanges are seen again in the same stream, which saves building their key.
  const lastIds = new WeakMap<Exchange, Map<number, number>>();
  const addKind = (row: number, exchange: Exchange, { layout }: FormReader): number => {
    layouts.getOrInsert(layout, layouts.size);
    const source = `${table.fileOf(row).firstRow} ${layouts.get(layout)}`;
    const node = exchange.caller ?? nodes.byStream[table.stream[row] ?? 0];
    const key = `${source}\n${node}\n${Object.values(exchange).join('\n')}`;
    const id = idsByText.getOrInsertComputed(key, () => logged.push({ ...exchange, node, source }));
    return id;
  };
  const visited = await access.forEach({ first: 0, end: table.rows }, (row) => {
    const [form, stream] = [table.form[row] ?? 0, table.stream[row] ?? 0];
    readers[form] ??= open(row) ?? false;
    const reader = readers[form];
    const exchange = reader === false ? undefined : reader.exchangeOf(row);
    if (!reader || !exchange) return;
    const ids = lastIds.get(exchange) ?? new Map<number, number>();
    if (!ids.has(stream)) lastIds.set(exchange, ids.set(stream, addKind(row, exchange, reader)));
    kindIds[row] = ids.get(stream) ?? 0;
    durations[row] = reader.durationMs;
  });
  const kinds = withRoutes(access.loaded, logged);
  const isTimed = [false, ...kinds.map(({ target, status }) => !isLongPoll(target, status))];
  return {
    kinds,
    kindIds,
    isComplete: visited === table.rows,
    kindOf: (row) => (kindIds[row] ? kinds[kindIds[row] - 1] : undefined),
    durationOf: (row) => (isTimed[kindIds[row] ?? 0] ? (durations[row] ?? Number.NaN) : Number.NaN),
  };
}

/** The service of an instance, going by the map or else by its name: `api` for `api-2`. */
export function serviceOfNode({ inputs }: LoadedTable, name: string): string {
  return inputs.map.get(name)?.service ?? (baseName(name) || name);
}

/** Each service has routes of its own, and so has each service that it calls. The order is kept. */
function withRoutes(loaded: LoadedTable, all: readonly Logged[]): RequestKind[] {
  const kinds = new Map<Logged, RequestKind>();
  const serviceOf = memoize((node: string | undefined) =>
    node === undefined ? '' : serviceOfNode(loaded, node),
  );
  for (const [service, ofService] of Map.groupBy(all, ({ node }) => serviceOf(node))) {
    const writer = soleItem(distinct(ofService.map(({ node }) => node))) ?? service;
    // A sidecar names the service beside it.
    const calledBy = (logged: Logged): string | undefined => {
      if (logged.caller !== undefined) return logged.service;
      const called = serviceCalled(logged.service);
      return called === service ? undefined : called;
    };
    for (const [called, calledRows] of Map.groupBy(ofService, calledBy)) {
      const routes = calledRows.some(({ isTargetUnread }) => isTargetUnread) ? undefined : new Routes();
      // A rejected request creates no route, but belongs to one that any other request has.
      for (const logged of calledRows) if (!isCommand(logged)) routes?.routeOf(logged);
      const complete = targetCompleter(calledRows);
      for (const logged of calledRows) {
        const target = complete(logged.target);
        const route = (isCommand(logged) ? target : routes?.routeOf({ ...logged, target })) ?? '';
        kinds.set(logged, { ...logged, writer, called, route, outcome: logged.outcome ?? outcomeOf(logged) });
      }
    }
  }
  return all.flatMap((logged) => kinds.get(logged) ?? []);
}

/** Whether a request is an operation on the wire that has no path, such as `HSET`. */
function isCommand({ caller, target = '' }: Logged): boolean {
  return caller !== undefined && !target.includes(' /');
}

/** A gRPC call that is logged without its service (`POST //Get`) belongs to the only service that has its method. */
function targetCompleter(all: readonly Logged[]): (target: string | undefined) => string | undefined {
  const targets = distinct(all.flatMap(({ target }) => target ?? []));
  const byMethod = Map.groupBy(targets, (target) => target.replace(/^POST \/[^/]{1,300}\//, 'POST //'));
  return (target) =>
    (target && soleItem((byMethod.get(target) ?? []).filter((other) => other !== target))) ?? target;
}

/** A proxy logs the status 0 for a request that got no response. */
function outcomeOf({ status = 200 }: Exchange): Request['outcome'] {
  if (status >= 500 || status === 0) return 'failed';
  return status >= 400 && status !== CLIENT_CLOSED ? 'rejected' : 'ok';
}
