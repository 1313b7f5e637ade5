/**
 * Finds which columns of a ClickHouse log table have each role: time, node (the writer of a record), message, level and
 * further fields. The result is a set of SQL expressions, from which all queries are built.
 */

import { z } from 'zod';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import { toNanos } from '#formats/captures/log-entry';
import { type SourceConfig, UnknownName } from '../../source.ts';
import { type ClickHouseClient, identifier, isServerLimit, number } from './client.ts';
import {
  type ColumnReference,
  ColumnRow,
  fieldsOf,
  findReference,
  firstFilled,
  type RecordColumn,
  SIGNOZ_BUCKET,
  type TableColumn,
  writerOf,
} from './columns.ts';
import { selectorConditions } from './selector.ts';

/** The columns and map keys that are tried if no option names one, best first. Case and underscores do not matter. */
const DEFAULTS = {
  time: 'Timestamp @timestamp time ts event_time_microseconds event_time datetime',
  node: `ResourceAttributes.k8s.pod.name ResourceAttributes.container.name ResourceAttributes.host.name
    ResourceAttributes.service.instance.id pod_name pod node node_name host hostname instance container_name
    ServiceName ResourceAttributes.service.name service app`,
  message: 'Body message msg log line text',
  level: 'SeverityText level severity log_level',
  fields: '',
  order: '',
};

export const TABLE_OPTIONS = ['database', 'table', 'time_unit', ...Object.keys(DEFAULTS)];

const SECOND_NS = 1_000_000_000n;
const DAY_SECONDS = 86_400n;
const UNITS_NS: ReadonlyMap<string, bigint> = new Map([
  ['s', SECOND_NS],
  ['ms', 1_000_000n],
  ['us', 1000n],
  ['ns', 1n],
]);

/** A log table. Strings are SQL. Aliases hide columns in ClickHouse, so start those of a query with `_ds_`. */
export interface LogTable {
  /** The table's name, for messages. */
  name: string;
  from: string;
  /** Int64 nanoseconds since the epoch. */
  timeNs: string;
  /** Strings that are never NULL. `node` is never empty. */
  node: string;
  text: string;
  level: string;
  service: { name: string; text: string } | undefined;
  /** Tells writers apart, also those of one name. */
  writer: string;
  /** Whether the user has said which column names the node. */
  hasOwnNode: boolean;
  traceId: string | undefined;
  fields: readonly RecordColumn[];
  /** What orders the rows of one timestamp, such as an offset in the file. May be empty. */
  order: readonly string[];
  /**
   * The condition for a selector and a window that includes its start but not its end. The primary key can use it.
   * @throws UserError if the selector is unusable
   */
  where(sinceNs: bigint, untilNs: bigint, selector: string): string;
}

export class UnknownTable extends UserError {}

/** The columns and map keys that may have a role, best first. */
export function candidatesOf(role: keyof typeof DEFAULTS, options: SourceConfig['options']): string[] {
  return options[role] ? options[role].split(',').map((name) => name.trim()) : DEFAULTS[role].split(/\s+/);
}

/** `table` or `database.table` as SQL. */
function tableIdentifier(name: string): string {
  return name
    .split(/\.(.*)/s, 2)
    .map(identifier)
    .join('.');
}

/** @throws UnknownTable if the table or its database does not exist */
export function columnsOf(client: ClickHouseClient, name: string): Promise<TableColumn[]> {
  return client.all(`DESCRIBE TABLE ${tableIdentifier(name)}`, ColumnRow).catch((error: unknown) => {
    // 60 is UNKNOWN_TABLE, and 81 is UNKNOWN_DATABASE.
    if (!(error instanceof UserError) || !/Code: (?:60|81)\b/.test(error.message)) throw error;
    throw new UnknownTable(`ClickHouse has no table '${name}'.`);
  });
}

/** Whether an error says that a table does not exist, or that this user may not read it (497, ACCESS_DENIED). */
export function isUnavailable(error: unknown): boolean {
  return error instanceof UserError && /has no table|Code: 497\b/.test(error.message);
}

/** The `FROM` and `WHERE` clauses for the selected rows of a window. */
export function rowsOf(table: LogTable, sinceMs: number, untilMs: number, selector: string): string {
  return `FROM ${table.from} WHERE ${table.where(toNanos(sinceMs), toNanos(untilMs), selector)}`;
}

/** Gives each role its columns. @throws UserError if the table or a column that it needs is absent */
export async function describeTable(
  client: ClickHouseClient,
  options: SourceConfig['options'],
): Promise<LogTable> {
  const name = options.table || 'otel_logs';
  const from = tableIdentifier(name);
  const columns = await columnsOf(client, name);
  const names = columns.map((column) => column.name).join(', ');
  const listed = `Its columns: ${truncateText(names, 900)}.`;
  const resolve = (reference: string): ColumnReference => {
    const found = findReference(columns, reference);
    if (found) return found;
    throw new UnknownName(
      `The table '${name}' has no column '${reference.slice(0, 100)}'. Write a key of a map as COLUMN.KEY. ${listed}`,
    );
  };
  const choose = (role: keyof typeof DEFAULTS): ColumnReference[] =>
    candidatesOf(role, options).flatMap((reference) =>
      options[role] ? resolve(reference) : (findReference(columns, reference) ?? []),
    );
  const lacks = (role: string): UserError =>
    new UserError(
      `The ${role} column of the table '${name}' is not known. Name it in the source: NAME=clickhouse:URL#${role}=COLUMN. ${listed}`,
    );

  const [time] = choose('time');
  if (!time) throw lacks('time');
  const messages = choose('message');
  if (messages.length === 0) throw lacks('message');
  const nodes = choose('node');
  if (nodes.length === 0) throw lacks('node');
  const levels = choose('level').map(({ text }) => text);
  const severity = options.level ? undefined : findReference(columns, 'SeverityNumber');
  if (severity) levels.push(severityName(severity.sql));

  const clock = await clockOf(client, from, time, options.time_unit);
  const service = findReference(columns, 'ServiceName') ?? findReference(columns, 'service');
  const roles = {
    node: firstFilled([
      ...nodes.map((node) => nodeName(node, options.node ? undefined : service)),
      "'unknown'",
    ]),
    message: firstFilled(messages.map(({ text }) => text)),
    level: firstFilled(levels),
  };
  const hasOwnNode = Boolean(options.node);
  const used = [
    ...candidatesOf('time', {}).flatMap((name) => findReference(columns, name) ?? []),
    ...[time, ...messages.slice(0, 1), ...choose('level'), ...choose('order')],
    ...(hasOwnNode ? nodes : []),
  ];
  const fields = fieldsOf(columns, used, options.fields ? choose('fields') : undefined, hasOwnNode);
  const textOf = (reference: string): string =>
    (reference === 'node' || reference === 'message' || reference === 'level') &&
    !findReference(columns, reference)
      ? roles[reference]
      : resolve(reference).text;
  return {
    name,
    from,
    timeNs: clock.timeNs,
    node: roles.node,
    text: roles.message,
    level: roles.level,
    service,
    writer: writerOf(columns, fields, hasOwnNode ? roles.node : undefined),
    hasOwnNode,
    traceId: findReference(columns, 'TraceId')?.text,
    fields,
    order: choose('order').map(({ sql }) => sql),
    where(sinceNs, untilNs, selector): string {
      const first = clampSeconds(sinceNs / SECOND_NS);
      const last = clampSeconds(untilNs / SECOND_NS + 1n);
      return [
        // With `<`, engine 26.7 skips the parts that begin within the last second.
        `${time.sql} >= ${clock.valueAt(first)} AND ${time.sql} <= ${clock.valueAt(last)}`,
        ...derivedBounds(columns, time, first, last),
        `${clock.timeNs} >= ${sinceNs} AND ${clock.timeNs} < ${untilNs}`,
        ...selectorConditions(selector, textOf),
      ].join(' AND ');
    },
  };
}

/** A host may run several services, and an instance id does not say of which: those nodes are `service@host`. */
function nodeName({ name, text }: ColumnReference, service: ColumnReference | undefined): string {
  if (!service || (name !== 'host.name' && name !== 'service.instance.id')) return text;
  const isEnough = `${text} = '' OR ${service.text} = '' OR position(${text}, ${service.text}) > 0`;
  return `if(${isEnough}, ${text}, concat(${service.text}, '@', ${text}))`;
}

/** OpenTelemetry has four severity numbers for each name. */
function severityName(sql: string): string {
  const names = "['', 'TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL']";
  return `${names}[intDiv(toUInt8(ifNull(${sql}, 0)) + 7, 4)]`;
}

/** Clamps Unix seconds to the range of `DateTime`. */
function clampSeconds(seconds: bigint): bigint {
  if (seconds < 0n) return 0n;
  return seconds > 0xffff_ffffn ? 0xffff_ffffn : seconds;
}

/** Bounds on columns that are computed from the time, such as `TimestampTime`: the key often has those instead. */
function derivedBounds(
  columns: readonly TableColumn[],
  time: ColumnReference,
  first: bigint,
  last: bigint,
): string[] {
  return columns.flatMap(({ name, default_expression }) => {
    const between = (low: string, high: string): string => `${identifier(name)} BETWEEN ${low} AND ${high}`;
    if (name === SIGNOZ_BUCKET.column)
      return between(`${clampSeconds(first - SIGNOZ_BUCKET.seconds)}`, `${last}`);
    if (!time.type.startsWith('DateTime')) return [];
    if (default_expression === `toDateTime(${time.name})`)
      return between(`toDateTime(${first})`, `toDateTime(${last})`);
    if (default_expression !== `toDate(${time.name})`) return [];
    // The column's time zone may differ from the server's.
    const day = (seconds: bigint): string => `toDate(toDateTime(${clampSeconds(seconds)}, 'UTC'))`;
    return between(day(first - DAY_SECONDS), day(last + DAY_SECONDS));
  });
}

interface TimeColumn {
  timeNs: string;
  /** The column's value at a Unix time. */
  valueAt(seconds: bigint): string;
}

async function clockOf(
  client: ClickHouseClient,
  from: string,
  time: ColumnReference,
  unit?: string,
): Promise<TimeColumn> {
  const value = `assumeNotNull(${time.sql})`;
  if (time.type.startsWith('DateTime'))
    return {
      timeNs: time.type.startsWith('DateTime64')
        ? `toUnixTimestamp64Nano(${value})`
        : `(toInt64(toUInt32(${value})) * ${SECOND_NS})`,
      valueAt: (seconds) => `toDateTime(${seconds})`,
    };
  if (!/^(?:U?Int(?:32|64)|Float64)\b/.test(time.type))
    throw new UserError(
      `The time column '${time.name}' has the type ${time.type}. Expected DateTime, DateTime64 or a number since the epoch. Name another in the source: NAME=clickhouse:URL#time=COLUMN.`,
    );
  const unitNs = UNITS_NS.get(unit || (await guessUnit(client, from, time)));
  if (unitNs === undefined)
    throw new UserError(`The option time_unit is '${unit}'. Expected s, ms, us or ns.`);
  return {
    timeNs: `toInt64(${value} * ${unitNs})`,
    valueAt: (seconds) => `${(seconds * SECOND_NS) / unitNs}`,
  };
}

/** The unit of a numeric time, from one value: dates from 1973 to 5138 have a different magnitude in each unit. */
async function guessUnit(client: ClickHouseClient, from: string, { sql }: ColumnReference): Promise<string> {
  const [row] = await client
    .all(
      `SELECT toString(${sql}) AS _ds_time FROM ${from} WHERE ${sql} > 100000000 LIMIT 1`,
      z.object({ _ds_time: number }),
    )
    .catch((error: unknown) => {
      if (!isServerLimit(error)) throw error;
      throw new UserError("The server's limits prevent sampling the time column. Set the option time_unit.");
    });
  const value = row?._ds_time ?? 0;
  if (value < 1e11) return 's';
  if (value < 1e14) return 'ms';
  return value < 1e17 ? 'us' : 'ns';
}
