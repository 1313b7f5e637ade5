/**
 * Rearranges snapshots (the parsed state of each node) that hold the same data in different layouts, so that
 * they can be compared: for example the rows of a CSV file and a JSON object with one member for each row.
 */
import { knownFields } from './fields.ts';
import { indexRows, type RowKeys } from './rows.ts';
import {
  type Fields,
  isFields,
  isMapping,
  isScalar,
  MappingBuilder,
  memberOf,
  namesOf,
  rowKeyOf,
  setField,
  type Value,
} from './value.ts';

/**
 * The roles of fields (see `fields.ts`) that suggest that a record describes the snapshot and is not a row.
 */
const DESCRIPTIONS: ReadonlySet<string> = new Set([
  'node',
  'taken',
  'clock',
  'applied',
  'committed',
  'revision',
  'wrapper',
  'host',
]);

/** JSON lines may begin with a record about the snapshot. That becomes the top level, with the others as its `rows`. */
export function liftHeader(records: Value[]): Value {
  const [header, first] = records;
  if (!isFields(header) || !knownFields(header).some(({ role }) => DESCRIPTIONS.has(role))) return records;
  if (!isFields(first) || Object.hasOwn(header, 'rows')) return records;
  const rows = records.slice(1);
  const isInAllRows = (name: string): boolean => rows.every((row) => memberOf(row, name) !== undefined);
  const isInNoRow = (name: string): boolean => rows.every((row) => memberOf(row, name) === undefined);
  const lacked = Object.keys(first).filter((name) => !Object.hasOwn(header, name) && isInAllRows(name));
  // The first record is a header if it lacks at least half of the rows' fields, and has a field that no row
  // has.
  const isApart =
    lacked.length * 2 >= Object.keys(first).length &&
    lacked.length > 0 &&
    Object.keys(header).some(isInNoRow);
  return isApart ? { ...header, rows } : records;
}

/** A copy of an object without some members. `delete` would make the object several times larger. */
export function omitFields(fields: Fields, isOmitted: (name: string) => boolean): Fields {
  const kept: Fields = {};
  for (const name of Object.keys(fields)) if (!isOmitted(name)) setField(kept, name, fields[name] ?? null);
  return kept;
}

/**
 * Gives the rows of a CSV or JSON lines file the layout of another snapshot: an object around a list, or an object with
 * one member per row. Such files can have neither layout themselves.
 * @param model a normalized snapshot in another format
 */
export function arrangeLike(parsed: Value, model: Value, keys: RowKeys): Value {
  const rows = memberOf(parsed, 'rows');
  if (isFields(parsed) && rows !== undefined) {
    const arranged = arrangeLike(rows, model, keys);
    return isFields(arranged) ? { ...omitFields(parsed, (name) => name === 'rows'), ...arranged } : parsed;
  }
  if (!Array.isArray(parsed) || !parsed.every(isFields)) return parsed;
  if (!isMapping(model) || rowKeyOf(model) !== undefined) return parsed;
  const described = new Set(knownFields(model).map(({ name }) => name));
  const names: string[] = [];
  for (const name of namesOf(model)) if (!described.has(name) && names.push(name) > 1) break;
  const [first = ''] = names;
  const sample = memberOf(model, first);
  const key = keys.choose(parsed, '', true);
  const byId = key && indexRows(parsed, key, () => {});
  if (names.length === 1 && !isScalar(sample) && sample !== undefined && byId?.get(first) === undefined)
    return { [first]: arrangeLike(parsed, sample, keys) };
  if (key === undefined || byId === undefined) return parsed;
  const builder = new MappingBuilder();
  byId.forEach((row, id) => {
    const known = memberOf(model, id) ?? sample;
    const isId = (name: string): boolean => key.includes(name) && memberOf(known, name) === undefined;
    const rest = isFields(row) ? omitFields(row, isId) : {};
    const values = Object.values(rest);
    const isBare = values.length === 1 && memberOf(known, Object.keys(rest)[0] ?? '') === undefined;
    builder.set(id, isBare ? (values[0] ?? null) : rest);
  });
  return builder.build();
}
