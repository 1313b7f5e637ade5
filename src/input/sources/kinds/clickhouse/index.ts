/** Logs in a ClickHouse table, by default the `otel_logs` table of the OpenTelemetry exporter. */

import { z } from 'zod';
import type { Page, SourceKind } from '../../source.ts';
import { ClickHouseClient } from './client.ts';
import { describeLogs } from './describe.ts';
import { fetchReduced, planReduction, REDUCE_OPTIONS, reduceSizes } from './reduce.ts';
import { fetchRows } from './rows.ts';
import { openTable } from './scopes.ts';
import { TABLE_OPTIONS } from './table.ts';

export const clickhouseSource: SourceKind = {
  signal: 'logs',
  selectorHelp:
    'column=value or column!=value pairs, with * for any text, such as ServiceName=cart, ResourceAttributes.k8s.namespace.name=prod-*.',
  emptyHelp:
    'Values must match in full and in case, and a map key that does not exist matches nothing; try without "selector" or with a wider window.',
  options: [...TABLE_OPTIONS, ...REDUCE_OPTIONS],
  scope: 'table',
  open(config, context) {
    const client = new ClickHouseClient(config, context);
    const sizes = reduceSizes(config.options);
    return {
      async *fetch(request): AsyncGenerator<Page> {
        const table = await openTable(client, config.options, request.scope);
        context.identify(`table ${table.name}`);
        const plan = await planReduction(client, table, request, sizes);
        yield* plan ? fetchReduced(client, table, request, plan) : fetchRows(client, table, request);
      },
      describe: (request) => describeLogs(client, config.options, request),
      async check(): Promise<string> {
        const table = await openTable(client, config.options);
        await client.all(`SELECT ${table.text} AS _ds_text FROM ${table.from} LIMIT 1`, z.object({}));
        const [server] = await client.all('SELECT version() AS version', z.object({ version: z.string() }));
        return `ClickHouse ${server?.version}, table ${table.name}`;
      },
    };
  },
};
