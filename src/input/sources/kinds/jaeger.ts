/**
 * Traces from Jaeger's query service. A search returns at most `limit` traces and does not say whether there are more,
 * so the window is divided until every search stays below the limit.
 */

import * as z from 'zod';
import { highestFirst } from '../../../common/counting.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { UserError } from '../../../common/user-error.ts';
import type { Entry, Missing } from '../../captures/entry.ts';
import { formatNanos } from '../../captures/log-entry.ts';
import { endpointOf, standardVariables } from '../endpoint.ts';
import { HttpClient, ResponseTooLarge } from '../http.ts';
import type {
  Cursor,
  FetchRequest,
  Page,
  Source,
  SourceConfig,
  SourceContext,
  SourceKind,
} from '../source.ts';

const DEFAULT_LIMIT = 500;
/** Some storage backends index milliseconds, so a shorter part gets a higher limit instead. */
const MIN_PART_US = 1000;
const BURST_FACTOR = 10;
const PAGE_SPANS = 4000;
/** A trace is remembered this long after its last span starts, for backends that round or adjust times. */
const MARGIN_US = 1_000_000;
const MAX_CURSOR_TRACES = 10_000;
/** Jaeger traces its own searches, and so those of this fetch. */
const OWN_SERVICE = /^jaeger(?:-query|-all-in-one)?$/;
/** Process tags that would be repeated on every span and say nothing about a failure. */
const RUNTIME_TAG = /^(?:telemetry|os|process)\./;
const ERROR_TEXT_KEYS = ['otel.status_description', 'exception.message', 'error.message', 'error.object'];
/** `word`, `"two words"`, `key=value` or `key="two words"`, and the separators after it. */
const TERM = /(?:([^\s,="]+)=)?(?:"((?:[^"\\]|\\.)*)"|([^\s,="]+))(?:[\s,]+|$)/y;

const tagsSchema = z.array(z.looseObject({ key: z.string(), value: z.unknown() })).nullish();
const processSchema = z.object({ serviceName: z.string(), tags: tagsSchema });
const spanSchema = z.object({
  traceID: z.string(),
  spanID: z.string(),
  operationName: z.string(),
  references: z.unknown().optional(),
  startTime: z.number().min(0).max(1e17),
  duration: z.number(),
  tags: tagsSchema,
  logs: z.array(z.looseObject({ fields: tagsSchema })).nullish(),
  processID: z.string(),
});
const traceSchema = z.object({
  traceID: z.string(),
  spans: z.array(spanSchema),
  processes: z.record(z.string(), processSchema),
});
const errorsSchema = z.array(z.object({ msg: z.string(), traceID: z.string().optional() })).nullish();
/** Most traces come once for each of their services, so each is checked only when it is new. */
const tracesSchema = z.object({
  data: z.array(z.looseObject({ traceID: z.string() })).nullable(),
  errors: errorsSchema,
});
const servicesSchema = z.object({ data: z.array(z.string()).nullable() });
const cursorSchema = z.object({
  fromUs: z.number(),
  /** The traces that were written and may be found again, each with the start of its last span. */
  written: z.array(z.tuple([z.string(), z.number()])),
  hasForgotten: z.boolean().optional(),
});

type Trace = z.infer<typeof traceSchema>;
type Span = z.infer<typeof spanSchema>;

interface Search {
  services: string[];
  /** The other parameters of the request. */
  filters: Record<string, string>;
}

/** The traces of a part of the window. */
interface Part {
  traces: Trace[];
  missing: Missing[];
  /** The size of the largest answer, as a share of the limit. */
  fill: number;
}

export const jaegerSource: SourceKind = {
  signal: 'traces',
  selectorHelp:
    'Service names (none: all services), then optionally operation=, minDuration=, maxDuration= and tags, such as: orders,payment operation="POST /charge" error=true.',
  emptyHelp:
    "Check the operation and tags, which must match one span exactly, and that the window lies within Jaeger's retention.",
  options: ['tenant', 'limit'],
  open: (config, context) => new Jaeger(config, context),
};

class Jaeger implements Source {
  readonly #http: HttpClient;
  readonly #limit: number;

  constructor(config: SourceConfig, context: SourceContext) {
    const { options } = config;
    const { env } = context;
    this.#limit = Number(options.limit ?? DEFAULT_LIMIT);
    if (!Number.isInteger(this.#limit) || this.#limit < 2)
      throw new UserError('The option "limit" must be a number of traces, at least 2, such as limit=100.');
    const endpoint = endpointOf(config, env, [standardVariables('JAEGER', env)], {
      'x-tenant': options.tenant,
    });
    this.#http = new HttpClient(endpoint, context);
  }

  async check(): Promise<string> {
    return `Jaeger, services: ${(await this.#services()).slice(0, 12).join(', ') || 'none'}`;
  }

  /** Traces are never cut, so the last one may exceed `maxRecords`. */
  async *fetch(request: FetchRequest): AsyncGenerator<Page> {
    const search = parseSelector(request.selector);
    search.services = chooseServices(search.services, await this.#services());
    const [sinceUs, untilUs] = [request.sinceMs * 1000, request.untilMs * 1000];
    const cursor = cursorSchema.parse(request.cursor ?? { fromUs: sinceUs, written: [] });
    const written = new Map(cursor.written);
    const warnings = cursor.hasForgotten ? ['Some traces may be in the capture twice.'] : [];
    let { fromUs } = cursor;
    let partUs = untilUs - fromUs;
    for (let room = request.maxRecords; fromUs < untilUs && room > 0; ) {
      const toUs = Math.min(fromUs + partUs, untilUs);
      const part = await this.#readPart(search, fromUs, toUs);
      if (part === undefined) {
        partUs = Math.max(Math.ceil((toUs - fromUs) / 4), MIN_PART_US);
        continue;
      }
      // Aims at searches that are half full.
      partUs = Math.max(Math.ceil((toUs - fromUs) * Math.min(0.5 / part.fill, 4)), MIN_PART_US);
      const traces = part.traces.filter(
        ({ traceID, spans }) =>
          !written.has(traceID) && spans.some(({ startTime }) => startTime >= sinceUs && startTime < untilUs),
      );
      do {
        const taken = takeSpans(traces, Math.min(room, PAGE_SPANS));
        for (const { traceID, spans } of taken) written.set(traceID, lastStartUs(spans));
        if (traces.length === 0) fromUs = toUs;
        for (const [id, lastUs] of written) if (lastUs < fromUs - MARGIN_US) written.delete(id);
        const entries = toEntries(taken);
        room -= entries.length;
        yield {
          entries,
          cursor: toCursor(fromUs, written),
          isLast: fromUs >= untilUs,
          missing: part.missing.splice(0),
          warnings: warnings.splice(0),
          progress: (fromUs - sinceUs) / (untilUs - sinceUs),
        };
      } while (traces.length > 0 && room > 0);
    }
  }

  async #services(): Promise<string[]> {
    const answer = servicesSchema.safeParse(await this.#http.json({ path: '/api/services' }));
    if (!answer.success) throw notJaeger();
    return (answer.data.data ?? []).sort();
  }

  /** Undefined if the part must be divided. Moves the service that is to blame to the front, to be searched first. */
  async #readPart({ services, filters }: Search, fromUs: number, toUs: number): Promise<Part | undefined> {
    const isDivisible = toUs - fromUs > MIN_PART_US;
    const limit = isDivisible ? this.#limit : this.#limit * BURST_FACTOR;
    const traces = new Map<string, Trace>();
    const missing: Missing[] = [];
    let fill = 0;
    for (const [index, service] of services.entries()) {
      // Backends differ in whether they include the bounds.
      const bounds = { start: `${Math.max(fromUs - 1, 0)}`, end: `${toUs}` };
      const found = await this.#search({ ...filters, ...bounds, service, limit: `${limit}` }).catch(
        (error: unknown) => {
          if (error instanceof ResponseTooLarge && isDivisible) return;
          throw error;
        },
      );
      const count = (found?.data?.length ?? 0) + (found?.errors?.length ?? 0);
      if (found === undefined || (count >= limit && isDivisible)) {
        services.unshift(...services.splice(index, 1));
        return undefined;
      }
      if (count >= limit)
        missing.push({
          what: `traces of ${service} beyond the first ${limit} at ${formatUs(fromUs)}`,
          why: 'Jaeger cannot page within one millisecond. Select by operation or tag, or raise the option "limit" of the source.',
        });
      for (const { msg, traceID } of found.errors?.slice(0, 5) ?? [])
        missing.push({
          what: traceID ? `trace ${traceID}` : `some traces of ${service}`,
          why: `Jaeger reported: ${msg.slice(0, 300)}`,
        });
      for (const given of found.data ?? []) {
        if (traces.has(given.traceID)) continue;
        const trace = traceSchema.safeParse(given);
        if (!trace.success) throw notJaeger();
        traces.set(given.traceID, trace.data);
      }
      fill = Math.max(fill, count / this.#limit);
    }
    const firstUs = ({ spans }: Trace): number => spans[0]?.startTime ?? 0;
    for (const { spans } of traces.values()) spans.sort((a, b) => a.startTime - b.startTime);
    return { traces: [...traces.values()].sort((a, b) => firstUs(a) - firstUs(b)), missing, fill };
  }

  async #search(query: Record<string, string>): Promise<z.infer<typeof tracesSchema>> {
    const answer = tracesSchema.safeParse(await this.#http.json({ path: '/api/traces', query }));
    if (!answer.success) throw notJaeger();
    return answer.data;
  }
}

function parseSelector(selector: string): Search {
  const text = selector.trim();
  const services = new Set<string>();
  const filters: Record<string, string> = {};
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
  if (unknown === undefined)
    return wanted.length > 0 ? wanted : known.filter((name) => !OWN_SERVICE.test(name));
  throw new UserError(
    `Jaeger has no service "${unknown.slice(0, 100)}". Its services: ${listAndCount(known, 40) || 'none'}.`,
  );
}

/** Removes and returns the first traces, until they have `spans` spans or more. */
function takeSpans(traces: Trace[], spans: number): Trace[] {
  let count = 0;
  for (let left = spans; left > 0 && count < traces.length; count++) left -= traces[count]?.spans.length ?? 0;
  return traces.splice(0, count);
}

function lastStartUs(spans: readonly Span[]): number {
  return spans.at(-1)?.startTime ?? 0;
}

function toCursor(fromUs: number, written: ReadonlyMap<string, number>): Cursor {
  if (written.size <= MAX_CURSOR_TRACES) return { fromUs, written: [...written] };
  const latest = highestFirst(written).slice(0, MAX_CURSOR_TRACES);
  return { fromUs, written: latest, hasForgotten: true };
}

/**
 * One line a span, in the file of its service. A line is a Jaeger span with its process inline, which the trace reader
 * takes, after a time, a level and a message, which make it a log record too.
 */
function toEntries(traces: readonly Trace[]): Entry[] {
  const spans = traces.flatMap(({ spans, processes }) => spans.map((span) => ({ span, processes })));
  spans.sort((a, b) => a.span.startTime - b.span.startTime);
  return spans.map(({ span, processes }) => {
    const { processID, logs, ...rest } = span;
    const service = processes[processID]?.serviceName ?? 'unknown';
    const tags = processes[processID]?.tags?.filter(({ key }) => !RUNTIME_TAG.test(key));
    const failure = describeFailure(span);
    const line = {
      time: formatUs(span.startTime),
      level: failure === undefined ? 'info' : 'error',
      service,
      msg: `${span.operationName}${failure ?? ''}`,
      duration_ms: span.duration / 1000,
      ...rest,
      ...(logs?.length && { logs }),
      process: { serviceName: service, tags },
    };
    return { file: [`${service}.jsonl`], text: JSON.stringify(line) };
  });
}

/** What follows the operation in the message of a failed span. */
function describeFailure({ tags, logs }: Span): string | undefined {
  const own = new Map(tags?.map(({ key, value }) => [key, String(value)]));
  const status = own.get('http.response.status_code') ?? own.get('http.status_code');
  const isServerError = Number(status) >= 500;
  if (own.get('error') !== 'true' && own.get('otel.status_code') !== 'ERROR' && !isServerError)
    return undefined;
  const logged = new Map(
    logs?.flatMap(({ fields }) => fields ?? []).map(({ key, value }) => [key, String(value)]),
  );
  const text =
    ERROR_TEXT_KEYS.map((key) => own.get(key) ?? logged.get(key)).find(Boolean) ??
    logged.get('message') ??
    (status && `HTTP ${status}`);
  return text ? ` failed: ${text}` : ' failed';
}

function formatUs(timeUs: number): string {
  return `${formatNanos(BigInt(Math.round(timeUs)) * 1000n).slice(0, -4)}Z`;
}

function notJaeger(): UserError {
  return new UserError(
    "The answer is not that of Jaeger's query service. Check that the source's URL is the address of the Jaeger UI, usually on port 16686.",
  );
}
