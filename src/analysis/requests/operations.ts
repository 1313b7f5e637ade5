/**
 * Gives spans and request lines their `Operation`, by which the analyses group requests. An operation is named by its
 * route, its database statement, or its peer and path, without ids: `GET /orders/17` and `GET /orders/18` are both
 * `GET /orders/*`.
 */

import { memoize } from '#common/collections';
import { Routes } from '#formats/logs/requests/routes';
import { maskStatement, URL_PATH } from '#telemetry/requests/mask-targets';
import type { Operation, Request } from '#telemetry/requests/request';
import type { SpanStore } from '#telemetry/spans/span-store';
import { MAX_NAMES, maskedNames, withoutIds } from './span-names.ts';

/** The name that instrumentation gives a span whose route it does not know. */
const ONLY_METHOD = /^(?:HTTP ?)?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)?$/;

/** The name that all further operations share once a service has `MAX_NAMES` (500) names. */
export const OTHER_OPERATIONS = 'other operations';

/** The attributes of a span, whether or not they are interned. */
export type NamedValues = readonly Pick<Request['attributes'][number], 'name' | 'value'>[];

/** Interns operations, so that they can be compared by identity. */
export class OperationTable {
  readonly #names = memoize((_service: string) => new Map<string, Operation>());
  readonly #routes = memoize((_server: string) => new Routes());
  readonly #statements = memoize(maskStatement);
  readonly #masked: ReturnType<typeof maskedNames>;

  /** @param stores the stores of all spans that the table will name */
  constructor(stores: readonly SpanStore[] = []) {
    this.#masked = maskedNames(stores.values().flatMap((store) => store.storedSpans()));
  }

  /**
   * The operation with a given name. Ids in a path are masked, and so are the words that `maskedNames` finds variable.
   */
  intern(service: string, given: string): Operation {
    const known = this.#names(service).get(given);
    if (known !== undefined) return known;
    const name = withoutIds(given);
    return this.#named(service, this.#masked.get(service)?.get(name) ?? name);
  }

  /** The operation of a span, whose own name may be only `GET` or `pg.query:SELECT`. */
  ofSpan(
    service: string,
    name: string,
    { attributes, callee, status }: Pick<Request, 'callee' | 'status'> & { attributes: NamedValues },
  ): Operation {
    const get = (...names: string[]): string | undefined =>
      attributes.find((attribute) => names.includes(attribute.name))?.value;
    const statement = this.#statements(get('db.query.text', 'db.statement') ?? '');
    const [command = '', detail] = statement.toLowerCase().split(' ', 2);
    // A statement of one word, such as `SELECT`, adds nothing to the span's name. A longer statement replaces a name
    // that contains its command, and is appended to any other name.
    if (detail !== undefined)
      return this.#named(service, name.toLowerCase().includes(command) ? statement : `${name} ${statement}`);
    const generic = ONLY_METHOD.exec(name);
    if (generic === null) return this.intern(service, name);
    const method = generic[1] ?? get('http.request.method', 'http.method') ?? name;
    const template = callee === undefined ? get('http.route') : get('url.template');
    const path = URL_PATH.exec(get('url.path', 'http.target') ?? get('url.full', 'http.url') ?? '')?.[1];
    const route = path && this.#routes(callee ?? service).routeOf({ target: `${method} ${path}`, status });
    const target = `${callee ?? ''}${template ?? route?.slice(route.indexOf('/')) ?? ''}`;
    return this.#named(service, target === '' ? name : `${method} ${target}`.trim());
  }

  #named(service: string, given: string): Operation {
    const names = this.#names(service);
    const name = names.has(given) || names.size < MAX_NAMES ? given : OTHER_OPERATIONS;
    const operation = names.getOrInsertComputed(name, () => ({ service, name }));
    return operation;
  }
}
