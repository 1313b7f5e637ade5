/**
 * Builds SQL for the columns of a ClickHouse log table: a column by its name, the fields of a record, and the identity
 * of the record's writer (the process, pod or container that logged it). A label is a field that describes the writer,
 * and its role is what it names, such as the pod or the host.
 */

import { z } from 'zod';
import { byUsefulness, namesOf, roleOf } from '../log-record.ts';
import { identifier, literal } from './client.ts';

/** The names of Map columns that describe the writer, after `foldName`. */
const LABEL_MAP = /^(?:resource(?:attributes|sstring)?|labels)$/;
const PLACE = ['cluster', 'env', 'namespace'] as const;
const WRITER = [...PLACE, 'service', 'pod', 'container', 'host', 'instance'] as const;
/** As a column, these name the subject of a record more often than its writer. */
const SUBJECTS = ['job', 'unit'];
export const SIGNOZ_BUCKET = { column: 'ts_bucket_start', seconds: 1800n };
/** SigNoz's keys, and its second copy of the resource. */
const SIGNOZ_COLUMNS = [SIGNOZ_BUCKET.column, 'id', 'resource_fingerprint', 'resource'];

export const ColumnRow = z.object({
  name: z.string(),
  type: z.string(),
  default_type: z.string().default(''),
  default_expression: z.string(),
});
export type TableColumn = z.infer<typeof ColumnRow>;

/** A column, or a key in a Map or JSON column. */
export interface ColumnReference {
  name: string;
  sql: string;
  /** Without `LowCardinality` and `Nullable`. */
  type: string;
  /** The value as a String that is never NULL. */
  text: string;
}

/** A String, or if `isMap` a Map or JSON column whose members are the fields. */
export interface RecordColumn {
  name: string;
  sql: string;
  isMap: boolean;
  isJson?: boolean;
  /** Whether it describes the writer. */
  isLabel?: boolean;
}

export function foldName(name: string): string {
  return name.toLowerCase().replaceAll('_', '');
}

export function findReference(
  columns: readonly TableColumn[],
  reference: string,
): ColumnReference | undefined {
  const find = (name: string): TableColumn | undefined =>
    columns.find((column) => column.name === name) ??
    columns.find((column) => foldName(column.name) === foldName(name)) ??
    (name === 'ResourceAttributes' ? find('resources_string') : undefined);
  const whole = find(reference);
  if (whole) {
    const sql = identifier(whole.name);
    const isString = whole.type === 'String' || whole.type === 'LowCardinality(String)';
    return { name: whole.name, sql, type: bareType(whole), text: isString ? sql : asText(sql) };
  }
  const dot = reference.indexOf('.');
  const parent = dot > 0 ? find(reference.slice(0, dot)) : undefined;
  if (!parent || !hasKeys(parent.type)) return undefined;
  const key = reference.slice(dot + 1);
  const sql = `${identifier(parent.name)}${parent.type.startsWith('Map') ? `[${literal(key)}]` : `.${identifier(key)}`}`;
  // The plain expression lets the server use a skipping index on the map.
  return { name: key, sql, type: 'String', text: /^Map.*, String\)$/.test(parent.type) ? sql : asText(sql) };
}

function bareType({ type }: TableColumn): string {
  return type.replace(/^(?:LowCardinality\(|Nullable\()+/, '');
}

function hasKeys(type: string): boolean {
  return /^(?:Map\(|JSON)/.test(type);
}

function asText(sql: string): string {
  return `ifNull(toString(${sql}), '')`;
}

export function firstFilled(texts: readonly string[]): string {
  if (texts.length <= 1) return texts[0] ?? "''";
  const cases = texts.slice(0, -1).map((text) => `${text} != '', ${text}`);
  return `multiIf(${cases.join(', ')}, ${texts.at(-1)})`;
}

/**
 * Every column that is not `used` otherwise or computed from another, or only the `chosen` ones, and the writer's labels.
 * @param hasNode whether the user has said which column names the node
 */
export function fieldsOf(
  columns: readonly TableColumn[],
  used: readonly ColumnReference[],
  chosen: readonly ColumnReference[] | undefined,
  hasNode: boolean,
): RecordColumn[] {
  const names = new Set(columns.map(({ name }) => name));
  const isLabel = ({ name, type }: ColumnReference): boolean =>
    hasKeys(type)
      ? LABEL_MAP.test(foldName(name))
      : !SUBJECTS.includes(name) && (hasNode ? PLACE : WRITER).some((role) => role === roleOf(name));
  const all = columns.flatMap(({ name, type, default_expression }) => {
    const isSkipped =
      type.startsWith('AggregateFunction') ||
      /SchemaUrl$/.test(name) ||
      (names.has(SIGNOZ_BUCKET.column) && SIGNOZ_COLUMNS.includes(name)) ||
      used.some(({ sql }) => sql === identifier(name));
    const found = findReference(columns, name);
    const isComputed = default_expression
      .replace(/'[^']*'/g, '')
      .split(/\W+/)
      .some((word) => names.has(word));
    return found && !isSkipped && (isLabel(found) || !(isComputed || chosen)) ? found : [];
  });
  return [...all, ...(chosen ?? [])].map((field) => ({
    name: field.name,
    sql: hasKeys(field.type) ? field.sql : field.text,
    isMap: hasKeys(field.type),
    isJson: field.type.startsWith('JSON'),
    isLabel: all.includes(field) && isLabel(field),
  }));
}

/** A key that may name the writer. In a Map with LowCardinality keys, `indexOf` is several times faster than brackets. */
function lookUp(
  columns: readonly TableColumn[],
  { name, sql, isJson }: RecordColumn,
  key: string,
): { name: string; text: string }[] {
  const found = findReference(columns, `${name}.${key}`);
  if (found === undefined || /^scope/i.test(name)) return [];
  const { type = '' } = columns.find((column) => column.name === name) ?? {};
  if (type.endsWith(', String)'))
    return [{ name: key, text: `mapValues(${sql})[indexOf(mapKeys(${sql}), ${literal(key)})]` }];
  return isJson || type.endsWith('String))') ? [found] : [];
}

/**
 * SQL for a String that differs between two rows if `recordEntry` would put them into different files.
 * @param node the SQL for the node's name, if the user has said which column holds it
 */
export function writerOf(
  columns: readonly TableColumn[],
  fields: readonly RecordColumn[],
  node: string | undefined,
): string {
  const textOf = (role: (typeof WRITER)[number] | 'file'): string => {
    const among = (areLabels: boolean): { name: string; text: string }[] =>
      fields
        .filter(({ isLabel }) => isLabel === areLabels)
        .flatMap((field) => {
          if (field.isMap) return namesOf(role, areLabels).flatMap((key) => lookUp(columns, field, key));
          return areLabels && roleOf(field.name) === role ? { name: field.name, text: field.sql } : [];
        })
        .sort((a, b) => byUsefulness(a.name, b.name));
    return firstFilled([...among(true), ...among(false)].map(({ text }) => text));
  };
  const join = (...texts: string[]): string => `concat(${texts.map((text) => `${text}, '\\n'`).join(', ')})`;
  if (node) return join(...PLACE.map(textOf), node);
  const [pod, container] = [textOf('pod'), textOf('container')];
  // A pod keeps its file when it moves to another host, and so does a container when its log rotates.
  const below = `if(${pod} != '', ${pod}, ${join(textOf('host'), textOf('instance'), firstFilled([container, textOf('file')]))})`;
  return join(...PLACE.map(textOf), textOf('service'), container, below);
}
