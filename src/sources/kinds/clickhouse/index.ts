/** Logs in a ClickHouse table, by default the `otel_logs` table of the OpenTelemetry exporter. */

import { z } from 'zod';
import type { FetchedPage, SourceKind } from '../../source.ts';
import { ClickHouseClient } from './client.ts';
import { describeLogs } from './describe.ts';
import { REDUCE_OPTIONS, reduceSizes } from './reduce.ts';
import { fetchSignals, openTables } from './signals.ts';
import { TABLE_OPTIONS } from './table.ts';

export const clickhouseSource: SourceKind = {
  signal: 'logs',
  selectorHelp:
    'column=value or column!=value pairs, with * for any text, such as ServiceName=cart, ResourceAttributes.k8s.namespace.name=prod-*.',
  emptyHelp:
    'Values must match in full and in case, and a map key that does not exist matches nothing; try without "selector" or with a wider window.',
  options: [...TABLE_OPTIONS, ...REDUCE_OPTIONS, 'traces_table'],
  hasTraceIds: true,
  scope: 'table',
  open(config, context) {
    const client = new ClickHouseClient(config, context);
    const sizes = reduceSizes(config.options);
    return {
      async *fetch(request): AsyncGenerator<FetchedPage> {
        const tables = await openTables(client, config.options, request.scope);
        for (const table of [tables.logs, tables.spans]) if (table) context.identify(`table ${table.name}`);
        yield* fetchSignals(client, tables, request, sizes);
      },
      describe: (request) => describeLogs(client, config.options, request),
      async check(): Promise<string> {
        const { logs, spans } = await openTables(client, config.options);
        const tables = [logs ?? [], spans ?? []].flat();
        for (const { text, from } of tables)
          await client.all(`SELECT ${text} AS _ds_text FROM ${from} LIMIT 1`, z.object({}));
        const [server] = await client.all('SELECT version() AS version', z.object({ version: z.string() }));
        return `ClickHouse ${server?.version}, table ${tables.map(({ name }) => name).join(' and ')}`;
      },
    };
  },
};
