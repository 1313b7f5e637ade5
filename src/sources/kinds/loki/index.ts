/**
 * Fetches logs from Grafana Loki, through `query_range`. A stream is the records with one set of labels. Loki has no
 * cursor, so pages are cut between timestamps, and a timestamp that fills a page is split by stream.
 */

import * as z from 'zod';
import { UserError } from '#common/user-error';
import type { CaptureEntry, Missing } from '#formats/captures/entry';
import { formatNanos, toNanos } from '#formats/captures/log-entry';
import { endpointOf } from '../../endpoint.ts';
import { HttpClient, HttpError, ignoreRefusal, ResponseTooLarge } from '../../http.ts';
import {
  type FetchedPage,
  type FetchRequest,
  type SourceConfig,
  type SourceContext,
  type SourceDescription,
  type SourceKind,
  type SourceQuery,
  type SourceReader,
  UnknownName,
} from '../../source.ts';
import { recordEntry } from '../log-record.ts';
import { pageByTime, type TimedBatch } from '../time-pages.ts';
import { describeLabels, listNames, notLoki } from './labels.ts';

/** Loki's default for `max_entries_limit_per_query`. */
const PAGE_ENTRIES = 5000;
/** How far before an empty window the newest record is sought. */
const LOOKBACK_MS = 7 * 86_400_000;
/** Bounds on splitting one timestamp by stream: requests, values in a matcher, and characters added to the query. */
const MAX_SPLITS = 200;
const MAX_SPLIT_VALUES = 32;
const MAX_MATCHER_CHARS = 3000;

const LOG_QUERY = /^[\s(]*\{/;
const ENTRY_LIMIT = /max entries limit[^(]{0,80}\(\d{1,12} > (\d{1,12})\)/;
const RANGE_TOO_LONG =
  /time range exceeds the limit|too many bytes|too large to execute|max number of chunks|request timed out|deadline exceeded/;
const PAGE_TOO_LARGE = /larger than (?:the )?max/;
const PARTIAL = /partial|incomplete|truncat|fail|error|limit/i;

const labelsSchema = z.record(z.string(), z.string());
const streamsSchema = z.object({
  warnings: z.array(z.string()).nullish(),
  data: z.object({
    resultType: z.literal('streams'),
    result: z.array(
      z.object({
        stream: labelsSchema,
        values: z.array(
          z.tuple([
            z.string().regex(/^\d{1,19}$/),
            z.string(),
            z.object({ structuredMetadata: labelsSchema.optional() }).optional(),
          ]),
        ),
      }),
    ),
  }),
});

type StreamLabels = Readonly<Record<string, string>>;

interface LokiRecord {
  timeNs: bigint;
  line: string;
  stream: StreamLabels;
  /** The same for all rows of a stream. */
  streamKey: string;
  metadata: StreamLabels | undefined;
}

export const lokiSource: SourceKind = {
  signal: 'logs',
  selectorHelp: 'A LogQL log query, such as {namespace="shop"} or {app="etcd"} |= "error".',
  emptyHelp:
    "Check the label values, the tenant, and that the window lies within Loki's retention and max_query_lookback.",
  options: ['tenant', 'node'],
  open: (config, context) => new Loki(config, context),
};

class Loki implements SourceReader {
  readonly #http: HttpClient;
  readonly #nodeLabels: readonly string[];
  #limit = PAGE_ENTRIES;
  /** What the next page reports. */
  #missing: Missing[] = [];
  #warnings: string[] = [];

  constructor(config: SourceConfig, context: SourceContext) {
    const { options } = config;
    const { env } = context;
    this.#nodeLabels = options.node?.split(',').map((name) => name.trim()) ?? [];
    const variables = {
      url: env.LOKI_ADDR ?? '',
      user: env.LOKI_USERNAME,
      password: env.LOKI_PASSWORD,
      token: env.LOKI_BEARER_TOKEN,
      tokenFile: env.LOKI_BEARER_TOKEN_FILE,
      caFile: env.LOKI_CA_CERT_PATH,
      certFile: env.LOKI_CLIENT_CERT_PATH,
      keyFile: env.LOKI_CLIENT_KEY_PATH,
      headers: { 'x-scope-orgid': env.LOKI_ORG_ID },
      credentialVariables:
        'LOKI_BEARER_TOKEN or LOKI_USERNAME and LOKI_PASSWORD, and the tenant in LOKI_ORG_ID',
    };
    const headers = {
      'x-scope-orgid': options.tenant,
      // Keeps structured metadata and parsed labels out of the stream's labels.
      'x-loki-response-encoding-flags': 'categorize-labels',
    };
    this.#http = new HttpClient(endpointOf(config, env, [variables], headers), context);
  }

  async check(): Promise<string> {
    const names = await listNames(this.#http, 'labels');
    return `Loki, recent labels: ${names.slice(0, 12).join(', ') || 'none'}`;
  }

  async *fetch(request: FetchRequest): AsyncGenerator<FetchedPage> {
    const { selector } = request;
    if (selector === '') throw new UnknownName('Loki needs a "selector", such as {namespace="shop"}.');
    requireLogQuery(selector);
    const pages = pageByTime<LokiRecord>(request, {
      read: (startNs, endNs) => this.#query(selector, startNs, endNs),
      readTimestamp: (timeNs, first) => this.#readTimestamp(selector, timeNs, first),
      toEntry: (row) => this.#toEntry(row),
      tooLong: RANGE_TOO_LONG,
    });
    for await (const page of pages)
      yield { ...page, missing: this.#missing.splice(0), warnings: [...new Set(this.#warnings.splice(0))] };
  }

  async describe({ selector, sinceMs, untilMs }: SourceQuery): Promise<SourceDescription> {
    if (selector !== '') requireLogQuery(selector);
    const look = async (fromMs: number, toMs: number): Promise<SourceDescription> => {
      const range = { start: `${toNanos(fromMs)}`, end: `${toNanos(toMs)}` };
      const found = await describeLabels(this.#http, selector, range);
      if (found.labels.length === 0) return found;
      const query = { ...range, query: found.selector ?? selector, limit: '1', direction: 'backward' };
      const json = await this.#http
        .json({ path: '/loki/api/v1/query_range', query, mayShrink: true })
        .catch(ignoreRefusal);
      const time = streamsSchema.safeParse(json).data?.data.result[0]?.values[0]?.[0];
      return { ...found, newestMs: time === undefined ? undefined : Number(BigInt(time) / 1_000_000n) };
    };
    const found = await look(sinceMs, untilMs);
    if (found.newestMs !== undefined) return found;
    // The end is that of the window, in case the search of the window only failed.
    const wider = await look(Math.max(0, sinceMs - LOOKBACK_MS), untilMs).catch(ignoreRefusal);
    return (wider?.newestMs ?? Infinity) < sinceMs ? (wider ?? found) : found;
  }

  /** Reads a timestamp that fills a page. Pairs of opposite matchers divide its streams until each part fits. */
  async #readTimestamp(query: string, timeNs: bigint, first: TimedBatch<LokiRecord>): Promise<LokiRecord[]> {
    const parts: LokiRecord[][] = [];
    const pending = [{ matchers: [] as string[], batch: first }];
    let splits = 0;
    for (let part = pending.pop(); part !== undefined; part = pending.pop()) {
      const { matchers, batch } = part;
      const maySplit = batch.isFull && splits++ < MAX_SPLITS && `${matchers}`.length < MAX_MATCHER_CHARS;
      const halves = maySplit ? oppositeMatchers(batch.rows, matchers) : [];
      for (const half of halves) {
        const narrowed = query.replace('{', () => `{${[...matchers, half].join(',')},`);
        pending.push({
          matchers: [...matchers, half],
          batch: await this.#query(narrowed, timeNs, timeNs + 1n),
        });
      }
      if (halves.length > 0) continue;
      parts.push(batch.rows);
      if (batch.isFull)
        this.#missing.push({
          what: `records at ${formatNanos(timeNs)} beyond the first ${batch.rows.length} of ${batch.rows[0]?.streamKey.slice(0, 200)}`,
          why: 'Loki cannot page within one timestamp. Divide the fetch with line filters, such as |= "text" and != "text".',
        });
    }
    return parts.flat().sort(compareRows);
  }

  /** One request, repeated with a lower limit if the server refuses its size. */
  async #query(query: string, startNs: bigint, endNs: bigint): Promise<TimedBatch<LokiRecord>> {
    const limit = this.#limit;
    let json: unknown;
    try {
      json = await this.#http.json({
        path: '/loki/api/v1/query_range',
        query: { query, start: `${startNs}`, end: `${endNs}`, limit: `${limit}`, direction: 'forward' },
        mayShrink: true,
      });
    } catch (error) {
      const body = error instanceof HttpError ? error.body : '';
      const isTooLarge = error instanceof ResponseTooLarge || PAGE_TOO_LARGE.test(body);
      const lower = isTooLarge ? Math.floor(limit / 2) : Number(ENTRY_LIMIT.exec(body)?.[1]);
      if (!(lower > 0 && lower < limit)) throw error;
      this.#limit = lower;
      return this.#query(query, startNs, endNs);
    }
    const answer = streamsSchema.safeParse(json);
    if (!answer.success) throw notLoki();
    for (const warning of answer.data.warnings ?? []) {
      const why = `Loki warned: ${warning.slice(0, 300)}`;
      if (PARTIAL.test(warning)) this.#missing.push({ what: 'some records', why });
      else this.#warnings.push(why);
    }
    const rows = answer.data.data.result.flatMap(({ stream, values }) => {
      const pairs = Object.entries(stream).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
      const streamKey = `{${pairs.sort().join(',')}}`;
      return values.map(([time, line, extra]) => ({
        timeNs: BigInt(time),
        line,
        stream,
        streamKey,
        metadata: extra?.structuredMetadata,
      }));
    });
    const inRange = rows.filter(({ timeNs }) => timeNs >= startNs && timeNs < endNs);
    const isFull = rows.length >= limit;
    if (isFull && inRange.length < rows.length)
      throw new UserError(
        'The server filled a page with records outside the requested time range, so it cannot be paged. Check whether a proxy rounds "start" and "end".',
      );
    return { rows: inRange.sort(compareRows), isFull };
  }

  #toEntry({ timeNs, line, stream, metadata }: LokiRecord): CaptureEntry {
    const all = { ...metadata, ...stream };
    // Loki's guides move the pod from the labels to the metadata, to keep the index small.
    const pod = metadata?.pod === undefined ? {} : { pod: metadata.pod };
    return recordEntry({
      timeNs,
      text: line,
      node: this.#nodeLabels.flatMap((name) => (Object.hasOwn(all, name) && all[name]) || []).join('-'),
      labels: Object.entries({ ...pod, ...stream }),
      attributes: Object.entries(metadata ?? {}),
    });
  }
}

/** Two matchers that divide the streams by the label with the most values. None if every label has been tried. */
function oppositeMatchers(rows: readonly LokiRecord[], used: readonly string[]): string[] {
  const valuesByName = new Map<string, Set<string>>();
  for (const stream of new Set(rows.map((row) => row.stream)))
    for (const [name, value] of Object.entries(stream))
      if (/^[a-zA-Z_]\w*$/.test(name)) valuesByName.getOrInsertComputed(name, () => new Set()).add(value);
  for (const [name, values] of [...valuesByName].sort(([, a], [, b]) => b.size - a.size)) {
    const half = [...values].slice(0, Math.min(Math.ceil(values.size / 2), MAX_SPLIT_VALUES));
    const pattern = JSON.stringify(
      half.map((value) => value.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')).join('|'),
    );
    const pair = [`${name}=~${pattern}`, `${name}!~${pattern}`];
    if (!pair.some((matcher) => used.includes(matcher))) return pair;
  }
  return [];
}

/** Rows of one stream and time keep the server's order. */
function compareRows(a: LokiRecord, b: LokiRecord): number {
  if (a.timeNs !== b.timeNs) return a.timeNs < b.timeNs ? -1 : 1;
  return a.streamKey === b.streamKey ? 0 : a.streamKey < b.streamKey ? -1 : 1;
}

function requireLogQuery(selector: string): void {
  if (!LOG_QUERY.test(selector))
    throw new UserError(
      `"selector" is not a log query. It must start with a stream selector in braces, such as {app="etcd"}. Of a metric query such as rate({app="etcd"}[5m]), pass only the log query inside.`,
    );
}
