/** Names operations as people mean them: by route, by statement, or by peer and path. */

import { memoize } from '../common/collections.ts';
import { Routes } from '../logs/requests/routes.ts';
import type { Operation, Request } from './request.ts';

/** More names than this in one service hold ids. */
const MAX_NAMES = 500;
const MAX_STATEMENT_CHARS = 160;
const VARIABLE = /\b(?:\d{1,20}|[\da-f]{8,64}(?:-[\da-f]{4,12}){0,4})\b/g;
/** The name that instrumentation gives a span whose route it does not know. */
const ONLY_METHOD = /^(?:HTTP ?)?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)?$/;
const URL_PATH = /^(?:[a-z]{2,10}:\/\/[^/]{0,300})?(\/[^?#]{0,300})/;
const SQL = /^(?:select|insert|update|delete|merge|with|call|create|alter|drop|begin|commit|rollback) ?\b/i;
const COMMENT = /\/\*[^*]{0,300}(?:\*\/|$)/g;
/** A string, also one that was cut off, or a number that is no placeholder such as `$1`. */
const LITERAL = /'[^']{0,300}(?:'|$)|(?<![\w$:@.])\d[\d.]{0,30}/g;
const VALUE_LIST = /\b(IN|VALUES) ?\((?:[?$@:][\w]{0,9}|[, ()]){1,300}/gi;
/** A command of a key-value store, and the namespace of its key: `GET product:4`. */
const COMMAND = /^([\w.]{1,40})(?: ([A-Za-z][A-Za-z_-]{0,30}:))?/;

/** The path of a URL, with `*` for numbers and ids. */
export function maskPath(url: string): string {
  return (URL_PATH.exec(url)?.[1] ?? '/').replace(VARIABLE, '*');
}

/** A statement without its values, or a command with the namespace of its key. */
export function maskStatement(given: string): string {
  const text = given.replace(COMMENT, '').replace(/\s+/g, ' ').trim();
  if (SQL.test(text))
    return text.replace(LITERAL, '?').replace(VALUE_LIST, '$1 (…) ').slice(0, MAX_STATEMENT_CHARS).trim();
  const [, command = '', namespace] = COMMAND.exec(text) ?? [];
  return namespace === undefined ? command : `${command} ${namespace}*`;
}

/** Gives the same object for the same operation. */
export class OperationTable {
  readonly #names = memoize((_service: string) => new Map<string, Operation>());
  readonly #routes = memoize((_server: string) => new Routes());
  readonly #statements = memoize(maskStatement);

  /** Numbers and ids in a path are masked. */
  intern(service: string, given: string): Operation {
    return (
      this.#names(service).get(given) ??
      this.#named(service, given.includes('/') ? given.replace(VARIABLE, '*') : given)
    );
  }

  /** The operation of a span, whose own name may be only `GET` or `pg.query:SELECT`. */
  ofSpan(
    service: string,
    name: string,
    { attributes, callee, status }: Pick<Request, 'attributes' | 'callee' | 'status'>,
  ): Operation {
    const get = (...names: string[]): string | undefined =>
      attributes.find((one) => names.includes(one.name))?.value;
    const statement = this.#statements(get('db.query.text', 'db.statement') ?? '');
    const [command = '', detail] = statement.toLowerCase().split(' ', 2);
    // A bare command says no more than the name. A name that the application chose is kept.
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
    const name = names.has(given) || names.size < MAX_NAMES ? given : 'other operations';
    const operation = names.get(name) ?? { service, name };
    names.set(name, operation);
    return operation;
  }
}
