/**
 * Registers JavaScript functions and aggregates with SQLite as WebAssembly. Data that grows with the input stays in
 * SQLite's memory, because V8 may end the whole process if a thread allocates a large object beyond its heap limit.
 */

import type { Database, SqlValue } from './database.ts';
import { type Engine, OutOfMemoryError, type Pointer } from './engine.ts';

/** The share of the memory limit that one argument may take, since the argument is copied to the JavaScript heap. */
const MAX_ARGUMENT_SHARE = 1 / 16;
/** Tells SQLite to copy a text. */
const TRANSIENT = -1;
const NUMBER_BYTES = Float64Array.BYTES_PER_ELEMENT;

/** The state of an aggregate, by offset: the address of its numbers, their count and room, and its last parameter. */
const STATE = { numbers: 0, count: 4, room: 8, parameter: 16, bytes: 24 };

type Callback = (call: Pointer, count: number, values: Pointer) => void;

/**
 * Defines a function with as many arguments as `compute` declares. Blobs arrive as text. A bigint result becomes an
 * integer.
 */
export function defineFunction(
  database: Database,
  name: string,
  compute: (...values: SqlValue[]) => SqlValue | bigint,
): void {
  const { engine } = database;
  const callback = install(engine, 'v(pip)', (call, count, values) =>
    setResult(engine, call, compute(...readArguments(engine, count, values))),
  );
  register(database, name, compute.length, [callback, 0, 0]);
}

/** An aggregate of a value and a parameter, which needs all the numbers of its group in order. */
interface OrderedAggregate {
  /** The number that a row adds, if any. */
  read(value: SqlValue, parameter: SqlValue): number | undefined;
  /** Called unless the group has no number, in which case the result is NULL. */
  result(sorted: Float64Array, parameter: number): number;
}

export function defineOrderedAggregate(database: Database, name: string, aggregate: OrderedAggregate): void {
  const { engine } = database;
  const { c } = engine;
  const field = (at: Pointer): number => engine.heap().readInt32LE(at);
  const step = install(engine, 'v(pip)', (call, arity, values) => {
    const [value = null, parameter = null] = readArguments(engine, arity, values);
    const number = aggregate.read(value, parameter);
    if (number === undefined) return;
    const state = c.sqlite3_aggregate_context(call, STATE.bytes);
    if (state === 0) throw new OutOfMemoryError();
    const count = field(state + STATE.count);
    if (count === field(state + STATE.room)) {
      const room = 2 * count + 16;
      const numbers = engine.resize(field(state + STATE.numbers), room * NUMBER_BYTES);
      engine.heap().writeInt32LE(numbers, state + STATE.numbers);
      engine.heap().writeInt32LE(room, state + STATE.room);
    }
    const heap = engine.heap();
    heap.writeDoubleLE(number, field(state + STATE.numbers) + count * NUMBER_BYTES);
    heap.writeInt32LE(count + 1, state + STATE.count);
    heap.writeDoubleLE(Number(parameter), state + STATE.parameter);
  });
  const finish = install(engine, 'v(p)', (call) => {
    const state = c.sqlite3_aggregate_context(call, 0);
    if (state === 0) return;
    const start = field(state + STATE.numbers);
    // SQLite also finishes the groups of a query that has failed.
    if (engine.failure === undefined) {
      const heap = engine.heap();
      const sorted = new Float64Array(heap.buffer, start, field(state + STATE.count)).sort();
      setResult(engine, call, aggregate.result(sorted, heap.readDoubleLE(state + STATE.parameter)));
    }
    c.sqlite3_free(start);
  });
  register(database, name, 2, [0, step, finish]);
}

/**
 * Makes a callback callable by SQLite, and returns its address. If the callback throws, the query fails with that
 * error.
 */
function install(engine: Engine, signature: string, callback: Callback): Pointer {
  const { capi, wasm } = engine.sqlite;
  return wasm.installFunction(signature, (call: Pointer, count: number, values: Pointer) => {
    try {
      callback(call, count, values);
    } catch (error) {
      engine.failure ??= error;
      engine.c.sqlite3_result_error_code(call, capi.SQLITE_ERROR);
    }
  });
}

function register(
  database: Database,
  name: string,
  arity: number,
  callbacks: [compute: Pointer, step: Pointer, finish: Pointer],
): void {
  const { c, sqlite } = database.engine;
  const flags = sqlite.capi.SQLITE_UTF8 | sqlite.capi.SQLITE_DETERMINISTIC;
  const text = sqlite.wasm.allocCString(name, false);
  const code = c.sqlite3_create_function(database.pointer, text, arity, flags, 0, ...callbacks);
  sqlite.wasm.dealloc(text);
  database.check(code);
}

function readArguments(engine: Engine, count: number, values: Pointer): SqlValue[] {
  const { c, sqlite } = engine;
  const read: SqlValue[] = [];
  for (let index = 0; index < count; index++) {
    const value = engine.heap().readInt32LE(values + 4 * index);
    const type = c.sqlite3_value_type(value);
    if (type === sqlite.capi.SQLITE_NULL) read.push(null);
    else if (type === sqlite.capi.SQLITE_INTEGER || type === sqlite.capi.SQLITE_FLOAT)
      read.push(c.sqlite3_value_double(value));
    else {
      const start = c.sqlite3_value_text(value);
      const bytes = c.sqlite3_value_bytes(value);
      if ((start === 0 && bytes > 0) || bytes > engine.maxBytes * MAX_ARGUMENT_SHARE)
        throw new OutOfMemoryError();
      read.push(engine.heap().toString('utf8', start, start + bytes));
    }
  }
  return read;
}

/** A call whose result is not set gives NULL. */
function setResult(engine: Engine, call: Pointer, value: SqlValue | bigint): void {
  const { c } = engine;
  if (typeof value === 'bigint') c.sqlite3_result_int64(call, value);
  else if (typeof value === 'number') c.sqlite3_result_double(call, value);
  else if (value !== null) {
    const bytes = Buffer.byteLength(value);
    const text = engine.resize(0, bytes + 1);
    engine.heap().write(value, text, bytes);
    c.sqlite3_result_text(call, text, bytes, TRANSIENT);
    c.sqlite3_free(text);
  }
}
