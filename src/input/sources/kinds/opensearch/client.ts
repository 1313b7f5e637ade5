/** The requests to OpenSearch or Elasticsearch, and what differs between the two. */

import { unescape as percentDecode } from 'node:querystring';
import { z } from 'zod';
import { parseJson } from '../../../../common/json.ts';
import { counted, countedOf } from '../../../../common/plural.ts';
import { UserError } from '../../../../common/user-error.ts';
import { endpointOf, type Variables } from '../../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest } from '../../http.ts';
import type { Environment, SourceConfig, SourceContext } from '../../source.ts';

/** Where the common collectors write by default. */
const DEFAULT_INDEX = 'logs-*,filebeat-*,logstash-*,fluent*,ss4o_logs-*,otel-logs*';
const TIME_FIELDS = ['@timestamp', 'timestamp', 'time', 'Timestamp', 'observedTimestamp'];
const KEEP_ALIVE = '2m';

interface Product {
  name: string;
  /** The first version with all that a fetch needs. */
  minimum: readonly [major: number, minor: number];
  openPath: string;
  openQuery: Readonly<Record<string, string>>;
  close(id: string): Pick<HttpRequest, 'path' | 'body'>;
  /** The second sort key. OpenSearch has `_shard_doc` only from 3.3 on, and sorting by `_id` can fill the server's heap. */
  tiebreaker: string;
}

const OPENSEARCH: Product = {
  name: 'OpenSearch',
  minimum: [2, 4],
  openPath: '_search/point_in_time',
  openQuery: { allow_partial_pit_creation: 'false' },
  close: (id) => ({ path: '/_search/point_in_time', body: { pit_id: [id] } }),
  tiebreaker: '_doc',
};

const ELASTICSEARCH: Product = {
  name: 'Elasticsearch',
  minimum: [7, 12],
  openPath: '_pit',
  openQuery: {},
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
const Refusal = z.object({
  error: Cause.extend({ root_cause: z.array(Cause).optional(), caused_by: Cause.optional() }),
});

const Shards = z.object({
  total: z.number(),
  successful: z.number(),
  failed: z.number().default(0),
  failures: z.array(z.object({ reason: Cause.optional() })).optional(),
});

const Opened = z.union([
  z.object({ pit_id: z.string(), _shards: Shards.optional() }),
  z.object({ id: z.string(), _shards: Shards.optional() }),
]);

const Hit = z.object({
  _index: z.string(),
  _id: z.string(),
  _source: z.custom<object>((value) => typeof value === 'object' && value !== null).optional(),
  /** Milliseconds, and the tiebreaker. */
  sort: z.tuple([z.number(), z.number()]),
});
export type Hit = z.infer<typeof Hit>;

const Result = z.object({
  pit_id: z.string().optional(),
  timed_out: z.boolean(),
  _shards: Shards,
  _clusters: z.object({ total: z.number(), successful: z.number() }).optional(),
  hits: z.object({ total: z.object({ value: z.number() }).optional(), hits: z.array(Hit) }),
});

/** The indices of a source and their time field. */
export interface Layout {
  indices: number;
  timeField: string;
  warnings: string[];
}

export interface Batch {
  hits: Hit[];
  /** Set if the search asked for it. */
  total: number | undefined;
  chars: number;
}

/** A view of the indices that does not change while it is open. */
export interface PointInTime {
  tiebreaker: string;
  /** @throws UserError unless every shard answered in full */
  search(body: object): Promise<Batch>;
  /** Never throws: the server also closes it after a short while. */
  close(): Promise<void>;
}

export class SearchClient {
  readonly index: string;
  readonly #http: HttpClient;

  constructor(config: SourceConfig, context: SourceContext) {
    const { options } = config;
    const endpoint = endpointOf(config, context.env, variablesOf(config.kind, context.env));
    const { url, index } = options.index
      ? { url: endpoint.url, index: options.index }
      : splitIndex(endpoint.url);
    this.index = index;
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
    const [major = 0, minor = 0] = number.split('.').map(Number);
    if ((major - product.minimum[0] || minor - product.minimum[1]) < 0)
      throw new UserError(
        `The server is ${product.name} ${number}. Version ${product.minimum.join('.')} or later is needed, for its point-in-time search.`,
      );
    return { product, version: number };
  }

  /** @throws UserError if no index fits, or none has a date in the time field */
  async describe(timeField?: string): Promise<Layout> {
    const candidates = timeField ? [timeField] : TIME_FIELDS;
    const { indices, fields } = parse(
      FieldCaps,
      await this.#send({
        path: `/${encodeURIComponent(this.index)}/_field_caps`,
        query: {
          fields: candidates.join(','),
          include_unmapped: 'true',
          allow_no_indices: `${this.index === DEFAULT_INDEX}`,
        },
      }),
    );
    if (indices.length === 0) throw this.#noIndex();
    for (const name of candidates) {
      const { date, date_nanos, unmapped, ...others } = (Object.hasOwn(fields, name) && fields[name]) || {};
      if (!date && !date_nanos) continue;
      const conflicts = Object.values(others).flatMap((type) => type.indices ?? []);
      if (conflicts.length > 0)
        throw new UserError(
          `The field '${name}' is not a date in these indices: ${listed(conflicts)}. Leave them out of the source's index pattern.`,
        );
      const skipped = unmapped?.indices ?? [];
      const warning = `Not searched, because they have no field '${name}': ${listed(skipped)}.`;
      return { indices: indices.length, timeField: name, warnings: skipped.length > 0 ? [warning] : [] };
    }
    throw new UserError(
      `No index in '${this.index}' has a field of type date among: ${candidates.join(', ')}. Name it in the source: NAME=opensearch:URL#time=FIELD.`,
    );
  }

  async openPointInTime(): Promise<PointInTime> {
    const known = (await this.identify())?.product;
    if (known) return this.#open(known);
    return this.#open(OPENSEARCH).catch((error: unknown) => {
      const isOtherProduct = error instanceof HttpError && [400, 404, 405].includes(error.status);
      if (isOtherProduct) return this.#open(ELASTICSEARCH);
      throw error;
    });
  }

  async #open(product: Product): Promise<PointInTime> {
    const opened = parse(
      Opened,
      await this.#send({
        method: 'POST',
        path: `/${encodeURIComponent(this.index)}/${product.openPath}`,
        query: { keep_alive: KEEP_ALIVE, ...product.openQuery },
      }),
    );
    let id = 'id' in opened ? opened.id : opened.pit_id;
    const close = async (): Promise<void> => {
      await this.#http.text({ method: 'DELETE', ...product.close(id), isCleanup: true }).catch(() => '');
    };
    const failure = opened._shards && shardFailure(opened._shards);
    if (failure) {
      await close();
      throw failure;
    }
    const search = async (body: object): Promise<Batch> => {
      const text = await this.#send({
        path: '/_search',
        query: { allow_partial_search_results: 'false' },
        body: { ...body, pit: { id, keep_alive: KEEP_ALIVE } },
      });
      const result = parse(Result, text);
      id = result.pit_id ?? id;
      requireWhole(result);
      return { hits: result.hits.hits, total: result.hits.total?.value, chars: text.length };
    };
    return { tiebreaker: product.tiebreaker, search, close };
  }

  /** Puts the cause that the server names in place of its long JSON error. */
  async #send(call: HttpRequest): Promise<string> {
    try {
      return await this.#http.text(call);
    } catch (error) {
      if (!(error instanceof HttpError) || error.status === 401 || error.status === 403) throw error;
      const refusal = Refusal.safeParse(parseJson(error.body)).data?.error;
      if (!refusal) throw error;
      const cause = refusal.root_cause?.[0] ?? refusal.caused_by ?? refusal;
      if (cause.type === 'index_not_found_exception') throw this.#noIndex(cause.reason);
      const message = /^(?:query_shard|parse)_exception$/.test(cause.type)
        ? `The server rejects "selector" (${describeCause(cause)}). Expected a Lucene query, such as service.name:cart AND NOT log.level:debug; put values with / or : in double quotes.`
        : `The server answered HTTP ${error.status} (${describeCause(cause)}).`;
      throw new HttpError(message, error.status, error.body);
    }
  }

  #noIndex(reason?: string | null): UserError {
    return new UserError(
      `No index fits '${this.index}'${reason ? ` (${reason.slice(0, 200)})` : ''}. Name an index, alias, data stream or pattern in the source: NAME=opensearch:URL#index=PATTERN.`,
    );
  }
}

/** A search with failed shards, skipped clusters or a timeout can have HTTP status 200. */
function requireWhole({ _shards, _clusters, timed_out }: z.infer<typeof Result>): void {
  const failure = shardFailure(_shards);
  if (failure) throw failure;
  if (timed_out)
    throw new UserError('The search timed out on the server. Narrow "selector" or the time window.');
  if (_clusters && _clusters.successful < _clusters.total)
    throw new UserError(
      `${countedOf(_clusters.total - _clusters.successful, _clusters.total, 'cluster')} did not answer in full. Try again later.`,
    );
}

function shardFailure({
  total,
  successful,
  failed,
  failures,
}: z.infer<typeof Shards>): UserError | undefined {
  const absent = Math.max(failed, total - successful);
  if (absent === 0) return undefined;
  const cause = failures?.[0]?.reason;
  return new UserError(
    `${countedOf(absent, total, 'shard')} did not answer${cause ? ` (${describeCause(cause)})` : ''}. Check the cluster's health.`,
  );
}

function describeCause({ type, reason }: z.infer<typeof Cause>): string {
  return (reason ? `${type}: ${reason}` : type).slice(0, 300);
}

function listed(names: readonly string[]): string {
  const rest = names.length > 5 ? ` and ${counted(names.length - 5, 'other')}` : '';
  return `${names.slice(0, 5).join(', ')}${rest}`;
}

function parse<Value>(schema: z.ZodType<Value>, text: string): Value {
  const parsed = schema.safeParse(parseJson(text));
  if (parsed.success) return parsed.data;
  throw new UserError(
    `The server's answer is not that of OpenSearch or Elasticsearch. Check that the URL is the cluster's and not that of Dashboards or Kibana. It starts with: ${text.slice(0, 200).replace(/\s+/g, ' ')}`,
  );
}

/** The variables of both products, those of the source's kind first. */
function variablesOf(kind: string, env: Environment): [Variables, Variables] {
  const opensearch: Variables = {
    kind: 'opensearch',
    url: env.OPENSEARCH_ENDPOINT || env.OPENSEARCH_URL || '',
    user: env.OPENSEARCH_USER || env.OPENSEARCH_USERNAME,
    password: env.OPENSEARCH_PASSWORD,
    caFile: env.OPENSEARCH_CA_CERT,
    credentialVariables: 'OPENSEARCH_USER and OPENSEARCH_PASSWORD',
  };
  const elasticsearch: Variables = {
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
