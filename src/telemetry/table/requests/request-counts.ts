/**
 * Counts how the logged requests of a run ended, by service and route, for comparing another run with this one. A route
 * is a method and a path with `*` for its ids: `GET /orders/*`.
 */

import { increment } from '#common/counting';
import type { Share } from '../../requests/split.ts';
import type { LoadedTable } from '../load-table.ts';
import { type RequestColumn, type RequestKind, serviceOfNode } from './request-column.ts';

/** The counts hold no reference to the table, so the table's memory can be freed. */
export class RequestCounts {
  /** By route, and by route and outcome. */
  readonly #counts = new Map<string, number>();

  constructor(loaded: LoadedTable, { kinds, kindIds }: RequestColumn) {
    const rows = new Uint32Array(kinds.length + 1);
    for (const id of kindIds) rows[id] = (rows[id] ?? 0) + 1;
    for (const [i, { writer, called, route, outcome }] of kinds.entries()) {
      const key = keyOf(serviceOfNode(loaded, writer), called, route);
      for (const countKey of [key, `${key}\n${outcome}`]) increment(this.#counts, countKey, rows[i + 1] ?? 0);
    }
  }

  /**
   * How many of the requests of some routes had an outcome. Undefined if they had no requests.
   * @param service the service that logged them. Its instances may have other names in each run.
   */
  shareOf(
    outcome: RequestKind['outcome'],
    service: string,
    called: string | undefined,
    routes: readonly string[],
  ): Share | undefined {
    const share = { bad: 0, all: 0 };
    for (const route of routes) {
      const key = keyOf(service, called, route);
      share.all += this.#counts.get(key) ?? 0;
      share.bad += this.#counts.get(`${key}\n${outcome}`) ?? 0;
    }
    return share.all > 0 ? share : undefined;
  }
}

function keyOf(service: string, called: string | undefined, route: string): string {
  return [service, called, route].join('\n');
}
