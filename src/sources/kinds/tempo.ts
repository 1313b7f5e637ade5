/** Traces from Grafana Tempo. A search gives only ids, so each trace takes a request of its own. */

import * as z from 'zod';
import { distinct } from '#common/collections';
import { iso } from '#common/iso';
import { elementsOf, membersOf, objectsIn } from '#common/json';
import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import { standardEndpoint } from '../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest, ResponseTooLarge } from '../http.ts';
import {
  type FetchedPage,
  type FetchRequest,
  type SourceDescription,
  type SourceKind,
  type SourceQuery,
  type SourceReader,
  UnknownName,
} from '../source.ts';
import { formatUs, spansOfOtlp, toHex, toMicros } from './span-lines.ts';
import {
  type LoadedSpans,
  pageOfTrace,
  parseLimit,
  searchWindow,
  type TraceHits,
  type TraceStore,
} from './trace-search.ts';

const SECOND_US = 1_000_000;
/** A trace is sought this far around its start, which spares Tempo most of its blocks. */
const AROUND_US = 3600 * SECOND_US;
/** Allows for the server's clock, and for its rounding to seconds. */
const SLACK_S = 2;
const DESCRIBED = { tags: 10, values: 300 };
const FIRST_TAGS = ['resource.service.name', 'name', 'status'];
/** Tags that tell where a span ran or how it ended. They are described before the others. */
const TELLING_TAG = /namespace|cluster|environment|pod\.name|route|status_code/;

const hitSchema = z.object({
  traceID: z.string().regex(/^[\da-f]{1,32}$/),
  startTimeUnixNano: z.string().optional(),
  durationMs: z.number().default(0),
});
const searchSchema = z.object({
  traces: z.array(hitSchema).default([]),
  metrics: z.object({ completedJobs: z.number().default(0), totalJobs: z.number().default(0) }),
});

export const tempoSource: SourceKind = {
  signal: 'traces',
  selectorHelp:
    'TraceQL (none: all traces), such as { resource.service.name = "checkout" && status = error }.',
  emptyHelp:
    "Check the names and their scopes (resource., span.), and that the window lies within Tempo's retention.",
  options: ['tenant', 'limit', 'cutoff'],
  hasTraceIds: true,
  open(config, context): SourceReader {
    const limit = parseLimit(config.options.limit ?? '200');
    const cutoffS = parseCutoff(config.options.cutoff ?? '30');
    const endpoint = standardEndpoint(config, context.env, 'TEMPO', {
      'x-scope-orgid': config.options.tenant,
    });
    const http = new HttpClient(endpoint, context);
    return {
      async check() {
        await search(http, '{}', (Date.now() - 60_000) * 1000, Date.now() * 1000, 1);
        return 'answers TraceQL searches';
      },
      async *fetch(request) {
        const { traceId, selector } = request;
        if (traceId) return yield pageOfTrace(traceId, await loadTrace(http, traceId));
        const q = queryOf(selector);
        const run = (fromUs: number, toUs: number, most: number) => search(http, q, fromUs, toUs, most);
        const store = { limit, unitUs: SECOND_US, searches: [{ what: 'traces', run }] };
        yield* searchBeforeCutoff(store, request, cutoffS);
      },
      describe: (request) => describeTags(http, request),
    };
  },
};

function parseCutoff(given: string): number {
  if (given !== '' && Number.isInteger(Number(given)) && Number(given) >= 0) return Number(given);
  throw new UserError(
    'The option "cutoff" must be a whole number of seconds, such as cutoff=30 or cutoff=0.',
  );
}

/**
 * Tempo 3 ends every search at its `query_end_cutoff` before now, and answers one that starts later with the traces
 * of the last 15 minutes. So that time is not searched, and is reported as missing.
 */
async function* searchBeforeCutoff(
  store: TraceStore,
  request: FetchRequest,
  cutoffS: number,
): AsyncGenerator<FetchedPage> {
  const searchableMs = (Math.floor(Date.now() / 1000) - cutoffS - SLACK_S) * 1000;
  if (cutoffS === 0 || request.untilMs <= searchableMs) return yield* searchWindow(store, request);
  const untilMs = Math.max(request.sinceMs, searchableMs);
  for await (const page of searchWindow(store, { ...request, untilMs })) {
    if (!page.isLast) yield page;
    else return yield { ...page, missing: [...(page.missing ?? []), recentGap(untilMs, cutoffS)] };
  }
  // A search that stopped at the record limit has not reached the cutoff.
  if (untilMs === request.sinceMs)
    yield { entries: [], cursor: {}, isLast: true, missing: [recentGap(untilMs, cutoffS)] };
}

function recentGap(fromMs: number, cutoffS: number): Missing {
  return {
    what: `traces from ${iso(fromMs)} on`,
    why: `Tempo 3 does not search the last ${cutoffS} s. Fetch that time again later; for an earlier Tempo, give the source the option cutoff=0.`,
  };
}

function queryOf(selector: string): string {
  if (selector === '' || selector.includes('{')) return selector || '{}';
  throw new UnknownName(`"selector" must be ${tempoSource.selectorHelp}`);
}

function rangeOf(fromUs: number, toUs: number): { start: string; end: string } {
  // 0 would mean no bound.
  return { start: `${Math.max(Math.floor(fromUs / SECOND_US), 1)}`, end: `${Math.ceil(toUs / SECOND_US)}` };
}

async function search(
  http: HttpClient,
  q: string,
  fromUs: number,
  toUs: number,
  limit: number,
): Promise<TraceHits> {
  const query = { q, ...rangeOf(fromUs, toUs), limit: `${limit}`, spss: '1' };
  const answer = searchSchema.safeParse(await http.json({ path: '/api/search', query, mayShrink: true }));
  if (!answer.success)
    throw new UserError(
      "The answer is not that of a Tempo search. Check that the source's URL is Tempo's HTTP address, usually on port 3200.",
    );
  const { traces, metrics } = answer.data;
  const found = traces.map(({ traceID, startTimeUnixNano, durationMs }) => {
    const [id, startUs] = [toHex(traceID) ?? traceID, toMicros(startTimeUnixNano) || fromUs];
    const endUs = startUs + durationMs * 1000;
    const range = rangeOf(startUs - AROUND_US, endUs + AROUND_US);
    return { id, startUs, endUs, load: () => loadTrace(http, id, range) };
  });
  const what = `some traces from ${formatUs(fromUs)} to ${formatUs(toUs)}`;
  // A trace that ended earlier was written with an earlier part of the window.
  const hits = found.filter(({ endUs }) => endUs >= Number(query.start) * SECOND_US - SECOND_US);
  if (hits.length < found.length) {
    const why =
      'Tempo answered with traces of an earlier time. Fetch again later, and set the option "cutoff" to the seconds of its query_end_cutoff.';
    return { hits, missing: [{ what, why }] };
  }
  const why = `Tempo finished ${metrics.completedJobs} of the ${metrics.totalJobs} jobs of the search.`;
  // A search that reaches its limit leaves jobs undone too.
  return {
    hits,
    missing: hits.length < limit && metrics.completedJobs < metrics.totalJobs ? [{ what, why }] : [],
  };
}

/** Only the second version of the API, which older servers lack, says whether a trace is whole. */
async function loadTrace(http: HttpClient, id: string, range?: HttpRequest['query']): Promise<LoadedSpans> {
  const gap = (why: string) => [{ what: `spans of trace ${id}`, why }];
  for (const api of ['/api/v2', '/api']) {
    try {
      const call = {
        path: `${api}/traces/${id.padStart(32, '0')}`,
        query: { ...range, span_pruning: 'false' },
      };
      const { trace, batches, status, message = 'no reason given' } = membersOf(await http.json(call));
      const spans = spansOfOtlp(batches ?? membersOf(trace).resourceSpans);
      if (status === 'PARTIAL') return { spans, missing: gap(`Tempo returned a partial trace: ${message}`) };
      if (spans.length > 0) return { spans, missing: [] };
      break;
    } catch (error) {
      const isTooLarge = error instanceof HttpError && error.body.includes('exceeds max size');
      if (isTooLarge || error instanceof ResponseTooLarge)
        return { spans: [], missing: gap('It is too large.') };
      if (!(error instanceof HttpError && error.status === 404)) throw error;
    }
  }
  return { spans: [], missing: range ? gap('A search found it, but Tempo did not return it.') : [] };
}

async function describeTags(
  http: HttpClient,
  { selector, sinceMs, untilMs }: SourceQuery,
): Promise<SourceDescription> {
  const q = selector ? queryOf(selector) : undefined;
  const query = { q, ...rangeOf(sinceMs * 1000, untilMs * 1000), limit: `${DESCRIBED.values}` };
  const { scopes } = membersOf(await http.json({ path: '/api/v2/search/tags', query }));
  const found = ['resource', 'span'].flatMap((scope) =>
    elementsOf(objectsIn(scopes).find(({ name }) => name === scope)?.tags).map((tag) => `${scope}.${tag}`),
  );
  const telling = found.filter((tag) => TELLING_TAG.test(tag));
  const tags = distinct(FIRST_TAGS, telling, found);
  const asked = tags.filter((tag) => /^[\w.-]+$/.test(tag)).slice(0, DESCRIBED.tags);
  const labels = await Promise.all(
    asked.map(async (name) => {
      const { tagValues } = membersOf(await http.json({ path: `/api/v2/search/tag/${name}/values`, query }));
      return { name, values: objectsIn(tagValues).map(({ value = '' }) => ({ value: `${value}` })) };
    }),
  );
  const others = tags.filter((tag) => !asked.includes(tag)).map((value) => ({ value }));
  return { labels: [...labels, { name: 'other tags', values: others }].filter(({ values }) => values[0]) };
}
