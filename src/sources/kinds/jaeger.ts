/**
 * Fetches traces from Jaeger's query service, through `api/v3` or the older API of its UI. `trace-search.ts` divides
 * the time window into searches.
 */

import * as z from 'zod';
import { distinct } from '#common/collections';
import { membersOf, objectsIn, parseJson } from '#common/json';
import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import { standardEndpoint } from '../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest } from '../http.ts';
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
} from '../source.ts';
import { type FetchedSpan, formatUs, spansOfJaeger, spansOfOtlp, toHex } from './span-lines.ts';
import { type LoadedSpans, pageOfTrace, parseLimit, searchWindow, type TraceHits } from './trace-search.ts';

/** The shortest time that a search can tell apart, since some storage backends index only milliseconds. */
const UNIT_US = 1000;
const DESCRIBED_SERVICES = 10;
/** How far before a window the newest trace is sought. */
const LOOKBACK_MS = 7 * 86_400_000;
/** Jaeger traces its own searches, and so those of this fetch. */
const OWN_SERVICE = /^jaeger(?:-query|-all-in-one)?$/;
/** `word`, `"two words"`, `key=value` or `key="two words"`, and the separators after it. */
const TERM = /(?:([^\s,="]+)=)?(?:"((?:[^"\\]|\\.)*)"|([^\s,="]+))(?:[\s,]+|$)/y;
/** The names in `api/v3` of the old API's parameters. Servers ignore the spellings that they do not know. */
const V3_NAMES: Readonly<Record<string, readonly string[]>> = {
  service: ['serviceName', 'service_name'],
  operation: ['operationName', 'operation_name'],
  start: ['startTimeMin', 'start_time_min'],
  end: ['startTimeMax', 'start_time_max'],
  limit: ['searchDepth', 'search_depth', 'num_traces'],
  minDuration: ['durationMin', 'duration_min'],
  maxDuration: ['durationMax', 'duration_max'],
  tags: ['attributes'],
};
/** The warning of a query service with `max_trace_size`. Its other warnings, as on clock skew, lose nothing. */
const CUT_WARNING = /trace has more than (\d{1,12}) spans/;

const namesSchema = z.array(z.string()).nullable();
const servicesSchema = z.union([
  z.object({ services: namesSchema }).transform(({ services }) => services),
  z.object({ data: namesSchema }).transform(({ data }) => data),
  z.strictObject({}).transform(() => null),
]);

type Api = '/api/v3' | '/api';
type SearchFilters = Record<string, string>;

export const jaegerSource: SourceKind = {
  signal: 'traces',
  selectorHelp:
    'Service names (none: all services), then optionally operation=, minDuration=, maxDuration= and tags, such as: orders,payment operation="POST /charge" error=true.',
  emptyHelp:
    "Check the operation and tags, which must match one span exactly, and that the window lies within Jaeger's retention.",
  options: ['tenant', 'limit'],
  hasTraceIds: true,
  open: (config, context) => new Jaeger(config, context),
};

class Jaeger implements SourceReader {
  readonly #http: HttpClient;
  readonly #limit: number;
  #api: Api = '/api/v3';

  constructor(config: SourceConfig, context: SourceContext) {
    this.#limit = parseLimit(config.options.limit ?? '500');
    const endpoint = standardEndpoint(config, context.env, 'JAEGER', { 'x-tenant': config.options.tenant });
    this.#http = new HttpClient(endpoint, context);
  }

  async check(): Promise<string> {
    return `Jaeger, services: ${(await this.#connect()).slice(0, 12).join(', ') || 'none'}`;
  }

  async *fetch(request: FetchRequest): AsyncGenerator<FetchedPage> {
    const { services, filters } = parseSelector(request.selector);
    // Many releases ignore tags in `api/v3`, so the old API is tried first. Releases without the old API do apply them.
    const known = await this.#connect(filters.tags ? ['/api', '/api/v3'] : undefined);
    const { traceId } = request;
    if (traceId) {
      const { spans, missing } = await this.#read({ path: `/traces/${toHex(traceId) ?? 0}` });
      return yield pageOfTrace(traceId, { spans, missing: [...missing, ...findCut(traceId, spans)] });
    }
    const searches = chooseServices(services, known).map((service) => ({
      what: `traces of ${service}`,
      run: (fromUs: number, toUs: number, limit: number) =>
        this.#search({ ...filters, service, limit: `${limit}` }, fromUs, toUs),
    }));
    yield* searchWindow({ limit: this.#limit, unitUs: UNIT_US, searches }, request);
  }

  async describe({ selector, sinceMs, untilMs }: SourceQuery): Promise<SourceDescription> {
    const known = await this.#connect();
    const chosen = chooseServices(parseSelector(selector).services, known);
    const asked = chosen.slice(0, DESCRIBED_SERVICES);
    const operations = await Promise.all(
      asked.map(async (service) => {
        const answer = membersOf(
          await this.#http.json({ path: `${this.#api}/operations`, query: { service } }),
        );
        return objectsIn(answer.operations ?? answer.data).map(({ name }) => `${name}`);
      }),
    );
    // A search returns the latest traces.
    const [fromUs, toUs] = [(sinceMs - LOOKBACK_MS) * 1000, Math.max(untilMs, Date.now()) * 1000];
    const latest = await Promise.all(
      asked.map((service) => this.#search({ service, limit: '1' }, fromUs, toUs)),
    ).catch(() => []);
    const newestMs = Math.max(...latest.flatMap(({ hits }) => hits.map(({ startUs }) => startUs / 1000)));
    const isAll = asked.length === chosen.length;
    return {
      labels: [
        { name: 'service', values: known.map((value) => ({ value })) },
        { name: 'operation', values: distinct(...operations).map((value) => ({ value })) },
      ],
      newestMs: newestMs >= (isAll ? 0 : sinceMs) ? newestMs : undefined,
      warnings: [
        'Jaeger lists names for its whole retention, not for the window.',
        ...(isAll ? [] : [`Operations and the newest trace are of the first ${asked.length} services.`]),
      ],
    };
  }

  /** Chooses the first API that answers, and returns the services. An unknown path may answer with the UI's page. */
  async #connect(apis: readonly Api[] = ['/api/v3', '/api']): Promise<string[]> {
    let failure: HttpError | undefined;
    for (const api of apis) {
      const text = await this.#http.text({ path: `${api}/services` }).catch((error: unknown) => {
        if (!(error instanceof HttpError) || error.status === 429) throw error;
        if (error.status !== 404) failure = error;
        return '';
      });
      const services = servicesSchema.safeParse(parseJson(text));
      this.#api = api;
      if (services.success) return (services.data ?? []).sort();
    }
    throw failure ?? notJaeger();
  }

  async #search(filters: SearchFilters, fromUs: number, toUs: number): Promise<TraceHits> {
    const isV3 = this.#api === '/api/v3';
    const format = isV3 ? formatUs : String;
    // Backends differ in whether they include the bounds.
    const all = { ...filters, start: format(Math.max(fromUs - 1, 0)), end: format(toUs) };
    const renamed = Object.entries(all).flatMap(([name, value]) =>
      (V3_NAMES[name] ?? []).map((spelling) => [`query.${spelling}`, value]),
    );
    const query = isV3 ? Object.fromEntries(renamed) : all;
    const { spans, missing } = await this.#read({ path: '/traces', query, mayShrink: true });
    const hits = [...Map.groupBy(spans, ({ traceId }) => traceId)].map(([id, traceSpans]) => ({
      id,
      startUs: traceSpans.reduce((us, { startUs }) => Math.min(us, startUs), Infinity),
      load: () => ({ spans: traceSpans, missing: findCut(id, traceSpans) }),
    }));
    return { hits, missing };
  }

  /** Older releases of `api/v3` answer with one document a line, and with none if nothing matches. */
  async #read(call: HttpRequest): Promise<LoadedSpans> {
    const text = await this.#http.text({ ...call, path: this.#api + call.path }).catch((error: unknown) => {
      if (error instanceof HttpError && /no traces found|trace not found/i.test(error.body)) return '';
      throw error;
    });
    const whole = parseJson(text);
    const documents = (whole ? [whole] : text.split('\n').filter(Boolean).map(parseJson)).map(membersOf);
    if (documents.some((answer) => !('result' in answer || 'data' in answer || 'error' in answer)))
      throw notJaeger();
    return {
      spans: documents.flatMap(({ result, data }) =>
        result ? spansOfOtlp(membersOf(result).resourceSpans) : objectsIn(data).flatMap(spansOfJaeger),
      ),
      missing: documents
        .flatMap(({ error, errors }) => objectsIn(errors ?? [error]))
        .map(({ traceID, msg, message }) => ({
          what: traceID ? `trace ${traceID}` : 'some traces',
          why: `Jaeger reported: ${`${msg ?? message}`.slice(0, 300)}`,
        })),
    };
  }
}

/**
 * Reports a trace that Jaeger cut short. Its warning is an attribute of one span, or in the old API among a span's
 * `warnings`.
 */
function findCut(id: string, spans: readonly FetchedSpan[]): Missing[] {
  for (const { record } of spans) {
    const marked = objectsIn(record.attributes ?? record.tags).find(({ key }) => key === '@jaeger@warnings');
    const kept = CUT_WARNING.exec(JSON.stringify([record.warnings, marked?.value]))?.[1];
    if (kept === undefined) continue;
    const why = `Jaeger cut the trace after ${kept} spans. Raise max_trace_size of its query service.`;
    return [{ what: `spans of trace ${id}`, why }];
  }
  return [];
}

function parseSelector(selector: string): { services: string[]; filters: SearchFilters } {
  const text = selector.trim();
  const services = new Set<string>();
  const filters: SearchFilters = {};
  const tags = new Map<string, string>();
  for (let at = 0; at < text.length; at = TERM.lastIndex) {
    TERM.lastIndex = at;
    const match = TERM.exec(text);
    if (match === null)
      throw new UserError(
        `"selector" cannot be read from character ${at + 1}. Put values with spaces, commas or = in double quotes. ${jaegerSource.selectorHelp}`,
      );
    const [, key = 'service', quoted, word] = match;
    const value = word ?? quoted?.replace(/\\(.)/g, '$1') ?? '';
    const isFilter = ['operation', 'minDuration', 'maxDuration'].includes(key);
    if (isFilter ? key in filters : tags.has(key))
      throw new UserError(`"selector" has ${key}= twice. Jaeger takes one value; fetch each on its own.`);
    if (key === 'service') services.add(value);
    else if (isFilter) filters[key] = value;
    else tags.set(key, value);
  }
  if (tags.size > 0) filters.tags = JSON.stringify(Object.fromEntries(tags));
  return { services: [...services], filters };
}

/** Jaeger answers a search for an unknown service with an empty success. */
function chooseServices(wanted: string[], known: readonly string[]): string[] {
  const unknown = wanted.find((service) => !known.includes(service));
  if (unknown !== undefined) throw new UnknownName(`Jaeger has no service "${unknown.slice(0, 100)}".`);
  return wanted.length > 0 ? wanted : known.filter((name) => !OWN_SERVICE.test(name));
}

function notJaeger(): UserError {
  return new UserError(
    "The answer is not that of Jaeger's query service. Check that the source's URL is the address of the Jaeger UI, usually on port 16686.",
  );
}
