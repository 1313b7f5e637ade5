/**
 * Reports the statements of `node:sqlite` and better-sqlite3, whose native classes are much alike. A fault can delay
 * a statement, or cut it, which makes it fail with an I/O error. This file is part of the preload, which dsdebug
 * loads into a Node.js program to report and delay its operations.
 */

import { whenLoaded } from './builtins.ts';
import { findCaller, originOf } from './callers.ts';
import { type Call, watchCalls } from './calls.ts';
import { MAX_REPORTED_BYTES, nextNumber } from './gate.ts';
import { codeOf } from './outcomes.ts';
import { absolute } from './places.ts';
import { outcomeOfRows, parametersOf } from './sql-values.ts';
import { keepDatabaseFolder } from './stragglers.ts';
import { after, apply, field, isCallable, isObject } from './wrap.ts';

interface Driver {
  /** The path of a database's file. Empty for a database in memory. */
  pathOf(database: object): string;
  ioError(): Error;
}

interface Query {
  readonly driver: Driver;
  readonly database: object;
  readonly sql: string;
  readonly values: readonly unknown[];
}

const READERS = ['get', 'all', 'run'];
/**
 * Names for the SQLite result codes that matter in races, since `node:sqlite` gives all its errors the same `code`.
 */
const CODES: Readonly<Record<number, string>> = {
  5: 'SQLITE_BUSY',
  6: 'SQLITE_LOCKED',
  10: 'SQLITE_IOERR',
  19: 'SQLITE_CONSTRAINT',
};

const connections = new WeakMap<object, { connection: number; database: string }>();
/** The query of each statement, store of tagged statements, and iterator that has not begun. */
const queries = new WeakMap<object, Query>();
const watched = new WeakSet<object>();
/** The drivers, by the prototypes of their statements. */
const drivers = new Map<object, Driver>();

export function watchSqlite(): void {
  whenLoaded('sqlite', (exports) =>
    watchDatabases(exports, field(exports, 'DatabaseSync') ? 'DatabaseSync' : 'Database', {
      pathOf(database) {
        const location = field(database, 'location');
        return (isCallable(location) && absolute(apply(location, database, []))) || '';
      },
      ioError: () =>
        Object.assign(new Error('disk I/O error'), {
          code: 'ERR_SQLITE_ERROR',
          errcode: 10,
          errstr: 'disk I/O error',
        }),
    }),
  );
  after(process, 'dlopen', (_result, _self, [module, file]) => watchAddon(String(file), module));
}

export function watchAddon(file: string, module: unknown): void {
  if (!/better[-_]sqlite3/.test(file)) return;
  const addon = field(module, 'exports');
  let errorClass: unknown;
  for (const name of ['initialize', 'setErrorConstructor'])
    after(addon, name, (_result, _self, [given]) => {
      errorClass = given;
    });
  watchDatabases(addon, 'Database', {
    pathOf: (database) => (field(database, 'memory') ? '' : (absolute(field(database, 'name')) ?? '')),
    ioError: () =>
      isCallable(errorClass)
        ? Reflect.construct(errorClass, ['disk I/O error', 'SQLITE_IOERR'])
        : Object.assign(new Error('disk I/O error'), { code: 'SQLITE_IOERR' }),
  });
}

function watchDatabases(exports: unknown, className: string, driver: Driver): void {
  const prototype = field(field(exports, className), 'prototype');
  keepDatabaseFolder(exports, className);
  const statements = field(field(exports, className.replace('Database', 'Statement')), 'prototype');
  if (isObject(statements)) drivers.set(statements, driver);
  watchCalls(prototype, 'exec', 'sync', ([sql], database) =>
    isObject(database) && typeof sql === 'string'
      ? describe({ driver, database, sql, values: [] }, 'exec')
      : undefined,
  );
  for (const name of ['prepare', 'createTagStore'])
    after(prototype, name, (statement, database, [sql]) => {
      if (!isObject(statement) || !isObject(database)) return;
      queries.set(statement, { driver, database, sql: typeof sql === 'string' ? sql : '', values: [] });
      once(ownerOf(statement, 'run'), watchStatements);
    });
}

/** For a watch that begins after statements were prepared. */
export function watchEarlierStatements(): void {
  for (const prototype of drivers.keys()) once(prototype, watchStatements);
}

/**
 * The query of a statement from before the watch. A statement of `node:sqlite` does not tell its database, so it
 * stands in for that.
 */
function earlierQueryOf(statement: object): Query | undefined {
  const driver = drivers.get(Object.getPrototypeOf(statement));
  const sql = field(statement, 'source') ?? field(statement, 'sourceSQL');
  const database = field(statement, 'database') ?? statement;
  return driver && typeof sql === 'string' ? { driver, database, sql, values: [] } : undefined;
}

function watchStatements(owner: object): void {
  for (const method of READERS)
    watchCalls(owner, method, 'sync', (args, statement) => {
      const query = queryOf(statement, args);
      return query && describe(query, method);
    });
  after(owner, 'bind', (_result, statement, args) => {
    const query = queryOf(statement, args);
    if (query && isObject(statement)) queries.set(statement, query);
  });
  after(owner, 'iterate', (iterator, statement, args) => {
    const query = queryOf(statement, args);
    if (query === undefined || !isObject(iterator)) return;
    queries.set(iterator, query);
    once(ownerOf(iterator, 'next'), watchIterators);
  });
}

/** The statement runs when the first row is asked for. */
function watchIterators(owner: object): void {
  watchCalls(owner, 'next', 'sync', (_args, iterator) => {
    const query = isObject(iterator) && queries.get(iterator);
    if (!query) return undefined;
    queries.delete(iterator);
    const call = describe(query, 'next');
    if (call === undefined) return undefined;
    return {
      ...call,
      cut() {
        // A loop does not close an iterator that throws.
        (iterator as Iterator<unknown>).return?.();
        return call.cut();
      },
    };
  });
}

function queryOf(statement: unknown, args: readonly unknown[]): Query | undefined {
  const query = isObject(statement) ? (queries.get(statement) ?? earlierQueryOf(statement)) : undefined;
  if (query === undefined || args.length === 0) return query;
  const [strings, ...values] = args;
  const isTagged = query.sql === '' && Array.isArray(strings);
  return isTagged ? { ...query, sql: strings.join('?'), values } : { ...query, values: args };
}

function describe({ driver, database, sql, values }: Query, method: string): Call | undefined {
  const caller = findCaller();
  if (caller === undefined) return undefined;
  const connection = connections.get(database) ?? {
    connection: nextNumber(),
    database: driver.pathOf(database),
  };
  connections.set(database, connection);
  const parameters = parametersOf(sql, values);
  return {
    report: {
      type: 'sql',
      call: nextNumber(),
      ...connection,
      statement: sql.slice(0, MAX_REPORTED_BYTES),
      parameters,
      ...originOf(caller),
    },
    succeeded(result) {
      if (method === 'get' || method === 'all') return outcomeOfRows(result);
      // After other kinds of statement, `changes` is left over from an earlier statement.
      const isChange = method === 'run' && /\b(?:insert|update|delete|replace)\b/i.test(sql);
      return isChange ? `${field(result, 'changes')} changed` : 'ok';
    },
    failed: (error) => CODES[Number(field(error, 'errcode')) & 0xff] ?? codeOf(error),
    cut() {
      throw driver.ioError();
    },
  };
}

function ownerOf(instance: object, method: string): object {
  return Object.hasOwn(instance, method) ? instance : Object.getPrototypeOf(instance);
}

function once(owner: object, watch: (owner: object) => void): void {
  if (watched.has(owner)) return;
  watched.add(owner);
  watch(owner);
}
