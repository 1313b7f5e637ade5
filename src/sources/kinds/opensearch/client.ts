/**
 * Sends the requests to OpenSearch or Elasticsearch, and hides what differs between the two. A fetch reads from a point
 * in time, a view of the indices that does not change while it is paged through.
 */

import { unescape as percentDecode } from 'node:querystring';
import { z } from 'zod';
import { parseJson } from '#common/json';
import { counted, countedOf } from '#common/plural';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import { endpointOf, type LoginVariables } from '../../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest } from '../../http.ts';
import { type Environment, type SourceConfig, type SourceContext, UnknownName } from '../../source.ts';
import { allows, streamOf } from './index-names.ts';

/** Where the common collectors write by default. */
const DEFAULT_INDEX = 'logs-*,filebeat-*,logstash-*,fluent*,ss4o_logs-*,otel-logs*';
const TIME_FIELDS = ['@timestamp', 'timestamp', 'time', 'Timestamp', 'observedTimestamp'];
const KEEP_ALIVE = '2m';
const MAX_LISTED = 5;
/** The longest list of index names in a URL, since a request line may have only 4 KiB. */
const MAX_INDEX_CHARS = 3000;

interface Product {
  name: string;
  /** The first version with all that a fetch needs. */
  minimum: readonly [major: number, minor: number];
  openPath: string;
  /** The parameters that keep the shards that answer and, if the version can, leave out those outside a filter. */
  open(version: string, filter: object): Pick<HttpRequest, 'query' | 'body'>;
  close(id: string): Pick<HttpRequest, 'path' | 'body'>;
  /** The second sort key. OpenSearch has `_shard_doc` only from 3.3 on, and sorting by `_id` can fill the server's heap. */
  tiebreaker: string;
}

const OPENSEARCH: Product = {
  name: 'OpenSearch',
  minimum: [2, 4],
  openPath: '_search/point_in_time',
  open: () => ({ query: { allow_partial_pit_creation: 'true' } }),
  close: (id) => ({ path: '/_search/point_in_time', body: { pit_id: [id] } }),
  tiebreaker: '_doc',
};

const ELASTICSEARCH: Product = {
  name: 'Elasticsearch',
  minimum: [7, 12],
  openPath: '_pit',
  open: (version, filter) => ({
    ...(isAtLeast(version, [8, 12]) && { body: { index_filter: filter } }),
    ...(isAtLeast(version, [8, 16]) && { query: { allow_partial_search_results: 'true' } }),
  }),
  close: (id) => ({ path: '/_pit', body: { id } }),
  tiebreaker: '_shard_doc',
};

const Root = z.object({
  version: z.object({ number: z.string(), distribution: z.string().optional() }),
  tagline: z.string().optional(),
});

const FieldCaps = z.object({
  indices: z.array(z.string()),
  fields: z.record(z.string(), z.record(z.string(), z.object({ indices: z.array(z.string()).optional() }))),
});

const Cause = z.object({ type: z.string(), reason: z.string().nullish() });
const SearchError = z.object({
  error: Cause.extend({ root_cause: z.array(Cause).optional(), caused_by: Cause.optional() }),
});

const Shards = z.object({
  total: z.number(),
  successful: z.number(),
  failed: z.number().default(0),
  failures: z.array(z.object({ index: z.string().nullish(), reason: Cause.optional() })).optional(),
});

const Opened = z.union([
  z.object({ pit_id: z.string(), _shards: Shards.optional() }),
  z.object({ id: z.string(), _shards: Shards.optional() }),
]);

const SearchHit = z.object({
  _index: z.string(),
  _id: z.string(),
  _source: z.custom<object>((value) => typeof value === 'object' && value !== null).optional(),
  /** Milliseconds, and the tiebreaker. */
  sort: z.tuple([z.number(), z.number()]),
});
export type SearchHit = z.infer<typeof SearchHit>;

const Buckets = z.array(z.object({ key: z.coerce.string(), doc_count: z.number() }));

const Result = z.object({
  terminated_early: z.boolean().optional(),
  aggregations: z.record(z.string(), z.object({ buckets: Buckets })).optional(),
  pit_id: z.string().optional(),
  timed_out: z.boolean(),
  _shards: Shards,
  _clusters: z.object({ total: z.number(), successful: z.number() }).optional(),
  hits: z.object({ total: z.object({ value: z.number() }).optional(), hits: z.array(SearchHit) }),
});

/** The indices of a source and their time field. */
interface IndexLayout {
  indices: string[];
  timeField: string;
  warnings: string[];
}

/** The answer to a search, with its size and the shards or clusters that did not contribute. */
type SearchAnswer = Omit<z.infer<typeof Result>, 'hits'> &
  z.infer<typeof Result>['hits'] & { chars: number; missing: Missing[] };

/** A view of the indices that does not change while it is open. */
export interface PointInTime {
  tiebreaker: string;
  search(body: object): Promise<SearchAnswer>;
  /** Never throws: the server also closes the view itself after `KEEP_ALIVE`. */
  close(): Promise<void>;
}

export class SearchClient {
  readonly index: string;
  readonly #http: HttpClient;
  readonly #timeField: string | undefined;
  readonly #isScoped: boolean;

  /** @throws UnknownName if the configured pattern does not cover the scope */
  constructor(config: SourceConfig, context: SourceContext, scope?: string) {
    const { options } = config;
    const endpoint = endpointOf(config, context.env, variablesOf(config.kind, context.env));
    const { url, index } = options.index
      ? { url: endpoint.url, index: options.index }
      : splitIndex(endpoint.url);
    if (scope && !scope.split(',').every((name) => allows(index, name)))
      throw new UnknownName(`"scope" must be an index or a pattern within the source's own, '${index}'.`);
    const excluded = scope?.includes('*') ? index.split(',').filter((part) => part.startsWith('-')) : [];
    this.index = scope ? [scope, ...excluded].join(',') : index;
    this.#isScoped = Boolean(scope);
    this.#timeField = options.time;
    context.identify(`index ${index}`);
    this.#http = new HttpClient({ ...endpoint, url }, context);
  }

  /** The product and its version. Undefined if the user may only read indices. */
  async identify(): Promise<{ product: Product; version: string } | undefined> {
    let root: z.infer<typeof Root>;
    try {
      root = parse(Root, await this.#http.text({ path: '/' }));
    } catch (error) {
      if (error instanceof HttpError && (error.status === 403 || error.status === 404)) return undefined;
      throw error;
    }
    const { number, distribution } = root.version;
    // In its compatibility mode, OpenSearch claims to be Elasticsearch 7.10.2 in all but its tagline.
    if (!distribution && root.tagline?.includes('OpenSearch')) return { product: OPENSEARCH, version: '' };
    const product = distribution === 'opensearch' ? OPENSEARCH : ELASTICSEARCH;
    if (!isAtLeast(number, product.minimum))
      throw new UserError(
        `The server is ${product.name} ${number}. Version ${product.minimum.join('.')} or later is needed, for its point-in-time search.`,
      );
    return { product, version: number };
  }

  /** @throws UserError if no index fits, or none has a date in the time field */
  async layout(): Promise<IndexLayout> {
    const candidates = this.#timeField ? [this.#timeField] : TIME_FIELDS;
    const { indices, fields } = await this.#fieldCaps(candidates.join(','));
    if (indices.length === 0) throw this.#noIndex();
    for (const name of candidates) {
      const { date, date_nanos, unmapped, ...others } = (Object.hasOwn(fields, name) && fields[name]) || {};
      if (!date && !date_nanos) continue;
      const conflicts = Object.values(others).flatMap((type) => type.indices ?? []);
      if (conflicts.length > 0)
        throw new UserError(
          `The field '${name}' is not a date in these indices: ${listAndCount(conflicts, MAX_LISTED)}. Leave them out of the source's index pattern.`,
        );
      const skipped = unmapped?.indices ?? [];
      const warning = `Not searched, because they have no field '${name}': ${listAndCount(skipped, MAX_LISTED)}.`;
      return { indices, timeField: name, warnings: skipped.length > 0 ? [warning] : [] };
    }
    throw new UserError(
      `No index in '${this.index}' has a field of type date among: ${candidates.join(', ')}. Name it in the source: NAME=opensearch:URL#time=FIELD.`,
    );
  }

  /** The fields that are keywords in every index that has them. */
  async keywords(): Promise<string[]> {
    const { fields } = await this.#fieldCaps('*');
    return Object.entries(fields).flatMap(([name, types]) =>
      Object.keys(types).every((type) => /^(?:constant_)?keyword$/.test(type)) ? name : [],
    );
  }

  async #fieldCaps(fields: string, filter?: object): Promise<z.infer<typeof FieldCaps>> {
    const text = await this.#send({
      path: `/${encodeURIComponent(this.index)}/_field_caps`,
      query: {
        fields,
        include_unmapped: `${fields !== '*'}`,
        allow_no_indices: `${this.index === DEFAULT_INDEX}`,
      },
      ...(filter && { body: { index_filter: filter } }),
    });
    return parse(FieldCaps, text);
  }

  /** One search of the indices, or of the point in time that the body names. Shards that fail are missing. */
  async search(body: object, onPitId?: (id: string) => void): Promise<SearchAnswer> {
    const path = 'pit' in body ? '/_search' : `/${encodeURIComponent(this.index)}/_search`;
    const query = { allow_partial_search_results: 'true' };
    const text = await this.#send({ path, query, body, mayShrink: true });
    const result = parse(Result, text);
    if (result.pit_id) onPitId?.(result.pit_id);
    return { ...result, ...result.hits, chars: text.length, missing: missingIn(result) };
  }

  /**
   * Opens the indices that have documents in a range, since a node holds few shards open. Undefined if none has.
   * An alias is opened whole, because its indices alone would lack its filter.
   */
  async openPointInTime(timeField: string, range: object): Promise<PointInTime | undefined> {
    const { indices } = await this.#fieldCaps(timeField, range);
    if (indices.length === 0) return undefined;
    const canName =
      `${indices}`.length < MAX_INDEX_CHARS && indices.every((name) => allows(this.index, streamOf(name)));
    const { product, version = '' } = (await this.identify()) ?? {};
    const open = (assumed: Product): Promise<PointInTime> =>
      this.#open(assumed, canName ? indices.join(',') : this.index, assumed.open(version, range));
    return open(product ?? OPENSEARCH).catch((error: unknown) => {
      if (!product && error instanceof HttpError && [400, 404, 405].includes(error.status))
        return open(ELASTICSEARCH);
      throw error;
    });
  }

  async #open(
    product: Product,
    index: string,
    call: Pick<HttpRequest, 'query' | 'body'>,
  ): Promise<PointInTime> {
    const path = `/${encodeURIComponent(index)}/${product.openPath}`;
    const query = { keep_alive: KEEP_ALIVE, ...call.query };
    const opened = parse(Opened, await this.#send({ ...call, method: 'POST', path, query }));
    let id = 'id' in opened ? opened.id : opened.pit_id;
    const close = async (): Promise<void> => {
      await this.#http.text({ method: 'DELETE', ...product.close(id), isCleanup: true }).catch(() => '');
    };
    const search = async (body: object): Promise<SearchAnswer> => {
      const unopened = opened._shards ? missingShards(opened._shards) : [];
      const batch = await this.search({ ...body, pit: { id, keep_alive: KEEP_ALIVE } }, (renewed) => {
        id = renewed;
      });
      return { ...batch, missing: batch.missing.length > 0 ? batch.missing : unopened };
    };
    return { tiebreaker: product.tiebreaker, search, close };
  }

  /** Puts the cause that the server names in place of its long JSON error. */
  async #send(call: HttpRequest): Promise<string> {
    try {
      return await this.#http.text(call);
    } catch (error) {
      if (!(error instanceof HttpError) || error.status === 401 || error.status === 403) throw error;
      const refusal = SearchError.safeParse(parseJson(error.body)).data?.error;
      if (!refusal) throw error;
      const cause = refusal.root_cause?.[0] ?? refusal.caused_by ?? refusal;
      if (cause.type === 'index_not_found_exception') throw this.#noIndex(cause.reason);
      const message = /^(?:query_shard|parse)_exception$/.test(cause.type)
        ? rejectedSelector(describeCause(cause))
        : `The server answered HTTP ${error.status} (${error.status === 429 ? 'too many requests; ' : ''}${describeCause(cause)}).`;
      throw new HttpError(message, error.status, error.body);
    }
  }

  #noIndex(reason?: string | null): UserError {
    if (this.#isScoped) return new UnknownName(`No index fits the "scope" '${this.index}'.`);
    return new UserError(
      `No index fits '${this.index}'${reason ? ` (${reason.slice(0, 200)})` : ''}. Name an index, alias, data stream or pattern in the source: NAME=opensearch:URL#index=PATTERN.`,
    );
  }
}

/** What an answer lacks. A search with failed shards, skipped clusters or a timeout can have HTTP status 200. */
function missingIn({ _shards, _clusters, timed_out }: z.infer<typeof Result>): Missing[] {
  if (timed_out)
    throw new HttpError('The search timed out on the server. Narrow "selector" or the time window.', 504, '');
  const missing = missingShards(_shards);
  if (_clusters && _clusters.successful < _clusters.total) {
    const what = `documents of ${countedOf(_clusters.total - _clusters.successful, _clusters.total, 'cluster')}`;
    missing.push({ what, why: 'The search there was skipped or failed.' });
  }
  return missing;
}

function rejectedSelector(cause: string): string {
  return `The server rejects "selector" (${cause}). Expected a Lucene query, such as service.name:cart AND NOT log.level:debug; put values with / or : in double quotes.`;
}

/** @throws UserError if the selector is at fault, or a shard is only busy: its documents can still be fetched */
function missingShards({ total, successful, failed, failures = [] }: z.infer<typeof Shards>): Missing[] {
  const absent = Math.max(failed, total - successful);
  if (absent === 0) return [];
  const causes = failures.flatMap(({ reason }) => (reason ? describeCause(reason) : []));
  // If other shards were skipped, the search as a whole succeeds.
  const unparsed = causes.find((cause) => cause.includes('Failed to parse query'));
  if (unparsed) throw new UserError(rejectedSelector(unparsed));
  const busy = causes.find((cause) => /rejected_execution|circuit_breaking/.test(cause));
  if (busy) throw new HttpError(`A shard answered 429 (too many requests; ${busy}).`, 429, busy);
  const indices = [...new Set(failures.flatMap(({ index }) => index ?? []))];
  const what = `any documents in ${counted(absent, 'shard')}${indices.length > 0 ? ` of ${listAndCount(indices, MAX_LISTED)}` : ''}`;
  const why = `No answer came from there${causes[0] ? ` (${causes[0]})` : ''}. Check the cluster's health.`;
  return [{ what, why }];
}

function isAtLeast(version: string, [major, minor]: readonly [number, number]): boolean {
  const [ownMajor = 0, ownMinor = 0] = version.split('.').map(Number);
  return (ownMajor - major || ownMinor - minor) >= 0;
}

function describeCause({ type, reason }: z.infer<typeof Cause>): string {
  return (reason ? `${type}: ${reason}` : type).slice(0, 300);
}

function parse<Value>(schema: z.ZodType<Value>, text: string): Value {
  const parsed = schema.safeParse(parseJson(text));
  if (parsed.success) return parsed.data;
  throw new UserError(
    `The server's answer is not that of OpenSearch or Elasticsearch. Check that the URL is the cluster's and not that of Dashboards or Kibana. It starts with: ${text.slice(0, 200).replace(/\s+/g, ' ')}`,
  );
}

/** The variables of both products, those of the source's kind first. */
function variablesOf(kind: string, env: Environment): [LoginVariables, LoginVariables] {
  const opensearch: LoginVariables = {
    kind: 'opensearch',
    url: env.OPENSEARCH_ENDPOINT || '',
    user: env.OPENSEARCH_USER,
    password: env.OPENSEARCH_PASSWORD,
    caFile: env.OPENSEARCH_CA_CERT,
    credentialVariables: 'OPENSEARCH_USER and OPENSEARCH_PASSWORD',
  };
  const elasticsearch: LoginVariables = {
    kind: 'elasticsearch',
    url: env.ES_URL || '',
    user: env.ES_USERNAME,
    password: env.ES_PASSWORD,
    token: env.ES_API_KEY,
    tokenScheme: 'ApiKey',
    caFile: env.ES_CA_CERT,
    credentialVariables: 'ES_API_KEY, or ES_USERNAME and ES_PASSWORD',
  };
  return kind === 'elasticsearch' ? [elasticsearch, opensearch] : [opensearch, elasticsearch];
}

/** The last segment of a URL's path is the index. */
function splitIndex(address: string): { url: string; index: string } {
  if (!URL.canParse(address)) return { url: address, index: DEFAULT_INDEX };
  const url = new URL(address);
  const segments = url.pathname.split('/').filter((segment) => segment !== '');
  const index = percentDecode(segments.pop() ?? DEFAULT_INDEX);
  url.pathname = segments.join('/');
  return { url: url.href, index };
}
