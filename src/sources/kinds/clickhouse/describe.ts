/** What a ClickHouse source holds: its tables, and the columns and map keys of one of them. */

import { z } from 'zod';
import { counted } from '#common/plural';
import { labelListings } from '../../listings.ts';
import { SliceSize } from '../../slices.ts';
import {
  type LabelListing,
  type SourceConfig,
  type SourceDescription,
  type SourceQuery,
  UnknownName,
} from '../../source.ts';
import { flatten } from '../flatten.ts';
import { byUsefulness } from '../log-record.ts';
import { type ClickHouseClient, isServerLimit, number } from './client.ts';
import { listTables, openTable } from './scopes.ts';
import { type LogTable, rowsOf } from './table.ts';

/**
 * Labels are counted in `SAMPLE_ROWS` random rows among the first `SCANNED_ROWS` that the server reads. Tables are
 * often sorted by service, so those rows may show only one. Services are therefore counted in `SERVICE_ROWS` rows.
 */
const SAMPLE_ROWS = 1_000;
const SCANNED_ROWS = 100_000;
const SERVICE_ROWS = 20_000_000;
const MAX_VALUES = 300;
/**
 * A label with distinct values in more than this share of a full sample is an id, and only `ID_VALUES` values are
 * shown.
 */
const ID_SHARE = 0.9;
const ID_VALUES = 2;
const HOUR_MS = 3_600_000;
const LOOK_BACK_MS = [HOUR_MS, 24 * HOUR_MS, 30 * 24 * HOUR_MS, Infinity];

/** Describes the table that a fetch would read, or else the likeliest one. */
export async function describeLogs(
  client: ClickHouseClient,
  options: SourceConfig['options'],
  request: SourceQuery,
): Promise<SourceDescription> {
  const tables = options.table ? [{ name: options.table, isLogs: true }] : await listTables(client, options);
  const logs = tables.filter(({ isLogs }) => isLogs);
  const warnings: string[] = [];
  const isSpans = tables.some(({ name, isLogs }) => !isLogs && `.${name}`.endsWith(`.${request.scope}`));
  const roles = isSpans ? { message: 'SpanName' } : options;
  const table = await openTable(client, roles, request.scope).catch((error: unknown) => {
    if (request.scope || !(error instanceof UnknownName)) throw error;
    return openTable(client, options, logs[0]?.name);
  });
  if (!request.scope && logs.length > 1)
    warnings.push(`This describes the table ${table.name}. "scope" chooses another.`);
  const size = new SliceSize(request.untilMs - request.sinceMs, 1_000, isServerLimit);
  const { labels, isWhole } = await size.run(async (lengthMs) => {
    const source = rowsOf(table, request.untilMs - lengthMs, request.untilMs, request.selector);
    const sample = await sampleLabels(client, table, source);
    return { ...sample, isWhole: sample.isWhole && lengthMs === request.untilMs - request.sinceMs };
  });
  if (!isWhole)
    warnings.push(
      `Values are counted in a sample of at most ${counted(SAMPLE_ROWS, 'record')}${table.service ? ` (${table.service.name}: ${counted(SERVICE_ROWS, 'record')})` : ''}, so others may exist.`,
    );
  return {
    labels,
    scopes: { name: 'table', values: tables.map(({ name }) => ({ value: name })) },
    newestMs: await findNewest(client, table, Math.max(request.untilMs, Date.now())),
    ...(!options.table && table.name.includes('.') && { scope: table.name }),
    warnings,
  };
}

/** The values of each column and map key in a sample. Those that name services come first, then what divides the records into few groups. */
async function sampleLabels(
  client: ClickHouseClient,
  { service, node, level, fields }: LogTable,
  source: string,
): Promise<{ labels: LabelListing[]; isWhole: boolean }> {
  const columns = [{ name: 'node', sql: node }, { name: 'level', sql: level }, ...fields];
  const rows = await client.all(
    `SELECT * FROM (SELECT ${columns.map(({ sql }, i) => `${sql} AS _f${i}`)} ${source} LIMIT ${SCANNED_ROWS})
      ORDER BY rand() LIMIT ${SAMPLE_ROWS}`,
    z.record(z.string(), z.unknown()),
    { mayShrink: true },
  );
  const pairs = rows
    .flatMap((row) => [...flatten(Object.fromEntries(columns.map(({ name }, i) => [name, row[`_f${i}`]])))])
    .filter(([name, value]) => name !== service?.name && value !== '');
  const key = ({ name }: LabelListing): string => name.slice(name.indexOf('.') + 1);
  const rank = ({ values, total = values.length }: LabelListing): number =>
    total === 1 ? MAX_VALUES : total;
  const labels = labelListings(pairs)
    .map(shortenIds)
    .sort((a, b) => byUsefulness(key(a), key(b)) || rank(a) - rank(b));
  if (service) {
    const values = await client.all(
      `SELECT _ds_value, count() AS _ds_rows FROM (SELECT ${service.text} AS _ds_value ${source} LIMIT ${SERVICE_ROWS})
        WHERE _ds_value != '' GROUP BY _ds_value ORDER BY _ds_rows DESC LIMIT ${MAX_VALUES}`,
      z.object({ _ds_value: z.string(), _ds_rows: number }),
      { mayShrink: true },
    );
    labels.unshift({
      name: service.name,
      values: values.map((row) => ({ value: row._ds_value, count: row._ds_rows })),
    });
  }
  return { labels, isWhole: rows.length < SAMPLE_ROWS };
}

/** Keeps only a few values of a label that differs in nearly every record. */
function shortenIds({ name, values }: LabelListing): LabelListing {
  const isId = values.length > SAMPLE_ROWS * ID_SHARE;
  return { name, values: isId ? values.slice(0, ID_VALUES) : values, total: values.length };
}

/**
 * The time of the newest record. Longer periods are searched only while nothing is found, so that the server reads
 * little. Undefined if there is no record or the server's limits forbid the search.
 */
async function findNewest(
  client: ClickHouseClient,
  table: LogTable,
  untilMs: number,
): Promise<number | undefined> {
  try {
    for (const backMs of LOOK_BACK_MS) {
      const source = rowsOf(table, Math.max(0, untilMs - backMs), untilMs, '');
      const [row] = await client.all(
        `SELECT intDiv(max(${table.timeNs}), 1000000) AS _ds_ms ${source}`,
        z.object({ _ds_ms: number }),
        { mayShrink: true },
      );
      if (row?._ds_ms) return row._ds_ms;
    }
  } catch (error) {
    if (!isServerLimit(error)) throw error;
  }
  return undefined;
}
