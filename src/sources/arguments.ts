/**
 * The arguments of `fetch_telemetry`, and their conversion to the request that a source (a system such as Loki) gets. A
 * "scope" is a part of a source, such as a namespace or a table. A "selector" chooses records in the source's own
 * language.
 */
import { z } from 'zod';
import { flag } from '#common/flags';
import { UserError } from '#common/user-error';
import type { Manifest } from '#formats/files/capture-manifest';
import type { FetchRequest, SourceKind } from './source.ts';

export const fetchTelemetryInput = z.strictObject({
  source: z.string().min(1).describe('Name of a configured source; omit to list them').optional(),
  describe: z
    .boolean()
    .describe('List its labels, values, tables or services instead')
    .optional()
    .register(flag, { help: 'Show what the source holds, instead of fetching' }),
  scope: z
    .string()
    .min(1)
    .max(300)
    .describe('A namespace, table, index, data source or trace id')
    .optional()
    .register(flag, { value: 'NAME' }),
  since: z
    .string()
    .describe('ISO time (default UTC) or relative: 15m; default 1h before until')
    .optional()
    .register(flag, {
      value: 'TIME',
      help: 'Start time: ISO 8601, 15m or yesterday (default: 1h before --until)',
    }),
  until: z
    .string()
    .describe('Like since; inclusive; default now')
    .optional()
    .register(flag, { value: 'TIME', help: 'End time, inclusive (default: now)' }),
  selector: z
    .string()
    .max(8000)
    .describe("In the source's language: labels, LogQL, Lucene, column=value, service, PromQL")
    .optional()
    .register(flag, { value: 'TEXT', help: "What to fetch, in the source's language" }),
  max_records: z.int().min(1).describe('Stop after about this many').optional(),
  resume: z
    .string()
    .min(1)
    .describe('Path of a cut capture to continue')
    .optional()
    .register(flag, { value: 'PATH' }),
});

export type FetchArguments = z.output<typeof fetchTelemetryInput>;

const TRACE_ID = /^(?:trace(?:[_.-]?id)?[=:] ?["']?([\da-f]{1,32})["']?|([\da-f]{16}|[\da-f]{32}))$/i;

/** What a source is asked. A trace id may be given as the scope or the selector. @throws UserError if the kind has no scopes */
export function requestOf(
  { since, until, selector, scope }: Manifest['asked'],
  kind: SourceKind,
): Omit<FetchRequest, 'maxRecords'> {
  const window = { sinceMs: Date.parse(since), untilMs: Date.parse(until) + 1 };
  const [inScope, inSelector] = [scope ?? '', selector].map((text) => {
    const [, named, bare] = (kind.hasTraceIds && TRACE_ID.exec(text)) || [];
    return (named ?? bare)?.toLowerCase();
  });
  if (inScope) return { ...window, selector: '', traceId: inScope };
  if (scope !== undefined && kind.scope === undefined)
    throw new UserError(
      `${kind.hasTraceIds ? '"scope" of this source is a trace id in hex' : 'This source has no "scope"'}. To choose records, use "selector": ${kind.selectorHelp}`,
    );
  return { ...window, scope, selector: inSelector ? '' : selector, traceId: inSelector };
}
