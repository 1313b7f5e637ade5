/**
 * Finds the ClickHouse tables of logs and spans that a call may choose with its argument `scope`, and opens the chosen
 * one.
 */

import { z } from 'zod';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import { type SourceConfig, UnknownName } from '../../source.ts';
import { type ClickHouseClient, literal } from './client.ts';
import { foldName } from './columns.ts';
import { candidatesOf, describeTable, type LogTable, UnknownTable } from './table.ts';

type SourceOptions = SourceConfig['options'];

const MAX_TABLES = 1_000;
const MAX_LISTED = 12;
/** Engines that hold rows themselves or on a configured cluster. Views and table functions can read anything. */
const ENGINE = '^([A-Za-z]*MergeTree|Distributed|Memory|[A-Za-z]*Log)\\b';
const SHARD_TABLE = /^Distributed\([^,]*, '?([^,']*)'?, '?([^,')]*)/;

const TableRow = z.object({
  database: z.string(),
  name: z.string(),
  engine_full: z.string().default(''),
  _ds_logs: z.number().default(1),
});

/** The tables of logs or spans as `database.table`, the likeliest log table first, in the configured database or in any. */
export async function listTables(
  client: ClickHouseClient,
  options: SourceOptions,
): Promise<{ name: string; isLogs: boolean }[]> {
  const having = (names: string[]): string =>
    `(database, name) IN (SELECT database, table FROM system.columns WHERE ${allowed}
      AND lower(replaceAll(name, '_', '')) IN (${names.flatMap((name) => [name, name.replace(/\..*/, '')]).map((name) => literal(foldName(name)))}))`;
  const allowed = `lower(database) NOT IN ('system', 'information_schema')${client.database ? ` AND database = ${literal(client.database)}` : ''}`;
  const rows = await client.all(
    `SELECT database, name, engine_full, ${having(candidatesOf('message', options))} AS _ds_logs FROM system.tables
      WHERE ${allowed} AND match(engine_full, ${literal(ENGINE)}) AND name NOT LIKE '.%'
      AND ${having(candidatesOf('time', options))} AND (_ds_logs OR ${having(['ParentSpanId'])})
      ORDER BY name != 'otel_logs', name NOT LIKE '%log%', database, name LIMIT ${MAX_TABLES}`,
    TableRow,
  );
  // The local table of a Distributed one has only one shard's rows.
  const hidden = new Set(
    rows.map(({ database, name, engine_full }) => {
      const [, shardDatabase, shardName] = SHARD_TABLE.exec(engine_full) ?? [];
      return shardDatabase === 'system' ? `${database}.${name}` : `${shardDatabase || database}.${shardName}`;
    }),
  );
  return rows
    .map(({ database, name, _ds_logs }) => ({ name: `${database}.${name}`, isLogs: _ds_logs === 1 }))
    .filter(({ name }) => !hidden.has(name));
}

/** The table that `scope` names, with or without its database. @throws UnknownName if it is not allowed */
export async function tableOfScope(
  client: ClickHouseClient,
  options: SourceOptions,
  scope: string,
): Promise<string> {
  const names = options.table ? [options.table] : (await listTables(client, options)).map(({ name }) => name);
  const [found, other] = names.filter((name) => name === scope || name.endsWith(`.${scope}`));
  if (found !== undefined && other === undefined) return found;
  throw new UnknownName(
    found === undefined
      ? `"scope" is '${scope.slice(0, 100)}', which is not a table of logs or spans that this source allows.`
      : `Several databases have a table '${scope}'. Write "scope" as DATABASE.TABLE.`,
  );
}

/** The table of the scope, else the configured one, else `otel_logs`, else the only log table. */
export async function openTable(
  client: ClickHouseClient,
  options: SourceOptions,
  scope?: string,
): Promise<LogTable> {
  const open = (table: string): Promise<LogTable> => describeTable(client, { ...options, table });
  try {
    return await open(scope ? await tableOfScope(client, options, scope) : options.table || 'otel_logs');
  } catch (error) {
    if (scope || !(error instanceof UnknownTable)) throw error;
    const names = (await listTables(client, options)).flatMap(({ name, isLogs }) => (isLogs ? name : []));
    const standard = names.filter((name) => name.endsWith('.otel_logs'));
    const [only, other] = standard.length > 0 ? standard : names;
    if (!options.table && only !== undefined) {
      if (other === undefined) return open(only);
      throw new UnknownName('Several tables hold logs. Choose one with "scope" or the option "table".');
    }
    const found = names.length > 0 ? ` Its log tables: ${listAndCount(names, MAX_LISTED)}.` : '';
    throw new UserError(
      `${error.message} Name the table in the source: NAME=clickhouse:URL#table=DATABASE.TABLE.${found}`,
    );
  }
}
