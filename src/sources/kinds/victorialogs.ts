/** Fetches and describes logs from VictoriaLogs, through its query language LogsQL. */

import * as z from 'zod';
import { parseJson } from '#common/json';
import { listFirst } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { CaptureEntry } from '#formats/captures/entry';
import { formatNanos, toNanos } from '#formats/captures/log-entry';
import { standardEndpoint } from '../endpoint.ts';
import { HttpClient, HttpError } from '../http.ts';
import type { LabelListing, SourceDescription, SourceKind, SourceQuery } from '../source.ts';
import { byUsefulness, recordEntry, roleOf, splitFields } from './log-record.ts';
import { pageByTime, type TimedBatch } from './time-pages.ts';

const PAGE_ROWS = 5000;
const MAX_FIELDS = 15;
/** If a field has more values than this limit, the server sends arbitrary ones, without counts. */
const MAX_VALUES = 1000;
const LOOKBACK_MS = 7 * 86_400_000;
const TOO_LONG = /couldn't be executed in|deadline exceeded|requires more than|too big time range/;
const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?Z$/;

const rowSchema = z.object({ _time: z.string().regex(TIME) }).catchall(z.string());
const valuesSchema = z.object({ values: z.array(z.object({ value: z.string(), hits: z.number() })) });

interface VictoriaRecord {
  timeNs: bigint;
  fields: Record<string, string>;
}

export const victorialogsSource: SourceKind = {
  signal: 'logs',
  selectorHelp: 'LogsQL filters without pipes, such as kubernetes.pod_namespace:=shop -level:=debug.',
  emptyHelp: 'Check the tenant and the retention; a field that does not exist matches nothing.',
  options: ['tenant', 'node'],
  open(config, context) {
    const { tenant, node } = config.options;
    if (tenant !== undefined && !/^\d{1,10}(?::\d{1,10})?$/.test(tenant))
      throw new UserError('The option "tenant" must be ACCOUNT or ACCOUNT:PROJECT in numbers, such as 12:0.');
    const [accountid, projectid] = tenant?.split(':') ?? [];
    const endpoint = standardEndpoint(config, context.env, 'VICTORIALOGS', { accountid, projectid });
    const http = new HttpClient(endpoint, context);
    return {
      fetch(request) {
        const read = (startNs: bigint, endNs: bigint, pipes = ''): Promise<VictoriaRecord[]> =>
          readRows(http, `${filterOf(request.selector, startNs, endNs)}${pipes}`);
        return pageByTime(request, {
          async read(startNs, endNs): Promise<TimedBatch<VictoriaRecord>> {
            const rows = await read(startNs, endNs, ` | sort by (_time) limit ${PAGE_ROWS}`);
            if (rows.some(({ timeNs }) => timeNs < startNs || timeNs >= endNs))
              throw new UserError(
                'The server sent records from another time. Check the parentheses in "selector".',
              );
            return { rows, isFull: rows.length >= PAGE_ROWS };
          },
          readTimestamp: (timeNs) => read(timeNs, timeNs + 1n),
          toEntry: (row) => toEntry(row, node?.split(',') ?? []),
          tooLong: TOO_LONG,
        });
      },
      describe: (request) => describe(http, request),
      async check(): Promise<string> {
        const names = await list(http, 'field_names', { query: '_time:5m' });
        return `VictoriaLogs, recent fields: ${listFirst(names, 12, ({ value }) => value) || 'none'}`;
      },
    };
  },
};

/** The range is part of the query, because releases differ in whether the argument `end` is inclusive. */
function filterOf(selector: string, startNs: bigint, endNs: bigint): string {
  return `_time:[${formatNanos(startNs)}, ${formatNanos(endNs)}) (${selector || '*'}\n)`;
}

async function send(http: HttpClient, path: string, form: Record<string, string>): Promise<string> {
  const body = new URLSearchParams({ ...form, allow_partial_response: '0' });
  const call = { path: `/select/logsql/${path}`, body, mayShrink: true, timeoutStatus: 503 };
  return http.text(call).catch((error: unknown) => {
    if (!(error instanceof HttpError && error.body.includes('cannot parse'))) throw error;
    throw new UserError(
      `"selector" must be LogsQL filters without pipes, such as app:=cart. ${error.message}`,
    );
  });
}

/** The server keeps no order within a timestamp, so those rows are sorted by their content. */
async function readRows(http: HttpClient, query: string): Promise<VictoriaRecord[]> {
  const lines = (await send(http, 'query', { query })).split('\n').filter((line) => line !== '');
  const rows = lines.map((line) => {
    const fields = rowSchema.safeParse(parseJson(line)).data;
    // An error after the first rows comes as text with status 200.
    if (!fields) throw notVictoriaLogs(line);
    const [, second, fraction = ''] = TIME.exec(fields._time) ?? [];
    return { timeNs: toNanos(Date.parse(`${second}Z`)) + BigInt(fraction.padEnd(9, '0')), fields };
  });
  const keyOf = ({ fields }: VictoriaRecord): string =>
    `${fields._msg}${JSON.stringify(Object.entries(fields).sort())}`;
  return rows.sort((a, b) => Number(a.timeNs - b.timeNs) || (keyOf(a) < keyOf(b) ? -1 : 1));
}

async function list(
  http: HttpClient,
  path: string,
  form: Record<string, string>,
): Promise<LabelListing['values']> {
  const text = await send(http, path, form);
  const values = valuesSchema.safeParse(parseJson(text)).data?.values;
  if (!values) throw notVictoriaLogs(text);
  return values.flatMap(({ value, hits }) => (value === '' ? [] : { value, count: hits || undefined }));
}

async function describe(
  http: HttpClient,
  { selector, sinceMs, untilMs }: SourceQuery,
): Promise<SourceDescription> {
  const query = filterOf(selector, toNanos(sinceMs), toNanos(untilMs));
  const found = (await list(http, 'field_names', { query })).map(({ value }) => value);
  const names = found.filter((name) => !/^_(?:msg|time|stream|stream_id)$/.test(name)).sort(byUsefulness);
  const labels: LabelListing[] = [];
  for (const name of names.slice(0, MAX_FIELDS)) {
    const values = await list(http, 'field_values', { query, field: name, limit: `${MAX_VALUES}` });
    if (roleOf(name) || values.some(({ count = 0 }) => count > 1)) labels.push({ name, values });
  }
  const fromMs = found.length > 0 ? sinceMs : Math.max(0, sinceMs - LOOKBACK_MS);
  const range = filterOf(selector, toNanos(fromMs), toNanos(untilMs));
  const [newest] = await readRows(http, `${range} | fields _time | sort by (_time desc) limit 1`);
  return { labels, newestMs: newest && Number(newest.timeNs / 1_000_000n) };
}

function toEntry({ timeNs, fields }: VictoriaRecord, nodeFields: readonly string[]): CaptureEntry {
  const { _time, _stream_id, _stream = '', _msg = '', ...rest } = fields;
  const members = new Map(Object.entries(rest));
  return recordEntry({
    timeNs,
    text: _msg.startsWith('missing _msg field') ? '' : _msg,
    node: nodeFields.flatMap((name) => members.get(name.trim()) ?? []).join('-'),
    ...splitFields(members, (name) => _stream.includes(`{${name}="`) || _stream.includes(`,${name}="`)),
  });
}

function notVictoriaLogs(text: string): HttpError {
  const message = `The server sent this in place of records; check that the URL is that of VictoriaLogs without /select: ${text.slice(0, 300)}`;
  return new HttpError(message, 200, text);
}
