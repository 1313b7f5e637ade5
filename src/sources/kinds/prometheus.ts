/**
 * Fetches metrics from Prometheus and servers with its query API, and writes them in its text format with timestamps.
 * The time window is read in parts, each sized from the samples of the part before. A series selector gives raw
 * samples, and any other expression is evaluated at regular steps.
 */

import * as z from 'zod';
import { UserError } from '#common/user-error';
import type { CaptureEntry, Missing } from '#formats/captures/entry';
import { standardEndpoint } from '../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest, ResponseTooLarge, serverSaid } from '../http.ts';
import { SliceSize } from '../slices.ts';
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
import { describeMetrics } from './prometheus-names.ts';

/** The first part is short, because nothing is known yet about the number of series. */
const FIRST_PART_MS = 60_000;
/** A part is sized to hold about `PAGE_SAMPLES`, but is at most this many times as long as the part before. */
const MAX_GROWTH = 8;
const PAGE_SAMPLES = 40_000;
/** Prometheus refuses more than 11,000 points a series. */
const MAX_STEPS = 10_000;
const DEFAULT_STEPS = 1000;
/** A step below the scrape interval only repeats values. */
const MIN_DEFAULT_STEP_MS = 15_000;

const TOO_LARGE =
  /too many samples|maximum resolution|exceed\w{0,3} the (?:limit|max)|max number of|cannot select more|timed out|timeout|deadline exceeded/i;
/** Remarks of the query engine. Other warnings come from storage that failed or cut the result. */
const REMARK = /^PromQL (?:info|warning)/;
const NODE_LABELS = [
  'pod',
  'k8s_pod_name',
  'instance',
  'node',
  'host',
  'service',
  'service_name',
  'app',
  'job',
];
const TYPES = new Set(['counter', 'gauge', 'histogram', 'summary']);
const PLAIN_NAME = /^[a-zA-Z_:][\w:]*$/;
/** A string, a comment, a number or duration, a name, or any other character. An open string runs to the end. */
const TOKEN = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|`[^`]*`?|#.*|\d[\w.]*|[a-zA-Z_:][\w:]*|\S/g;
const LABEL_LIST = /^(?:by|without|on|ignoring|group_left|group_right)$/i;
const OPERATOR = /^(?:and|or|unless|bool|offset|atan2|inf|nan)$/i;
/** Aggregations whose result is the same kind of quantity as their input. */
const SAME_QUANTITY = /^(?:sum|avg|min|max)$/i;

const answerSchema = z.object({
  status: z.literal('success'),
  warnings: z.array(z.string()).nullish(),
  infos: z.array(z.string()).nullish(),
  /** Set by VictoriaMetrics. */
  isPartial: z.boolean().optional(),
  data: z.object({
    result: z.array(
      z.object({
        metric: z.record(z.string(), z.string()),
        values: z.array(z.tuple([z.number(), z.string().regex(/^[\w.+-]+$/)])).optional(),
        histograms: z.unknown().optional(),
      }),
    ),
  }),
});
const metadataSchema = z.object({ data: z.record(z.string(), z.array(z.object({ type: z.string() }))) });
/** The next time, and how many of its samples were written. */
const cursorSchema = z.object({ fromMs: z.number(), skip: z.int().nonnegative() });

type PromAnswer = z.infer<typeof answerSchema>;

interface PromQuery {
  text: string;
  /** Undefined for a plain series selector, which is read as raw samples. */
  stepMs: number | undefined;
  /** The name of results that have none. */
  name: string;
  /** The types of metric families. */
  types: Map<string, string>;
}

interface SeriesHeading {
  /** `name{labels}` */
  text: string;
  file: readonly [string];
  /** The line that declares its type, if that is known. */
  declaration: string | undefined;
}

interface FetchedSample {
  series: SeriesHeading;
  timeMs: number;
  value: string;
}

export const prometheusSource: SourceKind = {
  signal: 'metrics',
  selectorHelp:
    'PromQL: a series selector such as {job="etcd"} for raw samples, or an expression such as sum by (pod) (rate(http_requests_total[1m])).',
  emptyHelp:
    'An unknown metric or label value gives an empty result: check the names, try {job="NAME"} alone, and check that the window lies within the retention.',
  options: ['tenant', 'step'],
  open: (config, context) => new Prometheus(config, context),
};

class Prometheus implements SourceReader {
  readonly #http: HttpClient;
  readonly #stepMs: number | undefined;

  constructor(config: SourceConfig, context: SourceContext) {
    const { options } = config;
    this.#stepMs = options.step === undefined ? undefined : parseStep(options.step);
    const endpoint = standardEndpoint(config, context.env, 'PROMETHEUS', { 'x-scope-orgid': options.tenant });
    this.#http = new HttpClient(endpoint, context);
  }

  async check(): Promise<string> {
    await this.#ask({ path: '/api/v1/query', query: { query: 'vector(1)' } });
    return 'answers PromQL queries';
  }

  describe(request: SourceQuery): Promise<SourceDescription> {
    const tokens = tokensOf(request.selector);
    const matches = isSeriesSelector(tokens) ? [request.selector] : namesIn(tokens).metrics;
    return describeMetrics(this.#http, request, matches.filter(Boolean));
  }

  async *fetch(request: FetchRequest): AsyncGenerator<FetchedPage> {
    const { sinceMs, untilMs } = request;
    const query = await this.#plan(request);
    const unitMs = query.stepMs ?? 1;
    const isTooLarge = (error: unknown): boolean => serverSaid(error, TOO_LARGE);
    const slices = new SliceSize(MAX_STEPS * (query.stepMs ?? Infinity), query.stepMs ?? 1000, isTooLarge);
    // Steps lie on multiples of their length, because caching front ends move them there.
    const align = (ms: number): number => Math.ceil(ms / unitMs) * unitMs;
    let { fromMs, skip } = cursorSchema.parse(request.cursor ?? { fromMs: align(sinceMs), skip: 0 });
    const declared = new Set<string>();
    const warnings =
      query.stepMs === undefined ? [] : [`The expression was evaluated every ${unitMs / 1000} s.`];
    let partMs = align(FIRST_PART_MS);
    for (let room = request.maxRecords; fromMs < untilMs && room > 0;) {
      const { answer, toMs } = await slices.run(
        async (sizeMs) => {
          const endMs = fromMs + sizeMs - (sizeMs % unitMs);
          return { answer: await this.#readPart(query, fromMs, endMs), toMs: endMs };
        },
        Math.min(partMs, align(untilMs) - fromMs),
      );
      const samples = toSamples(answer, query).filter(({ timeMs }) => timeMs >= fromMs && timeMs < toMs);
      partMs = align((toMs - fromMs) * Math.min(PAGE_SAMPLES / samples.length, MAX_GROWTH));
      const notes = readNotes(answer);
      warnings.push(...notes.warnings);
      let at = samples.slice(0, skip).filter(({ timeMs }) => timeMs === fromMs).length;
      do {
        const taken = samples.slice(at, at + Math.min(room, PAGE_SAMPLES));
        at += taken.length;
        room -= taken.length;
        fromMs = samples[at]?.timeMs ?? toMs;
        skip = at < samples.length ? at - samples.findIndex(({ timeMs }) => timeMs === fromMs) : 0;
        yield {
          entries: toEntries(taken, declared),
          cursor: { fromMs, skip },
          isLast: fromMs >= untilMs,
          missing: notes.missing.splice(0),
          warnings: warnings.splice(0),
          progress: Math.min((fromMs - sinceMs) / (untilMs - sinceMs), 1),
        };
      } while (at < samples.length && room > 0);
    }
  }

  async #plan({ selector, sinceMs, untilMs }: FetchRequest): Promise<PromQuery> {
    const tokens = tokensOf(selector);
    if (tokens.length === 0)
      throw new UnknownName(`Prometheus needs a "selector". ${prometheusSource.selectorHelp}`);
    const types = await this.#types();
    if (isSeriesSelector(tokens)) return { text: selector, stepMs: undefined, name: 'value', types };
    const { metrics, functions } = namesIn(tokens);
    const [metric = 'value'] = metrics;
    const isSame = metrics.length < 2 && functions.every((name) => SAME_QUANTITY.test(name));
    const name = isSame ? metric : `${metric}:${[...functions, ...metrics.slice(1)].join('_')}`;
    if (!isSame) types.set(name, 'gauge');
    const fittingMs =
      Math.ceil((untilMs - sinceMs) / DEFAULT_STEPS / MIN_DEFAULT_STEP_MS) * MIN_DEFAULT_STEP_MS;
    return { text: selector, stepMs: this.#stepMs ?? Math.min(fittingMs, untilMs - sinceMs), name, types };
  }

  /**
   * The type of each metric family. Servers know it only for targets that are scraped now, if at all. Without a type, a
   * name that ends in `_total` is a counter.
   */
  async #types(): Promise<Map<string, string>> {
    const json = await this.#http.json({ path: '/api/v1/metadata' }).catch((error: unknown) => {
      if (error instanceof HttpError || error instanceof ResponseTooLarge) return;
      throw error;
    });
    const types = new Map<string, string>();
    for (const [name, [first, ...others]] of Object.entries(metadataSchema.safeParse(json).data?.data ?? {}))
      if (first && TYPES.has(first.type) && others.every(({ type }) => type === first.type))
        types.set(name, first.type);
    return types;
  }

  /** Covers `fromMs` up to `toMs`, and may reach beyond. */
  #readPart({ text, stepMs }: PromQuery, fromMs: number, toMs: number): Promise<PromAnswer> {
    if (stepMs !== undefined) {
      const range = { start: `${fromMs / 1000}`, end: `${(toMs - stepMs) / 1000}`, step: `${stepMs / 1000}` };
      return this.#ask({ path: '/api/v1/query_range', query: { query: text, ...range }, mayShrink: true });
    }
    // Prometheus 3 leaves out the start of a range. The line feed ends a comment.
    const query = `${text}\n[${toMs - fromMs + 1}ms]`;
    return this.#ask({ path: '/api/v1/query', query: { query, time: `${toMs / 1000}` }, mayShrink: true });
  }

  async #ask(call: HttpRequest): Promise<PromAnswer> {
    const answer = answerSchema.safeParse(await this.#http.json({ ...call, timeoutStatus: 503 }));
    if (answer.success) return answer.data;
    throw new UserError(
      "The answer is not that of a Prometheus query. Check that the source's URL is the server's address without /api/v1.",
    );
  }
}

function parseStep(text: string): number {
  const [, count, unit] = /^([1-9]\d{0,5})([smh]?)$/.exec(text) ?? [];
  if (count === undefined) throw new UserError('The option "step" must be a duration such as 5s, 1m or 1h.');
  return Number(count) * (unit === 'h' ? 3_600_000 : unit === 'm' ? 60_000 : 1000);
}

function tokensOf(selector: string): string[] {
  return (selector.match(TOKEN) ?? []).filter((token) => !token.startsWith('#'));
}

/** `name`, `{matchers}` or both. */
function isSeriesSelector(tokens: readonly string[]): boolean {
  const rest = PLAIN_NAME.test(tokens[0] ?? '') ? tokens.slice(1) : tokens;
  return rest.length === 0 || (rest[0] === '{' && rest.indexOf('}') === rest.length - 1);
}

/** The metrics and functions of an expression, without labels and keywords. */
function namesIn(tokens: readonly string[]): { metrics: string[]; functions: string[] } {
  const metrics = new Set<string>();
  const functions = new Set<string>();
  let closer: string | undefined;
  for (const [index, token] of tokens.entries()) {
    const next = tokens[index + 1] ?? '';
    if (closer !== undefined) closer = token === closer ? undefined : closer;
    else if (token === '{') closer = '}';
    else if (token === '[') closer = ']';
    else if (LABEL_LIST.test(token)) closer = next === '(' ? ')' : undefined;
    else if (PLAIN_NAME.test(token) && !OPERATOR.test(token))
      (next === '(' || LABEL_LIST.test(next) ? functions : metrics).add(token);
  }
  return { metrics: [...metrics], functions: [...functions] };
}

/** In the order of time, then of series. */
function toSamples({ data }: PromAnswer, query: PromQuery): FetchedSample[] {
  return data.result
    .map(({ metric, values = [] }) => ({ series: toSeries(metric, query), values }))
    .sort((a, b) => (a.series.text < b.series.text ? -1 : 1))
    .flatMap(({ series, values }) =>
      values.map(([time, value]) => ({ series, timeMs: Math.round(time * 1000), value })),
    )
    .sort((a, b) => a.timeMs - b.timeMs);
}

function toSeries(metric: Readonly<Record<string, string>>, query: PromQuery): SeriesHeading {
  const { __name__: name = query.name, ...labels } = metric;
  const pairs = Object.entries(labels).map(([label, value]) => `${quoteName(label)}=${quote(value)}`);
  pairs.sort();
  const isPlain = PLAIN_NAME.test(name);
  if (!isPlain) pairs.unshift(quote(name));
  const node = NODE_LABELS.map((label) => labels[label]).find(Boolean);
  return {
    text: `${isPlain ? name : ''}${pairs.length > 0 ? `{${pairs.join(',')}}` : ''}`,
    file: [`${node ?? 'metrics'}.prom`],
    declaration: declare(name, query.types),
  };
}

/** The `# TYPE` line of a metric. A gauge `jobs` says nothing about `jobs_total`. */
function declare(name: string, types: PromQuery['types']): string | undefined {
  const declaredType = types.get(name) ?? (name.endsWith('_total') ? 'counter' : undefined);
  if (declaredType !== undefined) return `# TYPE ${quoteName(name)} ${declaredType}`;
  const family = name.replace(/_(?:bucket|sum|count)$/, '');
  const type = types.get(family);
  return type === 'histogram' || type === 'summary' ? `# TYPE ${quoteName(family)} ${type}` : undefined;
}

/** @param declared the declarations that each file has, which is updated */
function toEntries(samples: readonly FetchedSample[], declared: Set<string>): CaptureEntry[] {
  const entries: CaptureEntry[] = [];
  for (const { file, declaration } of new Set(samples.map(({ series }) => series))) {
    if (declaration === undefined || declared.has(`${file}\n${declaration}`)) continue;
    declared.add(`${file}\n${declaration}`);
    entries.push({ file, text: declaration, records: 0 });
  }
  for (const { series, value, timeMs } of samples)
    entries.push({ file: series.file, text: `${series.text} ${value} ${timeMs}` });
  return entries;
}

function readNotes({ warnings, infos, isPartial, data }: PromAnswer): {
  missing: Missing[];
  warnings: string[];
} {
  const missing: Missing[] = [];
  const remarks: string[] = [];
  for (const text of [...(warnings ?? []), ...(infos ?? [])].slice(0, 10)) {
    const why = `The server warned: ${text.slice(0, 300)}`;
    if (REMARK.test(text) || infos?.includes(text)) remarks.push(why);
    else missing.push({ what: 'some samples', why });
  }
  if (isPartial) missing.push({ what: 'some samples', why: 'The server marked its answer as partial.' });
  if (data.result.some(({ histograms }) => histograms !== undefined))
    missing.push({
      what: 'native histograms',
      why: 'They have no text format. Fetch histogram_quantile() of them.',
    });
  return { missing, warnings: remarks };
}

function quote(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&').replace(/\r?\n|\r/g, '\\n')}"`;
}

function quoteName(name: string): string {
  return PLAIN_NAME.test(name) ? name : quote(name);
}
