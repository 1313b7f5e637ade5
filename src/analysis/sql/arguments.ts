/** The arguments of `query_sql`. Those that select the input are shared with `query_logs`. */

import { z } from 'zod';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { queryLogsInput } from '../query/arguments.ts';

const { analysis_id, paths, since, until, nodes, timezone, node_from } = queryLogsInput.shape;

export const querySqlInput = z.strictObject({
  analysis_id,
  paths,
  sql: z
    .string()
    .max(20_000)
    .describe('One SELECT; omit to describe the tables')
    .optional()
    .register(flag, { value: 'QUERY' }),
  since,
  until,
  nodes,
  timezone,
  node_from,
  max_bytes: maxBytesParam.unwrap().default(8000).describe('Answer size, up to 40000'),
});

export type SqlArguments = z.output<typeof querySqlInput>;
